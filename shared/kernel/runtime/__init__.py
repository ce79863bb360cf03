"""Process-level helpers: task cancellation, resource-limited subprocesses, failpoints, gauges and the demo clock."""
