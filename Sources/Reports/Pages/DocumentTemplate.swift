/// Templates for documents that people write: valid as they are and when they are uncommented.
public enum DocumentTemplate {
  public static let waivers = """
    # Waivers: findings that are temporarily accepted. Reports keep showing them.
    # They count only when this file is named:
    #
    #   kready audit PATH --waivers THIS-FILE
    #
    # The rule and a reason are required, and for high and critical findings an expiry. Every field
    # in match must apply; names can contain * and ?. Without match, all findings of the rule are
    # waived. kready explain RULE shows how to waive a finding beside the object instead.
    # With severity: medium, a waiver no longer applies when a lowered finding becomes high.
    apiVersion: kready/v1
    kind: Waivers
    waivers:

    # - rule: pods/no-privileged
    #   match:
    #     kind: DaemonSet
    #     namespace: gpu
    #     name: "driver-*"
    #     container: driver
    #   reason: The driver loads a kernel module (SRE-812)
    #   until: 2027-03-31
    #   owner: platform

    # - rule: etcd/odd-members
    #   match:
    #     host: cp-1
    #     file: "hosts/cp-1/*"
    #   reason: The fourth member is a spare for the move to new hosts
    #   until: 2027-03-31

    """

  public static let topology = """
    # Topology: what fails together. kready reads it from any of its inputs.
    #
    # Members are the names of nodes or virtual machines, or KIND/NAME for domains in a domain.
    # Kinds are host, rack, power, storage and site.
    apiVersion: kready/v1
    kind: Topology
    domains:

    # - kind: host
    #   name: esx-1
    #   members: [cp-1, worker-1]
    # - kind: host
    #   name: esx-2
    #   members: [cp-2, cp-3]
    # - kind: site
    #   name: frankfurt
    #   members: [host/esx-1, host/esx-2]

    """

  public static let checklist = """
    # A checklist of your own: each item is decided by rules, by evidence, or by a person.
    #
    #   kready checklist THIS-FILE PATH
    #
    # kready rules lists the rules, and kready init evidence THIS-FILE prints what to fill in.
    apiVersion: kready/v1
    kind: Checklist
    checklist: own
    title: Our requirements
    items:

    - id: O-1
      says: No pod mounts directories of its host
      decided-by: [pods/no-host-paths, pods/no-sensitive-host-paths]

    # - id: O-2
    #   says: A restore was tried within a year
    #   evidence:
    #     max-age: 365d
    #     needs-file: true

    # - id: O-3
    #   says: Somebody answers at night
    #   stated-by: the head of operations

    # - id: O-4
    #   says: NetworkPolicies deny by default and allow DNS
    #   proved-by: [network/default-deny]  # must pass
    #   decided-by: [network/dns-allowed]  # must pass if it applies

    """
}
