# External agencies that read topics directly from Kafka. docs/operations/kafka.md shows an example entry.
# REGLAMENT_AGENCIES names a file to use instead of this one.
[]
