#!/usr/bin/env bash
# Whether the node in this container serves: its own page says so. Needs bash, and openssl if LOGRAFT_TLS_CERTIFICATE is set.
# For a service, give its port and path.
port=${1:-${LOGRAFT_HTTP_PORT:-9095}}
printf -v request 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "${2:-/health/ready}"
if [ -n "${LOGRAFT_TLS_CERTIFICATE:-}" ]; then
  # The page needs no login and the request holds no secret, so the certificate is not verified.
  exec 3< <(printf %s "$request" | openssl s_client -quiet -connect "127.0.0.1:$port" 2>/dev/null)
else
  exec 3<>"/dev/tcp/127.0.0.1/$port" || exit 1
  printf %s "$request" >&3
fi
read -r _ status _ <&3
[ "$status" = 200 ]
