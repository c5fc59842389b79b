{{- if .Values.monitoring.serviceMonitor }}
{{- $name := include "lograft.name" . }}
{{- $secret := include "lograft.secret" (list . "prometheus") }}
{{- $keys := ternary (list "ca.crt" "tls.crt" "tls.key") (list "ca.pem" "prometheus.pem" "prometheus.pem") (eq .Values.tls.source "cert-manager") }}
{{- range print "nodes " (include "lograft.services" .) | splitList " " | compact }}
{{- $own := printf "%s-%s" $name . | trimSuffix "-nodes" }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $own }}
  labels: {{- merge (dict "app.kubernetes.io/name" $own) $.Values.monitoring.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $own }}}
  endpoints:
    - port: {{ ternary "rest" "http" (eq . "connect") }}
      path: /metrics
      interval: 15s
      {{- if include "lograft.secure" $ }}
      scheme: https
      tlsConfig:
        # Pods are scraped by IP address, which the certificate does not name.
        serverName: {{ $own }}
        ca: {secret: {name: {{ $secret }}, key: {{ index $keys 0 }}}}
        cert: {secret: {name: {{ $secret }}, key: {{ index $keys 1 }}}}
        keySecret: {name: {{ $secret }}, key: {{ index $keys 2 }}}
      {{- end }}
      # The broker alerts take each job whose name contains lograft for one cluster.
      relabelings:
        {{- if eq . "nodes" }}
        - {sourceLabels: [namespace, service], separator: /, targetLabel: job{{ if not (contains "lograft" $name) }}, replacement: lograft/$1{{ end }}}
        {{- else }}
        - {targetLabel: job, replacement: {{ . }}}
        {{- end }}
{{- end }}
{{- end }}
