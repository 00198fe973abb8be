# The functions of awk for values whose names only hint at a secret: DB_PASSWORD_PROD, the items of
# passwords, the value below password. They become <removed>, which the audit does not report.
# shellcheck disable=SC2016
hint_functions='
  # Whether the end of a name says that the value tells about a secret.
  function describes(name) {
    return name ~ /(file|path|dir|name|namespace|ref|key|secret|env|var|url|uri|type|kind|mode|method|policy|class|store|provider|source|format|encryption|algorithm|version|length|ttl|time|timeout|enabled|required|header|field|property|address|id)s?$/
  }

  function isHinted(name, value,  lower, suffix) {
    lower = tolower(name)
    if (lower ~ /existing|public|initial.cluster/) return 0
    if (!match(lower, /^.*(passw(or)?d|passphrase|_pass_|_pwd|token|secret|(api|access|secret|private|encryption|_)-?key)/)) return 0
    suffix = substr(name, RLENGTH + 1)
    # redact itself decides on the names that it knows, but takes small letters for the name of a Secret.
    if (lower ~ (word "$")) return name ~ /_SECRET$/ && isName(value)
    if (suffix == "") return hasLongWord(value)
    if (describes(tolower(suffix)) || suffix ~ /^([a-rt-z]|s[a-z])/ || (lower ~ /_key[a-z][a-z]/)) return 0
    if (lower ~ /pass|pwd/) return value !~ /^[0-9][0-9]?[0-9]?[smhd]?$/
    return hasLongWord(value) || (name !~ /[a-z]/ && length(value) > 7 && value !~ /^[0-9]+$/)
  }

  # Whether a member or an item below a name holds the secret itself.
  function isHeld(parent, name) {
    if (parent ~ /data$/ || name ~ /^(value|plain|plaintext|literal)$/) return 1
    return name == "" ? parent !~ /(secrets?|token)$/ : parent ~ /passwords$/ && !describes(name)
  }

  # The same for [a, b] and {value: a}.
  function withoutHeld(parent, text,  pieces, count, i, name) {
    count = splitAround(text, pieces, "([^][{},:\"\047\\\\ ]|\\\\u)([^][{},:\"\047\\\\]|\\\\u)*")
    for (i = 2; i < count; i += 2) {
      if (pieces[i - 1] ~ /\\$/) pieces[i] = substr(pieces[i], 1, 1) "<removed>"
      else if (pieces[i + 1] ~ /^(\\?"|\047):|^: /) name = tolower(pieces[i])
      else if (isHeld(parent, name) && !isPlaceholder(pieces[i])) pieces[i] = "<removed>"
    }
    return joined(pieces, 1, count)
  }

  # The quote, brackets and comment after a value. A single pattern would be slow on many blanks.
  function tailOf(text,  value) {
    value = text
    sub(/ (\\+|#[^"\047]*)$/, "", value)
    value = match(value, /^.*[^]}, \r]/) ? substr(value, 1, RLENGTH) : ""
    sub(/(\\?"|\047)$/, "", value)
    return substr(text, length(value) + 1)
  }

  # The depth is 0 for a line of the file, and 1 for a line of a text in JSON.
  function withoutHint(text, depth, hasSecret,  column, start, name, value, tail, isStrict, isParent, mark) {
    if (!(column = match(text, /[^- \t]/))) return text
    if (column <= columns[depth]) columns[depth] = 0
    if (!columns[depth] && !hasSecret && tolower(text) !~ /pass|pwd|token|secret|key/) return text
    isStrict = isJSON && !depth
    start = column
    if (match(substr(text, column), /^(export )?(\\?")?[A-Za-z0-9_.-]+((\\?")?:( +|$)| ?= ?)/)) {
      name = substr(text, column, RLENGTH)
      start += RLENGTH
      gsub(/^export |[\\":= ]/, "", name)
      # Base64 may end like the name of a variable.
      if (substr(text, start - 1) ~ /^=+(\\?")?,?$/) { name = ""; start = column }
    }
    value = substr(text, start)
    isParent = tolower(name) ~ /(passw(or)?d|passphrase|token|secret|(api|access|secret|private)[_-]?key)s?$/ ||
      (hasSecret && name ~ /^(data|stringData)$/)
    # What YAML reads as a comment may be meant as a password. It is removed, and stays a comment.
    if (substr(text, 1, start) ~ /: +#$/ && value !~ /^# /) mark = "# "
    if (mark || value ~ /^([[{]?|!!(map|seq)( +&[^ ]+)?( +#.*)?)$/ || (name != "" && value ~ /^# /)) {
      if (isParent && !(mark && columns[depth])) { columns[depth] = column; parents[depth] = tolower(name); children[depth] = 0 }
      else if (name != "" && !children[depth]) children[depth] = column
      if (!mark) return text
    }
    if (isParent && !isStrict && value ~ /^[[{].*[]}],?$/ && value !~ /[${][{(]/) {
      return substr(text, 1, start - 1) withoutHeld(tolower(name), value)
    }
    if (!mark && !children[depth]) children[depth] = column
    if (match(value, /^(\\?"|\047)/)) start += RLENGTH
    else if (isStrict ? text !~ /^ *"[^"]*=/ : name == "" && text !~ /^ *- /) return text
    value = substr(text, start)
    # Rules read the commands of scripts.
    if (value ~ /^(\$[(][a-z]+ |\$?[{]|[[])/) return text
    if (!isStrict) tail = tailOf(value)
    else if (match(value, /",?$/)) tail = substr(value, RSTART)
    value = substr(value, 1, length(value) - length(tail))
    # Keys and signed tokens get replacements of their own. A quote means that more than a value follows.
    if (isPlaceholder(value) || value ~ /-----|^(LS0t|AKIA|eyJ.*[.]|[&*]|\\u0026)|(^|[^\\])"|\047,|\\n./) return text
    if (!isHinted(name, value) && !(columns[depth] && column == children[depth] && isHeld(parents[depth], tolower(name)))) return text
    return substr(text, 1, start - 1) mark (isDefault(name, value) ? "REMOVED_DEFAULT" : "<removed>") tail
  }

  # Splits a line so that the pieces at even places reach from a word for a secret to a value.
  # Sign by sign, since mawk is slow to find such a pattern in a long text.
  function splitAtHints(text, pieces,  count, i, at) {
    count = splitAround(text, pieces, "[:=]")
    for (i = 1; i < count; i += 2) {
      at = length(pieces[i]) > 80 ? length(pieces[i]) - 80 : 0
      if (!match(tolower(substr(pieces[i], at + 1)) pieces[i + 1], hint)) continue
      pieces[i] = substr(pieces[i], 1, at + RSTART - 1) "\n" substr(pieces[i], at + RSTART)
      at = match(pieces[i + 2], pieces[i + 1] == "=" ? "^" quote : "^( *" quote "| +)") ? RLENGTH : 0
      pieces[i + 2] = substr(pieces[i + 2], 1, at) "\n" substr(pieces[i + 2], at + 1)
    }
    return split(joined(pieces, 1, count), pieces, "\n")
  }

  # As withoutHint, for names within a line, as in commands and compact JSON.
  function withoutInnerHints(text,  pieces, count, i, at, lead, sign, name, end, value, head, isOpen, hasBrace) {
    if (tolower(text) !~ /pass|pwd|token|secret|key/) return text
    count = splitAtHints(text, pieces)
    hasBrace = index(text, "{")
    for (i = 3; i <= count; i += 2) {
      # Within a value, a name is a part of it.
      if (isOpen) pieces[i - 1] = ""
      else sign = pieces[i - 1]
      end = endOfValue(sign, pieces[i])
      value = end ? substr(pieces[i], 1, end - 1) : pieces[i]
      if (isJSON) sub(/".*/, "", value)
      if (sign ~ /=$/ && end) sub(/[;)`]+$/, "", value)
      if (sign ~ /: +$/) sub(/[]},].*/, "", value)
      if (!isOpen) {
        at = length(pieces[i - 2])
        lead = substr(pieces[i - 2], at > 80 ? at - 80 : 1)
        name = sign
        sub(/[^A-Za-z0-9_.-].*/, "", name)
        if (match(lead, /[A-Za-z0-9_.-]+$/)) name = substr(lead, RSTART) name
        # Without quotes, only a value in braces of YAML follows a colon.
        if (sign ~ /: *$/ && (sign ~ /["\047]|:$/ || lead !~ /[{,] *[A-Za-z0-9_.-]*$/ || !hasBrace)) continue
        head = value == pieces[i] ? value pieces[i + 1] : value
        # The quote may close a text, and == compares.
        if (sign !~ /([^\\]": *|\\": *\\)"$/ && head ~ /^ *([]},:=]|$)/) continue
        # A list may go on, as that of feature gates does.
        if (sign ~ /=$/) sub(/,[A-Za-z0-9_.-]+(=.*)?$/, "", head)
        if (isPlaceholder(head) || head ~ /-----|^(LS0t|AKIA|eyJ.*[.]|(\$[(]|`)[a-z.\/_-]+( |$))/) continue
        # The secret is the next word, which is recognized by this one.
        if (substr(pieces[i], length(value) + 1, 1) == " " &&
          tolower(value) ~ ("^(bearer|basic|--[a-z0-9_.-]*" word ")$")) continue
        if (sign ~ /["\047]$/ ? head ~ /^\$?[{]/ : head ~ /^(\$?[{]|[[&*]|\\u0026)/) continue
        if (tolower(name) ~ (word "$") || !isHinted(name, head)) continue
        pieces[i - 1] = sign (isDefault(name, value) ? "REMOVED_DEFAULT" : "<removed>")
      }
      pieces[i] = substr(pieces[i], length(value) + 1)
      isOpen = pieces[i] == "" && pieces[i + 1] !~ /["\047]/
    }
    return joined(pieces, 1, count)
  }

  # The word after an option such as --password-2, in the same line or the next. \003 stands between the two.
  function withoutHintedArguments(text,  pieces, count, i, above, name, gap, rest, end, value) {
    if (openOption == "" && !index(text, "--")) return text
    above = openOption "\003"
    openOption = ""
    count = splitAround(above text, pieces, "[[ \t\"\047\003]--[A-Za-z0-9_.-]+")
    for (i = 3; i <= count; i += 2) {
      name = substr(pieces[i - 1], 2)
      if (tolower(name) !~ /pass|pwd|token|secret|key/ || tolower(name) ~ (word "$")) continue
      if (name ~ /-(no|ask|skip)-|-(stdin|prompt|command)$/) continue
      if (i == count && pieces[i] ~ ("^" ending)) openOption = " " name pieces[i]
      rest = pieces[i]
      sub("^" quote, "", rest)
      sub(/^,?[ \t\r]*/, "", rest)
      if (sub(/^(\\?\003|\\+n)[ \t]*/, "", rest)) sub(/^- +/, "", rest)
      sub("^" quote, "", rest)
      gap = substr(pieces[i], 1, length(pieces[i]) - length(rest))
      if (gap !~ /[ \t\003n]|,.*["\047]/ || gap ~ /",[^"\047]*$/) continue
      end = endOfValue(gap, rest)
      value = end ? substr(rest, 1, end - 1) : rest
      if (isJSON) sub(/".*/, "", value)
      if (gap !~ /["\047]$/) sub(/[],;)`\r]+$/, "", value)
      # What follows may be no value: the end of a text, another option or command, or the next member.
      if (isPlaceholder(value) || value ~ /^ *([][{}#,:|&<>`-]|[$][({]|\\u00(26|3[ce])|$)|:$|REMOVED/) continue
      rest = substr(rest, length(value) + 1)
      if (rest ~ ("^" quote " *:") || (gap ~ /[\003n]$/ && value ~ /=./)) continue
      if (isHinted(name, value) || name ~ /-pass-?[0-9]+$/) pieces[i] = gap "<removed>" rest
    }
    return substr(joined(pieces, 1, count), length(above) + 1)
  }

  # The last signs of a text in JSON, without its layout.
  function lastSigns(text) {
    gsub(/[ \t\r]+|\\+[nrt]/, "", text)
    return length(text) > 200 ? substr(text, length(text) - 200) : text
  }

  # Numbers of four digits or more that JSON has as a password: as a member, an item or the value of a pair.
  function withoutHintedNumbers(text,  pieces, count, i, name, mark) {
    if (signs == "" && text !~ /[Pp](ass|wd)|P(ASS|WD)/) return text
    count = splitAround(text, pieces, "-?[0-9][0-9][0-9][0-9][-+.eE0-9]*")
    for (i = 1; i <= count; i++) {
      if (i % 2 == 0 && signs ~ /[,:[]$/ && pieces[i + 1] ~ /^[ \r]*([]},]|\\+[nr]|$)/ && match(signs, beforeNumber)) {
        name = substr(signs, RSTART + 1)
        match(name, /\\*"/)
        mark = substr(name, RSTART, RLENGTH)
        name = substr(name, 1, RSTART - 1)
        if (index(signs, mark name mark) && namesPassword(name, pieces[i])) pieces[i] = mark "<removed>" mark
      }
      signs = lastSigns(signs pieces[i])
    }
    if (tolower(signs) !~ /pass|pwd/) signs = ""
    return joined(pieces, 1, count)
  }

  function namesPassword(name, number,  lower) {
    lower = tolower(name)
    if (lower !~ /pass|pwd/ || lower ~ /(iterations|rounds|count|size|max.?age|seconds|days|interval|port)$/) return 0
    return ("_" lower) ~ (word "$") || isHinted(name, number)
  }

  function withoutHints(text,  lines, count, i, out, tail, hasSecret) {
    text = withoutHint(text, 0)
    if (!isJSON || !index(text, "\\n") || text !~ /",?$/ || !match(text, /^ *("[^"\\]*": )?"/)) return withoutInnerHints(text)
    out = substr(text, 1, RLENGTH)
    tail = text ~ /,$/ ? "\"," : "\""
    count = split(substr(text, length(out) + 1, length(text) - length(out tail)), lines, /\\n/)
    hasSecret = index(text, "kind: Secret\\n")
    columns[1] = 0
    for (i = 1; i <= count; i++) lines[i] = (i > 1 ? "\\n" : "") withoutInnerHints(withoutHint(lines[i], 1, hasSecret))
    return out joined(lines, 1, count) tail
  }
'
