"""What the applicant's previous applications mean for a draft: values to suggest, and benefits that still run."""

from typing import Any
from uuid import UUID

from services.intake.cases.application.covered_period import CoveredPeriodResponse, describe_covered_period
from services.intake.cases.application.schemas import get_corrected_registration_fields
from services.intake.identity.account.domain import Account
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.address import get_applicant_address
from shared.case.refusals import UnknownApplication
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.format import Procedure
from shared.texts.languages import Language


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


async def list_covered_periods(
    work: UnitOfWork, caller: Caller, account: Account, procedure: Procedure, language: Language
) -> list[CoveredPeriodResponse]:
    """A procedure keeps its code under a newer act, so the grants of the older act count too."""
    if not procedure.gives:
        return []
    await work.prefetch_events(map(str, account.applications))
    cases = [await load_case(work, application) for application in account.applications]
    return [
        period
        for case in cases
        if (case.registered.provider, case.procedure.code) == (procedure.provider.code, procedure.code)
        and _is_own_visible_case(caller, case)
        and (period := describe_covered_period(case, work.now, language))
    ]


def _is_own_visible_case(caller: Caller, case: Case) -> bool:
    registered, scope = case.registered, caller.counter_scope
    if registered.applicant.account != caller.account or caller.portal or is_annulment_pending_or_done(case):
        return False
    offices = (registered.provider, registered.received_by or registered.provider)
    return scope is None or scope.covers_application(case.application, offices)
