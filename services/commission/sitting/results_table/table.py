"""Builds the data for the secretary's table of a sitting: benefits to choose from, totals, earlier benefits and the
budget.
"""

from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from decimal import Decimal
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.eligibility import calculate_advice, list_possible_benefits
from services.commission.benefits.entitlement.grant_coverage import load_coverage
from services.commission.benefits.entitlement.household_record import (
    collect_linked_applications,
    list_household_pseudonyms,
)
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.recipient import BenefitRecipient
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.body.access import load_deciding_body
from services.commission.sitting.access import load_cases
from services.commission.sitting.grounds import is_refusal_ground_required, list_refusal_ground_choices
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.schemas import SittingResponse, load_sitting_response
from services.commission.sitting.tenge import (
    calculate_total_granted_for_item,
    convert_to_tenge,
    load_monthly_calculation_index_by_act,
)
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_amount_unit
from shared.case.successors import get_ids_of_case_and_predecessors, get_year_that_grant_counts_for
from shared.contracts.commission import ApplicationDetermined
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitDefinition
from shared.procedure.calculation import CALCULATION_FAILURES
from shared.texts.languages import Language


class BenefitOption(BaseModel):
    """A benefit that can be proposed for a vote. If `up_to` is true, the commission chooses a quantity of at most `count`."""

    what: str = Field(examples=["hardship"])
    title: str
    count: str = Field(
        description="1 if a formula fixes the amount; empty while a ceiling is unknown", examples=["300"]
    )
    unit: str = Field(
        description="`mci`, `tenge`, `calculated` for a formula, or `right` for a benefit that is not money"
    )
    up_to: bool
    every: str | None = Field(examples=["month"])
    payment: str | None = Field(description="`count` in tenge", examples=["594600.00"])


class HelpGivenThisYear(BaseModel):
    """A benefit that the applicant, or the family as a whole, was granted in the year of the sitting."""

    title: str
    day: date
    bars: str | None = Field(description="The option (`what`) that the act does not grant again this year")


class SittingTableRow(BaseModel):
    """The choices and totals for one application in the table where the secretary enters a sitting's results."""

    options: list[BenefitOption] = Field(description="Empty if the procedure grants a sum instead of benefits")
    earlier_help: list[HelpGivenThisYear]
    total: str | None = Field(description="All payments in tenge, if the vote has granted money")
    grounds: dict[str, str] = Field(description="The titles of the grounds of refusal, unless the body only advises")
    needs_ground: bool = Field(description="Whether the general law demands that a refusal names one of them")


class SittingTableResponse(BaseModel):
    """A sitting, with the choices and totals that its secretary needs to enter all results in one table."""

    sitting: SittingResponse
    rows: dict[UUID, SittingTableRow] = Field(description="By application, for the items on the agenda")
    index: str | None = Field(description="The monthly calculation index on the sitting's day, if a benefit uses it")
    total: str = Field(description="The sum of the rows' totals")
    budget_left: str | None = Field(description="What the year's budget has left after them; it may be negative")


async def load_table_for_entering_sitting_results(
    work: UnitOfWork, sitting: Sitting, language: Language
) -> SittingTableResponse:
    body, day = await load_deciding_body(work, sitting.body), sitting.to_local_date(sitting.starts_at)
    cases = await load_cases(work, [item.application for item in sitting.active_agenda_items])
    acts = {case.edition.act.code for case in cases if case.procedure.gives}
    index_by_act = await load_monthly_calculation_index_by_act(work, acts, day)
    recipients = await load_benefit_recipients(
        work, body.provider, [mark for case in cases for mark in list_household_pseudonyms(case)]
    )
    earlier = collect_linked_applications(recipients.values())
    await work.prefetch_events(map(str, earlier), map(Entitlement.create_id, earlier))
    one_case_by_edition = {case.digest: case for case in cases}
    options = {
        digest: _list_benefit_options(case, index_by_act, language) for digest, case in one_case_by_edition.items()
    }
    rows = {}
    for case in cases:
        rows[case.application] = SittingTableRow(
            options=await _calculate_options(work, case, options[case.digest]),
            earlier_help=await _list_benefits_granted_in_year(work, case, recipients, day.year, language),
            total=await calculate_total_granted_for_item(work, case, sitting.items[case.application], day),
            grounds=await list_refusal_ground_choices(work, case, language),
            needs_ground=is_refusal_ground_required(case, sitting.to_local_date(work.now)),
        )
    totals = {application: Decimal(row.total or 0) for application, row in rows.items()}
    budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(body.provider, day.year))
    granted = [case for case in cases if totals[case.application]]
    unreserved = sum(totals[case.application] for case in granted if _is_budget_reservation_still_pending(case))
    return SittingTableResponse(
        sitting=await load_sitting_response(work, sitting, body, language),
        rows=rows,
        index=next((f"{index:.2f}" for index in index_by_act.values()), None),
        total=f"{sum(totals.values()):.2f}",
        budget_left=f"{budget.available_amount - unreserved:.2f}" if budget else None,
    )


