# The image of Lograft's nodes, Connect, SQL and commands. Built from an unpacked distribution:
#   docker build -f docker/Dockerfile -t lograft:0.3.0 -t lograft .
#   docker run -p 127.0.0.1:9092:9092 lograft dev
# Runs without root and with a read-only file system; data go to the volume, and /tmp must allow programs (native libraries are
# unpacked there).
ARG JAVA=eclipse-temurin:25.0.5_8-jre-noble@sha256:23481dc33a759b79d62814ceb1ec27a0d1a84da9d7aab0609577427176fbb1b7

FROM ${JAVA} AS prepared
# Only what was shipped: the build context may also hold the keys of `lograft tls init`.
WORKDIR /opt/lograft
COPY LICENSE NOTICE README.md sbom.cdx.json ./
COPY docker/health.sh docker/
COPY bin bin/
COPY conf conf/
COPY docs docs/
COPY lib lib/
COPY licenses licenses/
COPY monitoring monitoring/
COPY sample sample/
COPY services services/
COPY share share/
# Connect's plugins, if there are any. COPY needs one source that exists.
COPY NOTICE plugin[s] plugins/
RUN rm plugins/NOTICE
# Shortens start-up and failover. The training runs a temporary cluster, and needs 1 GB of memory.
RUN /opt/lograft/bin/class-archive --train

FROM ${JAVA}
RUN groupadd --gid 10001 lograft \
    && useradd --uid 10001 --gid lograft --no-create-home --home-dir /var/lib/lograft --shell /usr/sbin/nologin lograft \
    && install --directory --owner=lograft --group=lograft --mode=0750 /var/lib/lograft
COPY --from=prepared /opt/lograft /opt/lograft

ENV HOME=/var/lib/lograft \
    PATH=/opt/lograft/bin:$PATH \
    LOGRAFT_DATA_DIR=/var/lib/lograft \
    LOGRAFT_BIND_ADDRESS=0.0.0.0
# allow.plaintext is not set here: a container's traffic leaves it unencrypted, and whoever runs it has to say that this is all right.

USER 10001:10001
VOLUME /var/lib/lograft
# Clients, other nodes, Raft, metrics and health.
EXPOSE 9092 9093 9094 9095
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["bash", "/opt/lograft/docker/health.sh"]
ENTRYPOINT ["/opt/lograft/bin/lograft"]
CMD ["server"]
