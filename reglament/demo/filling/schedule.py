"""Merge the planned actions of all sample cases into one schedule, sorted by time.

One schedule is needed because all cases share the demo's simulated clock.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime, time
from itertools import groupby

from reglament.demo.filling.cases import PlannedCase
from reglament.demo.filling.office import DemoOffice

SITTING_STEP_KINDS = ("convene", "sit", "decide", "draw-protocol", "sign-protocol")
"""The kinds of step that are done once for all cases of a sitting."""
EXECUTOR_ASSIGNMENT_TIME = time(17, 0)
APPLICANT_QUESTION_TIME = time(18, 5)
OFFICE_ANSWER_TIME = time(9, 20)
PAY_LIST_CREATION_TIME_OF_DAY = time(17, 40)
DAYS_BETWEEN_PAY_LISTS = 10


@dataclass(frozen=True, slots=True)
class Action:
    """One scheduled action that creates demo data, such as registering an application or holding a sitting.

    It concerns one case, all cases of a sitting, or the whole office.

    `step` is the code of the procedure step that the action performs. For an action that is not a step, it equals
    `kind`. A command that has no time field, such as a message, takes effect at the time of the day's last action.
    """

    at: datetime
    kind: str
    step: str
    cases: tuple[PlannedCase, ...]


def build_schedule(office: DemoOffice, cases: list[PlannedCase]) -> list[list[Action]]:
    """Return the office's planned actions as one list per day, sorted by time."""
    return group_by_day(
        office, [*_iter_payment_actions(office), *(a for case in cases for a in list_case_actions(office, case))]
    )


def list_case_actions(office: DemoOffice, case: PlannedCase) -> list[Action]:
    steps = [
        Action(
            office.to_instant(day, office.steps[code].at), office.edition.procedure.steps[code][1].kind, code, (case,)
        )
        for code, day in case.timeline.step_days.items()
    ]
    return steps + [Action(at, kind, kind, (case,)) for kind, at in _iter_actions_outside_procedure_steps(office, case)]


def group_by_day(office: DemoOffice, actions: Iterable[Action]) -> list[list[Action]]:
    """Return the planned actions as one list per day, sorted by time.

    Actions that do the same step of one commission sitting for different cases are merged into one action.
    """
    joined, agendas = [], defaultdict[tuple[datetime, str, str], list[PlannedCase]](list)
    for action in actions:
        if action.cases and action.kind in SITTING_STEP_KINDS:
            agendas[action.at, action.kind, action.step] += action.cases
        else:
            joined.append(action)
    joined += [Action(*key, tuple(agenda)) for key, agenda in agendas.items()]
    joined = sorted((action for action in joined if action.at <= office.end_time), key=lambda action: action.at)
    return [list(group) for _, group in groupby(joined, key=lambda action: action.at.date())]


def _iter_payment_actions(office: DemoOffice) -> Iterator[Action]:
    for day in range(DAYS_BETWEEN_PAY_LISTS + 4, len(office.working_days), DAYS_BETWEEN_PAY_LISTS):
        yield Action(office.to_instant(day, PAY_LIST_CREATION_TIME_OF_DAY), "pay", "pay", ())


def _iter_actions_outside_procedure_steps(office: DemoOffice, case: PlannedCase) -> Iterator[tuple[str, datetime]]:
    scenario, timeline, last_day = case.scenario, case.timeline, len(office.working_days) - 1
    yield "register", timeline.registered_at
    yield "assign", office.to_instant(timeline.first_day, EXECUTOR_ASSIGNMENT_TIME)
    if scenario.stops_at and timeline.withdrawal_day is not None:
        yield "withdraw", office.to_instant(timeline.withdrawal_day, office.steps[scenario.stops_at].at)
    if scenario.question == "answered":
        yield "ask", office.to_instant(timeline.first_day, APPLICANT_QUESTION_TIME)
        yield "answer", office.to_instant(timeline.first_day + 1, OFFICE_ANSWER_TIME)
    if scenario.question == "unanswered":
        yield "ask", office.to_instant(max(timeline.first_day, last_day - 1 - case.index % 3), APPLICANT_QUESTION_TIME)
    if scenario.note:
        yield "note", office.to_instant(last_day - 1, EXECUTOR_ASSIGNMENT_TIME)
