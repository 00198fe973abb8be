#!/bin/sh
# Collects the objects of a cluster with kubectl, for kready audit. It only reads from the cluster,
# and writes only into the folder that you name:
#
#   kready collect cluster | sh -s -- cluster/
#
# It uses the current context of kubectl, which must be allowed to list all objects. Of Secrets, it
# keeps the names, types, keys and TLS certificates, but no other values. In other objects, it
# recognizes a secret by its name or form, and can miss one.

. ./values.sh
. ./tokens.sh
. ./hints.sh
. ./common.sh

# Whether no rule uses a kind: events, reports of scanners, and what programs keep for themselves.
is_unused() {
  case $1 in
    secrets | events | events.events.k8s.io | componentstatuses | endpoints | endpointslices.*) ;;
    leases.* | controllerrevisions.* | csinodes.* | csistoragecapacities.* | volumeattachments.*) ;;
    certificatesigningrequests.* | *.metrics.k8s.io | packagemanifests.* | *.oauth.openshift.io) ;;
    *reports.* | *.aquasecurity.github.io | *.softwarecomposition.kubescape.io) ;;
    ciliumendpoints.* | ciliumendpointslices.* | ciliumidentities.* | images.image.openshift.io) ;;
    ipamblocks.* | ipamhandles.* | ipamconfigs.* | blockaffinities.*) ;;
    *.crd.projectcalico.org) return 1 ;;
    # Calico shows its objects in both groups, older clusters show Ingresses so.
    *.projectcalico.org | *.extensions) ;;
    *) return 1 ;;
  esac
}

# What kubectl prints of the Secrets: the values never reach the disk. Without the uid, the audit
# would take them for manifests that Argo CD or Flux does not deploy.
# shellcheck disable=SC2016
secrets='# Only certificates are left of the values.
{{range .items}}{{$type := .type}}---
apiVersion: v1
kind: Secret
metadata:
  name: {{printf "%q" .metadata.name}}
  namespace: {{printf "%q" .metadata.namespace}}
  resourceVersion: {{printf "%q" .metadata.resourceVersion}}
  uid: {{printf "%q" .metadata.uid}}
{{with .metadata.labels}}{{with index . "argocd.argoproj.io/secret-type"}}  labels:
    argocd.argoproj.io/secret-type: {{printf "%q" .}}
{{end}}{{end}}{{with $all := .metadata.annotations}}{{with index . "kubernetes.io/service-account.name"}}  annotations:
    kubernetes.io/service-account.name: {{printf "%q" .}}
{{with index $all "kubernetes.io/created-by"}}    kubernetes.io/created-by: {{printf "%q" .}}
{{end}}{{end}}{{end}}type: {{printf "%q" $type}}
{{if .data}}data:
{{range $key, $value := .data}}  {{printf "%q" $key}}: {{if and (eq $type "kubernetes.io/tls") (eq $key "tls.crt")}}{{if eq (printf "%.36s" $value) "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0t"}}{{$value}}{{else}}REMOVED+{{end}}{{else}}REMOVED+{{end}}
{{end}}{{end}}{{end}}'

# Descriptions of fields speak of passwords, but hold none.
without_keys() { awk "$value_functions"'{ print withoutEncodedKeys($0) }'; }

# Objects of Crossplane and the values of charts may hold whole Secrets. kubectl sorts the members,
# so data comes before kind, and stringData after it. Descriptor 3 tells fetch of a failure.
without_secrets() {
  { redact || echo filter >&3; } | awk '
    function flush(isSecret,  i) {
      for (i = 1; i <= count; i++) {
        if (isSecret && held[i] !~ /^ *"[^"]*": "(REMOVED[A-Z_]*=*)?",?$/) sub(/": ".*"/, "\": \"<removed>\"", held[i])
        print held[i]
      }
      count = 0
    }
    count && /^ *("[^"]*": [^[{]|[}])/ && match($0, /[^ ]/) >= column &&
      (RSTART > column || $2 !~ /^"/) { held[++count] = $0; next }
    count { flush(held[1] ~ /stringData/ || $0 ~ /^ *"kind": "(Cluster)?Secret"/) }
    /^ *"(data|stringData)": [{]$/ { column = index($0, "\""); held[++count] = $0; next }
    { print }
    END { flush(1) }'
}

as_kubelet_file() {
  sed 's/^{"kubeletconfig": *{/{"apiVersion":"kubelet.config.k8s.io\/v1beta1","kind":"KubeletConfiguration",/
    s/}}$/}/' | redact
}

