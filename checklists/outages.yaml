# Public outages with a cause that the files of a cluster showed before, and the rules that warn of
# it. An incident is listed only if its own report names this cause.
checklist: outages
title: Outages that happened to others
items:
  - id: O-01
    says: An admission webhook that is down does not stop the control plane, the nodes or its own restart
    decided-by: [network/webhook-failure-policy, network/narrow-webhooks, network/restartable-webhooks]
    happened:
      - to: Jetstack
        year: 2019
        what: a policy webhook that did not answer stopped an upgrade of the control plane, and all nodes were recreated again and again
        source: https://blog.jetstack.io/blog/gke-webhook-outage/
      - to: Kyverno users
        year: 2022
        what: while no Kyverno pod ran, its webhook refused the network pods of new nodes
        source: https://github.com/kyverno/kyverno/issues/4686
  - id: O-02
    says: A slow admission webhook does not cost the control plane its leader
    decided-by: [network/webhook-timeouts]
    happened:
      - to: Gatekeeper users
        year: 2020
        what: the node of the webhook was lost, and the controller manager could no longer renew its lease
        source: https://github.com/open-policy-agent/gatekeeper/issues/870
  - id: O-03
    says: Certificates are renewed before they expire
    decided-by: [tls/certificates-valid, tls/certificates-renewed, tls/authorities-valid]
    happened:
      - to: SysEleven
        year: 2024
        what: an expired client certificate kept load balancers from being updated, and up to 8 clusters lost their API servers
        source: https://www.syseleven-status.net/incident/487
      - to: Percona Operator users
        year: 2026
        what: the certificate of a webhook expired after 90 days, and the API server refused all changes to databases
        source: https://github.com/percona/percona-xtradb-cluster-operator/issues/2548
  - id: O-04
    says: The Kubernetes API does not depend on a single etcd member
    decided-by: [etcd/quorum-size]
    happened:
      - to: NRE Labs
        year: 2018
        what: a failing liveness probe restarted the only etcd member every two minutes, and each time the cluster was gone
        source: https://oswalt.dev/2018/12/december-4-nre-labs-outage-post-mortem/
  - id: O-05
    says: etcd runs a release that is not known to lose data
    decided-by: [etcd/known-good-version]
    happened:
      - to: etcd users
        year: 2022
        what: after a crash, members of etcd 3.5 disagreed about their data
        source: https://github.com/etcd-io/etcd/issues/13766
  - id: O-06
    says: etcd has room for more data
    decided-by: [etcd/database-space, etcd/no-alarms, etcd/defragmented-database, etcd/compacted-history]
    happened:
      - to: IONOS Cloud
        year: 2026
        what: scan reports and events filled etcd almost to its limit, and control planes were unavailable again and again for two days
        source: https://status.ionos.cloud/incidents/h9x5s66m4r28
  - id: O-07
    says: Cluster DNS has enough memory for a peak of queries
    decided-by: [ha/dns-memory]
    happened:
      - to: Zalando
        year: 2019
        what: a peak of queries killed all CoreDNS pods at their memory limit of 100Mi, and the shop returned errors for over an hour
        source: https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jan-2019-dns-outage.md
  - id: O-08
    says: Cluster DNS does not forward queries to itself
    decided-by: [nodes/upstream-resolvers, network/no-dns-loop]
    happened:
      - to: CoreDNS users
        year: 2018
        what: nodes with systemd-resolved sent CoreDNS back to itself, and it did not start
        source: https://github.com/coredns/coredns/issues/2087
  - id: O-09
    says: The replicas of a workload are spread over failure domains
    decided-by: [workloads/running-apart, workloads/spread, workloads/even-spread]
    happened:
      - to: Moonlight
        year: 2019
        what: the scheduler put the busiest pods on one node, which crashed, and then on the next
        source: https://updates.moonlightwork.com/outage-post-mortem-87370
  - id: O-10
    says: No pod can use up the memory of its node
    decided-by: [quotas/memory-limits, nodes/reserved-resources, nodes/eviction-thresholds]
    happened:
      - to: NU.nl
        year: 2019
        what: a pod without a memory limit took the memory of one node after the other
        source: https://www.tibobeijen.nl/2019/02/01/learning-from-kubernetes-cluster-failure/
      - to: Universe
        year: 2017
        what: a Job used up its node and was started again on the next one, until all nodes were down
        source: https://status.universe.com/incidents/115n3vxqwzcf
  - id: O-11
    says: No CronJob runs every minute by mistake
    decided-by: [workloads/cron-minutes]
    happened:
      - to: Gergely Brautigam
        year: 2019
        what: 'a monthly CronJob with the schedule "* * 1 * *" filled the cluster with more than 100 pods'
        source: https://skarlso.github.io/2019/10/01/killing-kubernetes-cluster/
  - id: O-12
    says: Every node can be drained for an upgrade
    decided-by: [disruption/allows-drains, disruption/drainable-nodes, disruption/one-budget-per-pod, disruption/countable-pods]
    happened:
      - to: Epiphany users
        year: 2021
        what: an upgrade of the cluster hung for hours, because the PodDisruptionBudget of a single Istio pod forbade its eviction
        source: https://github.com/hitachienergy/epiphany/issues/2380
  - id: O-13
    says: Pods serve requests until load balancers know that they stop
    decided-by: [workloads/pre-stop-pause, workloads/graceful-shutdown]
    happened:
      - to: Ravelin
        year: 2019
        what: requests failed with status 502 whenever a pod behind the Ingress stopped
        source: https://philpearl.github.io/post/k8s_ingress/
  - id: O-14
    says: Liveness probes do not restart pods that are only busy
    decided-by: [workloads/distinct-probes, workloads/probe-timing]
    happened:
      - to: Daniel Martins
        year: 2017
        what: under load the NGINX ingress controllers missed their liveness probes and were restarted until all of them crashed
        source: https://danielfm.me/post/painless-nginx-ingress/
  - id: O-15
    says: A deployment does not undo what an autoscaler did
    decided-by: [workloads/replicas-left-to-autoscaler]
    happened:
      - to: Kubernetes users
        year: 2018
        what: kubectl apply reset a Deployment to one replica, although its autoscaler required five
        source: https://github.com/kubernetes/kubernetes/issues/66385
  - id: O-16
    says: The pod network has addresses for more nodes
    decided-by: [network/room-for-nodes]
    happened:
      - to: A GKE user
        year: 2020
        what: the cluster could not grow beyond 256 nodes, and half of the new pods stayed pending
        source: https://deploy.live/blog/when-gke-ran-out-of-ip-addresses/
  - id: O-17
    says: Nothing depends on a node label that the next Kubernetes version removes
    decided-by: [versions/lasting-labels]
    happened:
      - to: Reddit
        year: 2023
        what: an upgrade removed the label that selected the route reflectors of the network, and the site was down for 314 minutes
        source: https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/
  - id: O-18
    says: Add-ons work with the Kubernetes version
    decided-by: [versions/compatible-add-ons]
    happened:
      - to: DigitalOcean users
        year: 2022
        what: the ingress controller failed after the upgrade to Kubernetes 1.22
        source: https://github.com/digitalocean/clusterlint/issues/140
  - id: O-19
    says: Nodes do not all install updates at the same time
    decided-by: [nodes/planned-updates]
    happened:
      - to: Datadog
        year: 2023
        what: an automatic update of systemd removed the routes of tens of thousands of nodes within an hour, in five regions
        source: https://www.datadoghq.com/blog/engineering/2023-03-08-deep-dive-into-platform-level-impact/
  - id: O-20
    says: Containers can restart while the registry is unreachable
    decided-by: [images/pull-policy]
    happened:
      - to: GitHub
        year: 2020
        what: containers with imagePullPolicy Always could not restart without the registry, and GitHub was degraded for over 4 hours
        source: https://github.blog/2020-08-05-github-availability-report-july-2020/
  - id: O-21
    says: No image comes from a registry that was shut down
    decided-by: [images/live-registries]
    happened:
      - to: Bitnami users
        year: 2025
        what: Bitnami moved all versioned images away from their addresses on Docker Hub
        source: https://github.com/bitnami/containers/issues/83267
  - id: O-22
    says: Agents on the nodes do not overload the API server
    decided-by: [apiserver/node-local-watches]
    happened:
      - to: OpenAI
        year: 2024
        what: a telemetry agent on every node overloaded the API servers, and ChatGPT was down for over 4 hours
        source: https://status.openai.com/incidents/ctrsv3lwd797
  - id: O-23
    says: Kubelets may report the state of many pods at once
    decided-by: [controllers/client-rates]
    happened:
      - to: Zalando
        year: 2019
        what: a kubelet with kubeAPIQPS 5 reported its pods minutes late, and builds failed for almost an hour
        source: https://github.com/zalando-incubator/kubernetes-on-aws/blob/dev/docs/postmortems/jun-2019-kubelet-qps.md
  - id: O-24
    says: Every registered API has a server that answers
    decided-by: [objects/available-apis]
    happened:
      - to: Kubernetes users
        year: 2019
        what: while a metrics API did not answer, no namespace could be deleted
        source: https://github.com/kubernetes/kubernetes/issues/75788
  - id: O-25
    says: An empty Git repository does not delete the applications
    decided-by: [objects/guarded-pruning]
    happened:
      - to: Skyscanner
        year: 2021
        what: a broken template left no valid namespaces, Argo CD deleted all 478 services, and the site was down for over 4 hours
        source: https://medium.com/@SkyscannerEng/how-a-couple-of-characters-brought-down-our-site-356ccaf1fbc3
