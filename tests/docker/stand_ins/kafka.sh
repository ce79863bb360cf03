#!/bin/bash
# The programs of the stand-in for apache/kafka, chosen by this file's name.
set -e
java=(java ${KAFKA_HEAP_OPTS:--Xmx512m} ${KAFKA_LOG4J_OPTS:--Dlog4j2.level=info} -classpath '/opt/kafka/libs/*')
case $(basename "$0") in
kafka-storage.sh)
    exec "${java[@]}" kafka.tools.StorageTool "$@"
    ;;
kafka-server-start.sh) # Kafka's own script logs garbage collections unless it is told otherwise.
    mkdir -p "${LOG_DIR:=/tmp/logs}"
    exec "${java[@]}" "${KAFKA_GC_LOG_OPTS:--Xlog:gc*:file=$LOG_DIR/kafkaServer-gc.log}" kafka.Kafka "$@"
    ;;
kafka-broker-api-versions.sh) # The previous release's health check.
    exec 3<>/dev/tcp/127.0.0.1/9092
    ;;
start) # The default command, which testcontainers uses, turns the KAFKA_ variables into settings.
    CLUSTER_ID=ReglamentTestClusterAA "${java[@]}" kafka.docker.KafkaDockerWrapper setup \
        --default-configs-dir /etc/kafka/docker --mounted-configs-dir /mnt/shared/config --final-configs-dir /opt/kafka/config
    exec /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/server.properties
    ;;
esac
