#!/bin/sh
# The entry point of the demo's container.
#
#     start-in-container.sh [--published] [OPTION OF npm start]...
#
# The demo listens on loopback, which a published port does not reach. --published relays the demo page, the panel and the
# sample hospital page from the container's own addresses. It is not the default, because the demo needs no password, and
# a container that shares the host's network would offer it to the whole LAN.
set -eu
if [ "${1-}" = --published ]; then
  shift
  for address in $(ip -4 -oneline address show scope global | awk '{ sub("/.*", "", $4); print $4 }'); do
    for port in 8088 8443 8080; do
      socat "TCP4-LISTEN:$port,bind=$address,fork,reuseaddr,nodelay,backlog=128" "TCP4:127.0.0.1:$port,nodelay" 2>/dev/null &
    done
  done
fi
exec npm start -- "$@"
