# Adds TLS and logins to compose-sql.yaml; docs/sql/server.md shows how to create the two files in ../tls. Then:
#   chmod a+r tls/sql.properties tls/services/sql.pem   # the container has its own user; the directories stay private
#   docker compose -f docker/compose.yaml -f docker/compose-secure.yaml \
#     -f docker/compose-sql.yaml -f docker/compose-sql-secure.yaml up --build --wait
services:
  sql:
    command:
      - sql
      - server
      - --bootstrap-server=lograft-1:9092,lograft-2:9102,lograft-3:9112
      - --command-config=/etc/lograft/client.properties
      - --set=tls.certificate=/etc/lograft/service.pem
      - --set=bind.address=0.0.0.0
      - --set=state.dir=/var/lib/lograft/sql
      - --set=connect.url=https://connect:8083
    healthcheck:
      # The variable makes the check use TLS.
      test: [CMD, env, LOGRAFT_TLS_CERTIFICATE=yes, bash, /opt/lograft/docker/health.sh, "8088", /health]
    volumes:
      - ../tls/sql.properties:/etc/lograft/client.properties:ro
      - ../tls/services/sql.pem:/etc/lograft/service.pem:ro
