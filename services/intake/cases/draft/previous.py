"""Suggests values for a draft from the applicant's previous application."""

from typing import Any
from uuid import UUID

from services.intake.cases.application.schemas import get_corrected_registration_fields
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.address import get_applicant_address
from shared.case.refusals import UnknownApplication
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork


async def load_suggested_values(work: UnitOfWork, caller: Caller, previous: UUID) -> dict[str, dict[str, Any]]:
    """Return only what seldom changes, by section. Raises UnknownApplication unless the caller may open it as their own."""
    case = await load_case(work, previous)
    if not _is_own_visible_case(caller, case):
        raise UnknownApplication
    registered, fields = case.registered, get_corrected_registration_fields(case)
    applicant = {
        "kind": registered.applicant.kind,
        "phone": fields["applicant.phone"],
        "unit": registered.unit,
        "address": get_applicant_address(case),
        "household": [
            {"number": member.number.text, "name": member.name.text}
            for member in case.household
            if member.number.text and member.name.text
        ],
    }
    title = case.corrected_fields.get("project.title", registered.project.title)
    return {"applicant": {name: value for name, value in applicant.items() if value}, "project": {"title": title}}


def _is_own_visible_case(caller: Caller, case: Case) -> bool:
    registered, scope = case.registered, caller.counter_scope
    if registered.applicant.account != caller.account or caller.portal or is_annulment_pending_or_done(case):
        return False
    offices = (registered.provider, registered.received_by or registered.provider)
    return scope is None or scope.covers_application(case.application, offices)
