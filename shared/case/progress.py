"""Where a case stands: one pure function over the set of public facts about an application.

A fact that completes or undoes a step counts only while it is the latest of its step and part, and every fact that it
rests on has come, counts and is no undoing. A step with parts is complete when each part has answered. From what counts
follow the steps that are open, how the case has ended, and who has it. No clock is read and no order is needed.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from shared.calendar.due import Pause
from shared.case.custody import custody, handovers, later
from shared.case.facts import Fact, Facts, legal_order
from shared.case.pauses import extensions, pauses
from shared.contracts.common import ExtendsTerm
from shared.procedure.format import Action, After, Moment, Procedure, Step

PASSED_OVER = "passed-over"
READY = Moment(moment="ready")


@dataclass(frozen=True, slots=True)
class Completion:
    """A step that is complete: by which facts (one, or one a part), with which outcome, since when. One that isn't this
    case's is `passed` over, with the facts that it waited for."""

    step: Step
    action: Action
    facts: tuple[Fact, ...]
    outcome: str
    passed: bool = False

    @property
    def at(self) -> datetime:
        return max(f.at for f in self.facts)


@dataclass(frozen=True, slots=True)
class OpenStep:
    """A step that can be done now: the parts still to answer, the moment its term runs from (None: untimed, or not known
    yet), the facts that whoever does it rests on, and on which day it is due, where the act names one."""

    step: Step
    action: Action
    missing: tuple[str, ...]
    since: datetime | None
    rests_on: tuple[Fact, ...]
    until: datetime | None = None


@dataclass(frozen=True, slots=True)
class Ended:
    outcome: str
    by: Fact

    @property
    def at(self) -> datetime:
        return self.by.at

    @property
    def status(self) -> str:
        """Its code among the names of statuses: a contract that was only issued isn't concluded."""
        issued = self.outcome == "contract" and self.by.name == "ResultIssued"
        return "contract-issued" if issued else self.outcome


@dataclass(frozen=True, slots=True)
class Progress:
    """`passed`: steps that this case goes without. `reopened`: steps that were complete once and aren't now. `given`: the
    hand-over that gave the custodian the case, if one did. `later`: facts that came after their service's hand-over. `waiting`:
    facts that rest on facts which haven't come, with the ids of those. `pauses`: when no term ran; `extended`: by action, what
    gave it more time."""

    done: tuple[Completion, ...]
    passed: tuple[Completion, ...]
    open: tuple[OpenStep, ...]
    reopened: tuple[str, ...]
    ended: Ended | None
    custodian: str
    given: Fact | None
    counting: frozenset[Fact]
    later: frozenset[Fact]
    waiting: dict[UUID, tuple[UUID, ...]]
    pauses: tuple[Pause, ...]
    extended: dict[str, ExtendsTerm]

    def completion(self, step: str) -> Completion | None:
        return next((c for c in self.done if c.step.code == step), None)

    def behind(self, step: str) -> Completion | None:
        """The same, or how the step was passed over."""
        return self.completion(step) or next((c for c in self.passed if c.step.code == step), None)

    def opened(self, step: str) -> OpenStep | None:
        return next((o for o in self.open if o.step.code == step), None)


def progress(procedure: Procedure, facts: Iterable[Fact]) -> Progress:
    """Fold the facts of one application, in any order, doubled or not, under its edition's procedure."""
    known = Facts(facts)
    given = handovers(procedure, known)
    overtaken = later(known, given)
    counting = _counting(known, overtaken)
    case = _Case(procedure, known, counting)
    behind = [c for code in procedure.steps if (c := case.completion(code))]
    ended = case.chosen_end(overtaken) or case.derived_end()
    said = [f for f in known.ordered if f not in overtaken]
    holder, passed = custody(procedure, known, given, counting)
    opened = () if ended else tuple(o for code in procedure.steps if (o := case.opened(code)))
    return Progress(
        done=tuple(sorted((c for c in behind if not c.passed), key=lambda c: c.at)),
        passed=tuple(c for c in behind if c.passed),
        open=opened,
        reopened=tuple(c for c in procedure.steps if known.of_step(c) and not case.completion(c) and case.rounds(c)),
        ended=ended,
        custodian=holder,
        given=passed,
        counting=counting,
        later=overtaken,
        waiting=known.waiting,
        pauses=pauses(said),
        extended=extensions(said),
    )


def _counting(facts: Facts, overtaken: frozenset[Fact]) -> frozenset[Fact]:
    latest: dict[tuple[str, str | None], Fact] = {}
    for fact in facts.ordered:
        if fact.step and fact not in overtaken:
            latest[fact.step.step, fact.step.part] = fact
    newest = {f.id for f in latest.values()}.difference(facts.waiting)
    verdicts: dict[UUID, bool] = {}
    return frozenset(f for f in facts.ordered if _counts(f, facts, newest, verdicts))


def _counts(fact: Fact, facts: Facts, newest: set[UUID], verdicts: dict[UUID, bool]) -> bool:
    if fact.id not in verdicts:
        verdicts[fact.id] = False  # facts that rest on each other count for nothing
        verdicts[fact.id] = fact.step is None or (
            fact.id in newest
            and all(_counts(below, facts, newest, verdicts) and not _undoes(below) for below in facts.rests_on(fact))
        )
    return verdicts[fact.id]


def _undoes(fact: Fact) -> bool:
    return fact.step is not None and fact.step.undone


