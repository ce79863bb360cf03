# The processes of docker-compose.yml. A stopped container's name no longer resolves, so its `up` series ends.
groups:
  - name: compose
    rules:
      - {record: "process:expected", expr: vector(1), labels: {process: intake-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: intake-worker, service: intake}}
      - {record: "process:expected", expr: vector(1), labels: {process: expertise-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: expertise-worker, service: expertise}}
      - {record: "process:expected", expr: vector(1), labels: {process: commission-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: commission-worker, service: commission}}
      - {record: "process:expected", expr: vector(1), labels: {process: notification-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: notification-worker, service: notification}}
      - {record: "process:expected", expr: vector(1), labels: {process: scoring-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: scoring-worker, service: scoring}}
      - {record: "process:expected", expr: vector(1), labels: {process: portal-api}}
      - {record: "process:expected", expr: vector(1), labels: {process: front}}
