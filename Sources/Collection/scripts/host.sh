host=${2:-$(uname -n | tr '[:upper:]' '[:lower:]')}
# Files in the folder of the host are replaced, so the name must not lead out of it.
case $host in "" | .* | */*) say "not a host name: $host"; exit 2 ;; esac
root=hosts/$host
folder_of_host=$folder/$root
# Where store notes the checksum, size and path of each file: as comments, which the audit skips.
# "kept -" in place of the first two says that another file was in its way.
list=/dev/null
collects_etcd=false

is_collected() { cut -d ' ' -f 4- "$list" | tr -s / | grep -xF -e "$1" > /dev/null; }

# Writes standard input to a new file in the folder. Fails if the input is empty, unless
# the second argument is "empty".
store() {
  target=$folder/$1
  if is_collected "${1#"$root"/}"; then cat > /dev/null; return 0; fi
  mkdir -p "$(dirname "$target")"
  cat > "$target.$$.part"
  [ -s "$target.$$.part" ] || [ "${2:-}" = empty ] || { rm -f "$target.$$.part"; return 1; }
  sum=$(cksum < "$target.$$.part")
  if [ -L "$target" ] || { [ -e "$target" ] && [ "$(cksum < "$target")" != "$sum" ]; }; then sum='kept -'; fi
  printf '# %s %s\n' "$sum" "${1#"$root"/}" >> "$list"
  [ "$sum" != 'kept -' ] || { rm -f "$target.$$.part"; return 0; }
  mv -f "$target.$$.part" "$target"
  say "$target"
}

save() { redact | store "$1"; }

# Removes what an earlier run wrote, unless it was changed since. The state of etcd stays, and stays
# in the list, unless this run collects it again.
start_list() {
  carried=
  list=$folder_of_host/.collected.yaml
  mkdir -p "$folder_of_host"
  [ ! -f "$list" ] || while read -r _ sum size path; do
    case /$path in */../*) continue ;; esac
    file=$folder_of_host/$path
    if [ -f "$file" ] && [ ! -L "$file" ] && [ "$(cksum < "$file")" = "$sum $size" ]; then
      if [ "${path%%/*}" = etcdctl ] && ! "$collects_etcd"; then
        carried="$carried# $sum $size $path
"
        continue
      fi
      rm -f "$file"
      (cd "$folder_of_host" && rmdir -p "./${path%/*}") 2> /dev/null || true
    fi
  done < "$list"
  forget_fetched "$folder_of_host"
  rm -f "$list"
  printf %s "$carried" > "$list"
  [ -z "$carried" ] || say "The state of etcd is from an earlier run. To update it: kready collect control-plane"
}

# Runs grep on the files of this run. Other files must not decide what is copied.
search_collected() {
  while read -r _ sum _ path; do
    [ "$sum" = kept ] || grep "$@" "$folder_of_host/$path" || true
  done < "$list"
}

# Certificates and public keys of a PEM file, and the public half of a private key.
public_part() {
  awk '/-----BEGIN / && !/^-----END / { isPublic = /^-----BEGIN [A-Z0-9 ]*(CERTIFICATE|PUBLIC KEY|CRL)/ && !/PRIVATE KEY/ }
    isPublic { print }
    /-----END / { isPublic = 0 }' "$1"
  if grep -q '^-----BEGIN .*PRIVATE KEY-----' "$1" && command -v openssl > /dev/null; then
    openssl pkey -in "$1" -pubout -passin pass: 2> /dev/null || true
  fi
}

# copy PATH [SOURCE] stores a text file of the host at the same path below the host's folder.
copy() {
  source=${2:-$1}
  [ -f "$source" ] && ! is_collected "${1#/}" || return 0
  if [ ! -r "$source" ]; then
    missing "$1"
  elif [ "$(wc -c < "$source")" -gt 1048576 ] || grep -qE '^kind: *"?Secret"?$' "$source"; then
    return 0
  elif grep -q '^-----BEGIN ' "$source"; then
    public_part "$source" | store "$root$1" || true
  else
    save "$root$1" < "$source" || true
  fi
}

# copy_parts SCRIPT PATH... stores what a sed script leaves of files that may hold anything.
copy_parts() {
  script=$1
  shift
  for file; do
    sed -E "$script" "$file" 2> /dev/null | grep -q . || continue
    sed -E "$script" "$file" | save "$root$file" || true
  done
}

# Only the lines that rules read, at their line numbers, and commands without their arguments.
copy_system_settings() {
  copy_parts '/forward/!s/.*//' /etc/sysctl.conf /etc/sysctl.d/*.conf
  copy_parts 's/#.*//; s/^imports *= *\[ *$/imports = ["others"]/
    /^[[:space:]]*(\[|version|imports|disabled_plugins|default_runtime_name|SystemdCgroup)/!s/.*//' \
    /etc/containerd/config.toml
  copy_parts 's/[#!].*//; s/[[:space:]]+/ /g; s/^ //; s/ $//
    s/^script .* keepalived.*/script other/; s/^script "?([^ "]+).*/script \1/
    s/^script .*[^[:alnum:]_.\/-].*/script other/
    /^(script|vrrp_instance|vrrp_script|virtual_router_id|priority|weight) [^ ]+( [{])?$/b
    /^(virtual_ipaddress|track_script) ?[{]/b
    /^[0-9a-f]+[.:][0-9a-f.:]+/b
    /^[A-Za-z0-9_-]+( ?[{]| weight -?[0-9]+)?$/b
    s/[^{}]//g' /etc/keepalived/keepalived.conf
  copy_parts '/^[[:space:]]*#/!s/.*etcdctl.*snapshot save.*/etcdctl snapshot save/
    t
    /^[[:space:]]*#/!s/^([^>]*[[:space:]])?(\/[[:alnum:]_.\/-]*(etcd[[:alnum:]_.\/-]*(backup|snapshot)|(backup|snapshot)[[:alnum:]_.\/-]*etcd)[[:alnum:]_.-]*).*/\2/
    t
    s/.*//' /etc/crontab /etc/cron.*/* /var/spool/cron/root /var/spool/cron/crontabs/root
  # Swap in fstab does no harm if something turns it off at boot.
  swap=b
  for unit in /etc/systemd/system/swap.target /etc/systemd/system/*.swap; do
    [ ! -L "$unit" ] || swap='s/.*//'
  done
  ! grep -rhs swapoff /etc/cron* /var/spool/cron /etc/systemd/system /etc/rc.local |
    grep -qv '^ExecStop' || swap='s/.*//'
  # Of other mounts, only the place and the type.
  copy_parts "/[[:space:]]swap[[:space:]]/$swap"'
    /noauto/{/x-systemd.automount/!s/.*//;}
    s/[[:space:]]+/ /g; s/^ //
    s/^[^# ]+ (\/[^ ]*) ([[:alnum:]._-]+)( .*)?$/ none \1 \2/
    /^ /!s/.*//; s/^ //' /etc/fstab
}

# Copies a file that something names, if it is of Kubernetes or etcd.
copy_named() {
  source=${2:-$1}
  if [ -f "$source" ] && [ ! -r "$source" ]; then
    missing "$1"
  elif [ -f "$source" ] && [ ! -s "$source" ]; then
    # A component does not start with an empty certificate or configuration file.
    case $1 in *.crt | *.pem | *.yaml | *.json) store "$root$1" empty < /dev/null ;; esac
  elif [ -f "$source" ] && [ "$(wc -c < "$source")" -le 1048576 ]; then
    case $1 in
      */resolv.conf) copy "$1" "$source" ;;
      *)
        if grep -qE '^-----BEGIN |^"?(apiVersion|kind)"?:|"kind": ?"|^(listen-client-urls|name):' "$source"; then
          copy "$1" "$source"
        fi
        ;;
    esac
  fi
}

# Processes of ordinary pods have the UID of their pod in the cgroup; other clusters may run there.
is_of_pod() {
  grep -qsE 'pod[0-9a-f]{8}[-_][0-9a-f]{4}[-_]' "$1/cgroup"
}

# The programs of Kubernetes that run, as "PID name" lines.
processes() {
  for process in /proc/[0-9]*; do
    name=$(tr '\0' '\n' 2> /dev/null < "$process/cmdline" | head -n 1) || continue
    name=${name%% *}
    case ${name##*/} in
      kubelet | kube-apiserver | kube-controller-manager | kube-scheduler | kube-proxy | etcd | \
        hyperkube | kubelite | k3s | k3s-server | k3s-agent | rke2)
        is_of_pod "$process" || echo "${process#/proc/} ${name##*/}"
        ;;
    esac
  done
}

copy_processes() {
  # A restart changes the PID, and a copy of this folder has to overwrite the files of an earlier one.
  processes | awk '{ print $0, ++count[$2] }' | while read -r pid name number; do
    tr '\n\0' ' \n' < "/proc/$pid/cmdline" | redact | tr '\n' '\0' |
      store "$root/processes/$name-$number" || true
    if [ "$name" = etcd ]; then
      # Other variables are not of interest.
      if [ -r "/proc/$pid/environ" ]; then
        tr '\n\0' ' \n' < "/proc/$pid/environ" | grep '^ETCD_' | redact | tr '\n' '\0' |
          store "$root/processes/$name-$number.environment" || true
      else
        missing "the environment of etcd"
      fi
    fi
    # A container may see the file at a path that the host does not have.
    tr '\0' '\n' < "/proc/$pid/cmdline" | tr , '\n' | sed 's/^-[^=]*=//' | grep '^/' | sort -u |
      while read -r path; do
        if [ -d "$path" ]; then
          for file in "$path"/*.conf "$path"/*.yaml "$path"/*.json; do copy_named "$file"; done
        elif [ -e "$path" ]; then
          copy_named "$path"
        else
          copy_named "$path" "/proc/$pid/root$path"
        fi
      done
  done
}

# Packages bring units that nobody uses. Without systemd, as in a rescue system, this is not known.
is_off() {
  [ -d /run/systemd/system ] && command -v systemctl > /dev/null &&
    ! systemctl is-enabled --quiet "$1" 2> /dev/null && ! systemctl is-active --quiet "$1"
}

copy_units() {
  for directory in /etc/systemd/system /run/systemd/system /usr/local/lib/systemd/system \
    /usr/lib/systemd/system /lib/systemd/system; do
    grep -lsE 'kubelet|kube-|etcd|k3s|rke2|containerd|crio' "$directory"/*.service \
      "$directory"/*.timer "$directory"/*.service.d/*.conf | while read -r unit; do
      name=${unit#"$directory"/}
      ! is_off "${name%.d/*}" || continue
      # The unit in the first of these directories counts.
      sed -n 's|.*/systemd/system/||p' "$list" | grep -xF -e "$name" > /dev/null || copy "$unit"
    done
  done
  search_collected -s '^EnvironmentFile=' | sed 's/^EnvironmentFile=-*//' | sort -u |
    while read -r file; do copy "$file"; done
}

# Copies the files that the files in the folder name, such as the CA of a kubelet.
copy_mentioned() {
  search_collected -oE '/(etc|var|opt|srv|run)/[A-Za-z0-9_@%+./-]+' 2> /dev/null | sort -u |
    while read -r path; do copy_named "$path"; done
}

collect_host() {
  [ "$(id -u)" -eq 0 ] || say "not root: some files cannot be read"
  start_list
  copy_processes
  for file in /etc/kubernetes/*.conf /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml \
    /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet \
    /var/lib/kubelet/pki/kubelet.crt /var/lib/kubelet/pki/kubelet-client-current.pem \
    /var/lib/kubelet/pki/kubelet-server-current.pem /etc/rancher/*/config.yaml \
    /etc/rancher/*/config.yaml.d/*.yaml /var/snap/*/current/args/* /etc/etcd.env \
    /etc/default/etcd /etc/etcd/etcd.conf* /etc/haproxy/haproxy.cfg /etc/nginx/nginx.conf \
    /etc/resolv.conf /etc/apt/apt.conf.d/*auto-upgrades /etc/apt/apt.conf.d/*unattended-upgrades \
    /etc/dnf/automatic.conf /etc/yum/yum-cron.conf; do
    copy "$file"
  done
  # The arguments of k3s and RKE2, which win over these files, are only read beside their configuration.
  if [ -d "$folder_of_host/etc/rancher" ]; then
    find /var/lib/rancher/*/agent/etc/kubelet.conf.d -name '*.conf' 2> /dev/null |
      while read -r file; do copy "$file"; done
  fi
  copy_system_settings
  for directory in /etc/kubernetes/pki /etc/kubernetes/ssl /var/lib/rancher/*/server/tls; do
    [ -d "$directory" ] || continue
    [ -r "$directory" ] || missing "$directory"
    find -L "$directory" -type f 2> /dev/null | while read -r file; do copy_named "$file"; done
  done
  copy_units
  copy_mentioned
  copy_mentioned
}

finish() {
  kept=$(cd "$folder_of_host" && find . ! -type d ! -name .collected.yaml)
  kept=$(printf '%s\n' "$kept" | while read -r path; do
    [ -z "$path" ] || is_collected "${path#./}" || printf '%s\n' "$folder_of_host/${path#./}"
  done)
  if [ -n "$kept" ]; then
    say ""
    say "Not updated, since they may be yours. Remove those that are out of date, and collect again:"
    say "$kept"
  fi
  warn_of_secrets
  if grep -q '^# kept ' "$list"; then
    say "Failed: these files in $folder_of_host/ differ from the host. Move them away, and collect again:"
    sed -n 's/^# kept - //p' "$list" >&2
    exit 1
  fi
  say "Next: copy $folder_of_host/ into the folder with the other hosts, below hosts/."
  say "Then: kready audit --complete FOLDER"
}