def _is_budget_reservation_still_pending(case: Case) -> bool:
    """Return whether the case's benefit needs budget money that is not reserved yet, because an official must still decide."""
    gives = case.procedure.gives
    return bool(gives and gives.budget) and not (case.progress.ended or case.get_latest_event(ApplicationDetermined))


def _list_benefit_options(case: Case, index_by_act: Mapping[str, Decimal], language: Language) -> list[BenefitOption]:
    benefits, index = case.procedure.gives.what if case.procedure.gives else (), index_by_act.get(case.edition.act.code)
    return [_build_benefit_option(benefit, index, language) for benefit in benefits]


def _build_benefit_option(benefit: BenefitDefinition, index: Decimal | None, language: Language) -> BenefitOption:
    unit = get_benefit_amount_unit(benefit)
    return BenefitOption(
        what=benefit.code,
        title=getattr(benefit.title, language),
        count=f"{benefit.max_amount.normalize():f}",
        unit=unit,
        up_to=benefit.up_to,
        every=benefit.every,
        payment=convert_to_tenge(benefit.max_amount, unit, index),
    )


async def _calculate_options(work: UnitOfWork, case: Case, options: list[BenefitOption]) -> list[BenefitOption]:
    """Leave out the benefits that the case's answers rule out, and give each formula its sum."""
    if not case.procedure.is_calculated:
        return options
    possible = {benefit.code: benefit for benefit in await list_possible_benefits(work, case)}
    return [
        option if possible[option.what].amount is None else await _add_calculated_sum(work, case, option)
        for option in options
        if option.what in possible
    ]


async def _add_calculated_sum(work: UnitOfWork, case: Case, option: BenefitOption) -> BenefitOption:
    """A ceiling is that of the highest payment. Any other formula shows one payment only if all are equal."""
    sums: set[Decimal] = set()
    with suppress(*CALCULATION_FAILURES):
        sums = {Decimal(p.sum) for p in (await calculate_advice(work, case, option.what, work.now)).payments}
    payment = f"{max(sums):.2f}" if len(sums) == 1 or (sums and option.up_to) else None
    return option.model_copy(update={"payment": payment, "count": (payment or "") if option.up_to else option.count})


async def _list_benefits_granted_in_year(
    work: UnitOfWork, case: Case, recipients: Mapping[str, BenefitRecipient], year: int, language: Language
) -> list[HelpGivenThisYear]:
    """Return the benefits already granted in this year to the applicant, or to their family as a whole."""
    applicant = recipients.get(case.registered.applicant.mark or "")
    marks = set(list_household_pseudonyms(case))
    keys = collect_linked_applications(recipients[mark] for mark in marks)
    found = []
    for key in keys - get_ids_of_case_and_predecessors(case):
        earlier, entitlement = await load_entitlement_with_case(work, key)
        gives, decided = earlier.procedure.gives, earlier.get_latest_event(ApplicationDetermined)
        benefit = (
            gives.find_benefit(entitlement.gives.what)
            if gives and not (entitlement.annulled or entitlement.replaced_by)
            else None
        )
        if not (benefit and decided and (benefit.family or (applicant and key in applicant.applications))):
            continue
        held = (await load_coverage(work, earlier, entitlement)).held
        if not any(benefit.once_for or slot.subject in marks for slot in held):
            continue
        day, rules = earlier.calendar.to_local_date(decided.happened_at), case.procedure.gives
        is_barred = rules and rules.once_a_year and earlier.procedure.code == case.procedure.code
        if get_year_that_grant_counts_for(earlier, decided.happened_at) == (
            get_year_that_grant_counts_for(case, work.now) if case.registered.anew_of else year
        ):
            title = getattr(benefit.title, language)
            found.append(HelpGivenThisYear(title=title, day=day, bars=benefit.code if is_barred else None))
    return sorted(found, key=lambda given: (given.day, given.title))
