# Generated from helm/lograft with tls.enabled=false,monitoring.serviceMonitor=true. See docs/how-to/kubernetes.md.
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft
  labels:
    app.kubernetes.io/name: lograft
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: lograft}
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      # The broker alerts take each job whose name contains lograft for one cluster.
      relabelings:
        - {sourceLabels: [namespace, service], separator: /, targetLabel: job}
