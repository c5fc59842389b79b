{{- define "lograft.name" -}}
{{ .Values.fullnameOverride | default (ternary .Release.Name (print .Release.Name "-lograft") (contains "lograft" .Release.Name)) }}
{{- end }}

{{- /* The metadata of an object that is named after its component. */}}
{{- define "lograft.metadata" -}}
metadata:
  name: {{ . }}
  labels: {app.kubernetes.io/name: {{ . }}}
{{- end }}

{{- /* A value as text. Helm reads numbers as floats, and would print large ones with an exponent. */}}
{{- define "lograft.text" -}}
{{ ternary (toString .) (toJson .) (kindIs "string" .) }}
{{- end }}

{{- /* A service's settings as arguments. Kubernetes expands $(NAME), and turns $$ into $. */}}
{{- define "lograft.settings" -}}
{{- range $key, $value := . }}
- {{ printf "--set=%s=%s" $key (include "lograft.text" $value) | replace "$" "$$" | toJson }}
{{- end }}
{{- end }}

{{- /* The start of every pod's spec. */}}
{{- define "lograft.pod" -}}
# A Service's variables would begin with LOGRAFT_, like those of options.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $key, $value := merge (pick .Values "nodeSelector" "tolerations" "priorityClassName") (dict "imagePullSecrets" .Values.image.pullSecrets) }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "lograft.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{- /* Native libraries are unpacked in /tmp. */}}
{{- define "lograft.tmp" -}}
- {name: tmp, emptyDir: {sizeLimit: 64Mi}}
{{- end }}

{{- define "lograft.claim" -}}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources: {requests: {storage: {{ .size }}}}
{{- end }}

{{- /* A job that is no hook, because pods wait for its work. Jobs are immutable, so the name follows the template. Takes the name and the pod template. */}}
{{- define "lograft.job" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ first . }}-{{ last . | sha256sum | trunc 8 }}
  labels: {app.kubernetes.io/name: {{ first . }}}
spec:
  # No ttlSecondsAfterFinished: `helm --wait` would wait for the deleted job.
  backoffLimit: 100
  template: {{- last . | nindent 4 }}
{{- end }}

{{- /* NetworkPolicy peers: the pods of these components. */}}
{{- define "lograft.peers" -}}
- podSelector:
    matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: {{ toJson . }}}]
{{- end }}

{{- /* The NetworkPolicy peer Prometheus. Takes the root and the default namespace, which is empty for any. */}}
{{- define "lograft.prometheus" -}}
{{- $values := (first .).Values.networkPolicy.prometheus -}}
- namespaceSelector: {{ with $values.namespace | default (last .) }}{matchLabels: {kubernetes.io/metadata.name: {{ quote . }}}}{{ else }}{}{{ end }}
  podSelector:
    matchLabels: {{ $values.podLabels | default (dict "app.kubernetes.io/name" "prometheus") | toJson }}
{{- end }}

{{- /* The NetworkPolicy of Connect or SQL. Takes the root, the component and its port. */}}
{{- define "lograft.servicePolicy" -}}
{{- $root := first . }}
{{- $name := include "lograft.name" $root }}
{{- $own := printf "%s-%s" $name (index . 1) }}
{{- if and $root.Values.networkPolicy.enabled (not (include "lograft.secure" $root)) }}
---
# On a plaintext cluster the API has no login, so only Lograft's own pods and Prometheus may reach it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "lograft.metadata" $own }}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: {{ $own }}}
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- include "lograft.peers" (list $name $own (print $name "-sql") (print $name "-admin") | uniq) | nindent 8 }}
        {{- include "lograft.prometheus" (list $root "monitoring") | nindent 8 }}
      ports: [{port: {{ last . }}}]
{{- end }}
{{- end }}
