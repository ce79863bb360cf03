"""The commands with which the head departs from a calculation. They use the routes of the ordinary decisions."""

from dataclasses import replace
from typing import Any

from services.commission.benefits.entitlement.eligibility import calculate_advice
from services.commission.decisions.determination import api
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from services.commission.decisions.determination.refusals import LowerSumNotAnnounced
from shared.case.case import Case
from shared.case.delivery.guard import NoticeNotDeliveredYet
from shared.case.disputes.hearing_guard import find_hearing_of_refusal
from shared.case.disputes.hearing_refusals import NotHeardYet, ObjectionNotAnswered
from shared.case.disputes.refusal_grounds import get_applicable_refusal_ground_titles
from shared.case.eligibility import load_excluded_grounds
from shared.case.money.held_grant import LessThanBefore
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.fields import route_field
from shared.web.available_commands.hearing import build_schema_for_answering_objections
from shared.web.available_commands.offer import CandidateCommand

DEPARTURE_FIELDS = ("departure", "departure_sum")
VALUES_THAT_A_DEPARTURE_MAY_CHANGE = ("each", "for_months", "total", "voted_total")


async def offer_departing_grant(
    work: UnitOfWork, case: Case, grant: CandidateCommand, what: str | None, language: Language
) -> list[CandidateCommand]:
    """`grant` has every benefit among its choices. `what` is the benefit, unless the official chooses among several."""
    gives = case.procedure.gives
    benefits = [benefit for benefit in (gives.what if gives else ()) if what in (None, benefit.code)]
    has_formula = any(benefit.amount is not None for benefit in benefits)
    is_advised = (await calculate_advice(work, case, what, work.now, may_fail=True)).outcome == "grant"
    is_only_sum_open = is_advised and (what or not any(benefit.when for benefit in benefits))
    if is_only_sum_open and not has_formula:
        return []
    omitted = tuple(name for name in grant.omitted_fields if name not in DEPARTURE_FIELDS)
    required = DEPARTURE_FIELDS if is_only_sum_open else ("departure",)
    replies = _build_replies_field(case, language) if has_formula else {}
    offer = replace(
        CandidateCommand("grant-departing", api.replace_decision_with_grant, grant.path_params)
        if grant.endpoint is api.replace_decision_with_grant
        else CandidateCommand("grant-departing", api.grant_application, grant.path_params),
        choices=grant.choices,
        preset_fields={**grant.preset_fields, "total": None},
        schema={**grant.schema, **replies},
        required_fields=(*grant.required_fields, *required),
        omitted_fields=omitted if has_formula else (*omitted, "departure_sum"),
        example={**grant.example, **({"departure_sum": "0.01"} if has_formula else {})},
        example_refusals=(
            LessThanBefore,
            LowerSumNotAnnounced,
            NotHeardYet,
            NoticeNotDeliveredYet,
            ObjectionNotAnswered,
        ),
        summary_values={k: v for k, v in grant.summary_values.items() if k not in VALUES_THAT_A_DEPARTURE_MAY_CHANGE},
    )
    return [offer]


def _build_replies_field(case: Case, language: Language) -> dict[str, Any]:
    """The form leaves the answers optional, because only a sum below the calculation needs them."""
    hearing = find_hearing_of_refusal(case, case.get_current_step(OFFICIAL_DECISION_STEP_KIND).code)
    schema = build_schema_for_answering_objections(case, hearing, language, is_required=False) if hearing else {}
    return {"replies": schema["answers"]} if schema else {}


async def offer_departing_refusal(
    work: UnitOfWork, case: Case, refusal: CandidateCommand, language: Language
) -> list[CandidateCommand]:
    excluded = await load_excluded_grounds(work, case, work.now)
    titles = get_applicable_refusal_ground_titles(case, language, work.now)
    offer = replace(
        CandidateCommand("refuse-departing", api.replace_decision_with_refusal, refusal.path_params)
        if refusal.endpoint is api.replace_decision_with_refusal
        else CandidateCommand("refuse-departing", api.refuse_application, refusal.path_params),
        choices={"ground": {code: title for code, title in titles.items() if code in excluded}},
        schema={"departure": route_field(refusal.endpoint, "departure")},  # It comes before a hearing's answers.
    )
    return [offer] if offer.choices["ground"] else []
