# The functions of awk with which redact decides what is left of a value.
# shellcheck disable=SC2016
value_functions='
  # Splits a line so that the matches are the pieces at even places.
  function splitAround(text, pieces, pattern) {
    gsub(pattern, "\n&\n", text)
    return split(text, pieces, "\n")
  }

  # Joins by halves, since each join copies the text.
  function joined(pieces, first, last,  middle) {
    if (first >= last) return pieces[first]
    middle = int((first + last) / 2)
    return joined(pieces, first, middle) joined(pieces, middle + 1, last)
  }

  # How long the references are with which a text starts, such as $(USER):${PASSWORD}.
  function lengthOfReferences(text) {
    if (text !~ /^([$%{<]|\\u003c)/) return 0
    return match(text, /^((\$+\([A-Za-z_][A-Za-z0-9_.-]*\)|[$%]+\{[A-Za-z_][A-Za-z0-9_.-]*\}|\$[A-Z_][A-Z0-9_]*|\$[0-9]|\{\{[^{}"\047\\]*\}\}|<[^<>"\047\\]*>|\\u003c[^"\047\\]*\\u003e)[:;)]?)+/) ? RLENGTH : 0
  }

  function startsBlock(value) { return value ~ /^([|>]|\\u003e)[-+]?[1-9]?[-+]?( +#[^\\]*)?$/ }

  function isReference(value) { return value != "" && lengthOfReferences(value) == length(value) }

  # What starts like a reference and is not wholly one may be a password.
  # So may what looks like a hash, a call in a program, or a gap to fill.
  function isDoubtful(value) {
    return value ~ /^(\$+[({]|\{\{|%\{|<|\\u003c|\$(__|2[aby]\$|[56]\$|argon2)|PLACEHOLDER)/ ||
      value ~ /^(\047|@[A-Z_]+@|__.*__|[A-Za-z_.]+[[(](\047.*)?|\$[a-z_]+|%s)$/
  }

  # What the audit takes for a gap to fill, or for the place of a secret. Names of objects may start so too.
  # A test tries the lists of the audit.
  function isStandIn(value) {
    if (value ~ /^(xx[A-Z]*xx|x+|X+|SECRET_[a-z_]*|[^a-z]*_REPLACE_[^a-z]*|#[A-Z0-9#]+_[A-Z0-9_#]+#|[{][A-Za-z0-9_]+[}]?|[0-9][0-9]?[0-9]?[smhd])$/ ||
      value ~ /^([$]([$][^a-z]+$|[A-Za-z0-9_]+$|pbkdf2|scrypt[$]|_(ENV|SERVER)[[])|[{]SSHA|[.]?\/.*[.])|<|\\u003c|[$]__|[{](env|file):|%(env)?[(]|[[]%key:/ ||
      value ~ /(\/.*[.](pem|key|json|p12|jks|txt)|[.]svc[.]cluster[.]local:[0-9]+|@azurekeyvault)$/) return 1
    value = tolower(value)
    return value ~ /^(replace|placeholder|(your|unused)[-_]|insert|dummy|bogus|change_me_|example_)|password-placeholder|_placeholder$/ ||
      value ~ /^(foo|bar|foobar|barfoo|redacted|optional|required|todo|fixme|unused|not[-_]?used|ignored|n\/a|no-?(auth|password))$|[$][({]|[{][{]/ ||
      value ~ /^(to[-_. ]?(replace|be[-_. ]?(replaced|filled|added))|(smtp|[eg]?mail)[-_]pass(word)?)$|^xxxxxxxx-xxxx-|csrftoken$/ ||
      value ~ /^([[]redacted[]]?|unset|always|on_create|otherpass|radiusclientsecret|%p|(removed_default|(thisis)?notareal|not-a-real).*)$/ ||
      value ~ /^(os[.](environ|getenv)|process[.]env|env([.:]|\/)|projects\/|ref[+]|%%env_|enc[[(]|[{]cipher[}])./ ||
      value ~ /^!secret[.]yaml/ ||
      value ~ /^(~?vault|bao|env[Rr]ef|urn:k8s:secret|encrypted|gcp:secretmanager|gcp-secret|file|secret|k8s|arn|ssm|base64[+]age):./
  }

  # Whether everybody knows the value. A test compares the lists with those of the audit.
  function isDefault(name, value,  plain, letters, requests, own, written) {
    if (length(value) > 64 || isDoubtful(value) || value ~ /^[$]/) return 0
    if (value == "SW2YcwTIb9zpOOhoPsMm") return 1
    own = name
    written = value
    sub(/[^A-Za-z]*(value[^a-z]*)?$/, "", own)
    name = tolower(name)
    sub(/[^a-z]*(value[^a-z]*)?$/, "", name)
    plain = letters = value = tolower(value)
    gsub(/[-_]/, "", plain)
    if (plain == "secret" && name ~ /cookie.?secret$/) return 1
    if (own ~ /(^|[^A-Z_])SECRET_KEY$|(JWT|SESSION|COOKIE|SIGNING|ENCRYPTION|NEXTAUTH|DJANGO)_(SECRET|KEY|SECRET_KEY)$/ &&
      written ~ /^(my)?(super)?(top)?(very)?(secret|secretkey|secret123|jwtsecret|jwtsecretkey|keyboard cat)$/) return 1
    if (match(name, /(pass(w(or)?d|phrase)?|pwd|masterauth)$/) && (plain == substr(name, RSTART) ||
      plain ~ /^(default|password|admin|postgres|root|guest|promoperator|harbor12345|harborregistrypassword)$/)) return 1
    gsub(/4/, "a", value); gsub(/3/, "e", value); gsub(/0/, "o", value); gsub(/1/, "i", value)
    gsub(/[^a-z]/, "", value)
    gsub(/[^a-z]/, "", letters)
    requests = "^(changeme|changeit|changethis|pleasechangeme|pleasechangethis|somesecretkey|thismustbechanged|notasecurekey)$"
    return letters ~ requests || value ~ requests || letters ~ /(change|changeme|changethis|changeit)inproduction$/
  }

  # In a text, "password": "Password" is a translation, unlike --password=password.
  function repeatsName(start, value) {
    sub(/[^a-z]*$/, "", start)
    return substr(start, length(start) - length(value) + 1) == tolower(value) && start !~ /(^|[ "\047])-[a-z0-9_.-]*$/
  }

  function hiddenPassword(value) {
    if (isReference(value) || value ~ /^REMOVED/) return value
    if (isDefault("password", value)) return "REMOVED_DEFAULT"
    return isDoubtful(value) || isStandIn(value) || isPlaceholder(value) || value ~ /^(\$[A-Z]|@)/ ? "<removed>" : "REMOVED_BY_KREADY"
  }

  # A switch has no value, so an option may follow it.
  function isNextOption(name, value) {
    if (name !~ /^"?-[a-z0-9_.-]+[^a-z0-9:=]*$/ || value !~ /^--?[a-z][a-z0-9_.-]*(=.*)?$/) return 0
    return value ~ /=/ || name !~ /pass|pwd/ || name ~ /-(no|ask|skip)-/
  }

  function isSecretNumber(member) {
    return member ~ /(passw(or)?d|[_-]pass)\\*": *-?[0-9][0-9]/ ||
      member ~ /(pass|phrase|pwd?|token|secret|credentials?|salt|(api|access|secret|encryption)_?key)\\*": *-?[0-9][0-9][0-9][0-9][0-9][0-9]/
  }

  # Hides numbers among the brackets and literals that follow a name in JSON. Their place needs quotes.
  function withoutNumbers(name, text,  mark, out) {
    if (!match(text, /-?[0-9]/) || !isSecretNumber(tolower(name) substr(text, RSTART))) return text
    match(name, /\\*":[ \t]*$/)
    mark = substr(name, RSTART)
    sub(/:.*/, "", mark)
    for (; match(text, /-?[0-9][-+.eE0-9]*/); text = substr(text, RSTART + RLENGTH)) {
      out = out substr(text, 1, RSTART - 1) mark "REMOVED_BY_KREADY" mark
    }
    return out text
  }

  # How long the anchor or the known alias is with which a value in YAML starts. Aliases need their anchors.
  function lengthOfAnchor(name, text,  anchor) {
    if (text ~ /^\*/) return (substr(text, 2) in anchors) ? length(text) : 0
    if (!match(text, /^(&|\\u0026)[A-Za-z0-9_-]+([ \t\r]+|$)/)) return 0
    if (RLENGTH == length(text) && (tolower(name) ~ /pass|pwd/ || text ~ /[A-Z].*[0-9]/)) return 0
    anchor = substr(text, 1, RLENGTH)
    gsub(/&|\\u0026|[ \t\r]/, "", anchor)
    anchors[anchor] = 1
    return RLENGTH
  }

  function isPlaceholder(value) {
    return tolower(value) ~ /^(true|false|yes|no|on|off|none|null|nil|[0-9]|enabled|disabled)?$/ ||
      startsBlock(value) || value ~ /^(-|\*+|!!(map|seq))$/ ||
      value ~ /^\.?\/[a-z0-9_.-]+(\/[A-Za-z0-9_.\/-]*)?$/ || value ~ /^[[{] *([A-Za-z]+:.*)?$/ ||
      value ~ /^[a-z]+:\/\// || value ~ /^(simple|jwt,.*|REMOVED[A-Z_]*[+=]*)$/ || isReference(value)
  }

  # Names of objects and of their keys stand under such names too.
  function isName(value,  digits, rest) {
    rest = value
    digits = gsub(/[0-9]/, "", rest)
    return value ~ /^[a-z0-9._-]+$/ && digits * 4 < length(value)
  }

  # Names are made of shorter words than tokens are.
  function hasLongWord(value) {
    gsub(/[A-Za-z0-9+]/, "a", value)
    return index(value, "aaaaaaaaaaaaaaaaaaaa") && value !~ / /
  }

  # The length of an encryption key shows its strength.
  function ofSameLength(value,  padding, text) {
    padding = match(value, /=+$/) ? substr(value, RSTART) : ""
    text = "REMOVEDBYKREADY"
    while (length(text) < length(value)) text = text text
    return substr(text, 1, length(value) - length(padding)) padding
  }

  function hidden(name, value,  left) {
    left = replacement(name, value)
    if (left == value || !isDefault(name, value)) return left
    # In the values of a chart, this may be the name of a key.
    return value == "password" && name ~ /^ *"password"$/ ? "<removed>" : "REMOVED_DEFAULT"
  }

  function replacement(name, value) {
    name = tolower(name)
    if (isPlaceholder(value) || name ~ /initial[_-]cluster[_-]token|^nopasswd:/) return value
    if (isNextOption(name, value)) return value
    if (isDoubtful(value) || (name ~ /^"?-[^:=]*$/ && value ~ /^-/)) return "<removed>"
    # An ExternalSecret names the keys of its Secret so.
    if (isRemote && name ~ /(^|")secretkey"?:?[ \t]*$/ && value ~ /^[A-Za-z0-9_.-]+$/) return value
    if (name ~ /bgp_peers/) return value ~ /:[0-9]+:[^:,]/ ? "<removed>" : value
    if (name ~ /pass|pwd|bearer|basic|masterauth|vpn-auth|credentials?["\\]*[:=]/) {
      # DB_PASSWORD may name a variable or a key of a Secret.
      if (index(value, "_") && value !~ /[a-z]/) return "<removed>"
      return value ~ / |\\[^u]/ || isStandIn(value) ? "<removed>" : "REMOVED_BY_KREADY"
    }
    # A variable holds the secret itself, a field often the name of a Secret.
    if (name ~ /_(key|secret|token|credentials?)["\\]*,?[ \t]*[:=]?[ \t]*["\\]*$/) name = "token"
    if (name ~ /stats[ \t]+auth/) return "user:REMOVED_BY_KREADY"
    if (name !~ /token|(api|access|encryption|signing|master|license|jwt|[_-]secret)-?key[^a-z]*$|s3-(secret|access)-key|(client|cookie).?secret[^a-z]*$|key_base|_auth[^a-z_]*$|salt[^a-z_]*$|pw[^a-z]*$/ &&
      (length(value) < 8 || (isName(value) && (value ~ /[-._]/ || !hasLongWord(value))))) return value
    # Program code, references and the names of files must not look like keys afterwards.
    if (value ~ /[ ($]|\\[^u]|^[^0-9]*\.[^0-9]*$|^[A-Z]+_[A-Z0-9_]+$/ || length(value) < 8 || isName(value)) return "<removed>"
    # Nor must numbers, and words such as CRITICAL.
    if (value ~ /^[0-9]+$/ || (length(value) < 16 && value ~ /^([A-Z]+|[-0-9.]+(e[-+]?[0-9]+)?)$/)) return "<removed>"
    return isStandIn(value) ? "<removed>" : ofSameLength(value)
  }

  # Where the value ends that follows a name; 0 if nothing in the text ends it.
  function endOfValue(name, text,  count, end) {
    # The brackets and blanks of a reference end nothing.
    count = lengthOfReferences(text)
    end = endOfPlainValue(name, substr(text, count + 1))
    return end ? count + end : 0
  }

  function endOfPlainValue(name, text) {
    # Escaped characters are a part of the value; kubectl escapes &, < and >.
    gsub(/\\\\/, "\001\001", text)
    gsub(/\\u/, "_u", text)
    while (match(text, /\001+(\\|["\047]|[nrt]|$)/)) text = substr(text, 1, RSTART - 1) "\\"
    if (name ~ /"$/) return match(text, /["\\]/)
    if (name ~ /\047$/) return match(text, /[\047\\]/)
    if (name ~ /:[ \t]*$/) return match(text, /["\\]|, [A-Za-z0-9_-]+: |[]} ,]+$/)
    return match(text, /[]}]*["\\ \t\047]|[]},]+$/)
  }

  # The column of the name whose value in YAML stands below it. The lines of the value start further right.
  function columnOfName(text,  rest) {
    gsub(/\\./, "__", text)
    rest = text
    # The first line of a text in quotes starts after the quote.
    if (gsub(/"/, "", rest) % 2) sub(/^.*"/, "", text)
    if (match(text, /- +[|>][-+]?$/) && text ~ /^[- \t]*.[-+]?$/) return RSTART
    return match(text, /[^- \t]/)
  }

  # Hides the password in user:password@host/database, which has no scheme. Images and the names of
  # users look alike, so a path or a port must follow the host, or the name must tell.
  function withoutLogins(text, name,  login, out, found) {
    if (!index(text, "@")) return text
    if (name ~ /dsn|data_?source/) login = ":([^ \"\047\\\\/]|\\\\u)([^ \"\047\\\\]|\\\\u)*@"
    else login = ":([^ \"\047\\\\/]|\\\\u)+@((unix)?[(]|[A-Za-z0-9_.$(){}-]*(/|:[0-9]+([^0-9a-z]|$)))"
    while (match(text, login)) {
      out = out substr(text, 1, RSTART)
      found = substr(text, RSTART + 1, RLENGTH - 1)
      text = substr(text, RSTART + 1)
      sub(/@[^@]*$/, "", found)
      text = substr(text, length(found) + 1)
      if (found ~ /:\/\/|:$|^:?git$|^[*{]|^%s$/ || text ~ /^@sha256:/ ||
        substr(out, length(out) > 200 ? length(out) - 200 : 1) ~ /:\/\/[^ "\047\\]*$/) out = out found
      else out = out hiddenPassword(found)
    }
    return out text
  }

  # Whether Base64 holds "PRIVATE KEY", at one of three offsets.
  function isEncodedKey(text) { return text ~ /UFJJVkFURSBLRV|BSSVZBVEUgS0VZ|QUklWQVRFIEtFW/ || startOfEncodedTwice(text) }

  # Where Base64 holds one of those three, as that of a kubeconfig or a Secret does; 0 if it does not.
  function startOfEncodedTwice(text) {
    return length(text) < 60 ? 0 : match(text, /VUZKSlZrRlVSU0JMUl|VGSkpWa0ZVUlNCTFJW|VRkpKVmtGVVJTQkxSV|QlNTVlpCVkVVZ1MwVl|JTU1ZaQlZFVWdTMFZa|CU1NWWkJWRVVnUzBWW|UVVrbFdRVlJGSUV0Rl|FVa2xXUVZSRklFdEZX|RVWtsV1FWUkZJRXRGV/)
  }

  # The same for a string of JSON, where a line of the Base64 may end within those letters.
  function isWrappedTwice(text) {
    if (!index(text, "\\n")) return 0
    gsub(/(\\r)?\\n */, "", text)
    return startOfEncodedTwice(text) > 0
  }

  # The five dashes of PEM give LS0t at every offset.
  function startOfEncoded(text, isWrapped,  once, twice, long) {
    if (isWrapped) {
      # Any 32 letters of Base64. mawk has no {32}.
      long = sprintf("%32s", "")
      gsub(/ /, "[A-Za-z0-9+/]", long)
      return match(text, long)
    }
    once = index(text, "LS0t")
    twice = startOfEncodedTwice(once ? substr(text, 1, once + 60) : text)
    return twice && (!once || twice < once) ? twice : once
  }

  # Converts digits of one base to those of another, both powers of two. BusyBox may lack the operator ^.
  function recoded(text, from, base, to, newBase,  out, i, at, value, range) {
    range = 1
    for (i = 1; i <= length(text); i++) {
      at = index(from, substr(text, i, 1))
      value = value * base + (at ? at - 1 : 0)
      for (range *= base; range >= newBase; value %= range) {
        range /= newBase
        at = int(value / range)
        out = out (at < length(to) ? substr(to, at + 1, 1) : "?")
      }
    }
    return out
  }

  # What is left of Base64 with a private key: its certificates, or else the first line of a key.
  function encodedCertificates(text,  digits, ascii, i, out) {
    digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
    ascii = "\001"
    for (i = 1; i < 128; i++) ascii = ascii sprintf("%c", i)
    text = recoded(text, digits, 64, ascii, 256)
    while (match(text, "-----BEGIN CERTIFICATE-----[A-Za-z0-9+/= \r\n]+-----END CERTIFICATE-----")) {
      out = out substr(text, RSTART, RLENGTH) "\n"
      text = substr(text, RSTART + RLENGTH)
    }
    if (out == "") return "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0t"
    while (length(out) % 3) out = out "\n"
    return recoded(out, ascii, 256, digits, 64)
  }

  # In JSON, the Base64 may have many lines.
  function withoutEncodedKeys(text,  out, start, size, found, whole, isWrapped) {
    isWrapped = isWrappedTwice(text)
    while ((start = startOfEncoded(text, isWrapped)) > 0) {
      while (start > 1 && substr(text, start - 1, 1) ~ "[A-Za-z0-9+/]") start--
      if (start > 1 && substr(text, start - 1, 1) == "\\") start += substr(text, start, 1) == "u" ? 5 : 1
      out = out substr(text, 1, start - 1)
      text = substr(text, start)
      if (!match(text, "^[A-Za-z0-9+/]+=*((\\\\r)?\\\\n *[A-Za-z0-9+/=]+)*")) continue
      size = RLENGTH
      # The last line may be the next name.
      if (substr(text, size + 1, 1) ~ /[^"\047\\]/ && match(substr(text, 1, size), /(\\r)?\\n[^\\]*$/)) size = RSTART - 1
      whole = found = substr(text, 1, size)
      text = substr(text, size + 1)
      if (index(whole, "\\")) gsub(/\\[nr]| /, "", whole)
      if (!isEncodedKey(whole)) out = out found
      else {
        out = out encodedCertificates(whole)
        isInEncodedKey = text ~ /^\r?$/
      }
    }
    return out text
  }

  # Of the last applied object, only the API version and the replicas count.
  function withoutCopy(text,  version, kind, replicas) {
    version = match(text, /\\"apiVersion\\":\\"[^\\]*/) ? substr(text, RSTART + 17, RLENGTH - 17) : ""
    kind = match(text, /\\"kind\\":\\"[^\\]*/) ? substr(text, RSTART + 11, RLENGTH - 11) : ""
    replicas = match(text, /\\"replicas\\":[0-9]+/) ? substr(text, RSTART, RLENGTH) : ""
    match(text, /": "/)
    return substr(text, 1, RSTART + 3) "{\\\"apiVersion\\\":\\\"" version "\\\",\\\"kind\\\":\\\"" \
      kind "\\\",\\\"spec\\\":{" replicas "}}\"" (text ~ /,$/ ? "," : "")
  }
'
