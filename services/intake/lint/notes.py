"""What is still to be decided about an act that runs as it is, each with its file and line."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from pydantic import BaseModel

from services.intake.lint import coverage
from services.intake.lint.calls import closes_after_work
from services.intake.lint.finding import Finding, ProcedureText
from services.intake.lint.report import report
from shared.procedure.checks import Fault
from shared.procedure.editions import FileFault, procedure_files, wrong_in
from shared.procedure.format import Procedure
from shared.procedure.wording import FILE
from shared.texts.sentences import say

Place = tuple[str | int, ...]
"""In a file, by its keys."""
TAKEN_OVER = "# taken over"
"""Written behind whatever came from another act and wasn't compared with this one's text. A comment: no edition changes when
it goes."""
MARKED = re.compile(rf"\s*(?:- )?(?:code: )?(?P<what>[^\s:]+).*\s{TAKEN_OVER}\s*")
PLACES: dict[str, Place] = {
    "unlisted-actor": ("participants",),
    "parties-without-signature": ("result",),
    "sum": ("total",),
}
"""Of findings that are about no action and no step; others are about the actions as a whole."""


def notes(folder: Path, texts: Sequence[ProcedureText]) -> Iterator[FileFault]:
    """`texts`: of the act in this folder, in the order of its files."""
    yield from taken_over(folder)
    for path, text in zip(procedure_files(folder), texts, strict=True):
        undeclared = (Fault(_place(text.procedure, found), found.says) for found in report(text).undeclared)
        yield from (wrong_in(path, fault) for fault in (*undeclared, *_astray(text), *closes_after_work(text)))


def taken_over(folder: Path) -> Iterator[FileFault]:
    """What came from another act and is marked so."""
    for path in (folder / "act.yaml", *procedure_files(folder), *folder.glob(FILE)):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if found := MARKED.fullmatch(line):
                what = say("copied from another act: compare it, then delete the note")
                yield FileFault(path, number, found["what"], what)


def _astray(text: ProcedureText) -> Iterator[Fault]:
    for fact, paragraph in coverage.astray(text):
        what = say(
            "{paragraph} isn't in the act; correct it, or how many paragraphs act.yaml counts", paragraph=paragraph
        )
        yield Fault(_along(text.procedure, fact.split(".")), what)


def _place(procedure: Procedure, found: Finding) -> Place:
    """Of the action or step that it is about."""
    name = found.subject.partition(":")[0]
    actions = [("actions", i) for i, action in enumerate(procedure.actions) if action.code == name]
    steps = [loc for loc, _, step in procedure.placed if name in (step.code, step.kind)]
    portal = [("portal", i) for i, step in enumerate(procedure.portal) if step.code == name]
    return next(iter([*actions, *steps, *portal]), PLACES.get(found.rule, ("actions",)))


def _along(value: Any, names: Sequence[str]) -> Place:
    """The place of what is named by fields and by codes of entries, as far as there is one."""
    if not names:
        return ()
    name, *rest = names
    if isinstance(value, BaseModel) and name in type(value).model_fields:
        return (type(value).model_fields[name].alias or name, *_along(getattr(value, name), rest))
    if isinstance(value, tuple):
        found = next((i for i, item in enumerate(value) if getattr(item, "code", str(i)) == name), None)
        return () if found is None else (found, *_along(value[found], rest))
    return ()
