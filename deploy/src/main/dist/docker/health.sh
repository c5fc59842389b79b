#!/usr/bin/env bash
# Whether the node in this container serves: its own page says so. Needs bash and nothing else.
# For a service, give its port and path.
exec 3<>"/dev/tcp/127.0.0.1/${1:-${LOGRAFT_HTTP_PORT:-9095}}" || exit 1
printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "${2:-/health/ready}" >&3
read -r _ status _ <&3
[ "$status" = 200 ]
