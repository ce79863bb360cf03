"""A sample of each paper, by which templates are tried before anybody needs them."""

from collections.abc import Iterable, Iterator
from datetime import date
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from shared.case.giving import told
from shared.contracts.commission import Giving
from shared.papers.drawing import Paper, draw
from shared.papers.requisites import OWN, read_own, read_requisites
from shared.papers.templates import KINDS, own_templates
from shared.papers.values import pair
from shared.procedure.act import Edition
from shared.procedure.checks import Fault
from shared.procedure.editions import FileFault, InvalidRegulation, code_of, folders, wrong_in
from shared.procedure.figures import figure
from shared.procedure.gives import MCI, What
from shared.procedure.words import field_of, who_is, words_of
from shared.texts.sentences import say

DRAWN = date(2019, 12, 19)
PREFIX = "KRG"
"""Begins the samples' numbers."""
REPORTS = {"report": "report", "income": "compute-income"}
"""By the kind of a paper, that of the step in which it is drawn."""


def sample(edition: Edition, kind: str) -> Paper:
    """As this procedure gives it."""
    said, own = _said()[kind], _own(edition, kind)
    prefix = edition.procedure.provider.number_prefix
    numbers = {name: said[name].replace(PREFIX, prefix) for name in ("number", "application") if said.get(name)}
    return Paper(
        kind, edition, DRAWN, said | numbers | {name: own[name] for name in own if name in said}, specimen=True
    )


def _own(edition: Edition, kind: str) -> dict[str, Any]:
    """What the procedure's data say in the place of the sample's values, so that a template is tried with what it will get."""
    procedure, words = edition.procedure, words_of(edition)
    documents = [pair(word.title) for word in words.documents.values()]
    received = [{"title": title, "sheets": 2, "compared": bool(procedure.originals)} for title in documents]
    own: dict[str, Any] = {
        "service": pair(words.service),
        "procedure": pair(words.short),
        "documents": received if kind == "receipt" else documents,
    }
    if procedure.refusal_grounds:
        own["ground"] = pair(procedure.refusal_grounds[0].title)
    if kind == "decision":
        asked = sorted(procedure.form.project.get("properties", {}).keys() - {"title", "amount"})
        own["answers"] = [{"title": pair(field_of(edition, name)), "text": "…"} for name in asked]
        own["gives"] = procedure.gives and told(procedure, _giving(procedure.gives.what[0]))
    if kind == "notice" and not (procedure.gives and any(not what.valid for what in procedure.gives.what)):
        own["given"] = []
    if procedure.body is None or procedure.gives:
        own["project"] = words.short.kk
    for action, step in reversed(procedure.steps.values()):
        if step.kind == REPORTS.get(kind):
            by = who_is(edition, step.own_office or "provider")
            own |= {"about": pair(action.title), "provider": pair(by)}
    return own


def _giving(what: What) -> Giving:
    """All of it; of a right any days."""
    each = figure(MCI, DRAWN).tenge if what.mci else None
    once, payments = what.most * (each or 1), what.times or 1
    return Giving(
        what=what.code,
        count=str(what.most),
        figure=str(each) if each else None,
        sum=f"{once:.2f}",
        total=f"{once * payments:.2f}",
        payments=payments,
        every=what.every,
        first=DRAWN,
        last=date(2020, 12, 18) if what.valid else None,
        renew=date(2020, 11, 19) if what.renew else None,
    )


def must_be_drawable(editions: Iterable[Edition]) -> None:
    """Before anybody needs them. Raises InvalidRegulation for templates that can't be set, and for requisites."""
    known = list(editions)
    read_requisites()
    wrong = [fault for act in folders() for fault in faults_in(act, [e for e in known if e.act.code == code_of(act)])]
    if wrong:
        raise InvalidRegulation(wrong)


def faults_in(act: Path, editions: Iterable[Edition]) -> Iterator[FileFault]:
    """What is wrong with the requisites and templates in an act's folder; of each template a sample is drawn."""
    known = list(editions)
    yield from _of_requisites(act, {edition.procedure.provider.code for edition in known})
    for edition in known:
        for kind, template in own_templates(act, edition.procedure.code):
            if kind not in KINDS:
                what = "there is no document {kind}; available: {known}"
                yield FileFault(template.path, None, "", say(what, kind=kind, known=KINDS))
                continue
            try:
                draw(sample(edition, kind), template)
            except InvalidRegulation as bad:
                yield from bad.errors


def _of_requisites(act: Path, providers: set[str]) -> Iterator[FileFault]:
    try:
        unknown = read_own(act).providers.keys() - providers
    except InvalidRegulation as bad:
        yield from bad.errors
        return
    for code in sorted(unknown) if providers else ():
        what = say("no procedure of the act has this provider; there are: {known}", known=sorted(providers))
        yield wrong_in(act / OWN, Fault(("providers", code), what))


@cache
def _said() -> dict[str, Any]:
    return dict(yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")))
