"""Failpoints: named places in the kernel and the transport where a test can crash the process."""


def trigger_test_failpoint(point: str) -> None:
    """Mark a failpoint. This does nothing in production; tests replace it to crash here."""
