# Generated from helm/lograft with tls.source=existing,sql.enabled=true,monitoring.serviceMonitor=true. See docs/how-to/kubernetes.md.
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
      scheme: https
      tlsConfig:
        # Pods are scraped by IP address, which the certificate does not name.
        serverName: lograft-sql
        ca: {secret: {name: lograft-prometheus, key: ca.pem}}
        cert: {secret: {name: lograft-prometheus, key: prometheus.pem}}
        keySecret: {name: lograft-prometheus, key: prometheus.pem}
      # The broker alerts take each job whose name contains lograft for one cluster.
      relabelings:
        - {targetLabel: job, replacement: sql}
