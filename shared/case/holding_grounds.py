"""Finds the grounds of refusal that hold for the cases of a list.

A read model stores each case's `GroundFacts`, so the list needs no cases. The grounds are calculated when they are read,
because the operator can enter a figure later.
"""

from collections.abc import Sequence
from datetime import date
from functools import partial

from pydantic import BaseModel

from shared.case.answers import collect_answers_by_step, drop_unknown_household, is_past_last_decision
from shared.case.case import Case
from shared.case.loading import load_regulation_editions
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import drop_unasked_answers
from shared.procedure.calculation_summary import describe_holding_grounds
from shared.procedure.calculator import Calculator
from shared.texts.languages import Language


class GroundFacts(BaseModel):
    """`answers` is None if no ground has a condition, and after an erasure. `decided` is the day of the final vote."""

    edition: str
    answers: dict[str, str] | None
    received: date
    decided: date | None


def collect_ground_facts(case: Case) -> GroundFacts:
    answers = None
    if any(ground.when for ground in case.procedure.refusal_grounds) and not case.is_erased:
        answers = {path: text for of_step in collect_answers_by_step(case).values() for path, text in of_step.items()}
        answers = drop_unknown_household(case, answers)
    vote = case.standing_vote if is_past_last_decision(case) else None
    return GroundFacts(
        edition=case.registered.edition,
        answers=answers,
        received=case.calendar.to_local_date(case.applied_at),
        decided=case.calendar.to_local_date(vote.happened_at) if vote else None,
    )


async def calculate_holding_grounds(
    work: UnitOfWork, cases: Sequence[GroundFacts], language: Language
) -> list[dict[str, str]]:
    """Return for each case the titles of its grounds by code, as of its decision or else of today."""
    published = await load_regulation_editions(work.store, {one.edition for one in cases if one.answers is not None})
    acts = {one.edition.act.code for one in published.values()}
    figures = {act: await load_entered_reference_amounts(work, act) for act in acts}

    def describe_grounds(facts: GroundFacts) -> dict[str, str]:
        if facts.answers is None:
            return {}
        edition = published[facts.edition].edition
        create_calculator = partial(Calculator, edition, received=facts.received, entered=figures[edition.act.code])
        answers = drop_unasked_answers(facts.answers, create_calculator)
        day = facts.decided or edition.act.get_local_date(work.now)
        return describe_holding_grounds(create_calculator(answers, decided=day), language)

    return [describe_grounds(facts) for facts in cases]
