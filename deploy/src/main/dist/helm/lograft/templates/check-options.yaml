{{- if or .Values.config .Values.env (get (default dict .Values.tieredStorage) "url") .Values.connect.enabled .Values.sql.enabled }}
# Only the programs can validate their options, so they do that before anything is changed.
apiVersion: v1
kind: Pod
{{ include "lograft.metadata" (print (include "lograft.name" .) "-check-options") }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    # The ConfigMap is not written yet.
    lograft.io/properties: {{ include "lograft.properties" . | toJson }}
spec:
  {{- include "lograft.pod" . | nindent 2 }}
  automountServiceAccountToken: false
  restartPolicy: Never
  containers:
    - name: check
      {{- include "lograft.container" . | nindent 6 }}
      args: [server, --config, /etc/lograft/node.properties, --dry-run]
      env:
        - {name: LOGRAFT_NODE_ID, value: "0"}
        {{- include "lograft.nodeEnv" . | nindent 8 }}
      # With the nodes' limit, since the pools must fit their heap.
      resources:
        requests: {cpu: 50m, memory: 128Mi}
        limits: {{ toJson .Values.resources.limits }}
      volumeMounts: [{name: config, mountPath: /etc/lograft, readOnly: true}]
    {{- if .Values.connect.enabled }}
    - name: connect
      {{- include "lograft.container" . | nindent 6 }}
      {{- include "lograft.worker" (list . true) | nindent 6 }}
      # With the workers' limit, since it loads their plugins.
      resources:
        requests: {cpu: 50m, memory: 128Mi}
        limits: {{ toJson .Values.connect.resources.limits }}
      volumeMounts: [{name: tmp, mountPath: /tmp}]
    {{- end }}
    {{- if .Values.sql.enabled }}
    - name: sql
      {{- include "lograft.container" . | nindent 6 }}
      args:
        - sql
        - server
        - --dry-run
        {{- with .Values.sql.config }}{{ include "lograft.settings" . | trim | nindent 8 }}{{ end }}
      resources: {{- toYaml .Values.admin.resources | nindent 8 }}
    {{- end }}
  volumes:
    {{- include "lograft.tmp" . | nindent 4 }}
    - name: config
      downwardAPI:
        items: [{path: node.properties, fieldRef: {fieldPath: "metadata.annotations['lograft.io/properties']"}}]
{{- end }}
