#!/bin/bash
# The containers' health check. Starting Python for it would take a sixth of a core, and curl is not in the image.
exec 3<>/dev/tcp/127.0.0.1/"${1:-8000}" || exit 1
printf '%s\r\n' "GET /ready HTTP/1.1" "Host: 127.0.0.1" "Connection: close" "" >&3
read -r -d '' answer <&3
[[ $answer == "HTTP/1.1 200 "* ]] || { echo "${answer##*$'\n'}"; exit 1; }
