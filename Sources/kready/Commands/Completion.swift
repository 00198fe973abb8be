import Reports
import Text

extension Command {
  static let completion = Command(
    name: .completion, aliases: [], synopsis: "bash|zsh|fish",
    summary: "Print a script that completes commands, flags and values in a shell.",
    examples: [
      ("source <(kready completion bash)", "enable completion in bash; add the line to ~/.bashrc"),
      (
        "kready completion zsh > \"${fpath[1]}/_kready\"",
        "enable it in zsh; needs autoload -U compinit; compinit in ~/.zshrc"
      ),
      ("kready completion fish > ~/.config/fish/completions/kready.fish", "complete in fish"),
    ]
  ) { request in
    let names = CompletionScript.allCases.map(\.rawValue)
    guard let word = request.words.first else {
      throw UsageError("missing argument", hint: "specify bash, zsh or fish")
    }
    if word == "words" {
      // The scripts ask so; the arguments of the command line follow.
      try Output.print(try Completer(Array(request.words.dropFirst())).text)
      return .passed
    }
    guard let script = CompletionScript(rawValue: word) else {
      throw UsageError(
        "unknown shell \(visible(word)) (\(names.joined(separator: ", ")))", word, among: names)
    }
    try Output.print(script.text)
    return .passed
  }
}

/// The scripts that ask `kready completion words` at every tab.
enum CompletionScript: String, CaseIterable {
  case bash, zsh, fish

  var text: String {
    switch self {
    case .bash: Self.bashText
    case .zsh: Self.zshText
    case .fish: Self.fishText
    }
  }

  /// Without replies, bash completes files itself, unless that is turned off.
  private static let bashText = #"""
    # kready completion bash
    _kready() {
      local line files=
      COMPREPLY=()
      while IFS= read -r line; do
        case $line in
          :files) files=1 ;;
          *) COMPREPLY+=("${line%%$'\t'*}") ;;
        esac
      done < <(kready completion words -- "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
      [[ $files ]] || compopt +o default 2>/dev/null
    }
    complete -o default -F _kready kready

    """#

  private static let zshText = #"""
    #compdef kready
    # kready completion zsh
    _kready() {
      local line files
      local -a replies
      while IFS= read -r line; do
        case $line in
          :files) files=1 ;;
          *$'\t'*) replies+=("${${line%%$'\t'*}//:/\\:}:${line#*$'\t'}") ;;
          *) replies+=("${line//:/\\:}") ;;
        esac
      done < <(kready completion words -- "${(@Q)words[2,CURRENT]}" 2>/dev/null)
      compset -P '*='
      (( $#replies )) && _describe -V kready replies
      [[ -n $files ]] && _files
    }
    if [[ $funcstack[1] == _kready ]]; then _kready "$@"; else compdef _kready kready; fi

    """#

  private static let fishText = #"""
    # kready completion fish
    function __kready
        set -l current (commandline -ct)
        set -l start (string match -r '.*=' -- $current)
        set -l before (commandline -opc)
        for line in (kready completion words -- $before[2..] "$current" 2>/dev/null)
            if test "$line" = :files
                for path in (__fish_complete_path (string replace -r '.*=' '' -- "$current"))
                    echo "$start$path"
                end
            else
                echo "$start$line"
            end
        end
    end
    complete -c kready -f -k -a '(__kready)'

    """#
}
