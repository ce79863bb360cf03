# All workers of a service report the same values from their shared database, so the rules use `max`, never `sum`.
groups:
  - name: reglament
    rules:
      # A vanished process is no longer scraped, and its series end. It is missed for as long as `process:expected` lists
      # it, as in compose-rules.yml, and otherwise for an hour.
      - alert: ProcessDown
        expr: >-
          max by (process) (max_over_time(up{job="reglament"}[1h]) or process:expected)
          unless max by (process) (up{job="reglament"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.process }}: no process is responding"
      - alert: GaugesStale
        expr: >-
          time() - max by (service) (max_over_time(reglament_measured_timestamp_seconds[1h]) or process:expected{service!=""}) > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }}: no worker has updated its gauges for two minutes; lag and dead letters are unknown"
      - alert: DiskFull
        expr: max by (disk) (reglament_disk_full) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.disk }}: the disk is full, and commands may be refused until there is room again"
      - alert: BackupOverdue
        expr: time() - (max(reglament_last_backup_timestamp_seconds) > 0) > 26 * 3600
        labels: {severity: critical}
        annotations:
          summary: "the last backup was taken {{ $value | humanizeDuration }} ago; see `journalctl -u reglament-backup`"
      - alert: BackupMissing
        expr: max by (service) (reglament_last_backup_timestamp_seconds) == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }} has no record of any backup; take one with `reglament backup`"
      - alert: FactsParked
        expr: max by (service) (reglament_parked_facts) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: {{ $value }} events failed to process and block their cases; see `reglament parked`"
      - alert: RecordsParked
        expr: max by (service) (reglament_parked_records) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: {{ $value }} Kafka records could not be saved to the event store; see `reglament parked`"
      - alert: FactsMissing
        expr: max by (service) (reglament_waiting_facts) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: events are waiting for dependencies that have not arrived; see `reglament stuck`"
      - alert: HistoryMissing
        expr: max by (service) (reglament_missing_facts) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }} was restored without {{ $value }} of its events and refuses commands; see `reglament verify`"
      - alert: FollowerBehind
        expr: max by (service, source, follower) (reglament_follower_behind_seconds) > 30
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: {{ $labels.follower }} is {{ $value }} s behind {{ $labels.source }}"
      - alert: SourceBehind
        expr: max by (service, source) (reglament_source_behind_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: the watermark of {{ $labels.source }} is {{ $value }} s old; escalations or complaints may wait"
      - alert: TransactionOpen
        expr: max(reglament_oldest_transaction_seconds) > 30
        labels: {severity: critical}
        annotations:
          summary: "a transaction has been open for {{ $value }} s and hides newer events from subscribers; see `reglament stuck`"
      - alert: LoopFailing
        expr: sum by (service, loop) (increase(reglament_loop_failures_total[10m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: {{ $labels.loop }} keeps failing"
      - alert: CommandsUnavailable
        expr: >-
          sum by (service) (rate(reglament_commands_total{outcome=~"unavailable|failed"}[5m]))
          / sum by (service) (rate(reglament_commands_total[5m])) > 0.05
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.service }}: {{ $value | humanizePercentage }} of commands fail as unavailable"
      - alert: AppendSlow
        expr: histogram_quantile(0.99, sum by (le, service) (rate(reglament_append_seconds_bucket[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: the 99th percentile of event appends is {{ $value }} s"
      - alert: DeliverySlow
        expr: histogram_quantile(0.99, sum by (le, service, source) (rate(reglament_delivery_seconds_bucket[5m]))) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.service }}: events from {{ $labels.source }} take {{ $value }} s to arrive"
      - alert: EscalationStopped
        expr: max by (service) (reglament_overdue_steps{escalated="false"}) > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} steps have been overdue for a day and have not been escalated"
      - alert: MailFailing
        expr: >-
          sum(increase(reglament_mails_total{outcome="failed"}[30m])) > 3
          unless sum(increase(reglament_mails_total{outcome="delivered"}[30m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} e-mails failed in half an hour and none was accepted; check the mail server"
      - alert: MailServerAway
        expr: sum(increase(reglament_channel_answers_total{outcome="server-away"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} connections or logins to the mail server failed; see `mail-server-away` in the log"
      - alert: MessagesRefused
        expr: >-
          sum by (channel) (increase(reglament_channel_answers_total{outcome="refused"}[3h])) > 2.5
          > sum by (channel) (increase(reglament_channel_answers_total{outcome="delivered"}[3h]))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.channel }}: {{ $value | humanize }} refusals in three hours, and fewer deliveries"
      - alert: SmsUnconfirmed
        expr: >-
          sum(increase(reglament_channel_answers_total{channel="sms", outcome="accepted"}[3h])) > 2.5
          unless sum(increase(reglament_channel_answers_total{channel="sms", outcome="delivered"}[3h])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} SMS were accepted, but none delivered; check the provider and SMS_REPORT_ADDRESS"
      - alert: AgencyDeliveryFailing
        expr: time() - min by (agency, transport, reason) (reglament_agency_delivery_failing_since_timestamp_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $labels.agency }}: its {{ $labels.transport }} has been failing for {{ $value | humanizeDuration }},
            last with {{ $labels.reason }}; see `reglament agency list`
