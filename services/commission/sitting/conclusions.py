"""Reads the versions of the expert conclusion on an application.

See docs/decisions/0014-pin-the-expert-conclusion.md for the reasons.
"""

from shared.case.case import Case
from shared.contracts.expertise import ExpertiseConcluded, ExpertiseCorrected


def list_expert_conclusion_versions(case: Case) -> list[ExpertiseConcluded | ExpertiseCorrected]:
    """Return all versions of the expert conclusion, in the order in which they were filed."""
    events = sorted(case.events.values(), key=lambda e: e.version)
    return [e.body for e in events if isinstance(e.body, ExpertiseConcluded | ExpertiseCorrected)]


def get_latest_expert_conclusion_digest(case: Case) -> str | None:
    """Return the digest of the latest version of the expert conclusion that has arrived, if any."""
    filed = list_expert_conclusion_versions(case)
    return filed[-1].digest if filed else None
