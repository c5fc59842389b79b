# shellcheck shell=bash
# A Kubernetes cluster of one machine, inside the namespaces of lab.sh.
# shellcheck source-path=SCRIPTDIR source=lab.sh
. "$(dirname "${BASH_SOURCE[0]}")/lab.sh"

readonly MACHINE=192.0.2.1 PODS=203.0.113.0/24 SERVICES=198.51.100.0/24
chart=$distribution/helm/lograft

daemon() { "$@" >"$work/${1##*/}.log" 2>&1 & }

# Starts the API server and the controllers, with the namespace shop under the restricted policy.
start_control_plane() {
  ip link add machine type bridge
  ip address add "$MACHINE/24" dev machine
  ip link set machine up
  ip route add "$SERVICES" dev machine
  openssl ecparam -name prime256v1 -genkey -noout -out "$work/accounts.key"
  local token
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" >"$work/tokens"
  daemon etcd --data-dir "$work/etcd"
  daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir "$work/api" --advertise-address "$MACHINE" \
    --service-cluster-ip-range "$SERVICES" --token-auth-file "$work/tokens" --authorization-mode RBAC --service-account-issuer https://kubernetes.default.svc \
    --service-account-key-file "$work/accounts.key" --service-account-signing-key-file "$work/accounts.key" \
    --kubelet-preferred-address-types InternalIP --feature-gates PodTopologyLabelsAdmission=true
  export KUBECONFIG=$work/kubeconfig
  cat >"$KUBECONFIG" <<EOF
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://$MACHINE:6443", certificate-authority: $work/api/apiserver.crt}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: lab, context: {cluster: lab, user: admin, namespace: shop}}]
current-context: lab
EOF
  chmod 600 "$KUBECONFIG"
  await 180 kubectl get --raw /readyz
  daemon kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --root-ca-file "$work/api/apiserver.crt" \
    --flex-volume-plugin-dir "$work/plugins"
  kubectl create namespace shop >/dev/null
  kubectl label namespace shop pod-security.kubernetes.io/{enforce,warn}=restricted >/dev/null
  await 120 kubectl get serviceaccount default
}

# Starts what runs pods: containerd, a kubelet, the scheduler, kube-proxy and DNS.
start_machine() {
  local setting
  # The kubelet would change these for the whole machine, so it gets copies.
  for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    cat "/proc/sys/$setting" >"$work/${setting##*/}"
    mount --bind "$work/${setting##*/}" "/proc/sys/$setting"
  done
  mkdir "$work/cni"
  cat >"$work/cni/lab.conflist" <<EOF
{"cniVersion": "1.0.0", "name": "lab", "plugins": [{"type": "bridge", "bridge": "pods", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "$PODS"}}]}
EOF
  cat >"$work/containerd.toml" <<EOF
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:local"
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$work/cni"}
EOF
  daemon containerd --config "$work/containerd.toml"
  await 60 ctr version
  printf 'FROM localhost/java:local\nENTRYPOINT ["sleep", "infinity"]\n' |
    podman build --quiet --pull-never --format docker --tag localhost/pause:local --file - "$work/cni" >/dev/null
  podman save --quiet --multi-image-archive --output "$work/images.tar" "docker.io/library/lograft:$version" localhost/pause:local
  ctr --namespace k8s.io images import "$work/images.tar" >/dev/null
  rm "$work/images.tar"
  cat >"$work/kubelet.yaml" <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [$MACHINE]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
volumePluginDir: $work/plugins
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
EOF
  daemon kubelet --config "$work/kubelet.yaml" --kubeconfig "$KUBECONFIG" --node-ip "$MACHINE" --node-labels topology.kubernetes.io/zone=zone-a
  daemon kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  daemon kube-proxy --kubeconfig "$KUBECONFIG" --cluster-cidr "$PODS" --conntrack-max-per-core 0 --oom-score-adj 0
  # With kubeadm's caching.
  printf '.:53 {\nbind %s\nkubernetes cluster.local {\nkubeconfig %s lab\nttl 30\n}\ncache 30\n}\n' "$MACHINE" "$KUBECONFIG" >"$work/Corefile"
  daemon coredns -conf "$work/Corefile"
  await 120 kubectl wait node/lab --for condition=Ready --timeout 1s
  for setting in 1 2 3 4 5 6; do
    mkdir "$work/volume-$setting"
    kubectl create -f - >/dev/null <<EOF
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$setting}
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  local: {path: $work/volume-$setting}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
EOF
  done
}

# The UIDs of the named pods.
uids() { kubectl get pods "$@" --output 'jsonpath={..metadata.uid}'; }

# evict POD [All]: asks for an eviction, as `kubectl drain` does. With All, it is a dry run.
evict() {
  kubectl create --raw "/api/v1/namespaces/shop/pods/$1/eviction${2:+?dryRun=$2}" -f - <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}
