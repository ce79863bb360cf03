#!/bin/bash
# The entry point of the stand-in for postgres:18. It knows the variables that the Compose file and testcontainers set.
set -e
[ "$UID" != 0 ] || exec setpriv --reuid=postgres --regid=postgres --clear-groups "$0" "$@"
if [ ! -e "$PGDATA/PG_VERSION" ]; then
    initdb --username=postgres --pwfile=<(echo "${POSTGRES_PASSWORD:-$(cat "$POSTGRES_PASSWORD_FILE")}") $POSTGRES_INITDB_ARGS
    echo "host all all all ${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}" >>"$PGDATA/pg_hba.conf"
    echo "listen_addresses='*'" >>"$PGDATA/postgresql.conf"
fi
exec "$@"
