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
          {{- include "lograft.worker" (list . false) | nindent 10 }}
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
