"""Finds the grants of a case's household, and tells the deciding official of their recent stops and open debts."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit
from shared.case.successors import get_ids_of_case_and_predecessors
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

RECENT_STOP_MONTHS = 6
"""For how long before an application a stop is shown. It decides nothing, but covers the bars of the Social Code's
article 128.
"""


class HouseholdRecord(NamedTuple):
    """The lines of a decision form by field, and the `applications` that they name."""

    lines: dict[str, tuple[str, ...]]
    applications: list[UUID]


def list_household_pseudonyms(case: Case) -> list[str]:
    """Return the pseudonymous ids of the applicant and the household, if the procedure grants benefits."""
    marks = (case.registered.applicant.mark, *(relative.mark for relative in case.household))
    return list(filter(None, marks)) if case.procedure.gives else []


def collect_linked_applications(recipients: Iterable[BenefitRecipient]) -> set[UUID]:
    """Return the applications that granted something to these people, or to a family that had one of them."""
    return {key for recipient in recipients for key in recipient.applications | recipient.households}


async def load_household_record(work: UnitOfWork, case: Case, language: Language) -> HouseholdRecord:
    """Cover all procedures of the case's provider."""
    recipients = await load_benefit_recipients(work, case.registered.provider, list_household_pseudonyms(case))
    keys = collect_linked_applications(recipients.values()) - get_ids_of_case_and_predecessors(case)
    await work.prefetch_events(map(str, keys), map(Entitlement.create_id, keys))
    grants = [await load_entitlement_with_case(work, key) for key in keys]
    applied_on = case.calendar.to_local_date(case.applied_at)
    stops, debts, applications = list[str](), list[str](), list[UUID]()
    for other, entitlement in sorted(grants, key=lambda grant: grant[0].registered.number):
        if other.is_erased:
            continue
        name = other.corrected_fields.get("applicant.name", other.registered.applicant.name.text)
        recent = _describe_recent_stops(other, entitlement, applied_on, language)
        stops += [f"{name} ({other.registered.number}: {stop})" for stop in recent]
        if owed := entitlement.overpaid_amount:
            debts.append(f"{name} ({other.registered.number}: {format_money(str(owed))})")
        if recent or owed:
            applications.append(other.application)
    lines = {"household_stops": tuple(stops), "household_debts": tuple(debts)}
    return HouseholdRecord({field: texts for field, texts in lines.items() if texts}, applications)


def _describe_recent_stops(case: Case, entitlement: Entitlement, applied_on: date, language: Language) -> list[str]:
    """A stop counts from the later of its ground and its entry. A replaced grant has passed its stops to its successor."""
    if entitlement.annulled or entitlement.replaced_by:
        return []
    titles = get_titles_of_reasons_to_stop_benefit(case, language)
    described = []
    for stop in sorted(entitlement.stops):
        entered_on = case.calendar.to_local_date(entitlement.stop_entries[stop].at)
        if applied_on > add_months(max(stop.arose, entered_on), RECENT_STOP_MONTHS):
            continue
        title = titles.get(stop.ground) or get_display_name_for_code("notices", "revocation", language)
        day = entered_on if stop == entitlement.revocation_stop else stop.arose  # A revocation dates from the grant.
        described.append(f"{title}, {day:%d.%m.%Y}")
    return described
