# servicemonitor.yaml for the nodes of kustomization.yaml. The user prometheus needs describe on the cluster.
# For a cluster with the Prometheus operator. Its Prometheus may look for a label on this object: see its serviceMonitorSelector.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: lograft
  labels:
    app.kubernetes.io/name: lograft
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: lograft
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      scheme: https
      tlsConfig:
        # Pods are scraped by IP address, which the certificate does not name.
        serverName: lograft
        ca:
          secret: {name: lograft-prometheus, key: ca.pem}
        cert:
          secret: {name: lograft-prometheus, key: prometheus.pem}
        keySecret: {name: lograft-prometheus, key: prometheus.pem}
      # One job, whose name contains lograft, is one cluster: the alerts count on it. Here it is NAMESPACE/lograft-nodes.
      relabelings:
        - sourceLabels: [namespace, service]
          separator: /
          targetLabel: job
