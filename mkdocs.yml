# `make docs` builds the manual. docs/builder/hooks.py adds the reference and the pages from outside `docs`.
site_name: Reglament manual
site_dir: build/manual
use_directory_urls: false  # A browser does not open a folder's index.html from disk.
strict: true
hooks: [docs/builder/hooks.py]
exclude_docs: |
  __pycache__/
  /builder/
  /integration/examples/frontend/

theme:
  name: null
  custom_dir: docs/builder/theme
  include_search_page: true
  search_index_only: true

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: " "  # The stylesheet draws the sign, which keeps it out of the search index.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # The same anchors as on GitHub.

not_in_nav: /decisions/0*.md

nav:
  - Start:
      - README.md
      - demo.md
      - limits.md
      - glossary.md
      - changelog.md
  - Handbook:
      - handbook/identity.md
      - handbook/access.md
      - handbook/personal-data.md
      - handbook/cases.md
      - handbook/expertise.md
      - handbook/sittings.md
      - handbook/competitions.md
      - handbook/decisions.md
      - handbook/benefits.md
      - handbook/calculated-benefits.md
      - handbook/benefit-reviews.md
      - handbook/payments.md
      - handbook/debts.md
      - handbook/obligations.md
      - handbook/statement.md
      - handbook/takeover.md
      - handbook/new-year.md
      - handbook/disputes.md
      - handbook/deadlines.md
      - handbook/notices.md
      - handbook/offices.md
      - handbook/region.md
      - handbook/evaluation.md
      - handbook/scoring.md
      - handbook/spreadsheets.md
      - handbook/portal.md
  - Guides for users:
      - guides/README.md
      - Қазақша:
          - guides/kk/applicant.md
          - guides/kk/clerk.md
          - guides/kk/executor.md
          - guides/kk/expert.md
          - guides/kk/commission.md
          - guides/kk/head.md
          - guides/kk/evaluator.md
          - guides/kk/operator.md
          - guides/kk/grants.md
      - Русский:
          - guides/ru/applicant.md
          - guides/ru/clerk.md
          - guides/ru/executor.md
          - guides/ru/expert.md
          - guides/ru/commission.md
          - guides/ru/head.md
          - guides/ru/evaluator.md
          - guides/ru/operator.md
          - guides/ru/grants.md
  - Regulations:
      - regulations/tutorial.md
      - regulations/example.md
      - regulations/procedures.md
      - regulations/benefits.md
      - regulations/calculations.md
      - regulations/documents.md
      - regulations/example-cases.md
      - regulations/diagrams.md
      - regulations/calendar.md
      - regulations/publishing.md
      - regulations/limitations.md
  - Operations:
      - operations/install.md
      - operations/production.md
      - operations/postgresql.md
      - operations/service.md
      - operations/signatures.md
      - operations/sms.md
      - operations/backup.md
      - operations/upgrade.md
      - operations/upgrade-to-2.0.md
      - operations/upgrade-to-1.3.md
      - operations/upgrade-to-1.2.md
      - operations/upgrade-to-1.1.md
      - operations/upgrade-to-1.0.md
      - operations/monitoring.md
      - operations/scaling.md
      - operations/kafka.md
      - operations/machines.md
      - operations/security.md
      - operations/asvs.md
  - Integration:
      - integration/api.md
      - integration/frontend.md
      - integration/typed-answers.md
      - integration/agencies.md
      - integration/feed.md
      - integration/webhooks.md
      - integration/treasury.md
      - integration/registers.md
      - integration/portals.md
  - Reference:
      - reference/cli.md
      - configuration.md
      - reference/routes.md
      - reference/errors.md
      - reference/events.md
      - reference/format.md
  - Development:
      - development/contributing.md
      - development/architecture.md
      - development/adding-a-command.md
      - development/conventions.md
      - development/tests.md
      - development/simulation.md
      - development/performance.md
      - development/benchmark-results.md
      - decisions/README.md
