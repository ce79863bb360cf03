"""Offers the recalculation of a running benefit, with the answers that are in force in each period or were announced."""

from dataclasses import replace
from datetime import date
from typing import Any

from services.commission.benefits.entitlement import refusals as benefit_refusals
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.decisions.recalculation import refusals
from services.commission.decisions.recalculation.calculation import (
    list_all_answering_steps,
    list_recalculable_months,
    split_into_periods,
)
from services.commission.decisions.recalculation.facts import build_answers, list_members
from services.commission.decisions.recalculation.handlers import recalculate_benefit
from services.commission.decisions.recalculation.hearing import apply_announced_change
from shared.case.case import Case
from shared.case.delivery.guard import NoticeNotDeliveredYet
from shared.case.disputes.hearing_refusals import ObjectionNotAnswered
from shared.case.disputes.reduction import ReductionHearing, find_open_reduction_hearing
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.payment_status import get_granted_benefit
from shared.case.money.recalculations import (
    describe_recalculated_months,
    find_calculation_of_month,
    find_household_of_month,
    has_imported_sum,
)
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.procedure.field_conditions import FieldConditions
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.texts.commands import load_command_texts
from shared.texts.languages import Language
from shared.texts.texts import format_month, format_month_run, load_display_names
from shared.web.available_commands.fields import HOUSEHOLD_SCHEMA, checkbox_field
from shared.web.available_commands.hearing import build_schema_for_answering_objections
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.typed_fields import TypedForm, build_typed_answers_rules
from shared.web.household import needs_household_data

REFUSALS_OF_EXAMPLE = (
    *CALCULATION_OBSTACLES,
    refusals.RecalculationChangesNothing,
    refusals.ReductionNotAnnounced,
    refusals.ReductionNotHeardYet,
    NoticeNotDeliveredYet,
    refusals.ReductionAwaitsRevocation,
    benefit_refusals.InsufficientBudget,
    benefit_refusals.ValueAlreadyPaidFor,
    benefit_refusals.BenefitAlreadyGrantedThisYear,
    benefit_refusals.MonthsAlreadyCoveredByLaterGrant,
    ObjectionNotAnswered,
    refusals.MonthOutsideBenefit,
    refusals.StatedSumWouldBeReplaced,
    refusals.HouseholdDiffersFromRows,
    refusals.MemberAlreadyPaidFor,
)
"""Each depends on the answers or the month, so other input may pass."""


def offer_recalculation(case: Case, today: date, language: Language) -> list[CandidateCommand]:
    """Offer one command for each period. The first is for the announced or else the last one, and has no `item`.

    Only the first decides a hearing. Its period then has a second command, for a change that has nothing to do with it.
    """
    gives = get_granted_benefit(case)
    assert gives
    hearing = find_open_reduction_hearing(case)
    if gives.schedule is None:
        return [_offer_corrected_index(case, gives, hearing, language)]
    periods = split_into_periods(case, list_recalculable_months(case, gives))
    main = next((period for period in periods if hearing and hearing.intent.since in period), periods[-1])
    title = load_command_texts().commands["recalculate-benefit"].title
    if hearing:
        title = load_display_names("hearing")["recalculate-for-another-change"]
    return [
        _offer_period(
            case, gives, hearing, language, main, max([main[0], *(month for month in main if month <= today)])
        ),
        *(
            replace(
                _offer_period(case, gives, None, language, period, period[0]),
                item=period[0].isoformat(),
                title=f"{getattr(title, language)}: {format_month_run(period, language)}",
            )
            for period in periods
            if period is not main or hearing
        ),
    ]


