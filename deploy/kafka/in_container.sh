#!/bin/bash
# Starts the broker in its container. The settings are the same as without Docker, but clients use the container's name.
set -euo pipefail
here=/etc/reglament
password=$(</run/secrets/kafka-admin)
umask 077

refuse() { echo "$1" >&2; exit 2; }

files=("$here/server.properties" "$here/secured.properties")
listeners=CLIENTS://:9092,CONTROLLER://127.0.0.1:9093
advertised=CLIENTS://kafka:9092,CONTROLLER://127.0.0.1:9093
pem=/run/secrets/agencies.pem
if [ -n "${KAFKA_AGENCIES:-}" ]; then  # `reglament check` examines these settings more closely
    [[ $KAFKA_AGENCIES =~ ^([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}$ ]] ||
        refuse "KAFKA_AGENCIES: write one host:port, such as kafka.example.kz:9094"
    [ -n "${KAFKA_AGENCIES_PORT:-}" ] ||
        refuse "KAFKA_AGENCIES_PORT: set it to ${KAFKA_AGENCIES##*:}, so that Docker publishes the agencies' port"
    [ -r $pem ] || refuse "KAFKA_AGENCIES_PEM: let the user with id $(id -u) read the file"
    { grep -q -e '-BEGIN PRIVATE KEY-' $pem && grep -q -e '-BEGIN CERTIFICATE-' $pem; } ||
        refuse "KAFKA_AGENCIES_PEM: set it to a file with an unencrypted PKCS #8 key and its certificate chain"
    files+=("$here/agencies.properties")
    listeners+=,AGENCIES://:9094
    advertised+=,AGENCIES://$KAFKA_AGENCIES
fi
{
    sed -e 's/{NODE}/1/; s/{VOTERS}/1@127.0.0.1:9093/; s/{PORT}/9092/; s/{CPORT}/9093/; s|{ROOT}|/var/lib/kafka|' \
        -e 's/{REPLICATION}/1/; s/{INSYNC}/1/' -e "s/{PASSWORD}/$password/g" -e "s|{AGENCIES_PEM}|$pem|" \
        -e '/^listeners=/d; /^advertised.listeners=/d' "${files[@]}"
    echo "listeners=$listeners"
    echo "advertised.listeners=$advertised"
} > /tmp/server.properties
if [ ! -e /var/lib/kafka/data/meta.properties ]; then
    printf '%s\n' --add-scram "SCRAM-SHA-512=[name=admin,password=$password]" > /tmp/format.arguments
    cluster=$(/opt/kafka/bin/kafka-storage.sh random-uuid)
    /opt/kafka/bin/kafka-storage.sh format -t "$cluster" -c /tmp/server.properties @/tmp/format.arguments
    rm /tmp/format.arguments
fi
exec /opt/kafka/bin/kafka-server-start.sh /tmp/server.properties
