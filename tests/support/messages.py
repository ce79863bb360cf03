"""Reads an applicant's messages in a test that runs with the background loops."""

from collections.abc import Mapping
from typing import Any

TIMER_TEMPLATES = {"benefit-ends", "action-escalated", "outcome-escalated", "escalation-withdrawn", "escalation-moved"}


def list_step_messages(state: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return a case's messages without those of timers, which can arrive between any two lines of a test."""
    return [message for message in state["messages"] if message["template"] not in TIMER_TEMPLATES]
