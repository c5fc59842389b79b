# Adds a Kafka Connect worker on localhost:8083. From the unpacked distribution:
#   docker compose -f docker/compose.yaml -f docker/compose-connect.yaml up --build --wait
# To add a plugin, run `/opt/lograft/bin/lograft connect plugin install PLUGIN` in the container and restart it.
services:
  connect:
    image: lograft:0.3.0
    pull_policy: never
    command:
      - connect
      - worker
      - --bootstrap-server=lograft-1:9092,lograft-2:9102,lograft-3:9112
      - --set=listeners=http://0.0.0.0:8083
      - --set=rest.advertised.host.name=connect
    depends_on:
      lograft-1: {condition: service_healthy}
      lograft-2: {condition: service_healthy}
      lograft-3: {condition: service_healthy}
    healthcheck:
      test: [CMD, bash, /opt/lograft/docker/health.sh, "8083", /health]
    restart: unless-stopped
    stop_grace_period: 60s
    read_only: true
    tmpfs: ["/tmp:exec,size=64m,mode=1777"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # On a plaintext cluster the API has no login, so it is open to this machine only.
    ports: ["127.0.0.1:8083:8083"]
    volumes: ["connect:/var/lib/lograft"]

volumes:
  connect:
