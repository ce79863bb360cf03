# Runs Reglament as separate processes: `.venv/bin/reglament secrets`, then `docker compose up`, then http://127.0.0.1:8000.
# `make stack` reads this file and starts the same processes, with the same commands and variables, without Docker.
# A new installation is real. For a demo, run `DEMO=1 .venv/bin/reglament secrets` instead.
# The databases keep the kind of their first start, and no process starts on them as the other kind.
# `docker compose --profile monitoring up` adds Grafana on http://127.0.0.1:3000, with Prometheus and the trace store Tempo.
# `docker compose run --rm maintenance backup …` takes a backup; see docs/operations/backup.md.
# Reglament's containers take their health check from the image. Checks are rare, because Docker spends about 0.1 s of CPU on each.
name: reglament

x-logging: &logging {driver: json-file, options: {max-size: 20m, max-file: "5"}}

x-ours: &ours
  image: reglament
  pull_policy: never  # `provision` builds the image; parallel builds of one name can fail
  user: "1000:1000"
  init: true
  read_only: true
  tmpfs: [/tmp, /var/lib/reglament]  # Docker would otherwise leave a nameless volume for each container
  volumes: ["./deploy/own:/own:ro"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: *logging
  restart: unless-stopped
  stop_grace_period: 15s
  cpu_shares: 1024  # the default, but some engines scale a stated weight down
  deploy: {resources: {limits: {cpus: "1", memory: 1G}}}

# A quarter of the others' weight, so that pages go first when the cores are full.
x-background: &background
  cpu_shares: 256

x-once: &once
  <<: *ours
  restart: "no"  # so that `up` ends if the start is refused
  healthcheck: {disable: true}

x-monitoring: &monitoring
  profiles: [monitoring]
  read_only: true
  tmpfs: ["/tmp:mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: *logging
  restart: unless-stopped
  deploy: {resources: {limits: {cpus: "1", memory: 1G}}}

# Docker can add its own proxy to every container, in both spellings. Traffic between containers must bypass it.
x-no-proxy: &no_proxy
  NO_PROXY: &internal_names "localhost,127.0.0.1,collector,tempo,prometheus,front,portal-api,intake-api,expertise-api,\
    commission-api,notification-api,scoring-api,${NO_PROXY:-${no_proxy:-}}"
  no_proxy: *internal_names

x-surroundings: &surroundings
  <<: *no_proxy
  HTTP_PROXY: ${HTTP_PROXY:-${http_proxy:-}}
  HTTPS_PROXY: ${HTTPS_PROXY:-${https_proxy:-}}
  # These two are passed only if they are set, because libraries take an empty value for a file's name. Use paths in /own.
  SSL_CERT_FILE:
  OTEL_EXPORTER_OTLP_CERTIFICATE:
  SECRETS: ${SECRETS:-/run/secrets}
  DEMO: ${DEMO:-}
  # Traffic to these hosts stays on this machine, so it needs no TLS. The last one is the host itself.
  CONTAINER_HOSTS: "${CONTAINER_HOSTS-postgres,kafka,front,portal-api,intake-api,expertise-api,commission-api,\
    notification-api,scoring-api,${SUBNET_PREFIX:-172.16.87}.1}"
  HOST: ${HOST:-127.0.0.1}
  ADDRESS: ${ADDRESS:-}
  REGLAMENT_REGULATIONS: ${REGLAMENT_REGULATIONS:-}
  REGLAMENT_CALENDAR: ${REGLAMENT_CALENDAR:-}
  REGLAMENT_FIGURES: ${REGLAMENT_FIGURES:-}
  REGLAMENT_BANKS: ${REGLAMENT_BANKS:-}
  REGLAMENT_REQUISITES: ${REGLAMENT_REQUISITES:-}
  REGLAMENT_AGENCIES: ${REGLAMENT_AGENCIES:-}
  REGLAMENT_EDS: ${REGLAMENT_EDS:-}
  OTEL_EXPORTER_OTLP_ENDPOINT: ${OTEL_EXPORTER_OTLP_ENDPOINT-http://collector:4318}
  OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: ${OTEL_EXPORTER_OTLP_TRACES_ENDPOINT:-}
  OTEL_EXPORTER_OTLP_HEADERS: ${OTEL_EXPORTER_OTLP_HEADERS:-}
  OTEL_RESOURCE_ATTRIBUTES: ${OTEL_RESOURCE_ATTRIBUTES:-}
  OTEL_SDK_DISABLED: ${OTEL_SDK_DISABLED:-false}
  OTEL_TRACES_SAMPLER: ${OTEL_TRACES_SAMPLER:-parentbased_always_on}
  OTEL_TRACES_SAMPLER_ARG: ${OTEL_TRACES_SAMPLER_ARG:-1}
  TRACE_STORE_HOURS: ${TRACE_STORE_HOURS:-168}
  TRACE_STORE_MB: ${TRACE_STORE_MB:-16}

x-database: &database
  POSTGRES_HOST: ${POSTGRES_HOST:-postgres}
  POSTGRES_PORT: ${POSTGRES_PORT:-5432}
  POSTGRES_PREFIX: ${POSTGRES_PREFIX:-}
  PGSSLMODE: ${PGSSLMODE:-prefer}
  PGSSLROOTCERT: ${PGSSLROOTCERT:-}

x-broker: &broker
  KAFKA_BOOTSTRAP: ${KAFKA_BOOTSTRAP:-kafka:9092}
  KAFKA_PREFIX: ${KAFKA_PREFIX:-}
  KAFKA_TLS: ${KAFKA_TLS:-0}
  KAFKA_CA: ${KAFKA_CA:-}

# No e-mail is sent unless SMTP_HOST is set, and no SMS unless SMS_URL is.
x-mail: &mail
  SMTP_HOST: ${SMTP_HOST:-}
  SMTP_PORT: ${SMTP_PORT:-25}
  SMTP_SENDER: ${SMTP_SENDER:-reglament@localhost}
  SMTP_TLS: ${SMTP_TLS:-0}
  SMTP_USER: ${SMTP_USER:-}
  SMTP_CA: ${SMTP_CA:-}
  SMS_URL: ${SMS_URL:-}
  SMS_USER: ${SMS_USER:-}
  SMS_SENDER: ${SMS_SENDER:-}
  SMS_REPORT_ADDRESS: ${SMS_REPORT_ADDRESS:-}
  SMS_DAILY_LIMIT: ${SMS_DAILY_LIMIT:-}

services:
  provision:
    <<: *once
    build: {context: ., dockerfile: deploy/image/Dockerfile, args: [HTTP_PROXY, HTTPS_PROXY, NO_PROXY]}
    command: [process, provision]
    environment: {<<: [*surroundings, *database], POSTGRES_ADMIN: "${POSTGRES_ADMIN:-postgres}"}
    secrets: [postgres-admin, postgres-intake, postgres-expertise, postgres-commission, postgres-notification, postgres-scoring,
      postgres-demonstration, demonstration-operator, restore-pending]
    depends_on:
      postgres: {condition: service_healthy}

  topics:
    <<: *once
    command: [process, topics]
    environment:
      <<: [*surroundings, *broker]
      KAFKA_REPLICATION: ${KAFKA_REPLICATION:-1}
      KAFKA_ADMIN: ${KAFKA_ADMIN:-admin}
    secrets: [kafka-admin, kafka-intake, kafka-expertise, kafka-commission, kafka-notification, kafka-scoring]
    depends_on:
      kafka: {condition: service_healthy}

  intake-api:
    <<: *ours
    command: [process, api, intake]
    environment: {<<: [*surroundings, *database], LISTEN: "${INTAKE_API_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-intake, postgres-demonstration, secret, signing-key.pub, signing-key.pem]
    depends_on: &provisioned
      provision: {condition: service_completed_successfully}

  intake-worker:
    <<: [*background, *ours]
    command: [process, worker, intake]
    environment: {<<: [*surroundings, *database, *broker], LISTEN: "${INTAKE_WORKER_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-intake, postgres-demonstration, kafka-intake, secret, signing-key.pub]
    depends_on: &with_topics
      provision: {condition: service_completed_successfully}
      topics: {condition: service_completed_successfully}

  expertise-api:
    <<: *ours
    command: [process, api, expertise]
    environment: {<<: [*surroundings, *database], LISTEN: "${EXPERTISE_API_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-expertise, postgres-demonstration, secret, signing-key.pub]
    depends_on: *provisioned

  expertise-worker:
    <<: [*background, *ours]
    command: [process, worker, expertise]
    environment: {<<: [*surroundings, *database, *broker], LISTEN: "${EXPERTISE_WORKER_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-expertise, postgres-demonstration, kafka-expertise, secret, signing-key.pub]
    depends_on: *with_topics

  commission-api:
    <<: *ours
    command: [process, api, commission]
    environment: {<<: [*surroundings, *database], LISTEN: "${COMMISSION_API_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-commission, postgres-demonstration, secret, signing-key.pub]
    depends_on: *provisioned

  commission-worker:
    <<: [*background, *ours]
    command: [process, worker, commission]
    environment: {<<: [*surroundings, *database, *broker], LISTEN: "${COMMISSION_WORKER_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-commission, postgres-demonstration, kafka-commission, secret, signing-key.pub]
    depends_on: *with_topics

  notification-api:
    <<: *ours
    command: [process, api, notification]
    environment: {<<: [*surroundings, *database, *mail], LISTEN: "${NOTIFICATION_API_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-notification, postgres-demonstration, secret, signing-key.pub]
    depends_on: *provisioned

  notification-worker:
    <<: [*background, *ours]
    command: [process, worker, notification]
    environment: {<<: [*surroundings, *database, *broker, *mail], LISTEN: "${NOTIFICATION_WORKER_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-notification, postgres-demonstration, kafka-notification, smtp-password, sms-password, secret, signing-key.pub]
    depends_on: *with_topics

  scoring-api:
    <<: *ours
    command: [process, api, scoring]
    environment: {<<: [*surroundings, *database], LISTEN: "${SCORING_API_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-scoring, postgres-demonstration, secret, signing-key.pub]
    depends_on: *provisioned

  scoring-worker:
    <<: [*background, *ours]
    command: [process, worker, scoring]
    environment: {<<: [*surroundings, *database, *broker], LISTEN: "${SCORING_WORKER_LISTEN:-0.0.0.0:8000}"}
    secrets: [postgres-scoring, postgres-demonstration, kafka-scoring, secret, signing-key.pub]
    depends_on: *with_topics

  portal-api:
    <<: *ours
    command: [process, api, portal]
    environment:
      <<: *surroundings
      LISTEN: ${PORTAL_API_LISTEN:-0.0.0.0:8000}
      PORTAL_INTERFACE: ${PORTAL_INTERFACE:-http://front:8000}
      PORTAL_UPSTREAM_INTAKE: ${INTAKE_API_URLS:-http://intake-api:8000}
      PORTAL_UPSTREAM_EXPERTISE: ${EXPERTISE_API_URLS:-http://expertise-api:8000}
      PORTAL_UPSTREAM_COMMISSION: ${COMMISSION_API_URLS:-http://commission-api:8000}
      PORTAL_UPSTREAM_NOTIFICATION: ${NOTIFICATION_API_URLS:-http://notification-api:8000}
      PORTAL_UPSTREAM_SCORING: ${SCORING_API_URLS:-http://scoring-api:8000}
      TRACE_VIEWER: ${TRACE_VIEWER:-}
    secrets: [portal-secret]
    depends_on: {}  # its pages are reached only through the gateway (`door`), so it need not wait for it

  front:
    <<: *ours
    command: [process, front]
    environment:
      <<: [*surroundings, *database]
      LISTEN: ${FRONT_LISTEN:-0.0.0.0:8000}
      FORWARDED_ALLOW_IPS: ${FORWARDED_ALLOW_IPS:-${SUBNET_PREFIX:-172.16.87}.1}  # a proxy on the host comes from there
      ORIGINS: ${ORIGINS:-}
      UPSTREAM_INTAKE: ${INTAKE_API_URLS:-http://intake-api:8000}
      UPSTREAM_EXPERTISE: ${EXPERTISE_API_URLS:-http://expertise-api:8000}
      UPSTREAM_COMMISSION: ${COMMISSION_API_URLS:-http://commission-api:8000}
      UPSTREAM_NOTIFICATION: ${NOTIFICATION_API_URLS:-http://notification-api:8000}
      UPSTREAM_SCORING: ${SCORING_API_URLS:-http://scoring-api:8000}
      UPSTREAM_PORTAL: ${PORTAL_API_URLS:-http://portal-api:8000}
    secrets: [postgres-demonstration, demonstration-operator, secret, signing-key.pub]
    ports: ["${HOST:-127.0.0.1}:${PORT:-8000}:8000"]
    depends_on: *provisioned  # it answers while the services start, and reports which are not ready

  # Runs one command, such as `backup`, `restore` or `check`. Only this container sees the home folder, so it runs as its owner.
  maintenance:
    <<: [*background, *once]
    profiles: [maintenance]
    user: ${HOME_OWNER:-1000:1000}
    tmpfs: [/tmp]
    command: [backup, --help]
    environment:
      <<: [*surroundings, *database, *broker, *mail]
      POSTGRES_ADMIN: ${POSTGRES_ADMIN:-postgres}
      KAFKA_ADMIN: ${KAFKA_ADMIN:-admin}
      REGLAMENT_HOME: /var/lib/reglament
      SECRETS: /var/lib/reglament/secrets
    volumes:
      - ./deploy/own:/own:ro
      # Docker would create a missing folder as root's.
      - type: bind
        source: ${SECRETS_SOURCE:-./.reglament/secrets}/..
        target: /var/lib/reglament
        bind: {create_host_path: false}
      - type: bind
        source: ${BACKUP_FOLDER:-/var/backups/reglament}
        target: ${BACKUP_FOLDER:-/var/backups/reglament}
        bind: {create_host_path: false}
    depends_on:
      postgres: {condition: service_healthy}

  postgres:
    image: postgres:18
    user: postgres
    read_only: true
    tmpfs: [/tmp, "/run/postgresql:mode=1777"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    restart: unless-stopped
    stop_signal: SIGINT
    shm_size: 128M
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres-admin
      POSTGRES_INITDB_ARGS: --locale=C --locale-provider=builtin --builtin-locale=C.UTF-8 --encoding=UTF8
    command: [postgres, -c, max_connections=400, -c, jit=off, -c, timezone=UTC,
      -c, idle_in_transaction_session_timeout=10s, -c, transaction_timeout=60s,
      -c, log_error_verbosity=terse, -c, log_min_error_statement=panic]
    secrets: [postgres-admin]
    volumes: ["postgres:/var/lib/postgresql"]
    healthcheck:
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1, --username=postgres]
      start_period: 60s
      interval: 20s
      timeout: 5s
      retries: 3
    deploy: {resources: {limits: {cpus: "2", memory: 1G}}}

  kafka:
    image: apache/kafka:4.3.1
    user: appuser
    read_only: true
    tmpfs: ["/tmp:mode=1777", /etc/kafka/secrets, /mnt/shared/config]  # the image declares two volumes that are not used
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    restart: unless-stopped
    init: true
    entrypoint: [/bin/bash, /etc/reglament/in_container.sh]
    environment:
      KAFKA_HEAP_OPTS: -Xmx512m
      KAFKA_LOG4J_OPTS: -Dlog4j2.configurationFile=/etc/reglament/log4j2.properties
      KAFKA_GC_LOG_OPTS: -Xlog:gc=off  # that log would grow in /tmp, which counts as memory
      LOG_DIR: /tmp/logs
      KAFKA_AGENCIES: ${KAFKA_AGENCIES:-}
      KAFKA_AGENCIES_PORT: ${KAFKA_AGENCIES_PORT:-}
    secrets: [kafka-admin, agencies.pem]
    # The TLS listener for other agencies. Unless it is configured, this is a random local port with nothing behind it.
    ports: ["${KAFKA_AGENCIES_PORT:-127.0.0.1:}:9094"]
    volumes: ["kafka:/var/lib/kafka/data", "./deploy/kafka:/etc/reglament:ro"]
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/9092"]  # Kafka's own tools start a JVM; `topics` tries the login
      start_period: 180s
      interval: 20s
      timeout: 5s
      retries: 3
    deploy: {resources: {limits: {cpus: "2", memory: 1G}}}

  collector:
    image: otel/opentelemetry-collector:0.130.0
    user: "10001"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging: *logging
    restart: unless-stopped
    command: [--config=/etc/otelcol/config.yaml]
    environment: *no_proxy
    volumes: ["./deploy/collector/config.yaml:/etc/otelcol/config.yaml:ro"]
    deploy: {resources: {limits: {cpus: "1", memory: 256M}}}

  tempo:
    <<: *monitoring
    image: grafana/tempo:2.10.7
    user: "10001:10001"
    command: [-config.file=/etc/tempo/tempo.yaml, -config.expand-env=true]
    environment: {<<: *no_proxy, TEMPO_LISTEN_HOST: 0.0.0.0}
    volumes: ["./deploy/tempo:/etc/tempo:ro", "tempo:/var/tempo"]

  prometheus:
    <<: *monitoring
    image: prom/prometheus:v3.5.0
    user: "65534:65534"
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=90d]
    volumes: ["./deploy/prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]

  grafana:
    <<: *monitoring
    image: grafana/grafana:12.4.3
    user: "472"
    environment:
      <<: *no_proxy
      GF_SERVER_HTTP_ADDR: 0.0.0.0
      PROMETHEUS_HOST: prometheus
      TEMPO_HOST: tempo
      DASHBOARDS_FOLDER: /etc/grafana
    secrets: [grafana-admin]
    volumes: ["./deploy/grafana:/etc/grafana:ro", "grafana:/var/lib/grafana"]
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]

secrets:
  postgres-admin: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-admin"}
  postgres-intake: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-intake"}
  postgres-expertise: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-expertise"}
  postgres-commission: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-commission"}
  postgres-notification: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-notification"}
  postgres-scoring: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-scoring"}
  postgres-demonstration: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/postgres-demonstration"}
  kafka-admin: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-admin"}
  kafka-intake: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-intake"}
  kafka-expertise: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-expertise"}
  kafka-commission: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-commission"}
  kafka-notification: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-notification"}
  kafka-scoring: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/kafka-scoring"}
  agencies.pem: {file: "${KAFKA_AGENCIES_PEM:-${SECRETS_SOURCE:-./.reglament/secrets}/agencies.pem}"}
  smtp-password: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/smtp-password"}
  sms-password: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/sms-password"}
  demonstration-operator: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/demonstration-operator"}
  grafana-admin: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/grafana-admin"}
  portal-secret: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/portal-secret"}
  secret: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/secret"}
  restore-pending: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/restore-pending"}
  signing-key.pem: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/signing-key.pem"}
  signing-key.pub: {file: "${SECRETS_SOURCE:-./.reglament/secrets}/signing-key.pub"}

# The subnet is fixed, so that `front` knows the gateway's address. Docker never picks one below 172.17 by itself.
networks:
  default:
    ipam: {config: [{subnet: "${SUBNET_PREFIX:-172.16.87}.0/24", gateway: "${SUBNET_PREFIX:-172.16.87}.1"}]}

volumes: {postgres: {}, kafka: {}, tempo: {}, prometheus: {}, grafana: {}}
