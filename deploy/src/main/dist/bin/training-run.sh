# shellcheck shell=bash
# Read by class-archive: runs a temporary cluster through a failover, so that the JVM can record what nodes load and run.
# Expects `home`, `java`, and an empty directory in `work` whose path has no blanks. Runs on bash 3.2 with no GNU tools.

# With its own home directory and none of the caller's variables, no command can reach a real cluster.
in_training() {
  env -i PATH="$PATH" JAVA_HOME="${JAVA_HOME:-}" HOME="${work:?}" LOGRAFT_JVM_OPTS="${training_options:--XX:TieredStopAtLevel=1 -XX:ThreadPriorityPolicy=0}" "${home:?}/bin/lograft" "$@"
}

end_training() {
  [ ! -d "$work/.lograft/local" ] || in_training down --wipe >/dev/null 2>&1 || {
    echo "lograft: the temporary nodes did not stop; run: HOME=$work $home/bin/lograft down --wipe" >&2
    return 1
  }
}

use_kafka_clients() {
  "${java:?}" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx128m -cp "$home/lib/*" io.lograft.kafka.training.KafkaTraining \
    "$work/.lograft/local/security/admin.properties"
}

# number_after NAME N: the Nth such field of the JSON on standard input.
number_after() {
  sed -n "s/.*\"$1\" *: *\([0-9][0-9]*\).*/\1/p" | sed -n "$2p"
}

# node_pid N: the process of the Nth running node.
node_pid() {
  in_training status --output json | number_after pid "$1"
}

# kill_node ID
kill_node() {
  kill -9 "$(node_pid "$1")"
}

# The JVM writes its recording while it exits, which can take longer than `down` waits.
stop_recording_node() {
  local pid deadline=$((SECONDS + 600))
  pid=$(node_pid 1) && kill "$pid" || return 1
  while [ "$(node_pid 1)" = "$pid" ]; do
    [ "$SECONDS" -lt "$deadline" ] || return 1
    sleep 2
  done
}

# train JVM_OPTIONS: the options go to node 1 alone, because recording makes a node several times slower. It restarts, follows, and takes
# over from the controller. All nodes have shut down gracefully when this returns.
train() {
  local port started=
  for port in 27092 28092 29092; do
    if in_training up --secure --base-port "$port"; then
      started=yes
      break
    fi
    end_training || return 1
  done
  [ -n "$started" ] || return 1
  kill_node 1 &&
    training_options=$1 in_training up &&
    in_training topic create training --partitions 6 &&
    in_training perf produce training --num-records 20000 &&
    in_training consume training --from-beginning --exit-at-end --group training >/dev/null &&
    use_kafka_clients &&
    in_training quorum transfer 3 &&
    kill_node 3 &&
    in_training perf produce training --num-records 4000 --throughput 2000 --linger-ms 0 &&
    in_training quorum transfer 1 &&
    in_training up &&
    in_training cluster balance >/dev/null &&
    stop_recording_node &&
    in_training down
}
