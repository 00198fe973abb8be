import Inventory

extension Etcd {
  static let promotedLearners = Rule(
    "etcd/promoted-learners",
    title: "No etcd member remains a learner",
    problem: "etcd member is still a learner",
    severity: .low,
    why: """
      A learner cannot vote or serve API servers, so it does not help when another member fails. A \
      new member should be a learner only temporarily.
      """,
    fix: "Run etcdctl member promote ID when the learner is in sync with the leader.",
    needs: [.etcd, .etcdState],
    examples: """
      # passes
      -- etcdctl/member-list.txt --
      a1, started, etcd-1, https://etcd-1:2380, https://10.0.1.11:2379, false
      # fails
      -- etcdctl/member-list.txt --
      a1, started, etcd-1, https://etcd-1:2380, https://10.0.1.11:2379, false
      ↓a2, started, etcd-2, https://etcd-2:2380, https://10.0.2.11:2379, true
      """,
    further: """
      # passes: the member that has started
      -- etcdctl/member-list.txt --
      a1, started, etcd-1, https://etcd-1:2380, https://10.0.1.11:2379, false
      a2, unstarted, , https://etcd-2:2380, , true
      # not assessed: etcd/started-members reports a member that never started
      -- etcdctl/member-list.txt --
      a2, unstarted, , https://etcd-2:2380, , true
      # fails
      -- etcdctl/endpoint-health.json --
      [↓{"endpoint":"https://10.0.2.11:2379","health":false,"took":"3ms","error":"etcdserver: rpc not supported for learner"}]
      """,
    judging: \.etcd.seenMembers
  ) { member, _ in
    if !member.hasStarted { return member.isLearner ? .reportedElsewhere : .notApplicable }
    if !member.isLearner { return .passes }
    return .fails("is still a learner and cannot vote")
  }
}
