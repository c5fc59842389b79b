# shellcheck shell=bash
# What the scripts of FaultAlertsIT can use. They run as root, with WORK, PORT, SOURCE_PORT and FAILING, the node that fails.
CLUSTER=$HOME/.lograft/local
NODE=$CLUSTER/node-$FAILING
export STORE=$CLUSTER/tiered-storage TLS=$CLUSTER/security/tls

lg() { "$LOGRAFT" "$@"; }
source_lg() { HOME=$WORK/source "$LOGRAFT" "$@"; }
pid() { head -n 1 "$CLUSTER/$1/process"; }
signal() { kill "-$1" "$(pid "node-$2")"; }
halt() {
  local process
  process=$(pid "$1")
  kill -KILL "$process" 2>/dev/null || true
  while kill -0 "$process" 2>/dev/null; do sleep 0.1; done
}
stop() { halt "node-$FAILING"; }
stop_all() { for id in 1 2 3; do halt "node-$id"; done; }
restart_with() { stop; cp "$NODE/node.properties" "$WORK/options"; echo "$1" >>"$NODE/node.properties"; lg up; }
restart_as_before() { stop; cp "$WORK/options" "$NODE/node.properties"; lg up; }
restart_all() { lg down; lg up; }

# Runs a command until end_background.
background() { setsid "$@" >>"$WORK/background.log" 2>&1 & echo $! >>"$WORK/background"; }
end_background() {
  [ -f "$WORK/background" ] || return 0
  while read -r group; do
    kill -- "-$group" 2>/dev/null || true
    # It does not end by itself while it delays a call.
    pkill -KILL --pgroup "$group" --exact strace || true
  done <"$WORK/background"
  rm "$WORK/background"
}

# placed TOPIC REPLICAS OPTION...
placed() {
  lg topic create "$1" --partitions 1 "${@:3}"
  lg topic reassign "$1" --replicas "$2" --wait
  lg topic elect-leaders "$1"
  seq 100 | lg produce "$1"
}
only_on_node() { placed "$1" "$FAILING"; }
backlog() { lg topic create "$1" --partitions 1; seq 20 | lg produce "$1"; }
keep_producing() { seq 100000 >"$WORK/lines"; background "$LOGRAFT" produce "$1" --rate "$2" --file "$WORK/lines"; }
link() { lg link create "$1" --from "127.0.0.1:$SOURCE_PORT" --topics "$2"; }

# `up` waits in vain for the partition's leader.
lose() { only_on_node "$1"; stop; rm -r "$NODE/data/data/$1"-0*; timeout 20 "$LOGRAFT" up || true; }
accept_loss() {
  until lg topic elect-leaders --accept-loss && lg topic describe "$1" -o json | grep -Eq "\"leader\" *: *$FAILING"; do sleep 1; done
}
overwrite() { printf 'damaged!' | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; }
# The restart empties the node's cache, so the consumer's read finds the damage.
corrupt() {
  restart_all
  lg topic elect-leaders "$1"
  overwrite "$NODE/data/data/$1"-0*/00000000000000000000.log 100
  background "$LOGRAFT" consume "$1" --from-beginning
}

# disturb CALLS EFFECT FILE...: strace fails or delays these system calls of the node.
disturb() {
  local files=()
  for file in "${@:3}"; do files+=(-P "$file"); done
  background strace -f -qq -o /dev/null -e "trace=$1" -e "inject=$1:$2" "${files[@]}" -p "$(pid "node-$FAILING")"
}
disturb_data() { disturb "$1" "$2" "$NODE"/data/data/journal-* "$NODE/data/data/$3"-0*/*.log; }
is_disturbed() { ! grep -q '^TracerPid:\s0$' "/proc/$(pid "node-$FAILING")"/task/*/status; }

# A node knows a power failure by the new boot ID of the operating system.
up_after_power_failure() {
  cat /proc/sys/kernel/random/uuid >"$WORK/boot"
  # shellcheck disable=SC2016
  unshare --mount bash -c 'mount --bind "$0" /proc/sys/kernel/random/boot_id && "$LOGRAFT" up' "$WORK/boot"
}

# Drops the packets for the node's node port and Raft port.
cut_off() {
  local first=$((PORT + 10 * (FAILING - 1)))
  nft "add table inet lograft_$PORT; add chain inet lograft_$PORT cut { type filter hook input priority 0; };
    add rule inet lograft_$PORT cut iif lo tcp dport { $((first + 1)), $((first + 2)) } drop"
}
reconnect() { nft delete table inet "lograft_$PORT"; }

change_metadata() {
  for count in $(seq "$1"); do
    [ "$count" = 1 ] || echo next
    echo "url = 127.0.0.1:$((PORT + 3))/api/v1/AdminService/AlterConfig"
    echo "json = {\"resource\":{\"topic\":\"orders\"},\"set\":{\"retention.ms\":\"$((86400000 + count))\"}}"
  done | curl --silent --fail --config - >/dev/null
}

# connector NAME CLASS SETTING...
connector() {
  printf '%s\n' "name=$1" "connector.class=$2" "${@:3}" >"$WORK/$1.properties"
  lg connect create "$WORK/$1.properties"
}
copying_query() {
  lg topic create "$1" --partitions 1
  lg sql -e "CREATE STREAM $1 (n INT) WITH (KAFKA_TOPIC='$1', VALUE_FORMAT='JSON');
    CREATE STREAM $1_out AS SELECT n + 2000000000 AS m FROM $1 EMIT CHANGES;"
}
