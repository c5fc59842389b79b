# Generated from helm/lograft with tls.source=existing,connect.enabled=true,monitoring.serviceMonitor=true. See docs/how-to/kubernetes.md.
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft-connect
  labels:
    app.kubernetes.io/name: lograft-connect
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-connect}
  endpoints:
    - port: rest
      path: /metrics
      interval: 15s
      scheme: https
      tlsConfig:
        # Pods are scraped by IP address, which the certificate does not name.
        serverName: lograft-connect
        ca: {secret: {name: lograft-prometheus, key: ca.pem}}
        cert: {secret: {name: lograft-prometheus, key: prometheus.pem}}
        keySecret: {name: lograft-prometheus, key: prometheus.pem}
      # The broker alerts take each job whose name contains lograft for one cluster.
      relabelings:
        - {targetLabel: job, replacement: connect}
