"""Command handling: aggregates, the unit of work, idempotency, dry runs and the in-process cache."""
