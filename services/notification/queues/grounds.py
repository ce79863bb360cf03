"""The grounds of refusal that hold for a case in a work queue.

A row stores the case's answers. The grounds are calculated when it is read, because the operator can enter a figure later.
"""

from collections.abc import Sequence
from datetime import date
from functools import partial

from pydantic import BaseModel

from shared.case.answers import collect_answers_by_step, is_past_last_decision
from shared.case.case import Case
from shared.case.loading import load_regulation_editions
from shared.case.money.figures import load_entered_reference_amounts
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.answers import drop_unasked_answers
from shared.procedure.calculation_summary import describe_holding_grounds
from shared.procedure.calculator import Calculator
from shared.texts.languages import Language


class GroundFacts(BaseModel):
    edition: str
    answers: dict[str, str]
    received: date


def collect_ground_facts(case: Case, role: Role, step_kind: str) -> dict[str, object] | None:
    """Return None if no ground has a condition, the case is decided, or the step's performer may not read its file."""
    reads_file = role in OFFICIAL_ROLES or step_kind == "examine"
    if not reads_file or is_past_last_decision(case) or not any(one.when for one in case.procedure.refusal_grounds):
        return None
    answers = {path: text for of_step in collect_answers_by_step(case).values() for path, text in of_step.items()}
    received = case.calendar.to_local_date(case.applied_at)
    return GroundFacts(edition=case.registered.edition, answers=answers, received=received).model_dump(mode="json")


async def describe_grounds(work: UnitOfWork, rows: Sequence[EventRow], language: Language) -> list[list[str]]:
    """Return for each row the titles of the grounds that hold today."""
    cases = [row["ground_facts"] and GroundFacts.model_validate_json(row["ground_facts"]) for row in rows]
    published = await load_regulation_editions(work.store, {facts.edition for facts in cases if facts})
    acts = {one.edition.act.code for one in published.values()}
    figures = {act: await load_entered_reference_amounts(work, act) for act in acts}

    def describe(facts: GroundFacts) -> list[str]:
        edition = published[facts.edition].edition
        create_calculator = partial(Calculator, edition, received=facts.received, entered=figures[edition.act.code])
        answers = drop_unasked_answers(facts.answers, create_calculator)
        calculator = create_calculator(answers, decided=edition.act.get_local_date(work.now))
        return list(describe_holding_grounds(calculator, language).values())

    return [describe(facts) if facts else [] for facts in cases]