class _Case:
    """One evaluation: what the facts that count make of each step."""

    def __init__(self, procedure: Procedure, facts: Facts, counting: frozenset[Fact]) -> None:
        self.procedure, self.facts, self.counting = procedure, facts, counting
        self._completions: dict[str, Completion | None] = {}

    def standing(self, code: str) -> list[Fact]:
        """The facts that count for this step, undoings left out."""
        return [f for f in self.facts.of_step(code) if f in self.counting and not _undoes(f)]

    def parts(self, step: Step) -> tuple[str, ...] | None:
        """Who has to answer; None while the fact that lists them isn't there; empty for a step without parts."""
        if step.parts_from is None:
            return step.parts
        opening = self.standing(step.parts_from)
        return opening[-1].step.parts.get(step.code) if opening and opening[-1].step else None

    def completion(self, code: str) -> Completion | None:
        if code not in self._completions:
            self._completions[code] = self._complete(code)
        return self._completions[code]

    def _complete(self, code: str) -> Completion | None:
        action, step = self.procedure.steps[code]
        if not self.meant(step):
            return self._passed_over(action, step)
        facts, parts = self.standing(code), self.parts(step)
        if parts is None:
            return None
        if parts or step.parts_from:
            facts = [f for f in facts if f.step and f.step.part in parts]
            if len(facts) < len(parts) or not self.met_all(step):
                return None
            facts = facts or [f for a in step.after for f in self.standing(a.step)]
        return Completion(step, action, tuple(facts), _outcome(facts)) if facts else None

    def _passed_over(self, action: Action, step: Step) -> Completion | None:
        """Once all has come that it would have waited for: what follows it goes on with that."""
        if not self.met_all(step) or not all(self.completion(a.step) for a in step.only):
            return None
        facts = [f for a in step.after if (c := self.completion(a.step)) for f in c.facts]
        return Completion(step, action, tuple(facts), PASSED_OVER, passed=True)

    def meant(self, step: Step) -> bool:
        """Whether it is a step of this case, as far as is known."""
        return all(self.met(a) for a in step.only)

    def met(self, after: After) -> bool:
        done = self.completion(after.step)
        return done is not None and after.outcome in (None, done.outcome)

    def met_all(self, step: Step) -> bool:
        return all(self.met(a) for a in step.after)

    def opened(self, code: str) -> OpenStep | None:
        action, step = self.procedure.steps[code]
        if self.completion(code) or not self.met_all(step) or not self.meant(step):
            return None
        answered = {f.step.part for f in self.standing(code) if f.step}
        missing = tuple(p for p in self.parts(step) or () if p not in answered)
        grounds = tuple(f for a in step.after if (c := self.completion(a.step)) for f in c.facts)
        others = (o.runs_from for o in action.other_terms if o.runs_from and self.met(o.outcome))
        runs_from = next(others, READY if action.until else action.runs_from)
        since = self.moment(runs_from, code) if runs_from else None
        until = self.moment(action.until, code) if action.until else None
        return OpenStep(step, action, missing, since, grounds, until)

    def moment(self, moment: Moment, code: str) -> datetime | None:
        """The instant that the term of a step runs from; None while no fact gives it."""
        if moment.moment == "ready":
            return max(self.awaited(code), default=None)
        if moment.moment:
            stated = [f.body.moments[moment.moment] for f in self.facts.ordered if moment.moment in f.body.moments]
            return stated[-1] if stated else None
        if moment.latest:
            done = self.completion(moment.latest)
            return done.at if done else None
        rounds = self.rounds(moment.first or "")
        return rounds[0] if rounds else None

    def awaited(self, code: str) -> Iterator[datetime]:
        """When each thing was complete that the step's action waited for to get so far."""
        action, step = self.procedure.steps[code]
        for after in step.after:
            if self.procedure.steps[after.step][0] is action:
                yield from self.awaited(after.step)
            elif done := self.completion(after.step):
                yield done.at

    def rounds(self, code: str) -> list[datetime]:
        """When the step was completed, each time that it was, in order; also what has fallen since."""
        step = self.procedure.steps[code][1]
        facts = [f for f in self.facts.of_step(code) if not _undoes(f) and self.facts.whole(f)]
        if not (step.parts or step.parts_from):
            return [f.at for f in facts]
        completed, answered = [], dict[UUID, dict[str | None, datetime]]()
        for fact in facts:
            opening = next((b for b in self.facts.rests_on(fact) if b.step and b.step.step != code), None)
            if opening is None or opening.step is None or fact.step is None:
                continue
            answers = answered.setdefault(opening.id, {})
            answers[fact.step.part] = fact.at
            if set(step.parts or opening.step.parts.get(code, ())) == set(answers):
                completed.append(max(answers.values()))
        return completed

    def chosen_end(self, overtaken: frozenset[Fact]) -> Ended | None:
        """The end that the custodian chose: withdrawn, declined, closed."""
        ends = [f for f in self.facts.ordered if f.body.ends and f not in overtaken]
        first = min(ends, key=legal_order, default=None)
        return Ended(first.body.ends, first) if first and first.body.ends else None

    def derived_end(self) -> Ended | None:
        """The end that follows from what is complete."""
        for end in self.procedure.ends:
            done = [self.completion(a.step) for a in end.after if self.met(a)]
            facts = [f for c in done if c for f in c.facts]
            if len(done) == len(end.after):
                return Ended(end.outcome, max(facts, key=legal_order))
        return None


def _outcome(facts: list[Fact]) -> str:
    outcomes = {f.step.outcome for f in facts if f.step}
    return outcomes.pop() if len(outcomes) == 1 else "done"
