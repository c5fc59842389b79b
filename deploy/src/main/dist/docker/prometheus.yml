# For compose.yaml, beside it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s
rule_files:
  - /etc/prometheus/alerts.yml
scrape_configs:
  - job_name: lograft
    static_configs:
      - targets: ["lograft-1:9095", "lograft-2:9095", "lograft-3:9095"]
  # The worker of compose-connect.yaml, if it exists.
  - job_name: lograft-connect
    dns_sd_configs:
      - {names: [connect], type: A, port: 8083}
  # The server of compose-sql.yaml, if it exists.
  - job_name: lograft-sql
    dns_sd_configs:
      - {names: [sql], type: A, port: 8088}
