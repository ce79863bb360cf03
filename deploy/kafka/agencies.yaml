# Agencies outside the system that read topics straight from Kafka; docs/operations/kafka.md shows an entry.
[]
