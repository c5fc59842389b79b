# Three nodes and a Prometheus that watches them, on one machine. From the unpacked distribution:
#   docker compose -f docker/compose.yaml up --build --wait
# gRPC and Kafka clients connect to localhost:9092 on this machine, and to lograft-1:9092 in other containers.
name: lograft

x-node: &node
  image: lograft:0.3.0
  # Also after the machine was started anew.
  restart: unless-stopped
  read_only: true
  # Native libraries are unpacked here, and run.
  tmpfs: ["/tmp:exec,size=64m,mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A node takes up to 10 s to hand over what it leads.
  stop_grace_period: 60s
  ulimits:
    nofile: 1048576

x-options: &options
  LOGRAFT_QUORUM_VOTERS: 1@lograft-1:9094,2@lograft-2:9094,3@lograft-3:9094
  LOGRAFT_NODE_PORT: "9093"
  LOGRAFT_RAFT_PORT: "9094"
  LOGRAFT_HTTP_PORT: "9095"
  # Without compose-secure.yaml there is no TLS. What the nodes say to each other stays in the network of this file, and the ports
  # below are open to this machine only: keep it so.
  LOGRAFT_ALLOW_PLAINTEXT: "true"

services:
  # Builds the image for all three: builds of the same name at the same time get into each other's way.
  lograft-1:
    <<: *node
    build:
      context: ..
      dockerfile: docker/Dockerfile
    environment:
      <<: *options
      LOGRAFT_NODE_ID: "1"
      LOGRAFT_ADVERTISED_HOST: lograft-1
      LOGRAFT_LISTENERS: INTERNAL://:9092,HOST://:19092
      LOGRAFT_ADVERTISED_LISTENERS: HOST://127.0.0.1:9092
    ports: ["127.0.0.1:9092:19092"]
    volumes: ["data-1:/var/lib/lograft"]

  lograft-2:
    <<: *node
    pull_policy: never
    environment:
      <<: *options
      LOGRAFT_NODE_ID: "2"
      LOGRAFT_ADVERTISED_HOST: lograft-2
      LOGRAFT_LISTENERS: INTERNAL://:9102,HOST://:19092
      LOGRAFT_ADVERTISED_LISTENERS: HOST://127.0.0.1:9102
    ports: ["127.0.0.1:9102:19092"]
    volumes: ["data-2:/var/lib/lograft"]

  lograft-3:
    <<: *node
    pull_policy: never
    environment:
      <<: *options
      LOGRAFT_NODE_ID: "3"
      LOGRAFT_ADVERTISED_HOST: lograft-3
      LOGRAFT_LISTENERS: INTERNAL://:9112,HOST://:19092
      LOGRAFT_ADVERTISED_LISTENERS: HOST://127.0.0.1:9112
    ports: ["127.0.0.1:9112:19092"]
    volumes: ["data-3:/var/lib/lograft"]

  prometheus:
    image: prom/prometheus:v3.5.0@sha256:63805ebb8d2b3920190daf1cb14a60871b16fd38bed42b857a3182bc621f4996
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/prometheus

volumes:
  data-1:
  data-2:
  data-3:
  prometheus:
