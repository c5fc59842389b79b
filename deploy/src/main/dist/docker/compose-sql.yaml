# Adds the SQL server on localhost:8088. From the unpacked distribution:
#   docker compose -f docker/compose.yaml -f docker/compose-sql.yaml up --build --wait
#   bin/lograft sql --url localhost:8088
services:
  sql:
    image: lograft:0.3.0
    pull_policy: never
    command:
      - sql
      - server
      - --bootstrap-server=lograft-1:9092,lograft-2:9102,lograft-3:9112
      - --set=bind.address=0.0.0.0
      - --set=allow.plaintext=true
      - --set=state.dir=/var/lib/lograft/sql
      - --set=connect.url=http://connect:8083
    environment:
      LOGRAFT_HEAP_OPTS: -Xmx1g
    depends_on:
      lograft-1: {condition: service_healthy}
      lograft-2: {condition: service_healthy}
      lograft-3: {condition: service_healthy}
    healthcheck:
      test: [CMD, bash, /opt/lograft/docker/health.sh, "8088", /health]
    restart: unless-stopped
    stop_grace_period: 60s
    read_only: true
    tmpfs: ["/tmp:exec,size=64m,mode=1777"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # On a plaintext cluster the API has no login, so it is open to this machine only.
    ports: ["127.0.0.1:8088:8088"]
    volumes: ["sql:/var/lib/lograft"]

volumes:
  sql:
