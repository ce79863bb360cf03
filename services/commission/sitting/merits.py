"""The merits of a case: the institute's verdict, the grounds of refusal that hold, and the sum.

The docket stores a case's `MeritFacts`, so a list needs no cases. The grounds are calculated when they are read, because
the operator can enter a figure later.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from functools import partial
from typing import Any
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.sitting.conclusions import list_expert_conclusion_versions
from shared.case.answers import collect_answers_by_step, is_past_last_decision
from shared.case.award import is_money_grant_in_force
from shared.case.case import Case
from shared.case.loading import load_regulation_editions
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.expertise import ExpertiseCorrected
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import drop_unasked_answers
from shared.procedure.calculation_summary import describe_holding_grounds
from shared.procedure.calculator import Calculator
from shared.texts.languages import Language


class MeritsResponse(BaseModel):
    """What an official should know before admitting, scoring or signing a case. It names no expert."""

    recommended: bool | None = Field(description="Whether the institute recommends support; null without a conclusion")
    is_corrected: bool = Field(description="Whether the institute has corrected its conclusion")
    grounds: dict[str, str] = Field(description="The grounds of refusal that the answers make true: titles by code")
    requested: str | None = Field(description="In tenge; null unless the procedure grants a requested sum")
    awarded: str | None = Field(description="The sum in tenge that the body has granted, while that decision stands")


class MeritFacts(BaseModel):
    """`answers` is None if no ground has a condition, and after an erasure."""

    application: UUID
    recommended: bool | None
    is_corrected: bool
    requested: str | None
    awarded: str | None
    edition: str
    answers: dict[str, str] | None
    received: date
    decided: date | None


def collect_merit_facts(case: Case) -> MeritFacts:
    """Of several examinations, one that advises against support gives the verdict."""
    versions = list_expert_conclusion_versions(case)
    replaced = {version.corrects for version in versions if isinstance(version, ExpertiseCorrected)}
    verdicts = [version.recommended for version in versions if version.digest not in replaced]
    answers = None
    if any(ground.when for ground in case.procedure.refusal_grounds) and not case.is_erased:
        answers = {path: text for of_step in collect_answers_by_step(case).values() for path, text in of_step.items()}
    vote = case.standing_vote if is_past_last_decision(case) else None
    return MeritFacts(
        application=case.application,
        recommended=all(verdicts) if verdicts else None,
        is_corrected=bool(replaced),
        requested=(case.requested_amount or None) if case.procedure.awards_sum else None,
        awarded=(case.awarded or None) if is_money_grant_in_force(case) else None,
        edition=case.registered.edition,
        answers=answers,
        received=case.calendar.to_local_date(case.applied_at),
        decided=case.calendar.to_local_date(vote.happened_at) if vote else None,
    )


async def calculate_merits(
    work: UnitOfWork, sources: Iterable[Case | Mapping[str, Any]], language: Language
) -> dict[UUID, MeritsResponse]:
    """Return the merits by application. A source is a case or its summary in the docket."""
    cases = [
        collect_merit_facts(source) if isinstance(source, Case) else MeritFacts.model_validate(source["merits"])
        for source in sources
    ]
    published = await load_regulation_editions(work.store, {one.edition for one in cases if one.answers is not None})
    acts = {one.edition.act.code for one in published.values()}
    figures = {act: await load_entered_reference_amounts(work, act) for act in acts}

    def describe_grounds(facts: MeritFacts) -> dict[str, str]:
        if facts.answers is None:
            return {}
        edition = published[facts.edition].edition
        create_calculator = partial(Calculator, edition, received=facts.received, entered=figures[edition.act.code])
        answers = drop_unasked_answers(facts.answers, create_calculator)
        day = facts.decided or edition.act.get_local_date(work.now)
        return describe_holding_grounds(create_calculator(answers, decided=day), language)

    return {
        facts.application: MeritsResponse(
            recommended=facts.recommended,
            is_corrected=facts.is_corrected,
            grounds=describe_grounds(facts),
            requested=facts.requested,
            awarded=facts.awarded,
        )
        for facts in cases
    }