def _offer_corrected_index(
    case: Case, gives: Giving, hearing: ReductionHearing | None, language: Language
) -> CandidateCommand:
    first = gives.first.replace(day=1)
    present: dict[str, Any] = {"since": first.isoformat()}
    summary = {}
    if hearing and hearing.intent.gives:
        summary["announced"] = describe_benefit(case.procedure, hearing.intent.gives)["sum"][language]
        present["reasons"] = hearing.intent.reasons.text
    schema = _build_decision_fields(case, hearing, language)
    return CandidateCommand(
        "recalculate-benefit",
        recalculate_benefit,
        {"application": case.application},
        choices={"since": {first.isoformat(): format_month(first, language)}},
        schema=schema,
        omitted_fields=tuple(
            name for name in ("answers", "household", "replies", "replace_stated") if name not in schema
        ),
        example={"answers": None, "household": None, "replies": {}, "total_confirmed": True},
        example_refusals=REFUSALS_OF_EXAMPLE,
        present_values=present,
        summary_values=summary,
        shares_dry_run=True,
    )


def _offer_period(
    case: Case, gives: Giving, hearing: ReductionHearing | None, language: Language, months: list[date], since: date
) -> CandidateCommand:
    used, household = find_calculation_of_month(case, since), find_household_of_month(case, since)
    present: dict[str, Any] = {"since": since.isoformat(), "answers": used.answers}
    summary: dict[str, object] = {}
    if recalculated := describe_recalculated_months(case, language):
        summary["recalculated"] = recalculated
    if hearing and (intent := hearing.intent).gives and intent.calculation:
        summary["announced"] = describe_benefit(case.procedure, intent.gives)["sum"][language]
        if intent.since in months:
            facts = apply_announced_change(case, hearing)
            answers = build_answers(case.procedure.form, facts)
            household = list_members(facts)
            present = {"since": str(intent.since), "answers": answers, "reasons": intent.reasons.text}
    present["household"] = present_household(household)
    schema = _build_fields(case, hearing, used, language)
    is_stated = any(payment.stated and payment.month in months for payment in gives.schedule or ())
    omitted = [name for name in ("answers", "household", "replies") if name not in schema]
    return CandidateCommand(
        "recalculate-benefit",
        recalculate_benefit,
        {"application": case.application},
        title=load_display_names("hearing")["decide-reduction"].render(language, {}) if hearing else None,
        choices={"since": {month.isoformat(): format_month(month, language) for month in months}},
        schema=schema,
        omitted_fields=tuple(omitted if is_stated else [*omitted, "replace_stated"]),
        body_rules={"properties": {"answers": build_typed_answers_rules(schema["answers"])}}
        if "answers" in schema
        else {},
        # An imported sum has no answers to keep, and trying to keep them would show the command as blocked.
        example={
            "answers": {} if has_imported_sum(case, since) else None,
            "household": None,
            "replies": {},
            "total_confirmed": True,
        },
        example_refusals=REFUSALS_OF_EXAMPLE,
        present_values=present,
        summary_values=summary,
        shares_dry_run=True,
    )


def present_household(household: tuple[Relative, ...]) -> list[dict[str, str | None]]:
    return [{"number": member.number.text, "name": member.name.text} for member in household]


def _build_fields(
    case: Case, hearing: ReductionHearing | None, used: Calculation, language: Language
) -> dict[str, Any]:
    conditions = FieldConditions(case.edition, list_all_answering_steps(case.procedure), {}, used.received)
    answers = TypedForm(conditions, language).build_group("heading-of-recalculation")
    if rows := answers["properties"].get(HOUSEHOLD_ROWS_CODE):
        rows["people"] = "household"
    return {
        **({"answers": answers} if answers["properties"] else {}),
        **({"household": HOUSEHOLD_SCHEMA} if needs_household_data(case.procedure) else {}),
        **_build_decision_fields(case, hearing, language),
    }


def _build_decision_fields(case: Case, hearing: ReductionHearing | None, language: Language) -> dict[str, Any]:
    """Each checkbox appears only with the error that tells the official the new total."""
    replies = build_schema_for_answering_objections(case, hearing, language, is_required=True) if hearing else {}
    return {
        **({"replies": replies["answers"]} if replies else {}),
        "announce": checkbox_field(is_optional=True, shown_after=refusals.ReductionNotAnnounced),
        "total_confirmed": checkbox_field(is_optional=True, shown_after=refusals.NewTotalNotConfirmed),
    }
