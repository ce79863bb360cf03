"""The commands available to an official who decides an application, alone or on the advice of a commission or
council.
"""

from contextlib import suppress
from dataclasses import replace
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.calculation import (
    calculate_benefit_as_voted,
    find_missed_application_deadline,
    validate_benefit_proposal,
)
from services.commission.benefits.entitlement.case_benefit import calculate_benefit_of_case
from services.commission.benefits.entitlement.covered_members import describe_members_covered_elsewhere
from services.commission.benefits.entitlement.earlier_grants import find_earlier_grants
from services.commission.benefits.entitlement.eligibility import list_possible_benefits
from services.commission.benefits.entitlement.handlers import get_yearly_budget_stream_id
from services.commission.benefits.entitlement.renewal import RenewableNonCashBenefit, find_renewable_non_cash_benefits
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.benefits.entitlement.succession import find_earlier_entitlement
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.grant_budget.available_commands import (
    DRY_RUN_BENEFIT_PLACEHOLDERS,
    EXAMPLE_BUDGET_FOR_DRY_RUN,
)
from services.commission.benefits.grant_budget.handlers import set_budget
from services.commission.benefits.recipient_list.granting import get_benefit_occasion_date
from services.commission.decisions.determination import api, hearing
from services.commission.decisions.determination.departure_commands import (
    DEPARTURE_FIELDS,
    offer_departing_grant,
    offer_departing_refusal,
)
from services.commission.decisions.determination.handlers import (
    NOT_A_RENEWAL_CHOICE,
    OFFICIAL_DECISION_STEP_KIND,
    get_benefit_proposed_by_commission,
    is_benefit_chosen_by_official,
)
from services.commission.decisions.determination.referral import find_advisory_commission_sitting, send_application_back
from services.commission.decisions.determination.refusals import SumDiffersFromVote
from shared.case.birth_dates import build_birth_date_warning
from shared.case.case import Case
from shared.case.eligibility import list_usable_ground_titles
from shared.case.money.benefit_texts import (
    build_benefit_dropdown_label,
    describe_benefit,
    describe_benefit_proposal,
    get_benefit_amount_unit,
)
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit
from shared.case.money.recalculations import describe_recalculated_months
from shared.case.reports import collect_reports
from shared.case.successors import calculate_increase_over_earlier_grants
from shared.contracts.commission import ApplicationDetermined, Proposed
from shared.contracts.intake import ApplicationAdmitted
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitRules
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import checkbox_field
from shared.web.available_commands.hearing import RefusalAnnouncementCommands
from shared.web.available_commands.offer import CandidateCommand


async def offer_grant_or_refuse_commands(work: UnitOfWork, case: Case, language: Language) -> list[CandidateCommand]:
    """Return the commands with which an official grants or refuses an application, or corrects that decision.

    If there is no benefit to choose, the grant command explains what prevents the grant.
    """
    correctable = case.get_latest_event(ApplicationDetermined) and not (case.progress.ended or case.procedure.people)
    if not (correctable or _is_official_decision_step_open(case)):
        return []
    path_params, gives = {"application": case.application}, case.procedure.gives
    day = get_benefit_occasion_date(case) if case.procedure.people else case.calendar.to_local_date(work.now)
    summary = await _build_summary_for_deciding_official(work, case, day, language)
    grant, refuse = await _build_grant_and_refusal(work, case, summary, language, is_correction=bool(correctable))
    offers = [grant, refuse]
    if case.procedure.is_calculated:
        offers = await _adapt_commands_to_calculation(work, case, grant, refuse, language)
    if correctable:
        return offers
    if find_advisory_commission_sitting(case):
        offers.append(CandidateCommand("send-back", send_application_back, path_params, step_kind=grant.step_kind))
    return _add_set_budget_command(offers, case, day.year, summary) if gives and gives.budget else offers


async def _build_grant_and_refusal(
    work: UnitOfWork, case: Case, summary: dict[str, object], language: Language, *, is_correction: bool
) -> tuple[CandidateCommand, CandidateCommand]:
    path_params = {"application": case.application}
    if is_correction:
        grant = CandidateCommand("grant-instead", api.replace_decision_with_grant, path_params)
        refuse = CandidateCommand("refuse-instead", api.replace_decision_with_refusal, path_params)
    else:
        kind = OFFICIAL_DECISION_STEP_KIND
        grant = CandidateCommand("grant-service", api.grant_application, path_params, step_kind=kind)
        refuse = CandidateCommand("refuse-service", api.refuse_application, path_params, step_kind=kind)
    grant = _add_benefit_fields(grant, case, language)
    grant = replace(
        grant,
        summary_values=summary,
        omitted_fields=(*DEPARTURE_FIELDS, "replies"),
        explain_any_refusal=not is_correction and "what" not in grant.choices,
    )
    grant = _add_sum_confirmation_fields(grant, case.procedure)
    grounds = await list_usable_ground_titles(work, case, language)
    return (
        _add_benefit_renewal_choice(grant, await find_renewable_non_cash_benefits(work, case), language),
        replace(refuse, choices={"ground": grounds}, omitted_fields=DEPARTURE_FIELDS),
    )


