"""The guide to a public service: who can get it, how much it pays in tenge, how long it takes and what happens.

The guide is calculated from the regulation's edition and from one day's reference amounts, such as the monthly
calculation index. A portal can show it without knowing the regulation format.
"""

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Any, Literal, get_args

from pydantic import BaseModel, Field

from shared.calendar.term import Term
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TimeLimitStartPoint, TrilingualName
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE, BenefitDefinition
from shared.procedure.calculator import Calculator
from shared.procedure.display_names import format_time_limit, get_custom_display_names, get_participant_title
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    find_reference_amount,
    get_reference_amount_title,
)
from shared.procedure.format import PROVIDER_OFFICE_CODE, PrescribedAction, Procedure
from shared.procedure.stated_amounts import find_amount_in_tenge, find_income_limit

GuideStageKind = Literal["check", "report", "examine", "decide", "determine", "notify", "sign-contract", "issue", "pay"]
STEP_KINDS_SHOWN_IN_GUIDE = get_args(GuideStageKind)
APPROXIMATE_DAYS_BY_UNIT = {"minutes": 1.4 / 480, "hours": 1.4 / 8, "working_days": 1.4, "days": 1, "months": 30}


class GuideBenefitResponse(BaseModel):
    """A benefit that a public service can grant: money, or a non-cash entitlement that is valid for a limited time."""

    code: str
    title: TrilingualName
    hint: TrilingualName | None = Field(description="Who the benefit is for")
    tenge: str | None = Field(description="Null for a non-cash right, or until the year's calculation index is entered")
    mci: str | None = Field(description="The amount in monthly calculation indices, if the act states it so")
    calculated: bool = Field(
        False, description="The amount is calculated from the answers, so `tenge` and `mci` are null"
    )
    up_to: bool = Field(description="The amount is a maximum, and the decision sets the actual amount")
    every: Literal["month", "quarter", "half-year"] | None
    times: int | None = Field(description="The number of payments, if the act limits it")
    valid: TrilingualName | None = Field(description="How long a right is valid")
    within: TrilingualName | None = Field(description="How soon after the event one must apply")


class GuideIncomeLimitResponse(BaseModel):
    """The highest monthly income per person that counts as low, averaged over `months` months."""

    tenge: str | None = Field(description="Null while the year's reference amount is not entered")
    percent: int
    of: TrilingualName
    months: int


class GuideTimeLimitResponse(BaseModel):
    """The time limit shown in a public service's guide for applicants.

    `until` says whether it covers the whole service (`result`) or only the decision (`decision`).
    """

    until: Literal["result", "decision"]
    term: TrilingualName
    longest: TrilingualName | None = Field(description="The longer time limit that applies in special cases")


class GuideNumberResponse(BaseModel):
    """A number that the act sets for its calculation, such as the least share of co-financing."""

    title: TrilingualName
    value: str


class GuideStageResponse(BaseModel):
    """A stage of the procedure that is shown in the guide for applicants, and who carries it out."""

    kind: GuideStageKind
    who: TrilingualName


class ServiceGuideResponse(BaseModel):
    """A public service's guide for applicants: who qualifies, the benefits, the time limit and the stages.

    Amounts in tenge are those in force on `day`.
    """

    day: date
    eligibility: TrilingualName | None = Field(description="Who qualifies; the office's details may replace this text")
    benefits: list[GuideBenefitResponse]
    mci: str | None = Field(description="The monthly calculation index in tenge, if a benefit depends on it")
    awards_sum: bool = Field(description="The applicant asks for a sum, and a commission may grant it or less")
    ceiling: str | None = Field(description="The most that an applicant may ask for, in tenge")
    fee: str | None = Field(None, description="What the applicant pays, in tenge; null without a fee or the year's MCI")
    numbers: list[GuideNumberResponse] = Field([], description="The rules whose value is a plain number")
    income_limit: GuideIncomeLimitResponse | None
    time_limit: GuideTimeLimitResponse | None = Field(description="Null if the act limits only single steps")
    stages: list[GuideStageResponse]
    offices: list[str] = Field(
        description="The offices that accept applications. `akim` stands for `akim/shu` and every other settlement's",
        examples=[["sozak-social", "akim"]],
    )
    estimate_form: dict[str, Any] | None = Field(
        None, description="The questions for `POST …/estimates`, like a command's `form`; null if there is no estimate"
    )


