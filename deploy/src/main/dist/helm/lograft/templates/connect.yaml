{{- if .Values.connect.enabled }}
{{- $name := include "lograft.name" . }}
{{- $connect := print $name "-connect" }}
{{- $secure := include "lograft.secure" . -}}
apiVersion: apps/v1
kind: Deployment
{{ include "lograft.metadata" $connect }}
spec:
  replicas: {{ .Values.connect.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $connect }}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: {{ $connect }}}
    spec:
      {{- include "lograft.pod" . | nindent 6 }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      containers:
        - name: connect
          {{- include "lograft.container" . | nindent 10 }}
          args:
            - connect
            - worker
            - --bootstrap-server={{ $name }}:9092
            - --plugin-dir=/opt/lograft/plugins
            - --set=listeners=http{{ if $secure }}s{{ end }}://0.0.0.0:8083
            - --set=rest.advertised.host.name=$(POD_IP)
            {{- if $secure }}
            - --command-config=/etc/lograft-tls/client.properties
            - --set=tls.certificate=/etc/lograft-tls/service.pem
            - --set=tls.forwarders=CN={{ $name }}-sql
            # The workers call each other by IP address, which their certificate does not name. Its issuer is still verified.
            - --set=listeners.https.ssl.endpoint.identification.algorithm=
            {{- end }}
            # Otherwise a worker that starts before the last node would create its topics with fewer replicas.
            {{- range list "config" "offset" "status" }}
            - --set={{ . }}.storage.replication.factor={{ min 3 $.Values.replicas }}
            {{- end }}
            {{- with .Values.connect.config }}{{ include "lograft.settings" . | trim | nindent 12 }}{{ end }}
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            {{- with .Values.connect.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports: [{name: rest, containerPort: 8083}]
          readinessProbe:
            httpGet: {path: /health, port: rest, scheme: HTTP{{ if $secure }}S{{ end }}}
            timeoutSeconds: 15
          resources: {{- toYaml .Values.connect.resources | nindent 12 }}
          volumeMounts: {{- include "lograft.clientMounts" . | nindent 12 }}
      volumes: {{- include "lograft.clientVolumes" (list . "connect") | nindent 8 }}
---
apiVersion: v1
kind: Service
{{ include "lograft.metadata" $connect }}
spec:
  selector: {app.kubernetes.io/name: {{ $connect }}}
  ports: [{name: rest, port: 8083, targetPort: rest}]
{{- include "lograft.servicePolicy" (list . "connect" "rest") }}
{{- end }}
