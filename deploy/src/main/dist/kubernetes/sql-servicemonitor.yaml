# Generated from helm/lograft with tls.enabled=false,sql.enabled=true,monitoring.serviceMonitor=true. See docs/how-to/kubernetes.md.
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft-sql
  labels:
    app.kubernetes.io/name: lograft-sql
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-sql}
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      # The broker alerts take each job whose name contains lograft for one cluster.
      relabelings:
        - {targetLabel: job, replacement: sql}