def build_service_guide(
    edition: RegulationEdition, day: date, entered: OperatorEnteredReferenceAmounts
) -> ServiceGuideResponse:
    procedure, words = edition.procedure, get_custom_display_names(edition)
    benefits = procedure.gives.what if procedure.gives else ()
    index = find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, day, entered)
    calculator = Calculator(edition, {}, day, entered=entered)
    return ServiceGuideResponse(
        day=day,
        eligibility=words.eligibility.get(procedure.code),
        benefits=[_build_benefit_response(edition, benefit, calculator) for benefit in benefits],
        mci=_format_tenge(index.tenge) if index and any(benefit.mci for benefit in benefits) else None,
        awards_sum=procedure.awards_sum,
        ceiling=_format_tenge(find_amount_in_tenge(calculator, procedure.asks)),
        fee=_format_tenge(find_amount_in_tenge(calculator, procedure.fee)),
        numbers=[
            GuideNumberResponse(title=rule.title, value=rule.value or "")
            for rule in procedure.rules
            if rule.is_plain_number
        ],
        income_limit=_build_income_limit_response(calculator),
        time_limit=_find_time_limit_for_guide(procedure),
        stages=_list_stages_shown_to_applicants(edition),
        offices=_list_offices_that_accept_applications(procedure),
    )


def _format_tenge(amount: Decimal | None) -> str | None:
    return None if amount is None else f"{amount:.2f}"


def _build_benefit_response(
    edition: RegulationEdition, benefit: BenefitDefinition, calculator: Calculator
) -> GuideBenefitResponse:
    words = get_custom_display_names(edition).benefits.get(benefit.code)
    return GuideBenefitResponse(
        code=benefit.code,
        title=words.title if words else benefit.title,
        hint=words.hint if words else None,
        tenge=None if benefit.amount else _format_tenge(find_amount_in_tenge(calculator, benefit)),
        calculated=benefit.amount is not None,
        mci=str(benefit.mci) if benefit.mci else None,
        up_to=benefit.up_to,
        every=benefit.every,
        times=benefit.times,
        valid=format_time_limit(benefit.valid) if benefit.valid else None,
        within=format_time_limit(benefit.within) if benefit.within else None,
    )


def _build_income_limit_response(calculator: Calculator) -> GuideIncomeLimitResponse | None:
    if (means := calculator.procedure.means) is None:
        return None
    limit = means.at_most
    return GuideIncomeLimitResponse(
        tenge=_format_tenge(find_income_limit(calculator, means)),
        percent=limit.percent,
        of=get_reference_amount_title(limit.of),
        months=means.months,
    )


def _find_time_limit_for_guide(procedure: Procedure) -> GuideTimeLimitResponse | None:
    """Return the time limit of the whole service, or else the decision's time limit if it runs from the application.

    The limits of single steps are not added up, because the act does not promise their sum.
    """
    if procedure.total:
        return GuideTimeLimitResponse(until="result", term=format_time_limit(procedure.total.term), longest=None)
    for action in procedure.actions:
        is_decision = any(step.kind in ("decide", "determine") for step in action.steps)
        if is_decision and action.term and _does_time_limit_start_at_filing(procedure, action.runs_from):
            longest = _find_longest_alternative_time_limit(action, action.term)
            return GuideTimeLimitResponse(
                until="decision", term=format_time_limit(action.term), longest=longest and format_time_limit(longest)
            )
    return None


def _does_time_limit_start_at_filing(procedure: Procedure, start: TimeLimitStartPoint | None) -> bool:
    if start is None:
        return False
    return procedure.steps[start.first][1].kind == "register" if start.first else start.moment == "receipt"


def _find_longest_alternative_time_limit(action: PrescribedAction, usual: Term) -> Term | None:
    longer = [o.term for o in action.other_terms if _estimate_days(o.term) > _estimate_days(usual)]
    return max(longer, key=_estimate_days, default=None)


def _estimate_days(term: Term) -> float:
    return term.count * APPROXIMATE_DAYS_BY_UNIT[term.unit]


def _list_offices_that_accept_applications(procedure: Procedure) -> list[str]:
    office = procedure.registration_step.office or PROVIDER_OFFICE_CODE
    codes = [office] if isinstance(office, str) else office
    return [procedure.provider.code if code == PROVIDER_OFFICE_CODE else code for code in codes]


def _list_stages_shown_to_applicants(edition: RegulationEdition) -> list[GuideStageResponse]:
    """Return the stages shown to applicants, in the act's order. Of several stages of one kind, keep only the last."""
    stages: dict[str, GuideStageResponse] = {}
    for stage in _iter_steps_visible_to_applicant(edition):
        stages.pop(stage.kind, None)
        stages[stage.kind] = stage
    return list(stages.values())


def _iter_steps_visible_to_applicant(edition: RegulationEdition) -> Iterator[GuideStageResponse]:
    """Yield the main steps of a successful application, without conditional steps and those that follow a refusal."""
    for action, step in edition.procedure.steps.values():
        is_after_refusal = any(earlier.outcome == "refused" for earlier in step.after)
        if step.kind in STEP_KINDS_SHOWN_IN_GUIDE and not step.may_be_skipped and not is_after_refusal:
            who = "commission" if step.kind == "decide" else action.responsible_actor
            yield GuideStageResponse(kind=step.kind, who=get_participant_title(edition, who))
