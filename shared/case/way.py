"""A case's way: each action of the act that was done, can be done now, or is still to come; and the papers that it goes with."""

from collections.abc import Callable, Mapping
from itertools import islice, zip_longest
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.due import due_until
from shared.case.case import Case
from shared.case.corrections import package
from shared.case.progress import Progress
from shared.contracts.intake import MaterialsSent
from shared.contracts.schema_names import published_as
from shared.procedure.act import Edition
from shared.procedure.format import Action, After, Procedure, Step
from shared.procedure.words import terms_of, who_is, words_of
from shared.texts.languages import Language

State = Literal["done", "now", "ahead"]


@published_as("shared__case__way__Stop")
class Stop(BaseModel):
    """An action on the case's way. `at`: when it was done; `due`: until when it can be done now; `term`: the act's."""

    action: str
    title: str = Field(examples=["Checking the documents"])
    who: str = Field(examples=["executor"])
    paragraph: str | None = Field(examples=["§5.2"])
    state: State
    at: AwareDatetime | None
    due: AwareDatetime | None
    term: str | None = Field(examples=["2 working days"])


class Paper(BaseModel):
    """A document of the package as it stands: scanned, or so many sheets on paper."""

    code: str = Field(examples=["business-plan"])
    title: str = Field(examples=["Business plan"])
    digest: str | None = Field(description="Its scan is read by it; none: on paper")
    media_type: str | None = Field(examples=["application/pdf"])
    size: int | None = Field(description="Bytes")
    sheets: int | None
    compared: bool = Field(description="With the original, which was given back")


Name = Callable[[str, str], Any]
"""Puts a name where it is to stand, by the kind of what has it and its code."""
IN_WORDS: Mapping[str, Callable[[Edition, str], Any]] = {
    "action": lambda edition, code: _action(edition, code).title.by_language,
    "term": lambda edition, code: terms.by_language if (terms := terms_of(_action(edition, code))) else None,
    "who": lambda edition, code: who_is(edition, code).by_language,
    "document": lambda edition, code: (
        word.title.by_language if (word := words_of(edition).documents.get(code)) else code
    ),
}
"""What each kind is called, in the three languages."""


def way(case: Case, name: Name | None = None) -> list[dict[str, Any]]:
    """Each `Stop`, in the order of the act; names in the three languages, unless `name` puts something else there. What can't
    come any more by how earlier steps ended is left out."""
    found = ((action, _state(case, action)) for action in case.procedure.actions)
    return [_stop(case, action, state, name or _in_words(case)) for action, state in found if state]


def papers(case: Case, name: Name | None = None) -> list[dict[str, Any]]:
    """Each `Paper` of the package, named as on the way. What came on paper has a scan once the materials were sent; later
    documents stand behind those."""
    sent, name = case.newest(MaterialsSent), name or _in_words(case)
    given = zip_longest(found := package(case), sent.digests if sent else ())
    return [
        {**paper.model_dump(), "digest": paper.digest or scan, "title": name("document", paper.code)}
        for paper, scan in islice(given, len(found))
    ]


def _in_words(case: Case) -> Name:
    return lambda kind, code: IN_WORDS[kind](case.edition, code)


def _action(edition: Edition, code: str) -> Action:
    return next(a for a in edition.procedure.actions if a.code == code)


def said(told: dict[str, Any], language: Language) -> dict[str, Any]:
    """The same with its names in one language."""
    return {name: value[language] if isinstance(value, dict) else value for name, value in told.items()}


def unreachable(procedure: Procedure, step: Step, progress: Progress) -> bool:
    """Whether it can't come any more by how earlier steps ended."""
    return any(_never(procedure, after, progress) for after in (*step.after, *step.only))


def _never(procedure: Procedure, after: After, progress: Progress) -> bool:
    step = procedure.steps[after.step][1]
    if done := progress.behind(after.step):
        return after.outcome not in (None, done.outcome)
    if step.only and after.outcome is None:  # where it is passed over, the case goes on
        return any(_never(procedure, before, progress) for before in step.after)
    return unreachable(procedure, step, progress)


def _state(case: Case, action: Action) -> State | None:
    """By what people do; what is told by itself is no step of theirs."""
    progress, steps = case.progress, [s for s in action.steps if not s.automatic]
    left = [s for s in steps if not progress.completion(s.code)]
    if any(progress.opened(s.code) for s in left):
        return "now"
    coming = [s for s in left if not unreachable(case.procedure, s, progress)]
    if coming:
        return None if progress.ended else "ahead"
    return "done" if len(left) < len(steps) else None


def _stop(case: Case, action: Action, state: State, name: Name) -> dict[str, Any]:
    done = [c.at for s in action.steps if not s.automatic and (c := case.progress.completion(s.code))]
    opened = next((o for o in case.progress.open if o.action is action), None)
    due = case.deadline(opened) if opened and state == "now" else None
    if action.until and (day := case.registered.moments.get("day")):
        due = due_until(case.calendar.day_of(day), case.calendar)
    return {
        "action": action.code,
        "title": name("action", action.code),
        "who": name("who", action.done_by),
        "paragraph": action.paragraph,
        "state": state,
        "at": case.local(max(done)) if state == "done" else None,
        "due": case.local(due.at) if due and state != "done" else None,
        "term": name("term", action.code) if action.term else None,
    }
