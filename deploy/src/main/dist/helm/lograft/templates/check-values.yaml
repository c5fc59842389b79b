{{- /* What the schema cannot express. Renders nothing. */}}
{{- $name := include "lograft.name" . }}
{{- $values := .Values }}
{{- $replicas := int .Values.replicas }}
{{- $voters := int .Values.voters }}
{{- $mode := include "lograft.tlsMode" . }}

{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" $name) }}
{{- fail (printf "the name %q must have up to 40 lowercase letters, digits and hyphens, and begin with a letter; set fullnameOverride" $name) }}
{{- end }}
{{- if lt $replicas $voters }}
{{- fail (printf "replicas is %d, but voters is %d; run at least as many nodes as voters, or install with voters=1" $replicas $voters) }}
{{- end }}
{{- if not (dig "limits" "memory" "" .Values.resources) }}
{{- fail "resources.limits.memory is missing, so the heap would follow the machine's memory; set it" }}
{{- end }}
{{- range $key, $_ := .Values.config }}
{{- if regexMatch "^((node|broker)\\.id|(process\\.)?roles|(controller\\.)?quorum\\.voters|(data|log|metadata)\\.dirs?|bind\\.address|allow\\.plaintext|listeners|advertised\\..*|(client|node|raft|http)\\.port|tls\\.(certificate|key|ca))$" $key }}
{{- fail (printf "config has %s, which the chart sets; remove it, and see the values voters, storage, tls and external" $key) }}
{{- end }}
{{- if and $values.rackLabel (has $key (list "rack" "broker.rack")) }}
{{- fail (printf "config has %s, but the rack comes from the pod label %s; remove it, or set rackLabel to an empty text" $key $values.rackLabel) }}
{{- end }}
{{- if and (not $values.tls.enabled) (has $key (list "tls.mode" "super.users")) }}
{{- fail (printf "config has %s, but tls.enabled is false; remove it, or enable TLS" $key) }}
{{- end }}
{{- end }}
{{- if and .Values.tls.secrets (ne .Values.tls.source "existing") }}
{{- fail (printf "tls.secrets is set, but tls.source is %s; set tls.source=existing" .Values.tls.source) }}
{{- end }}
{{- if and .Values.tls.issuerRef (ne .Values.tls.source "cert-manager") }}
{{- fail (printf "tls.issuerRef is set, but tls.source is %s; set tls.source=cert-manager" .Values.tls.source) }}
{{- end }}
{{- if and .Values.tls.extraHosts (eq .Values.tls.source "existing") }}
{{- fail "tls.extraHosts is set, but tls.source is existing; remove it, and name the hosts in your certificate" }}
{{- end }}
{{- if and (or .Values.apply.prune .Values.apply.secret) (not .Values.apply.file) }}
{{- fail "apply.prune or apply.secret is set without apply.file; add --set-file apply.file=FILE" }}
{{- end }}
{{- $_ := include "lograft.fileHasAcls" . }}

{{- with .Values.external }}
{{- if and (eq .type "none") .addresses }}
{{- fail "external.addresses is set, but external.type is none; set it to NodePort or LoadBalancer" }}
{{- end }}
{{- if and (ne .type "none") (lt (len .addresses) $replicas) }}
{{- fail (printf "external.addresses has %d addresses for %d nodes; give one HOST:PORT for each" (len .addresses) $replicas) }}
{{- end }}
{{- if and .loadBalancerSourceRanges (ne .type "LoadBalancer") }}
{{- fail (printf "external.loadBalancerSourceRanges is set, but external.type is %s; remove it" .type) }}
{{- end }}
{{- if eq .type "NodePort" }}
{{- $ports := list }}
{{- range .addresses }}{{ $ports = append $ports (splitList ":" . | last) }}{{ end }}
{{- if ne (len $ports) (len (uniq $ports)) }}
{{- fail (printf "external.addresses has the ports %v, but each node needs its own node port, usually within 30000..32767" $ports) }}
{{- end }}
{{- end }}
{{- if and (ne .type "none") (ne $mode "require") (not .allowPlaintext) }}
{{- fail (printf "external.type is %s without required TLS, so anyone could read and change everything; enable TLS, or set external.allowPlaintext=true" .type) }}
{{- end }}
{{- end }}

{{- /* The rest needs the cluster. `helm template` finds no object, and skips it. */}}
{{- if lookup "v1" "ServiceAccount" .Release.Namespace "default" }}
{{- if and .Values.scalePolicy.enabled (not (.Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy")) }}
{{- fail (printf "scalePolicy needs Kubernetes 1.30, but this is %s; set scalePolicy.enabled=false" .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- if and .Values.tls.enabled (eq .Values.tls.source "existing") }}
{{- range prepend (include "lograft.users" . | fromJsonArray) "nodes" }}
{{- $secret := include "lograft.secret" (list $ .) }}
{{- range include "lograft.keys" . | splitList " " }}
{{- if not (dig "data" . "" (lookup "v1" "Secret" $.Release.Namespace $secret)) }}
{{- fail (printf "tls.source is existing, but there is no Secret %s with the key %s; create it first" $secret .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* No admin pod can vouch for the brokers of a cluster that is stopped or uninstalled. */}}
{{- $left := printf "data-%s-%d" $name $replicas }}
{{- if and (not (dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace $name))) (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $left) }}
{{- fail (printf "replicas is %d, but the PersistentVolumeClaim %s exists; raise replicas, or delete the claim if its broker was decommissioned" $replicas $left) }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $state := .metadata.annotations | default dict }}
{{- $before := dig "metadata" "annotations" dict (lookup "v1" "ConfigMap" $.Release.Namespace $name) }}
{{- $pods := int .spec.replicas }}
{{- $needed := ternary (get $state "lograft.io/replicas-needed" | int) $pods (eq (get $state "lograft.io/replicas-checked") (toString $pods)) }}
{{- if lt $replicas $needed }}
{{- fail (printf "replicas is %d, but %s-%d is a voter or has not been decommissioned; first run: kubectl exec deployment/%s-admin -- lograft broker decommission %d" $replicas $name (sub $needed 1) $name (sub $needed 1)) }}
{{- end }}
{{- $actual := get $state "lograft.io/voter-ids" }}
{{- if and (ne (get $before "lograft.io/voters" | default $voters | int) $voters) (ne $actual (until $voters | join ",")) }}
{{- fail (printf "voters is %d, but the quorum has the nodes [%s]; first change it with `lograft quorum add` or `lograft quorum remove`" $voters $actual) }}
{{- end }}
{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- if ne ($claim.storageClassName | default "") $values.storage.className }}
{{- fail (printf "storage.className is %q, but Kubernetes cannot change it from %q; restore the value" $values.storage.className ($claim.storageClassName | default "")) }}
{{- end }}
{{- /* Kubernetes may store the same size in another unit, so only sizes of one unit are compared. */}}
{{- $size := $claim.resources.requests.storage }}
{{- if and (ne $size $values.storage.size) (eq (regexFind "[A-Za-z]*$" $size) (regexFind "[A-Za-z]*$" $values.storage.size)) }}
{{- fail (printf "storage.size is %s, but Kubernetes cannot change it from %s; restore the value, and resize each PersistentVolumeClaim" $values.storage.size $size) }}
{{- end }}
{{- $source := get $before "lograft.io/tls-source" | default "none" }}
{{- if and $values.tls.enabled (not (has $source (list "none" $values.tls.source))) (ne (print $source "," $values.tls.source) "generated,existing") }}
{{- fail (printf "tls.source is %s, but the running nodes trust only the CA of the source %s; restore the value" $values.tls.source $source) }}
{{- end }}
{{- $steps := dict "none" 0 "accept" 1 "dial" 2 "require" 3 }}
{{- $was := get $before "lograft.io/tls-mode" | default $mode }}
{{- if not (has (sub (get $steps $mode | int) (get $steps $was | int) | int) (list -1 0 1)) }}
{{- fail (printf "the TLS mode would change from %s to %s, and the nodes could not reach each other; upgrade once for each step between no TLS and the values accept, dial and require of tls.mode in config" $was $mode) }}
{{- end }}
{{- end }}
