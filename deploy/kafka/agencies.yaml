# External agencies that read topics directly from Kafka. docs/operations/kafka.md shows an example entry.
# A granted topic keeps its sensitive fields unencrypted. REGLAMENT_AGENCIES names a file to use instead of this one.
[]
