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
      # On a secure cluster, with the password of a user who may describe the cluster:
      # scheme: https
      # tlsConfig: {serverName: lograft-connect, ca: {secret: {name: lograft-prometheus, key: ca.pem}}}
      # basicAuth: {username: {name: lograft-prometheus, key: user}, password: {name: lograft-prometheus, key: password}}
      # The broker alerts select every job whose name contains lograft.
      relabelings:
        - {targetLabel: job, replacement: connect}