# fetch FILE FILTER ARGUMENT... stores what kubectl prints, or nothing if kubectl or the filter
# fails: after an error, kubectl still prints a list, which is empty or has only the first pages.
fetch() {
  target=$folder/$1
  filter=$2
  shift 2
  mkdir -p "$(dirname "$target")"
  rm -f "$target"
  failed=$({ { kubectl "$@" 3>&- || echo kubectl >&3; } | "$filter" > "$target.part" || echo filter; } 3>&1)
  if [ -n "$failed" ] || [ ! -s "$target.part" ]; then
    rm -f "$target.part"
    return 1
  elif grep -q '^    "items": \[\]' "$target.part"; then
    # An empty list says no more than no list.
    rm "$target.part"
  else
    mv "$target.part" "$target"
    say "$target"
  fi
}

# While the folder has this file, the audit does not conclude that a missing object does not exist.
note_unread() {
  printf '%s\n' "These kinds could not be read from the cluster." "$@" > "$folder/objects/not-read.txt"
}

# Some releases of kubectl fail for a metrics API that is down, although no audit needs it.
is_down_only_metrics() {
  down=$(kubectl api-resources 2>&1 > /dev/null | grep -oE '[a-z0-9.-]+/v[0-9][a-z0-9]*') || return 1
  ! echo "$down" | grep -qv 'metrics\.k8s\.io/'
}

# Other releases do not fail for any API that is down; they leave its kinds out.
is_down_other_api() {
  kubectl get apiservices --no-headers 2> /dev/null |
    awk '$3 == "False" && $1 !~ /metrics[.]k8s[.]io$/ { isDown = 1 } END { exit !isDown }'
}

collect_cluster() {
  command -v kubectl > /dev/null || { say "kubectl not found"; exit 1; }
  # An aggregated API that does not answer makes this fail, but the others are listed.
  if ! { kinds=$(kubectl api-resources --verbs=list -o name) || is_down_only_metrics; } ||
    is_down_other_api; then
    missing "the kinds of an API that is down"
  fi
  [ -n "$kinds" ] || { say "kubectl lists no kinds; check its context and your rights"; exit 1; }
  mkdir -p "$folder/objects"
  note_unread "all kinds, because it did not finish"
  [ "$failures" -eq 0 ] || set -- "the kinds of an API that is down"

  # A CRD that an earlier run found may be gone. Other files in the folder may be yours.
  definitions=$folder/objects/customresourcedefinitions.apiextensions.k8s.io.json
  if [ -f "$definitions" ]; then
    sed -n 's/^ *"name": "\([a-z0-9-]*[.][a-z0-9.-]*\)",*$/\1/p' "$definitions" |
      while read -r kind; do rm -f "$folder/objects/$kind.json"; done
  fi
  for kind in $kinds; do
    ! is_unused "$kind" || continue
    clean=without_secrets
    [ "${kind%%.*}" != customresourcedefinitions ] || clean=without_keys
    fetch "objects/$kind.json" "$clean" get "$kind" --all-namespaces -o json ||
      { missing "$kind"; set -- "$@" "$kind"; }
  done
  fetch objects/secrets.yaml redact get secrets --all-namespaces -o go-template="$secrets" ||
    { missing secrets; set -- "$@" secrets; }
  if [ $# -eq 0 ]; then rm "$folder/objects/not-read.txt"; else note_unread "$@"; fi

  # What an earlier run fetched may be out of date, or of a node that is gone.
  for host in "$folder"/hosts/*; do forget_fetched "$host"; done
  # The configuration that each kubelet runs with, unless its host was collected.
  nodes=$(kubectl get nodes -o name) || missing "the kubelet configurations"
  for node in $nodes; do
    file=hosts/${node#node/}/var/lib/kubelet/config.yaml
    [ ! -e "$folder/$file" ] || continue
    fetch "$file" as_kubelet_file get --raw "/api/v1/nodes/${node#node/}/proxy/configz" ||
      missing "the kubelet configuration of ${node#node/}"
  done

  fetch kubeconfig.json redact config view --raw --minify --flatten -o json ||
    missing "the kubeconfig of kubectl"

  warn_of_secrets
  say "Next: on each control-plane host, kready collect control-plane; on each node, kready collect node."
  if [ $# -eq 0 ]; then
    say "Then: kready audit --complete $folder/"
  else
    say "Not all of the cluster could be read. Then: kready audit $folder/"
  fi
}

collect_cluster
