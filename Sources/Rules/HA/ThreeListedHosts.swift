import Inventory
import Text

extension HA {
  static let threeListedHosts = Rule(
    "ha/three-listed-hosts",
    title: "The installer configuration lists three control-plane hosts",
    problem: "Installer sets up fewer than three control-plane hosts",
    severity: .high,
    why: """
      If the only control-plane host fails, you cannot change the cluster: scheduling stops, \
      failed pods are not replaced, and kubectl does not work. Two hosts are no better if \
      etcd needs both.
      """,
    fix: """
      Back up the cluster's data. Then add control-plane hosts in separate failure domains until \
      there are three, and give the API server an address that routes to all of them.
      """,
    traits: [.availability],
    examples: """
      # fails
      -- k0sctl.yaml --
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      metadata: {name: shop}
      spec:
        hosts:
        - {role: ↓controller+worker, ssh: {address: 10.0.1.11}}
        - {role: worker, ssh: {address: 10.0.1.21}}
      # passes
      -- cluster.yml --
      nodes:
      - {address: 10.0.1.11, role: [controlplane, etcd]}
      - {address: 10.0.1.12, role: [controlplane, etcd]}
      - {address: 10.0.1.13, role: [controlplane, etcd]}
      """,
    further: """
      # fails: only one of them runs etcd
      -- cluster.yml --
      nodes:
      - {address: ↓10.0.1.11, role: [controlplane, etcd]}
      - {address: 10.0.1.12, role: [controlplane]}
      - {address: 10.0.1.13, role: [controlplane]}
      # passes: etcd has three hosts, and either API server can fail
      -- cluster.yml --
      nodes:
      - {address: 10.0.1.11, role: [controlplane, etcd]}
      - {address: 10.0.1.12, role: [controlplane, etcd]}
      - {address: 10.0.1.13, role: [etcd]}
      # fails: a cluster template of Omni
      -- template.yaml --
      kind: ControlPlane
      machines: [↓20b4c826, 5fdea709]
      # fails
      -- inventory/shop/hosts.ini --
      [master]
      ↓10.0.1.11
      [k3s_cluster:children]
      master
      # not assessed: the servers may share an external database
      -- inventory.yml --
      k3s_cluster: {children: {server: {hosts: {10.0.1.11: {}, 10.0.1.12: {}}}}}
      # not applicable
      -- inventory/sample/hosts.ini --
      [master]
      10.0.1.11
      [k3s_cluster:children]
      master
      # fails: the role starts etcd on both
      -- inventory.yml --
      all:
        children:
          k3s_cluster:
            children: {server: {hosts: {↓10.0.1.11: {}, 10.0.1.12: {}}}}
        vars: {k3s_version: v1.35.1+k3s1}
      # passes: the group server is not part of the cluster
      -- hosts.ini --
      [k3s_cluster:children]
      master
      [master]
      10.0.1.[11:13]
      [server]
      nas
      # not assessed: the variable may list several hosts
      -- hosts.ini --
      [master]
      $MASTERS
      [k3s_cluster:children]
      master
      # passes: staging may be smaller
      -- prod/rke/cluster.yml --
      nodes:
      - {address: 10.0.1.11, role: [controlplane, etcd]}
      - {address: 10.0.1.12, role: [controlplane, etcd]}
      - {address: 10.0.1.13, role: [controlplane, etcd]}
      -- staging/rke/cluster.yml --
      nodes: [{address: 10.0.2.11, role: [controlplane, etcd]}]
      # fails
      -- template.yaml --
      kind: ControlPlane
      machineClass: {name: large, size: ↓1}
      # fails: kine uses SQLite by default
      -- k0sctl.yaml --
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      metadata: {name: shop}
      spec:
        hosts: [{role: ↓controller}, {role: controller}, {role: controller}]
        k0s: {config: {spec: {storage: {type: kine}}}}
      # not assessed: the second document chooses PostgreSQL
      -- k0sctl.yaml --
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      metadata: {name: shop}
      spec: {hosts: [{role: controller}, {role: controller}]}
      ---
      apiVersion: k0s.k0sproject.io/v1beta1
      kind: ClusterConfig
      metadata: {name: k0s}
      spec: {storage: {type: kine, kine: {dataSource: "postgres://db/k0s"}}}
      # fails: hetzner-k3s
      -- cluster.yaml --
      k3s_version: v1.35.2+k3s1
      masters_pool: {instance_type: cx23, instance_count: ↓1}
      """,
    judging: listedHosts
  ) { subject, _ in
    let plan = subject.plan
    let fix = fixForPlan(of: plan.tool)
    if plan.isTemplate, plan.hosts.count < 3 { return .notAssessed(missing: .finalValues) }
    if plan.hosts.count == 1 {
      return .fails(
        "has only 1 host: if \(plan.hosts[0]) fails, nothing in the cluster can be changed",
        fix: fix)
    }
    switch plan.datastore {
    case .etcd(let members):
      if members > 2 { return .passes }
      return .fails(
        "has only \(counted(members, "etcd member")): if one fails, the Kubernetes API stops",
        fix: fix)
    case .sqlite:
      return .fails(
        "keeps its data in SQLite, so no other host can join the first",
        fix: "Set spec.storage.type to etcd. If the cluster already exists, create a new one.")
    case .unknown:
      return plan.hosts.count > 2
        ? .passes : .notAssessed(missing: .other("the control-plane datastore"))
    }
  }

  private static func listedHosts(_ cluster: Cluster) -> [ListedHosts] {
    cluster.listedControlPlanes.map(ListedHosts.init)
  }

  /// k0s, docs/high-availability.md; k3s-ansible, roles/k3s_server, which starts etcd on the first server;
  /// rke2-ansible, roles/rke2/tasks/save_generated_token.yml.
  private static func fixForPlan(of tool: ListedControlPlane.Tool) -> Fix {
    switch tool {
    case .k0sctl:
      """
      Run k0sctl backup. Add controllers until there are three. Unless nodeLocalLoadBalancing is \
      enabled, set k0s's spec.api.externalAddress to a TCP load balancer for ports 6443, 8132 and \
      9443. Then run k0sctl apply. With the single role or with SQLite, create a new cluster instead.
      """
    case .rke:
      """
      Take an etcd snapshot. Add nodes until the controlplane and etcd roles each have three, \
      and run rke up. RKE reached end of life in July 2025, so plan a migration too.
      """
    case .omni:
      """
      In the ControlPlane, list three machines or set machineClass.size to 3, and run omnictl \
      cluster template sync -f FILE.
      """
    case .hetznerK3s:
      """
      Take an etcd snapshot. Raise masters_pool.instance_count to 3, give each master an entry in \
      locations, and run hetzner-k3s create again.
      """
    case .k3sAnsible:
      """
      Back up the server's data and token. If k3s uses SQLite, restart it with cluster-init, which \
      moves the data to etcd. Add servers until there are three, and run the playbook again. Keep \
      the existing server first in the group: a new host in that position starts an empty cluster. \
      Then point the API endpoint to a load balancer or a virtual IP.
      """
    case .otherAnsible:
      """
      Take an etcd snapshot. Point the API endpoint to a load balancer or a virtual IP, and add \
      control-plane hosts until there are three. Check first that the playbook can join them.
      """
    case .rke2Ansible:
      """
      Take an etcd snapshot. Add hosts to the end of rke2_servers until there are three, set \
      rke2_kubernetes_api_server_host to a load balancer for ports 6443 and 9345, and run the playbook again.
      """
    }
  }
}

private struct ListedHosts: Subject {
  let plan: ListedControlPlane
  var title: String { "control plane" }
  var location: Location { plan.location }
}
