# External agencies that read topics directly from Kafka. docs/operations/kafka.md shows an example entry.
[]
