#!/usr/bin/env bash
# What kafka-server-start.sh does: docs/coming-from-kafka.md
#
#   lograft-server-start.sh [-daemon] FILE [--override name=value]...
#
# With -daemon the node runs on by itself, and writes to LOG_DIR/lograft-server.out (default: logs/ of the distribution).
# The script waits up to ten seconds for the node to be ready, and reports if it exits in that time.
set -eu

launcher=$(dirname "$0")/lograft
export lograft_command=$0
if [ "${1:-}" != -daemon ]; then
  exec "$launcher" server --stoppable "$@"
fi
shift
logs=${LOG_DIR:-$(dirname "$0")/../logs}
mkdir -p "$logs"
out=$logs/lograft-server.out
touch "$out"
start=$(($(wc -c <"$out") + 1))
nohup "$launcher" server --stoppable "$@" >>"$out" 2>&1 </dev/null &
node=$!
until [ "$SECONDS" -ge 10 ] || tail -c "+$start" "$out" | grep -q ' is ready'; do
  if ! kill -0 "$node" 2>/dev/null; then
    tail -c "+$start" "$out" | tail -n 40 >&2
    wait "$node"
    exit
  fi
  sleep 0.2
done
