{{- if .Values.sql.enabled }}
{{- $name := include "lograft.name" . }}
{{- $sql := print $name "-sql" }}
{{- $secure := include "lograft.secure" . -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "lograft.metadata" $sql }}
spec:
  # One server runs a service's queries.
  replicas: 1
  serviceName: {{ $sql }}
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $sql }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ $sql }}}
    spec:
      {{- include "lograft.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      containers:
        - name: sql
          {{- include "lograft.container" . | nindent 10 }}
          args:
            - sql
            - server
            - --bootstrap-server={{ $name }}:9092
            - --set=bind.address=0.0.0.0
            - --set=state.dir=/var/lib/lograft/sql
            - --set=connect.url=http{{ if $secure }}s{{ end }}://{{ $name }}-connect:8083
            {{- if $secure }}
            - --command-config=/etc/lograft-tls/client.properties
            - --set=tls.certificate=/etc/lograft-tls/service.pem
            {{- else }}
            - --set=allow.plaintext=true
            {{- end }}
            {{- with .Values.sql.config }}{{ include "lograft.settings" . | trim | nindent 12 }}{{ end }}
          env: {{- toYaml .Values.sql.env | nindent 12 }}
          ports: [{name: http, containerPort: 8088}]
          readinessProbe:
            httpGet: {path: /health, port: http, scheme: HTTP{{ if $secure }}S{{ end }}}
            timeoutSeconds: 15
          resources: {{- toYaml .Values.sql.resources | nindent 12 }}
          volumeMounts:
            - {name: state, mountPath: /var/lib/lograft}
            {{- include "lograft.clientMounts" . | nindent 12 }}
      volumes: {{- include "lograft.clientVolumes" (list . "sql") | nindent 8 }}
  volumeClaimTemplates:
    - metadata: {name: state}
      {{- include "lograft.claim" .Values.sql.storage | nindent 6 }}
---
apiVersion: v1
kind: Service
{{ include "lograft.metadata" $sql }}
spec:
  selector: {app.kubernetes.io/name: {{ $sql }}}
  ports: [{name: http, port: 8088, targetPort: http}]
{{- include "lograft.servicePolicy" (list . "sql" "http") }}
{{- end }}
