# The script of `helm test`. The images have bash, but no curl.

get() (
  exec 3<>"/dev/tcp/${1%:*}/${1#*:}"
  printf 'GET %s HTTP/1.0\r\nHost: %s\r\n\r\n' "$2" "$1" >&3
  timeout 10 cat <&3
)

# expect CLAIM HOST:PORT PATH PATTERN waits for an answer with a line that matches the pattern.
expect() {
  until get "$2" "$3" | grep -E "$4" >/dev/null; do
    if ((SECONDS > 120)); then
      echo "FAILED: $1"
      exit 1
    fi
    sleep 2
  done
  echo "ok: $1"
}
