# shellcheck shell=bash
# Places and pays one order after the other until /tmp/stop exists, and retries no request that fails. It runs in a pod,
# because a forwarded port ends with the gateway's pod. The images have bash, but no curl.

requests=0
token=
account='"email": "kim@example.com", "password": "a long secret"'
delivery='"fulfilment": {"type": "DELIVERY", "address":
  {"recipient": "Kim", "phone": "010-9999-9999", "postalCode": "04524", "line1": "110 Sejong-daero"}}'

# call METHOD PATH [BODY] sets $response, without the lengths of its chunks. It prints the response and fails unless the
# status is 2xx.
call() {
  local body=${3:-} headers=$'Host: localhost:8080\r\nContent-Type: application/json\r\nPrefer: wait=5\r\n'
  [ -z "$token" ] || headers+="Authorization: Bearer $token"$'\r\n'
  ((++requests))
  response=$(
    exec 3<>/dev/tcp/gateway/8080 &&
      printf '%s %s HTTP/1.0\r\n%sContent-Length: %d\r\n\r\n%s' "$1" "$2" "$headers" "${#body}" "$body" >&3 &&
      timeout 60 cat <&3 | sed -zE 's/\r\n[0-9a-f]+\r\n//g'
  )
  [[ $response == HTTP/1.?\ 2* ]] || { echo "$(date +%T) $1 $2 failed: $response"; return 1; }
}

# Prints the first field of this name in the response.
field() {
  [[ $response =~ \"$1\":\"([^\"]*)\" ]] && echo "${BASH_REMATCH[1]}"
}

log_in() {
  token=
  call POST /api/auth/login "{$account}" && token=$(field accessToken) && logged_in=$SECONDS
}

buy() {
  local order deadline=$((SECONDS + 120))
  call POST /api/orders "{\"lines\": [{\"productId\": \"$wine\", \"quantity\": 1}], $delivery}" || return
  order=$(field id)
  until [ "$(field status)" = NOTPAYED ]; do
    ((SECONDS < deadline)) || { echo "The order was not accepted: $response"; return 1; }
    sleep 1
    call GET "/api/orders/$order" || return
  done
  call POST "/api/orders/$order/payment" '{"method": "CARD", "token": "tok_ok"}' && echo "paid $order"
}

call POST /api/users "{$account, \"name\": \"Kim\", \"locale\": \"en\"}" && log_in &&
  call GET '/api/products?q=mouton+cadet+rouge' && wine=$(field id) || exit 1
# At this rate, the 600 bottles of that sample last for half an hour.
until [ -e /tmp/stop ]; do
  ((SECONDS - logged_in < 300)) || log_in
  buy
  for path in / "/api/products/$wine" /api/fulfilment; do
    call GET "$path"
    sleep 1
  done
done
echo "$requests requests"
