#!/bin/bash
# The stand-in for the trace collector only shows that it may read its configuration.
set -e
cat "${1#--config=}" >/dev/null
trap exit TERM
sleep infinity &
wait
