# Scrapes the server of sql.yaml with the Prometheus operator.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft-sql
  labels: {app.kubernetes.io/name: lograft-sql}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-sql}
  endpoints:
    - port: http
      interval: 15s
      # The broker alerts select every job whose name contains lograft.
      relabelings:
        - {targetLabel: job, replacement: sql}
