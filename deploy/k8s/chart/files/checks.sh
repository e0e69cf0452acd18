# The functions of the startup probe and of `helm test`. The images have bash, but no curl.

get() (
  exec 3<>"/dev/tcp/${1%:*}/${1#*:}"
  printf 'GET %s HTTP/1.0\r\nHost: %s\r\n\r\n' "$2" "$1" >&3
  timeout 10 cat <&3
)

# await HOST:PORT PATH PATTERN waits for a response with a line that matches the pattern. It fails
# once the script has run for $deadline seconds.
await() {
  until get "$1" "$2" 2>/dev/null | grep -E "$3" >/dev/null; do
    ((SECONDS < deadline)) || return 1
    sleep 2
  done
}

is_live() { await "$1" /actuator/health/liveness '^HTTP/1.. 200'; }
is_ready() { await "$1" /actuator/health/readiness '^HTTP/1.. 200'; }
has_partitions() { await "$1" /actuator/prometheus '^kafka_consumer_coordinator_assigned_partitions.*} [1-9]'; }
reaches_redis() { await "$1" /actuator/prometheus '^winemall_redis_up.* 1'; }
serves() { await "$1" "$2" '^HTTP/1.. 200'; }
