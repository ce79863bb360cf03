"""A setting that keeps FastStream's batch subscriber from delaying records. It uses a documented option."""

ENDLESS_BATCH_TIMEOUT_MS = 10 * 365 * 24 * 60 * 60 * 1000
"""A `batch_timeout_ms` that never expires. A poll still returns as soon as one record arrives.

Defect (FastStream 0.7.9): after an empty poll, the subscriber sleeps for another `batch_timeout_ms` without polling. A
record that arrives during the sleep has to wait. A short timeout avoids the delay, but wastes CPU in an idle service.
"""
