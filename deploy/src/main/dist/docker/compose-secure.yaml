# Adds TLS, logins and ACLs to compose.yaml. docs/how-to/deploy.md shows how to create the certificates in ../tls. Then:
#   docker compose -f docker/compose.yaml -f docker/compose-secure.yaml up --build --wait
x-secure-node: &node
  # The directory is mounted, not its files, so that the nodes see renewed certificates.
  volumes:
    - ../tls/ca.pem:/etc/lograft/ca.pem:ro
    - ../tls/nodes:/etc/lograft/nodes:ro

x-secure-options: &options
  LOGRAFT_ALLOW_PLAINTEXT: "false"
  LOGRAFT_TLS_CA: /etc/lograft/ca.pem
  LOGRAFT_SUPER_USERS: admin

services:
  lograft-1:
    <<: *node
    environment:
      <<: *options
      LOGRAFT_TLS_CERTIFICATE: /etc/lograft/nodes/lograft-1.pem

  lograft-2:
    <<: *node
    environment:
      <<: *options
      LOGRAFT_TLS_CERTIFICATE: /etc/lograft/nodes/lograft-2.pem

  lograft-3:
    <<: *node
    environment:
      <<: *options
      LOGRAFT_TLS_CERTIFICATE: /etc/lograft/nodes/lograft-3.pem

  prometheus:
    volumes:
      - ./prometheus-secure.yml:/etc/prometheus/prometheus.yml:ro
      - ../tls/ca.pem:/etc/prometheus/ca.pem:ro
      - ../tls/clients/prometheus.pem:/etc/prometheus/prometheus.pem:ro
