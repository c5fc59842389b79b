# Scrapes the workers of connect.yaml with the Prometheus operator.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft-connect
  labels: {app.kubernetes.io/name: lograft-connect}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: lograft-connect}
  endpoints:
    - port: rest
      interval: 15s
      # The broker alerts select every job whose name contains lograft.
      relabelings:
        - {targetLabel: job, replacement: connect}