async def _adapt_commands_to_calculation(
    work: UnitOfWork, case: Case, grant: CandidateCommand, refuse: CandidateCommand, language: Language
) -> list[CandidateCommand]:
    """Leave the benefits that are ruled out to the head's departure."""
    departures = [
        *await offer_departing_grant(work, case, grant, _find_only_benefit(case), language),
        *await offer_departing_refusal(work, case, refuse, language),
    ]
    if not isinstance(labels := grant.choices.get("what"), dict):
        return [grant, refuse, *departures]
    possible = {benefit.code: labels[benefit.code] for benefit in await list_possible_benefits(work, case)}
    return [*([replace(grant, choices={**grant.choices, "what": possible})] if possible else []), refuse, *departures]


def _find_only_benefit(case: Case) -> str | None:
    gives, proposed = case.procedure.gives, get_benefit_proposed_by_commission(case)
    return proposed.what if proposed else gives.what[0].code if gives and len(gives.what) == 1 else None


def build_announce_refusal_commands(case: Case) -> RefusalAnnouncementCommands:
    path_params = {"application": case.application}
    return RefusalAnnouncementCommands(
        OFFICIAL_DECISION_STEP_KIND,
        CandidateCommand("intend-refusal", hearing.announce_refusal, path_params, omitted_fields=DEPARTURE_FIELDS),
        CandidateCommand(
            "intend-refusal-again", hearing.announce_refusal, path_params, omitted_fields=DEPARTURE_FIELDS
        ),
        CandidateCommand(
            "intend-refusal-departing", hearing.announce_refusal, path_params, required_fields=("departure",)
        ),
    )


def _is_official_decision_step_open(case: Case) -> bool:
    return any(open_step.step.kind == OFFICIAL_DECISION_STEP_KIND for open_step in case.progress.open_steps)


def _add_set_budget_command(
    offers: list[CandidateCommand], case: Case, year: int, summary: dict[str, object]
) -> list[CandidateCommand]:
    """Add the command that sets the yearly budget to `offers`. It comes first if the budget is too small for the grant."""
    left, needed = (
        summary.get("left"),
        Decimal(calculate_increase_over_earlier_grants(case, str(summary.get("total", 0)))),
    )
    budget_command = CandidateCommand(
        "set-budget",
        set_budget,
        {"provider": case.registered.provider, "year": year},
        example=EXAMPLE_BUDGET_FOR_DRY_RUN,
        summary_values={"budget_year": str(year), **({"left": left} if left else {})},
    )
    can_be_granted = (
        not case.procedure.body or is_benefit_chosen_by_official(case) or get_benefit_proposed_by_commission(case)
    )
    if can_be_granted and (left is None or Decimal(str(left)) < needed):
        return [replace(budget_command, step_kind=OFFICIAL_DECISION_STEP_KIND), *offers]
    return [*offers, budget_command]


def _add_benefit_renewal_choice(
    grant: CandidateCommand, rights: list[RenewableNonCashBenefit], language: Language
) -> CandidateCommand:
    """Add the `renews` field to the grant command, but only if the applicant holds a non-cash benefit that can be
    renewed.
    """
    if not rights:
        return replace(grant, preset_fields={**grant.preset_fields, "renews": None})
    choices = {right.number: f"{right.number}: {right.title}" for right in rights}
    choices[NOT_A_RENEWAL_CHOICE] = get_display_name_for_code("giving", NOT_A_RENEWAL_CHOICE, language)
    return replace(
        grant,
        choices={**grant.choices, "renews": choices},
        required_fields=(*grant.required_fields, "renews"),
    )


def _add_benefit_fields(grant: CandidateCommand, case: Case, language: Language) -> CandidateCommand:
    """Add the fields in which an official chooses the benefit to grant and its quantity."""
    gives = case.procedure.gives
    presets = {} if gives and gives.in_kind else {"in_kind": None}
    if gives is None or not is_benefit_chosen_by_official(case):
        return replace(grant, preset_fields={"what": None, "count": None, **presets})
    up_to = [what.up_to for what in gives.what]
    if not case.procedure.body:  # The released form of an imported case leaves this check to the route.
        grant = replace(grant, required_fields=("what", "count") if all(up_to) else ("what",))
    if up_to == [False]:
        return replace(grant, preset_fields={"what": gives.what[0].code, "count": None, **presets})
    return replace(
        grant,
        preset_fields=presets if any(up_to) else {"count": None, **presets},
        choices={"what": {what.code: build_benefit_dropdown_label(what)[language] for what in gives.what}},
        example=DRY_RUN_BENEFIT_PLACEHOLDERS,
    )


