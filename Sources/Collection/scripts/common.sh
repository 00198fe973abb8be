set -eu
umask 077
export LC_ALL=C

if [ $# -eq 0 ]; then
  echo "usage: kready collect … | sh -s -- FOLDER" >&2
  exit 2
fi
command -v awk > /dev/null || { echo "awk not found" >&2; exit 1; }
folder=${1%/}
failures=0

say() { printf '%s\n' "$*" >&2; }

warn_of_secrets() {
  say ""
  say "Keep the folder confidential: a secret with an unusual name or form may still be in it."
}

missing() {
  failures=$((failures + 1))
  say "not read: $*"
}

# Removes the kubelet configuration that the script for the cluster fetched into the folder of a host.
forget_fetched() {
  file=$1/var/lib/kubelet/config.yaml
  grep -qs '^{"apiVersion":"kubelet' "$file" || return 0
  if [ -f "$1/.collected.yaml" ]; then
    grep -q '[0-9] var/lib/kubelet/config.yaml$' "$1/.collected.yaml" || rm "$file"
  elif [ "$(find "$1" -type f)" = "$file" ]; then
    rm "$file"
  fi
}

# Replaces passwords, tokens and private keys in JSON, YAML, units and command lines. What is left
# shows that there was one: REMOVED_BY_KREADY, REMOVED_DEFAULT for a well-known default, or
# <removed> if the value may be something else.
redact() {
  awk "$value_functions$hint_functions$token_functions"'
    BEGIN {
      word = "(passw(or)?d|passphrase|requirepass|masterauth|[ \"._-]pass|pgpass|pwd|vpn-auth|token|secret|" \
        "credentials?|(api|access|secret|private|encryption|signing|master|auth|certificate|routing|" \
        "service|account|app|license|shared|storage|join|fernet|jwt)[_-]?key|key-data|secret_key_base|" \
        "(db|peer)pass|(bind|_)pw|salt|erlang_?cookie|(redis|neo4j|basic)_auth)"
      quote = "\\\\*[\"\047]"
      assignment = "(initial[_-]cluster[_-]|s3-|client.?|cookie.?|no)?(" word "|\"auth)(" quote ")?" \
        "([ \t]|\\\\t)*([:=]|=\\\\u003e)([ \t]|\\\\t)*(" quote ")?"
      option = "--[a-z0-9_.-]*" word "((" quote ")?[ \t]+(" quote ")?|" quote ",[ \t]*" quote ")"
      pair = word quote ",[ \t]*" quote "value" quote ":[ \t]*" quote
      hint = "(pass|pwd|token|secret|key)[a-z0-9_.-]*(=|(" quote "(, *" quote "value" quote ")?)?:)$"
      beforeNumber = "\"[A-Za-z0-9_.-]+\\\\*\"((,|:[{])\\\\*\"value\\\\*\")?:" \
        "([[]((\\\\*\"[^\"]*\"|[0-9]+),)*)?$"
      # redis.conf and haproxy.cfg have a blank between the two.
      blank = "(requirepass|masterauth|auth_pass|insecure-password|stats[ \t]+auth|" \
        "user[ \t]+[a-z0-9_-]+[ \t]+password|(bearer|basic)\\\\)[ \t]+(" quote ")?"
      named = "(" assignment "|" option "|" pair "|" blank ")"
      field = "^[ \t]*\"[^\"\\\\]*" word "\": \""
      variable = "name\"?: *\"?[a-z0-9_.-]*(" word "|cred|dsn|_key|authorization\"|bgp_peers)[a-z0-9_.-]*\"?,?$"
      # In a file of variables and in cloud.conf, the value is the rest of the line.
      setting = "^((export )?([a-z][a-z0-9_.-]*)?" word "| +auth)[ \t]*=[ \t]*[\"\047]?"
      # Fluent Bit and Fluentd.
      parameter = "^ +[a-z_]*(passw(or)?d|_token|(shared|sec)_key) +"
      # What stands before a secret without a name in a command or an address.
      nameless = "((--user| -u|etcdctl_user)[ =]+(" quote ")?[a-z][a-z0-9_.@-]*:|" \
        "(k3s|rke2) (server|agent)( [^|;&]*)? -t[ =]|^[ \t]*\047?-t=|redis-cli( [^|;&\\\\]*)? -a |" \
        "auth-pass [a-z0-9_-]+ |(with password|identified by) |" \
        "authorization(" quote ")?: *(" quote ")?(bearer|basic|token) |" \
        "api/webhooks/|/webhookb2/|hc-ping[.]com/|/v3/import/|([?&]|u0026)sig=|" \
        "u003cpassword\\\\u003e)(" quote ")?"
      unquoted = "^([^ \t\"\047\\\\,]|\\\\u0026)+"
      # The installer of k3s writes each word of a unit in quotes, on a line of its own.
      ending = "[\"\047]?,?[ \t\r]*\\\\?$"
      # With those in withoutTokens, the prefixes that the audit knows.
      issued = "(gl[dr]t-|dckr_pat_|[rs]k_live_|sk-(ant|proj|or-v1)-|SG[.]|dop_v1_|hvs[.]|tskey-|GOCSPX-|" \
        "glc_|px-dep-|eyJhIjoi|ops_eyJ)"
      argument = "(--|\"-)[a-z0-9_.-]*" word ending
    }

    # The patterns are slow, so each runs only on a text that holds a part of what it looks for.
    function hasWord(text) {
      return text ~ /(key|secret|pass(w(or)?d|phrase)?|token|auth|pwd?|credentials?|salt|cookie|bearer|basic)([^a-z]|$)/
    }

    function put(text) { parts[++countOfParts] = text }

    # These hints come last, since they could remove the word by which another secret is recognized.
    function printLine(text) {
      if (countOfParts) text = joined(parts, 1, countOfParts) text
      countOfParts = 0
      print withoutHintedNumbers(withoutHintedArguments(text))
    }

    # Prints a line without the values that follow names of secrets. A text in JSON may hold many lines.
    function printWithoutValues(text,  lines, count, i, tail) {
      count = split(text, lines, /\\n/)
      # The end of a text in JSON is no part of its last line.
      if (count > 1 && isJSON && match(lines[count], /",?$/)) {
        tail = substr(lines[count], RSTART)
        lines[count] = substr(lines[count], 1, RSTART - 1)
      }
      for (i = 1; i <= count; i++) {
        if (i > 1) put("\\n")
        printPieces(lines[i], i > 1 ? lines[i - 1] : "")
      }
      printLine(tail)
      if (isJSON) isBelow = 0
    }

    # Pieces at even places are names, with what stands before the value.
    function printPieces(text, above,  lower, pieces, count, i, at, piece, name, end, value, isOpen, kept) {
      if (isBelow && match(text, /[^ \t]/)) {
        if (RSTART > below) {
          put(text ~ /-----|^[ \t]*REMOVED[A-Z_]*\r?$/ ? text : substr(text, 1, RSTART - 1) "<removed>")
          return
        }
        isBelow = 0
      }
      lower = tolower(text)
      if (lower ~ /^ *value:/ && (above = tolower(above)) ~ variable) {
        sub("^ *value: *(" quote ")?", "\001&\002", lower)
      } else if (!hasWord(lower)) {
        put(text)
        return
      } else above = ""
      if (above == "" && lower ~ (parameter "[^ =:]+$")) sub(parameter, "\001&\002", lower)
      else gsub(named, "\001&\002", lower)
      count = split(lower, pieces, /[\001\002]/)
      at = 1
      for (i = 1; i <= count; i++) {
        piece = substr(text, at, length(pieces[i]))
        at += length(pieces[i])
        if (i == 1 || i % 2 == 0) {
          # Within a value, a name is a part of it.
          if (!isOpen) { put(piece); name = above piece }
          continue
        }
        if (!isOpen && name ~ /":[ \t]*$/ &&
          match(piece, /^([][{}, ]|true|false|null|-?[0-9][-+.eE0-9]*)+(\\*"|$)/) && piece !~ /^[-+.eE0-9]+\\*"/) {
          end = RLENGTH
          put(withoutNumbers(name, substr(piece, 1, end)) substr(piece, end + 1))
          continue
        }
        if (!isOpen && name ~ /:[ \t]+$/) {
          kept = lengthOfAnchor(name, piece)
          if (substr(piece, kept + 1, 2) == "# ") kept += 2
          put(substr(piece, 1, kept))
          piece = substr(piece, kept + 1)
        }
        end = endOfValue(name, piece)
        value = end ? substr(piece, 1, end - 1) : piece
        # A backtick that closes one before the name is no part of the value.
        if (match(value, /`[).,;]*$/) && index(text, "`") < at - length(piece)) {
          end = RSTART
          value = substr(value, 1, end - 1)
        }
        # In YAML, the value may stand below its name.
        isBelow = name ~ /:[ \t]+$/ && startsBlock(value)
        if (isBelow) below = columnOfName(text)
        if (!isOpen) {
          # What follows an option at the end of a text in JSON is the name of the next member.
          if (value ~ /^[][{}, ]*$/ || (name ~ /,[ \t]*\\*"$/ &&
            substr(text, at - length(piece), 256) ~ /^[^"\\]*\\*":/)) kept = value
          else kept = hidden(name, value)
          if (kept == "REMOVED_DEFAULT" && repeatsName(pieces[i - 2] pieces[i - 1], value)) kept = "<removed>"
          if (kept != value && name ~ /:[ \t]+$/ && value ~ /^#/) kept = "# <removed>"
          isOpen = kept != value
          put(kept)
        }
        if (end) { put(substr(piece, end)); isOpen = 0 }
      }
    }

    # Hides the value of a line by the name that stands in it or in the line before.
    function withoutValue(text, name, start,  end, value) {
      if (!isJSON && substr(text, 1, start - 1) ~ /: +$/) start += lengthOfAnchor(name, substr(text, start))
      end = match(substr(text, start), ending) ? start + RSTART - 1 : length(text) + 1
      if (!isJSON && match(substr(text, start), /["\047][ \t]+#[^"\047]*$/)) end = start + RSTART - 1
      isBelow = !isJSON && startsBlock(substr(text, start))
      if (isBelow) below = columnOfName(text)
      value = substr(text, start, end - start)
      if (!isJSON && substr(text, 1, start) ~ /: +#$/) value = "# <removed>"
      else if (!isJSON || substr(text, start - 1, 1) == "\"") value = hidden(name, value)
      else if (value ~ /^[0-9][0-9]+$/) value = "\"<removed>\""
      return substr(text, 1, start - 1) value substr(text, end)
    }

    NR == 1 { isJSON = $0 ~ /^[ \t]*([{]|\[([^A-Za-z]|$))/ }

    # The clients of MySQL and Redis take a password after a letter, as in probes.
    /mysql|mariadb|redis-cli/ && /^ *"(mysql|mariadb|redis-cli)[a-z-]*",$/ { client = $0 }
    client != "" && /^ *\]/ { client = "" }
    client != "" && client ~ /"m/ && /^ *"-p[^$"]/ && match($0, /-p.*"/) {
      clean = substr($0, 1, RSTART + 1)
      line = substr($0, RSTART + RLENGTH - 1)
      $0 = clean hiddenPassword(substr($0, RSTART + 2, RLENGTH - 3)) line
    }

    # Base64 in lines of its own.
    !isJSON && !isInKey {
      if ($0 !~ "^[ \t]*[A-Za-z0-9+/=]+\r?$") { isInEncodedKey = 0; encoded = "" }
      else if (isInEncodedKey || isEncodedKey(encoded $1)) {
        isInEncodedKey = sub(/[^ \t]+/, "REMOVEDBYKREADY")
        printLine($0)
        next
      } else encoded = $1
    }

    isInKey {
      if (index($0, "-----END ") == 0) next
      match($0, /^[ \t]*/)
      printLine(substr($0, 1, RLENGTH) "REMOVEDBYKREADY")
      isInKey = 0
    }

    $0 ~ issued { $0 = withoutIssued($0) }
    { $0 = withoutHints($0) }

    {
      lower = tolower($0)
      if (index($0, "-t") && $0 ~ /^[ \t]*\047?-t\047?( \\)?$/) lower = "--token"
      if (client != "" && client ~ /redis/ && $0 ~ /"-a",$/) lower = "--password"
      isRemote = wasRemote
      wasRemote = remoteEnd != "" && $0 == remoteEnd
      if (wasRemote) remoteEnd = ""
      if (before == "" && !isBelow && !startOfEncodedTwice($0) && !isWrappedTwice($0) && lower !~ /pass|pw|token|secret|key|auth|credential|bearer|eyj|ls0t|akia|gh[opsur]_|github_pat|glpat|xox[abeprs]-|:\/\/|last-applied|k14s|salt|cookie|bgp_|h4si|u3\+7q|"m(i[ig]|hcc|c4c)|yxbpvm|@|-[tu][ =]|user|redis-cli|mysql|mariadb|identified|remoteref/) {
        printLine($0)
        next
      }
      if (lower ~ /last-applied|k14s/ && $0 ~ /^[ \t]*"(kubectl.kubernetes.io\/last-applied-configuration|kapp.k14s.io\/original)": "/) {
        printLine(withoutCopy($0))
        next
      }
      # What replaces a number in JSON needs quotes.
      if (isJSON && $0 ~ /": [-0-9]/ && $0 ~ /^[ \t]*"[^"]*": [-0-9][-+.e0-9]*,?$/) {
        if (isSecretNumber(lower)) sub(/: [-+.e0-9]+/, ": \"REMOVED_BY_KREADY\"")
        before = ""
        printLine($0)
        next
      }
      line = withoutTokens(withoutKeys($0), lower)
      isNamed = hasWord(lower)
      # The name of a variable or option stands in the line before, that of a field in the same.
      name = before
      start = 0
      if (before != "" && match(line, /^[ \t]*-? *"?value"?: *["\047]?/)) start = RLENGTH + 1
      else if (before ~ /^"?-/ && line !~ /^[ \t]*([]}]|(- )?("[^"\\]*"|[A-Za-z0-9_.\/-]+):( |$))/ &&
        match(line, /^[ \t]*(- )?("[^-"]|\047[^-\047]|[^- \t"\047])/)) start = RLENGTH
      # A password may start with a dash.
      else if (before ~ /^"?-.*(pass|pwd)/ && line !~ /^---|": / &&
        match(line, /^[ \t]*(- )?["\047]?-[^ ]/)) start = RLENGTH - 1
      else if (isNamed && !isJSON && match(tolower(line), setting)) {
        name = substr(line, 1, RLENGTH)
        start = RLENGTH + 1
      }
      else if (isNamed && index(line, "\": \"") && tolower(line) ~ field) {
        match(line, /": "/)
        name = substr(line, 1, RSTART)
        start = RSTART + 4
      }
      if (start && ((clean = withoutValue(line, name, start)) != line || substr(line, start) !~ /=/)) printLine(clean)
      else if (isNamed || isBelow || index(lower, "value:")) printWithoutValues(line)
      else printLine(line)
      # kubectl sorts the members, so secretKey comes right after the end of remoteRef.
      if (index($0, "remoteRef") && match($0, /^ *"remoteRef": \{$/)) remoteEnd = substr($0, 1, RLENGTH - 14) "},"
      if (lower ~ /name"?:/ && lower ~ variable) before = lower
      else before = isNamed && index(lower, "-") && match(lower, argument) ? substr(lower, RSTART) : ""
    }
  '
}
