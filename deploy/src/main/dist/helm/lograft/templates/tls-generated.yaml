{{- if and .Values.tls.enabled (eq .Values.tls.source "generated") }}
{{- $name := include "lograft.name" . }}
{{- $job := print $name "-certificates" }}
{{- $secrets := list }}
{{- range concat (list "ca" "tls") (include "lograft.users" . | fromJsonArray) }}
{{- $secrets = append $secrets (printf "%s-%s" $name .) }}
# The job below fills it, so no key is in Helm's history and no rendering replaces one. It is kept, like the volumes.
apiVersion: v1
kind: Secret
metadata:
  name: {{ last $secrets }}
  labels: {app.kubernetes.io/name: {{ $name }}}
  annotations: {helm.sh/resource-policy: keep}
---
{{- end }}
{{ include "lograft.job" (list $job (include "lograft.certificatesPod" .)) }}
---
apiVersion: v1
kind: ServiceAccount
{{ include "lograft.metadata" $job }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "lograft.metadata" $job }}
rules:
  - {apiGroups: [""], resources: [secrets], resourceNames: {{ toJson $secrets }}, verbs: [get, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "lograft.metadata" $job }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $job }}}
subjects: [{kind: ServiceAccount, name: {{ $job }}}]
{{- end }}

{{- define "lograft.certificatesPod" -}}
{{- $name := include "lograft.name" . -}}
spec:
  {{- include "lograft.pod" . | nindent 2 }}
  serviceAccountName: {{ $name }}-certificates
  restartPolicy: OnFailure
  containers:
    - name: certificates
      {{- include "lograft.container" . | nindent 6 }}
      args:
        - kubernetes
        - certificates
        - {{ $name }}
        - --node-hosts={{ include "lograft.hosts" (list . "nodes") }}
        {{- range include "lograft.users" . | fromJsonArray }}
        {{- if has . (list "connect" "sql") }}
        - --service={{ . }}={{ include "lograft.hosts" (list $ .) }}
        {{- else }}
        - --user={{ . }}
        {{- end }}
        {{- end }}
      resources: {{- toYaml .Values.admin.resources | nindent 8 }}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
  volumes:
    # The keys pass through it.
    - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
{{- end }}
