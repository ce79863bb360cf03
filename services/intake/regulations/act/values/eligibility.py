"""The text on a service's public page that says who qualifies."""

from collections.abc import Mapping

from services.intake.regulations.act.values.commands import ProcedureValues
from shared.procedure.basics import TrilingualName


def update_eligibility(
    texts: Mapping[str, TrilingualName], procedure: str, values: ProcedureValues
) -> dict[str, TrilingualName]:
    """Return the act's texts by procedure code, with the requested change."""
    if values.eligibility:
        return {**texts, procedure: TrilingualName(**values.eligibility.text.model_dump())}
    is_removed = "eligibility" in values.model_fields_set
    return {code: text for code, text in texts.items() if code != procedure or not is_removed}
