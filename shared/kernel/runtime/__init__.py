"""Process-level helpers: task cancellation, resource-limited subprocesses, failpoints and the demo clock."""