def _add_sum_confirmation_fields(grant: CandidateCommand, procedure: Procedure) -> CandidateCommand:
    """Make the form send the total that it shows, and ask the official to confirm a difference from the vote.

    A decision with an earlier date can differ although today's does not, so the checkbox also appears after that error.
    """
    grant = replace(grant, preset_fields={**grant.preset_fields, "total": grant.summary_values.get("total")})
    if not (procedure.gives and procedure.body) or procedure.people:
        return replace(grant, omitted_fields=(*grant.omitted_fields, "difference_confirmed"))
    is_different = "voted_total" in grant.summary_values
    checkbox = checkbox_field() if is_different else checkbox_field(is_optional=True, shown_after=SumDiffersFromVote)
    return replace(
        grant, schema={"difference_confirmed": checkbox}, example={**grant.example, "difference_confirmed": True}
    )


async def _build_summary_for_deciding_official(
    work: UnitOfWork, case: Case, day: date, language: Language
) -> dict[str, object]:
    """Return what the official needs to know before deciding on an application.

    That is the benefit to confirm (fixed by a list of recipients or by a commission), any unfavourable reports, any
    recorded reasons to stop the applicant's benefits, and the remaining budget. Amounts are calculated as of `day`.
    """
    unfavourable = tuple(
        getattr(case.get_step_action(step).title, language)
        for step, report in collect_reports(case).items()
        if report.outcome == "negative"
    )
    if (gives := case.procedure.gives) is None:
        voted = {"total": (vote := case.standing_vote) and vote.sum, "unfavourable": unfavourable}
        return {name: value for name, value in voted.items() if value}
    stream = get_yearly_budget_stream_id(case, day.year)
    budget = await work.find_aggregate(YearlyBudget, stream) if stream else None
    proposed_benefit = _find_benefit_to_confirm(case, gives)
    summary = {
        **(
            await _describe_benefit_about_to_be_granted(work, case, gives, proposed_benefit, day, language)
            if proposed_benefit
            else {}
        ),
        "covered_elsewhere": await describe_members_covered_elsewhere(work, case, _find_only_benefit(case), language),
        "recorded": await _describe_reasons_to_stop_benefits(work, case, language),
        "unfavourable": unfavourable,
        "other_birth_date": build_birth_date_warning(case, language),
        "granted_before": case.registered.held and case.registered.held.sum,
        "recalculated_before": await _list_months_recalculated_before(work, case, language),
        "left": budget and f"{budget.available_amount:.2f}",
    }
    return {name: value for name, value in summary.items() if value}


async def _list_months_recalculated_before(work: UnitOfWork, case: Case, language: Language) -> tuple[str, ...]:
    """A successor starts from the application's answers, without these recalculations."""
    if not (case.procedure.is_calculated and (earlier := await find_earlier_entitlement(work, case))):
        return ()
    return describe_recalculated_months(earlier[0], language)


def _find_benefit_to_confirm(case: Case, gives: BenefitRules) -> Proposed | None:
    """Return the benefit that a list or a commission has fixed, or the procedure's only one if a formula fixes its sum."""
    if case.procedure.people:
        return validate_benefit_proposal(gives, case.registered.what, None)
    if is_benefit_chosen_by_official(case) and [get_benefit_amount_unit(what) for what in gives.what] == ["calculated"]:
        return validate_benefit_proposal(gives, gives.what[0].code, None)
    return get_benefit_proposed_by_commission(case)


async def _describe_benefit_about_to_be_granted(
    work: UnitOfWork, case: Case, gives: BenefitRules, proposed_benefit: Proposed, day: date, language: Language
) -> dict[str, object]:
    definition, admitted = gives.get_benefit(proposed_benefit.what), case.get_latest_event(ApplicationAdmitted)
    people = admitted.people if admitted and case.procedure.people else None
    summary: dict[str, object] = {
        "what": describe_benefit_proposal(
            definition.title.text_by_language, get_benefit_amount_unit(definition), proposed_benefit.count
        )[language],
        "for_day": people and day,
        "recipients": people,
        "apply_by": find_missed_application_deadline(case, gives, proposed_benefit),
    }
    with suppress(*CALCULATION_OBSTACLES):
        earlier_grants = await find_earlier_grants(work, case, definition)
        benefit = await calculate_benefit_of_case(work, case, proposed_benefit, earlier_grants, day, people)
        if benefit.payments:
            words = {name: text[language] for name, text in describe_benefit(case.procedure, benefit).items()}
            each = words["sum"] if people or definition.every else None
            summary |= {"each": each, "for_months": words.get("months"), "total": benefit.total}
            voted = await calculate_benefit_as_voted(work, case, benefit)
            summary["voted_total"] = voted.total if voted and voted.total != benefit.total else None
    return summary


async def _describe_reasons_to_stop_benefits(work: UnitOfWork, case: Case, language: Language) -> tuple[str, ...]:
    """Return the recorded reasons to stop the applicant's benefits (such as moving away), each with its date."""
    if (mark := case.registered.applicant.mark) is None:
        return ()
    recipient, titles = (
        (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark],
        get_titles_of_reasons_to_stop_benefit(case, language),
    )
    return tuple(
        f"{titles[circumstance.ground]} ({circumstance.since:%d.%m.%Y})"
        for circumstance in recipient.circumstances
        if circumstance.ground in titles
    )
