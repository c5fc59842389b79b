# For compose-secure.yaml. The user prometheus needs describe on the cluster.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - /etc/prometheus/alerts.yml
scrape_configs:
  - job_name: lograft
    scheme: https
    tls_config:
      ca_file: /etc/prometheus/ca.pem
      cert_file: /etc/prometheus/prometheus.pem
      key_file: /etc/prometheus/prometheus.pem
    static_configs:
      - targets: ["lograft-1:9095", "lograft-2:9095", "lograft-3:9095"]
