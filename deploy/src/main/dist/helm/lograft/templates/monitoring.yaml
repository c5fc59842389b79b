{{- /* The build copies the distribution's directory `monitoring` into the chart. */}}
{{- $name := include "lograft.name" . }}
{{- $missing := "monitoring.rules and monitoring.dashboards need the chart of a built distribution: run ./mvnw -DskipTests package" }}
{{- if .Values.monitoring.rules }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- merge (dict "app.kubernetes.io/name" $name) .Values.monitoring.labels | toYaml | nindent 4 }}
spec: {{- .Files.Get "monitoring/alerts.yml" | required $missing | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-dashboards
  labels: {app.kubernetes.io/name: {{ $name }}, grafana_dashboard: "1"}
data:
  {{- range $path, $_ := .Files.Glob "monitoring/grafana/*.json" }}
  lograft-{{ base $path }}: {{ $.Files.Get $path | toJson }}
  {{- else }}{{ fail $missing }}
  {{- end }}
{{- end }}
