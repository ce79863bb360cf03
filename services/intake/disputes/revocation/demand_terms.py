"""The terms of a demand in its papers. Its announcement is printed like a revocation's."""

from datetime import datetime
from decimal import Decimal
from typing import Any

from shared.case.case import Case
from shared.case.money.demands import find_first_stopped_day
from shared.contracts.demands import DemandIntended
from shared.contracts.personal import Personal
from shared.documents.decisions import build_signed_decision_values
from shared.documents.values import to_bilingual_text
from shared.identity.roles import Role
from shared.procedure.display_names import get_participant_title
from shared.texts.amounts import format_money
from shared.texts.paragraphs import format_paragraph_reference


def describe_demand(
    case: Case, intent: DemandIntended, amount: str | None, reasons: Personal, head: str | None, at: datetime
) -> dict[str, Any]:
    """Return what the announcement and the decision both print."""
    role = to_bilingual_text(get_participant_title(case.edition, Role.HEAD))
    terms: dict[str, object] = {}
    if amount and Decimal(amount):
        terms["sum"] = format_money(amount)
    if since := find_first_stopped_day(case, intent):
        terms["stop_since"] = f"{since:%d.%m.%Y}"
    if obligation := case.procedure.obligations_by_code.get(intent.obligation):
        terms["obligation"] = to_bilingual_text(obligation.title)
        if obligation.paragraph:
            terms["paragraph"] = {one: format_paragraph_reference(obligation.paragraph, one) for one in ("kk", "ru")}
    return build_signed_decision_values(case, reasons.text, head, role, at) | {"demand": terms}
