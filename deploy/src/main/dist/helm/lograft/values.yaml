# docs/how-to/kubernetes.md in the distribution explains how to install and operate the chart.

# The prefix of all objects. Default: the release name, with "-lograft" added unless it contains "lograft".
fullnameOverride: ""

image:
  # Build docker/Dockerfile, and push it to a registry that the cluster can reach.
  repository: lograft
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The number of nodes. Decommission a broker before lowering it.
replicas: 3
# How many of the first pods form the metadata quorum: 1, 3, 5, 7 or 9.
voters: 3
# Node options (docs/reference/options.md), such as `min.insync.replicas: 2`.
config: {}
# Further environment variables, volumes and mounts of the nodes.
env: []
extraVolumes: []
extraVolumeMounts: []
# The heap and the memory pools follow the memory limit.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 1Gi}
# Kubernetes cannot change these after the installation.
storage:
  size: 20Gi
  className: ""

# See docs/how-to/tiered-storage.md.
tieredStorage:
  # s3://BUCKET/PREFIX; empty for none.
  url: ""
  # For a store other than Amazon S3.
  endpoint: ""
  region: ""
  # A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default: the AWS SDK's other sources.
  credentialsSecret: ""
  # An existing account for the nodes alone, to which the cloud gives a role.
  serviceAccountName: ""

# required: one node per machine. preferred: nodes may share a machine, and fail together.
podAntiAffinity: required
# The pod label that becomes a node's rack; empty for none. Kubernetes 1.35 and newer copy the zone to every pod.
rackLabel: topology.kubernetes.io/zone
podAnnotations: {}

# These apply to all pods of the chart.
nodeSelector: {}
tolerations: []
priorityClassName: ""
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

tls:
  # TLS, logins and ACLs. Without them, whoever reaches a node can read and change everything.
  enabled: true
  # generated, existing or cert-manager.
  source: generated
  # Further host names and IP addresses for the nodes' certificate.
  extraHosts: []
  # For cert-manager: an issuer that serves only this cluster, such as {name: vault, kind: Issuer}. Default: a new CA.
  issuerRef: {}
  # For existing: other names than NAME-tls (nodes), NAME-admin, NAME-connect, NAME-sql and NAME-prometheus.
  secrets: {}

# Access from outside Kubernetes, with one Service per node.
external:
  # none (only `kubectl port-forward`), NodePort or LoadBalancer.
  type: none
  # HOST:PORT for each node, as clients reach it. The port becomes the Service's node port or load balancer port.
  addresses: []
  # For each Service. {host} stands for the host in its address.
  annotations: {}
  loadBalancerSourceRanges: []
  # Required if TLS is off.
  allowPlaintext: false

schemaRegistry:
  # Opens the nodes' HTTP port to all pods, at the bootstrap Service. On a plaintext cluster, they can then also read the metrics.
  enabled: false

networkPolicy:
  enabled: true
  # Who may read the metrics. On a plaintext cluster, they can also use all of Connect and SQL.
  prometheus:
    # Default: any for the nodes, and `monitoring` for Connect and SQL.
    namespace: ""
    # Default: {app.kubernetes.io/name: prometheus}.
    podLabels: {}

# An admission policy that refuses to scale down past a voter or a broker in use. Installing it needs cluster-wide rights.
scalePolicy:
  enabled: true
  # Applies it to the StatefulSets of this name in all namespaces.
  allNamespaces: false

# The pod that performs rolling updates and guards drains, and in which you run commands. The chart's jobs use the same resources.
admin:
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 1Gi}

# Runs `lograft apply` after each installation and upgrade, but not after a rollback.
apply:
  # The file's text: --set-file apply.file=cluster.yaml
  file: ""
  prune: false
  # A Secret whose keys appear as files beside it, for passwordFile.
  secret: ""

connect:
  enabled: false
  replicas: 2
  # Worker properties. To add plugins, build an image that has them in /opt/lograft/plugins.
  config: {}
  env: [{name: LOGRAFT_HEAP_OPTS, value: -Xmx512m}]
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}

sql:
  enabled: false
  # Settings of the server (docs/sql/server.md).
  config:
    # The default would follow the machine's cores, and each subtask takes 128 MiB.
    parallelism: 1
    transient.queries.max: 4
    persistent.queries.max: 8
  env: [{name: LOGRAFT_HEAP_OPTS, value: -Xmx1g}]
  # The heap, 128 MiB for each subtask of each query, and the JVM's own memory.
  resources:
    requests: {cpu: "1", memory: 3584Mi}
    limits: {memory: 3584Mi}
  storage:
    size: 20Gi
    className: ""

monitoring:
  # These two need the Prometheus operator.
  serviceMonitor: false
  rules: false
  # A ConfigMap with the label grafana_dashboard, which Grafana's sidecar loads.
  dashboards: false
  # Labels by which your Prometheus selects monitors and rules.
  labels: {}
