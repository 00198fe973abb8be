# The functions of awk with which redact finds secrets by their form.
# shellcheck disable=SC2016
token_functions='
  function withoutKeys(text,  out, rest, end) {
    while (match(text, /-----BEGIN [A-Z ]*PRIVATE KEY( BLOCK)?-----/)) {
      out = out substr(text, 1, RSTART + RLENGTH - 1)
      rest = substr(text, RSTART + RLENGTH)
      end = index(rest, "-----END ")
      if (!end && !isJSON) { isInKey = 1; return out }
      if (!end) end = match(rest, /",?$/)
      out = out "\\nREMOVEDBYKREADY\\n"
      text = end ? substr(rest, end) : ""
    }
    return withoutEncodedKeys(out text)
  }

  # Keeps what one pattern matches, and replaces what the other matches right after it.
  function withoutNext(text, start, secret,  out, lower, at, count) {
    for (lower = tolower(text); ; lower = substr(lower, at)) {
      # mawk is slow to find a match in a long text, even a near one.
      if (!(match(substr(lower, 1, 1000), start) && RSTART + RLENGTH < 900) && !match(lower, start)) break
      at = RSTART + RLENGTH
      out = out substr(text, 1, at - 1)
      text = substr(text, at)
      count = lengthOfReferences(text)
      if (match(substr(text, count + 1), secret)) count += RLENGTH
      # In user:<password>@host, a host follows.
      if (!count || (text ~ /^@/ && substr(out, length(out) - 4) == "u003e")) continue
      out = out hiddenPassword(substr(text, 1, count))
      at += count
      text = substr(text, count + 1)
    }
    return out text
  }

  function withoutIssued(text,  pieces, count, i, found, start) {
    # Word by word, since mawk searches the whole rest of a text for each prefix.
    count = splitAround(text, pieces, "[A-Za-z0-9_.+/-]+=*")
    for (i = 2; i < count; i += 2) {
      if (length(pieces[i]) < 24 || !match(pieces[i], issued "[^=]")) continue
      start = substr(pieces[i], 1, RSTART - 1)
      found = substr(pieces[i], RSTART)
      # Names and paths may hold a prefix too, as task-proj-a does.
      if (length(found) > 23 && (found ~ /[A-Z]|^(dop|px|sk-or)/ || hasLongWord(found)) &&
        (start !~ /[A-Za-z0-9_-]$/ || (pieces[i - 1] start) ~ /\\[nt]$/)) pieces[i] = start "REMOVED_BY_KREADY"
    }
    return joined(pieces, 1, count)
  }

  # mysql -pPASSWORD, wherever it stands in the command. -P is the port.
  function withoutMySQL(text,  pieces, count, i, isClient, command) {
    count = splitAround(text, pieces, " -p")
    for (i = 3; i <= count; i += 2) {
      command = pieces[i - 2] " "
      gsub(/\\\\\\n/, " ", command)
      if (sub(/^.*([|;&]|\\n|\\u0026)/, "", command)) isClient = 0
      # After a slash it may be a folder, as in find /backup/mysql -print.
      if ((" " command) ~ /([^A-Za-z0-9\/-]|\\t|bin\/|[.]\/)(mysql|mariadb)[a-z-]* /) isClient = 1
      if (isClient) pieces[i] = substr(withoutNext("\n" pieces[i], "^\n(" quote ")?", unquoted), 2)
    }
    return joined(pieces, 1, count)
  }

  function withoutTokens(text, lower,  out, found, at, password) {
    # Base64 of gzip, key stores, keys in DER and kubeconfigs. k3s, Rancher and Helm keep copies of objects so.
    if (lower ~ /h4si|u3\+7q|"m[chi]|yxbpvm/ &&
      match(text, /"(H4sI|\/u3\+7Q|MII...IBA(zCC|AK[BC]|DANBgkq)|MHcCAQEEI|MIG.AgE(AMB|BBD)|MC4CAQAwBQ|YXBpVmVyc2lvbj)[A-Za-z0-9+\/]+=*",?$/)) {
      found = substr(text, RSTART + 1)
      sub(/",?$/, "", found)
      out = substr(text, 1, RSTART)
      text = out ofSameLength(found) substr(text, length(out found) + 1)
      out = ""
    }
    if (lower ~ /authorization|user|-u|-t[ =]|-a |pass|identified|\/webhook|hc-ping|\/import\/|sig=/) {
      text = withoutNext(text, nameless, unquoted)
    }
    if (lower ~ /mysql|mariadb/) text = withoutMySQL(text)
    while (index(text, "@tcp(") && match(text, /:[^ "\047\\\/][^ "\047\\]*@tcp\(/)) {
      out = out substr(text, 1, RSTART)
      found = substr(text, RSTART + 1, RLENGTH - 6)
      text = substr(text, RSTART + RLENGTH)
      out = out hiddenPassword(found) "@tcp("
    }
    text = out text
    out = ""
    gsub(/https:\/\/[A-Za-z0-9_-]*[0-9][A-Za-z0-9_-]*@/, "https://REMOVED@", text)
    gsub(/AGE-SECRET-KEY-1[A-Z0-9]+/, "REMOVED_BY_KREADY", text)
    gsub(/eyJ[A-Za-z0-9_=-]+\.[A-Za-z0-9_=-]+\.[A-Za-z0-9_=-]*/,
      "eyJSRU1PVkVEIjoiYnkga3JlYWR5In0.REMOVEDBYKREADY.REMOVEDBYKREADY", text)
    gsub(/AKIA[A-Z0-9][A-Z0-9][A-Z0-9][A-Z0-9][A-Z0-9][A-Z0-9][A-Z0-9][A-Z0-9]+/,
      "AKIAREMOVEDBYKREADY0", text)
    gsub(/xprv9[A-Za-z0-9]+/, "xprvREMOVEDBYKREADY", text)
    # GitHub, GitLab and Slack.
    if (index(text, "gh") || index(text, "pat") || index(text, "xox")) {
      gsub(/(gh[opsur]_|github_pat_|glpat-|xox[abeprs]-)[A-Za-z0-9_-]+/, "REMOVED_BY_KREADY", text)
    }
    if (index(text, "Basic ") || index(text, "Bearer ")) {
      # For BusyBox, \/ in brackets stands for the backslash too, so such patterns are strings.
      gsub("(Basic|Bearer) [A-Za-z0-9+/._-]*[0-9=][A-Za-z0-9+/=._-]*", "Bearer REMOVED_BY_KREADY", text)
    }
    if (index(text, "hooks.slack")) gsub("hooks[.]slack[.]com/services/[A-Za-z0-9/]+", "hooks.slack.com/services/REMOVED", text)
    while (index(text, "@") && match(text, "://[^/?#\"\047, \t@:]*:[^/?#\"\047 \t@<{*][^/?#\"\047 \t@]*@([^/?#\"\047 \t\\\\]*@)?")) {
      found = substr(text, RSTART, RLENGTH)
      out = out substr(text, 1, RSTART - 1)
      text = substr(text, RSTART + RLENGTH)
      at = index(substr(found, 2), ":") + 1
      password = substr(found, at + 1, length(found) - at - 1)
      if (isReference(password)) out = out found
      else out = out "://user:" (isDoubtful(password) || isStandIn(password) || found == "://user:pass@" ? "<removed>" : "REMOVED_BY_KREADY") "@"
    }
    return withoutLogins(out text, before lower)
  }
'
