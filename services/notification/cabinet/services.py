"""Tells from a case's state which services a page must ask, so that the others need not load the case."""

from collections.abc import Mapping
from typing import Any

from shared.procedure.kinds import STEP_KINDS

SERVICES_OF_EVERY_CASE = frozenset({"intake", "notification"})
SERVICES_WITH_STEPS = frozenset(kind.service for kind in STEP_KINDS.values())
FIELDS_OF_WORK_BESIDE_STEPS = ("result", "hearing", "pauses", "succession", "takeover")


def list_active_services(state: Mapping[str, Any]) -> list[str]:
    """Commission has work in a case after its last step, such as payments. Expertise has none, except to end a
    pause, or to write further letters after an inquiry.

    A grant that was taken over has its money at commission, although its timeline shows no step there.
    """
    awaited, passed = _find_services(state, "open"), _find_services(state, "timeline")
    if (takeover := state.get("takeover")) and takeover["decided_on"]:
        passed.add("commission")
    has_inquired = not state["result"] and any(entry["outcome"] == "asked" for entry in state["timeline"])
    if not (state["pauses"] or has_inquired):
        passed.discard("expertise")
    return sorted(SERVICES_OF_EVERY_CASE | awaited | passed)


def list_involved_services(state: Mapping[str, Any]) -> list[str]:
    """While a case only follows its steps, a service has nothing on it before its first step opens."""
    if any(map(state.get, FIELDS_OF_WORK_BESIDE_STEPS)):
        return sorted(SERVICES_WITH_STEPS)
    return sorted(SERVICES_OF_EVERY_CASE | _find_services(state, "open") | _find_services(state, "timeline"))


def _find_services(state: Mapping[str, Any], steps: str) -> set[str]:
    return {STEP_KINDS[step["kind"]].service for step in state[steps]}
