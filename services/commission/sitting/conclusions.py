"""What the expertise concluded on an application, in every version.

Why: docs/decisions/0014-pin-the-expert-conclusion.md
"""

from shared.case.case import Case
from shared.contracts.expertise import ExpertiseConcluded, ExpertiseCorrected


def list_conclusion_versions(case: Case) -> list[ExpertiseConcluded | ExpertiseCorrected]:
    """In the order in which they were filed."""
    events = sorted(case.events.values(), key=lambda f: f.version)
    return [f.body for f in events if isinstance(f.body, ExpertiseConcluded | ExpertiseCorrected)]


def get_latest_conclusion_digest(case: Case) -> str | None:
    """The digest of the newest version that has come."""
    filed = list_conclusion_versions(case)
    return filed[-1].digest if filed else None
