# Every process serves /metrics at its own address. The host names are those of docker-compose.yml.
global:
  scrape_interval: 10s
  evaluation_interval: 10s
rule_files: [rules.yml, compose-rules.yml]
scrape_configs:
  - job_name: reglament
    dns_sd_configs: # one name may resolve to several processes
      - names:
          - intake-api
          - intake-worker
          - expertise-api
          - expertise-worker
          - commission-api
          - commission-worker
          - notification-api
          - notification-worker
          - scoring-api
          - scoring-worker
          - portal-api
          - front
        type: A
        port: 8000
    relabel_configs:
      - {source_labels: [__meta_dns_name], target_label: process}
