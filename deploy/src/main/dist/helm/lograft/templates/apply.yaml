{{- $name := include "lograft.name" . }}
{{- $acls := include "lograft.acls" . }}
{{- if or $acls .Values.apply.file }}
apiVersion: v1
kind: ConfigMap
{{ include "lograft.metadata" (print $name "-apply") }}
data:
  cluster.yaml: {{ toJson .Values.apply.file }}
  chart-acls.yaml: {{ toJson $acls }}
{{- end }}
{{- if $acls }}
---
{{ include "lograft.job" (list (print $name "-acls") (include "lograft.aclsPod" .)) }}
{{- end }}
{{- $arguments := list }}
{{- if .Values.apply.file }}
{{- $arguments = list "apply" "-f" "/etc/lograft-apply/cluster.yaml" }}
{{- /* Pruning must keep the chart's ACLs, and must not touch ACLs unless the file lists some. */}}
{{- if and $acls (include "lograft.fileHasAcls" .) }}{{ $arguments = concat $arguments (list "-f" "/etc/lograft-apply/chart-acls.yaml") }}{{ end }}
{{- if .Values.apply.prune }}{{ $arguments = append $arguments "--prune" }}{{ end }}
{{- end }}
{{- range $job, $hooks := dict "rollout" "post-install,post-upgrade" "rollback" "post-rollback" }}
---
# Makes Helm wait for the rolling update, which it cannot see. A rollback applies no file, because the old one would prune newer topics.
apiVersion: batch/v1
kind: Job
{{ include "lograft.metadata" (print $name "-" $job) }}
  annotations:
    helm.sh/hook: {{ $hooks }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 2
  # A drain may evict it.
  podFailurePolicy:
    rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget}]}]
  template:
    spec:
      {{- include "lograft.applyPod" (list $ (ternary $arguments (list) (eq $job "rollout")) $.Values.apply.secret) | nindent 6 }}
      restartPolicy: Never
{{- end }}

{{- /* What the chart's own users need. */}}
{{- define "lograft.acls" -}}
{{- $users := without (include "lograft.users" . | fromJsonArray) "admin" }}
{{- if and (include "lograft.secure" .) $users -}}
acls:
  - {user: {{ toJson $users }}, cluster: true, operations: [describe]}
  {{- if .Values.connect.enabled }}
  {{- range list "topic" "group" "transactionalId" }}
  - {user: connect, {{ . }}: '*', operations: [all]}
  {{- end }}
  {{- end }}
  {{- if .Values.sql.enabled }}
  - {user: sql, topic: '*', operations: [all]}
  {{- range list "group" "transactionalId" }}
  - {user: sql, {{ . }}: _lograft-sql-, prefix: true, operations: [all]}
  {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "lograft.fileHasAcls" -}}
{{- range regexSplit "(?m)^---" .Values.apply.file -1 }}
{{- $document := fromYaml . }}
{{- with $document.Error }}{{ fail (print "apply.file is not valid YAML: " .) }}{{ end }}
{{- if hasKey $document "acls" }}true{{ end }}
{{- end }}
{{- end }}

{{- define "lograft.aclsPod" -}}
metadata:
  annotations: {lograft.io/acls: {{ include "lograft.acls" . | sha256sum | quote }}}
spec:
  {{- include "lograft.applyPod" (list . (list "apply" "-f" "/etc/lograft-apply/chart-acls.yaml") "") | nindent 2 }}
  restartPolicy: OnFailure
{{- end }}

{{- /* A pod that waits until all nodes are ready, and then runs a command, if any. Takes the root, the arguments and a Secret. */}}
{{- define "lograft.applyPod" -}}
{{- $root := first . }}
{{- $name := include "lograft.name" $root }}
{{- $arguments := index . 1 }}
{{- include "lograft.pod" $root }}
serviceAccountName: {{ $name }}-admin
{{ if $arguments }}initContainers{{ else }}containers{{ end }}:
  - name: await
    {{- include "lograft.container" $root | nindent 4 }}
    args: [kubernetes, await, {{ $name }}]
    resources: {{- toYaml $root.Values.admin.resources | nindent 6 }}
{{- if $arguments }}
containers:
  - name: apply
    {{- include "lograft.adminContainer" $root | nindent 4 }}
    args: {{ toJson $arguments }}
    volumeMounts:
      - {name: files, mountPath: /etc/lograft-apply, readOnly: true}
      {{- include "lograft.clientMounts" $root | nindent 6 }}
volumes:
  - name: files
    projected:
      defaultMode: 288
      sources:
        - configMap: {name: {{ $name }}-apply}
        {{- with last . }}
        - secret: {name: {{ quote . }}}
        {{- end }}
  {{- include "lograft.clientVolumes" (list $root "admin") | nindent 2 }}
{{- end }}
{{- end }}
