#!/usr/bin/env python3
"""Make Sources/Kubernetes/Data/InstallersTable.swift: the fields of the configurations of installers.

Usage: .ci/make-installer-fields.py TALOS KOPS RKE2

The arguments are git repositories of siderolabs/talos, kubernetes/kops and rancher/rke2, with their tags.
A field of any release counts. RKE2 lists every flag of k3s, to say whether it keeps it. Only names are
recorded, not the types of scalars. Needs PyYAML. The table has the form of FieldsTable.swift (see
make-schemas.py).
"""
import pathlib
import re
import subprocess
import sys

import yaml

# A shape is None (anything), or a dictionary of fields in which these keys stand for items and values.
LIST, MAP = "[]", "{}"
# Types of Kubernetes that kops embeds, and which would double the table.
FOREIGN = {"affinity", "tolerations", "topologySpreadConstraints", "valueFrom", "metadata", "status"}
STATIC_PODS = "kube-apiserver kube-scheduler kube-controller-manager kube-proxy etcd cloud-controller-manager".split()
types = {}


def git(repository, *words):
    return subprocess.run(["git", "-C", repository, *words], capture_output=True, text=True).stdout


def releases(repository, pattern):
    return [tag for tag in git(repository, "tag").split() if re.fullmatch(pattern, tag)] + ["HEAD"]


def merged(shapes):
    """Accepts what any of them accepts."""
    if None in shapes or len({(LIST in shape, MAP in shape) for shape in shapes}) > 1:
        return None
    return {name: merged([shape[name] for shape in shapes if name in shape]) for name in set().union(*shapes)}


def go_shape(go, structs):
    go = go.lstrip("*")
    if go.startswith("[]"):
        return {LIST: go_shape(go[2:], structs)}
    if go.startswith("map["):
        return {MAP: go_shape(go.partition("]")[2], structs)}
    if ",inline" in structs.get(go, ",inline"):
        return None
    fields = re.findall(r'^\t\w+\s+(\S+)\s+`.*yaml:"([\w-]+)', structs[go], re.M)
    return {name: go_shape(inner, structs) for inner, name in fields} or None


def talos(repository):
    shapes = []
    for tag in releases(repository, r"v(1\.\d+|0\.1[2-4])\.\d+"):
        text = git(repository, "show", f"{tag}:pkg/machinery/config/types/v1alpha1/v1alpha1_types.go")
        structs = dict(re.findall(r"^type (\w+) struct \{[^\n]*\n(.*?)^\}", text, re.S | re.M))
        for name in re.findall(r"^func \(\w+ \*(\w+)\) UnmarshalYAML", text, re.M):
            structs.pop(name, None)
        for name, list_type in re.findall(r"^type (\w+) (\[\]\S+)$", text, re.M):
            structs = {key: re.sub(rf"(?<= ){name}(?= +`)", list_type, body) for key, body in structs.items()}
        shapes.append(go_shape("Config", structs))
    return merged(shapes)


def schema_shape(schema):
    if "items" in schema:
        return {LIST: schema_shape(schema["items"])}
    if "additionalProperties" in schema:
        return {MAP: schema_shape(schema["additionalProperties"])}
    fields = schema.get("properties", {}).items()
    return {name: None if name in FOREIGN else schema_shape(inner) for name, inner in fields} or None


def kops(repository, plural):
    shapes = []
    for tag in releases(repository, r"v1\.(1[89]|[2-9]\d)\.\d+"):
        definition = yaml.load(git(repository, "show", f"{tag}:k8s/crds/kops.k8s.io_{plural}.yaml"), yaml.CSafeLoader)
        for version in definition["spec"]["versions"]:
            if version["name"] == "v1alpha2":
                shapes.append(schema_shape(version["schema"]["openAPIV3Schema"]))
    return merged(shapes)


def rancher(repository):
    """The flags of k3s, and those of RKE2."""
    k3s, rke2 = set(), set()
    for tag in releases(repository, r"v1\.\d+\.\d+\+rke2r\d"):
        text = "".join(git(repository, "show", f"{tag}:pkg/cli/cmds/{file}.go") for file in ("server", "agent"))
        for name, action in re.findall(r'^\t\t"([\w-]+)":\s+(\{[^}]*|\w+)', text, re.M):
            k3s.add(name)
            if not action.startswith("drop") and "Drop:" not in action:
                rke2.add(name)
        text += git(repository, "show", f"{tag}:pkg/cli/cmds/root.go")
        images = dict(re.findall(r'(\w+)\s+= "(.*)"', git(repository, "show", f"{tag}:pkg/images/images.go")))
        rke2.update(re.findall(r'\bName:\s+"([\w-]+)', text))
        rke2.update(images[name] for name in re.findall(r"\bName:\s+images\.(\w+)", text))
        rke2.update(pod + end for end in re.findall(r'\bName:\s+[\w.]+ \+ "([\w-]+)"', text) for pod in STATIC_PODS)
    return dict.fromkeys(k3s), dict.fromkeys(rke2)


def code(shape):
    if shape is None:
        return "a"
    for brackets in (LIST, MAP):
        if brackets in shape:
            return brackets[0] + code(shape[brackets]) + brackets[1]
    fields = tuple(f"{name} {code(shape[name])}" for name in sorted(shape))
    return f"@{types.setdefault(fields, len(types))}"


def main():
    kinds = {
        "talos": talos(sys.argv[1]),
        "Cluster": kops(sys.argv[2], "clusters"),
        "InstanceGroup": kops(sys.argv[2], "instancegroups"),
    }
    kinds["k3s"], kinds["rke2"] = rancher(sys.argv[3])
    lines = [f"={kind}\t{code(shape)[1:]}" for kind, shape in kinds.items()]
    for fields in types:
        lines += [":", *fields]
    text = "\n".join(lines)
    (pathlib.Path(__file__).resolve().parent.parent / "Sources/Kubernetes/Data/InstallersTable.swift").write_text(
        "// Made by .ci/make-installer-fields.py from the sources of the installers; not to be edited by hand.\n"
        "// swift-format-ignore-file\n"
        f'let installersTable: StaticString = """\n{text}\n"""\n', encoding="utf-8")


main()
