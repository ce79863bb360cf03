"""Reduces an application's state to its number, steps and deadlines, for an operator."""

from typing import Any

PROGRESS_FIELDS = frozenset(
    {
        *("id", "version", "number", "provider", "procedure", "edition", "zone", "channel", "status", "withdrawal"),
        *("pauses", "total_due", "total_because", "total_why", "sitting", "way", "open", "actions", "timeline"),
        *("offices", "reopened", "escalations", "contradictions"),
    }
)
"""The fields that say nothing about a person. A new field of the state is withheld until it is added here."""


def withhold_personal_data(state: dict[str, Any]) -> dict[str, Any]:
    """Return the rendered state with every other field emptied, so that it still matches the published schema."""
    emptied: dict[str, Any] = {name: [] if isinstance(value, list) else None for name, value in state.items()}
    asked, result = state["corrections_asked"], state["result"]
    return {
        **emptied,
        **{name: state[name] for name in PROGRESS_FIELDS},
        "applicant": {"kind": state["applicant"]["kind"], "name": None},
        "project": {"title": None},
        "corrections_asked": asked
        and {"documents": "", "reasons": None, "asked_at": asked["asked_at"], "until": asked["until"]},
        "result": result and {name: result[name] for name in ("outcome", "at", "event")},
    }
