#!/usr/bin/env bash
# Renews deploy/src/main/dist/lib/classes.lst, the classes that bin/class-archive archives: runs a three-node cluster with Kafka's clients and the usual
# commands from the built distribution, and writes down which classes they loaded. Run it when ClassArchiveIT says the list is stale.
#
#   deploy/src/build/class-list.sh [BASE_PORT]     (default 30092; needs jq; build first: ./lograft --version)
set -eu

root=$(cd "$(dirname "$0")/../../.." && pwd -P)
base_port=${1:-30092}
list=$root/deploy/src/main/dist/lib/classes.lst
version=$("$root/lograft" --version)
version=${version##* }
work=$(mktemp -d)
cluster=$work/cluster

lograft() {
  LOGRAFT_JVM_OPTS="-Xshare:off -XX:DumpLoadedClassList=$work/%p.lst" LOGRAFT_BOOTSTRAP_SERVER="localhost:$base_port,localhost:$((base_port + 10))" "$root/lograft" "$@"
}

# kafka_clients PROPERTIES
kafka_clients() {
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp "$root/deploy/target/lograft-$version/lib/*" io.lograft.kafka.training.KafkaTraining "$1"
}

trap 'lograft down --data "$cluster" --wipe >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

lograft up --data "$cluster" --base-port "$base_port"
lograft topic create classes --partitions 6
head -n 500 "$root/deploy/src/main/dist/sample/earthquakes.jsonl" | lograft produce classes
lograft consume classes --from-beginning --exit-at-end >/dev/null
lograft consume classes --offset -5 --exit-at-end --format '%p %o %d %k=%v\n' --filter value~magnitude >/dev/null
lograft consume classes --offset @-1h --exit-at-end --format json-each-row | lograft produce classes --format json-each-row --compression zstd
printf 'k:v\n' | lograft produce classes --key-separator : --header a=1 --compression lz4
lograft topic config set classes retention.ms=86400000
lograft topic config get classes >/dev/null
lograft config get --cluster >/dev/null
lograft topic list >/dev/null
lograft topic describe classes --output json >/dev/null
lograft kafka topics --describe >/dev/null
printf 'k:v\n' | lograft kafka console-producer --topic classes --property parse.key=true --property key.separator=:
lograft kafka console-consumer --topic classes --from-beginning --max-messages 3 --group classes >/dev/null
lograft kafka consumer-groups --describe --group classes >/dev/null
lograft kafka configs --describe --topic classes >/dev/null
lograft kafka get-offsets --topic classes >/dev/null
lograft topic delete classes >/dev/null
echo "bootstrap.servers=localhost:$base_port" >"$work/kafka.properties"
kafka_clients "$work/kafka.properties"
lograft cluster describe >/dev/null
lograft cluster health >/dev/null
lograft shell ls /brokers/ids >/dev/null
lograft status --data "$cluster" >/dev/null
# No worker answers there; it loads Jackson's mapper, as the commands for Connect and SQL do.
lograft connect plugin list --url "127.0.0.1:$((base_port + 3))" --output json >/dev/null 2>&1
# A failover of the controller under a producer and a queue, and its return.
lograft topic create failover --partitions 6
controller=$(lograft cluster describe --output json | jq .controller.id)
pid=$(lograft status --data "$cluster" --output json | jq ".nodes[] | select(.id == $controller).pid")
lograft perf produce failover --throughput 2000 --num-records 20000 --output json >/dev/null &
producer=$!
lograft consume failover --queue failover --max-messages 20000 >"$work/delivered" &
until [ -s "$work/delivered" ]; do kill -0 $!; sleep 0.1; done
kill -9 "$pid"
wait $!
wait "$producer"
lograft queue describe failover >/dev/null
lograft up --data "$cluster"
lograft --help >/dev/null
lograft --version >/dev/null
lograft down --data "$cluster" --wipe

# TLS, logins and ACLs, and a restart.
lograft up --secure --data "$cluster" --base-port "$base_port"
admin=$(lograft status --data "$cluster" --output json | sed -n 's/.*"adminConfig" *: *"\([^"]*\)".*/\1/p')
lograft topic create classes --partitions 6 --command-config "$admin"
lograft acl grant --user reader --topic classes --operation read --command-config "$admin"
printf 'v\n' | lograft produce classes --command-config "$admin"
kafka_clients "$admin"
lograft down --data "$cluster"
lograft up --secure --data "$cluster" --base-port "$base_port"
lograft consume classes --from-beginning --exit-at-end --group classes --command-config "$admin" >/dev/null
lograft down --data "$cluster" --wipe

# Lines for custom class loaders ("… source: …") and for the JDK's own lambdas fit one version of Java only.
awk 1 "$work"/*.lst | grep -v '^[@#]' | grep -v ' source: ' | sed 's/ id: [0-9]*$//' | LC_ALL=C sort -u >"$work/classes"
# A failover runs some hundred lambdas for the first time. The last line of a killed node's list may be incomplete.
awk 1 "$work"/*.lst | grep -E '^@lambda-proxy (io/lograft|org/apache/(kafka|ratis))/.* REF_.* \(.*\)([BCDFIJSVZ]|.*;)$' | LC_ALL=C sort -u >>"$work/classes"
mv "$work/classes" "$list"
chmod 644 "$list"
echo "$(wc -l <"$list") classes and lambdas in ${list#"$root/"}"
