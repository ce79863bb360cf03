"""Fixtures for the delivery of events to agencies."""

import pytest

from services.intake.agencies.delivery import retry_schedule, supervisor, webhook
from services.intake.agencies.feed import subscription as feed


@pytest.fixture
def short_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the pauses. The fallback poll and the timeout get longer than any test, so that none relies on them."""
    monkeypatch.setattr(feed, "PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    monkeypatch.setattr(feed, "IDLE_POLL_SECONDS", 0.05)
    monkeypatch.setattr(retry_schedule, "RETRY_DELAYS_SECONDS", (0.01,))
    monkeypatch.setattr(supervisor, "MIN_SECONDS_BETWEEN_PROGRESS_SAVES", 0.01)
    monkeypatch.setattr(supervisor, "LOCK_RETRY_SECONDS", 0.01)
    monkeypatch.setattr(supervisor, "AGENCY_POLL_SECONDS", 3600)
    monkeypatch.setattr(webhook, "WEBHOOK_TIMEOUT_SECONDS", 3600)
