"""What an act and its procedures must agree in: each names only what the other has."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from typing import get_args

from shared.calendar.days import UnknownYear
from shared.identity.roles import Role
from shared.procedure.act import Act, Edition
from shared.procedure.checks import Fault
from shared.procedure.errors_in_words import nobody
from shared.procedure.format import PROVIDER, RECEIVER, Procedure
from shared.procedure.text import Collective
from shared.texts.sentences import Sentence, say
from shared.texts.yaml_places import Loc

OF_AN_OFFICE = ("register", "pass-on", "report", "determine", "notify")
"""Kinds of steps that officials of an office beside the provider can do."""


def of_providers(act: Act, procedures: Sequence[Procedure]) -> Iterator[Fault]:
    """What the act says of a provider that there isn't."""
    providers = sorted({p.provider.code for p in procedures})
    for code in act.working_time.keys() - {*providers, *act.offices}:
        what = "no procedure of the act has this provider; there are: {known}"
        yield Fault(("working_time", code), say(what, known=providers))
    for code in act.offices.keys() & set(providers):
        yield Fault(("offices", code), say("this code belongs to a provider; give the office a code of its own"))


def of_actors(act: Act, procedure: Procedure) -> Iterator[Fault]:
    """Whoever is said to act is a role, a body as a whole, or an office of the act."""
    beside = (*get_args(Collective), *act.offices)
    for loc, actor in _actors(procedure):
        if actor and actor not in {*Role, *beside}:
            yield Fault(tuple(loc), nobody(actor, beside))


def _actors(procedure: Procedure) -> Iterator[tuple[Loc, str | None]]:
    for i, action in enumerate(procedure.actions):
        yield ("actions", i, "actor"), action.actor
        yield from ((("actions", i, "also", j, "actor"), place.actor) for j, place in enumerate(action.also))
    for i, actor in enumerate(procedure.participants.listed if procedure.participants else ()):
        yield ("participants", "listed", i), actor


def of_offices(act: Act, procedure: Procedure) -> Iterator[Fault]:
    """Steps of an office that the act doesn't have, or of a kind that only the provider does."""
    several = any(isinstance(step.office, tuple) for _, _, step in procedure.placed)
    for loc, _, step in procedure.placed:
        counters = isinstance(step.office, tuple)
        named = step.office if isinstance(step.office, tuple) else filter(None, [step.office])
        there = {*act.offices, PROVIDER if counters else RECEIVER if several else ""}
        if step.office and (step.automatic or step.kind not in OF_AN_OFFICE):
            what = "{kind} is always done by the provider; leave the office out"
            yield Fault((*loc, "office"), say(what, kind=step.kind))
        elif step.kind == "register" and step.office and not counters:
            what = "name the counters that take applications as a list: [{office}]"
            yield Fault((*loc, "office"), say(what, office=step.office))
        elif counters and step.kind != "register":
            what = "only the register step can have several offices: list them there"
            yield Fault((*loc, "office"), say(what))
        elif unknown := [code for code in named if code not in there]:
            what = "the act has no office {office}; there are: {known}"
            yield Fault((*loc, "office"), say(what, office=unknown[0], known=act.offices))
        elif counters and "portal" in procedure.channels and PROVIDER not in step.outcomes:
            yield Fault((*loc, "office"), say("what is filed from home is registered at the provider; list it too"))


def of_units(act: Act) -> Iterator[Fault]:
    """Offices in each unit need units, and the other way round."""
    if act.units and not any(office.per_unit for office in act.offices.values()):
        yield Fault(("units",), say("no office is marked as one per unit; mark one, or leave the units out"))
    for code, office in act.offices.items():
        if office.per_unit and not act.units:
            yield Fault(("offices", code, "per_unit"), say("the act has no units; list them"))


def of_brought(procedure: Procedure) -> Iterator[Fault]:
    """What the applicant is to bring is among the documents, and there is a term after which it counts as missed."""
    known = [d.code for d in procedure.documents]
    for loc, action, step in procedure.placed:
        if unknown := [code for code in step.documents if code not in known]:
            what = "there is no document {document}; name those of the package: {known}"
            yield Fault((*loc, "documents"), say(what, document=unknown[0], known=known))
        elif (step.kind == "bring") != bool(step.documents):
            what = "the applicant brings documents by a step of kind bring, which names them"
            yield Fault((*loc, "documents"), say(what))
        elif step.kind == "bring" and action.term is None:
            yield Fault(loc[:2], say("without a time limit nothing can be missed; state by when it must be brought"))


def of_sections(act: Act, procedures: Sequence[Procedure]) -> Iterator[Fault]:
    """What the act counts for a procedure that there isn't. Nothing runs by it, so it is for lint to say."""
    codes = sorted(p.code for p in procedures)
    for i, section in enumerate(act.sections):
        if section.procedure not in codes:
            what = "the act has no procedure {procedure}; there are: {known}"
            yield Fault(("sections", i, "procedure"), say(what, procedure=section.procedure, known=codes))


def of_demonstration(edition: Edition) -> Iterator[Fault]:
    """It begins on a day on which an application can be filed. For lint to say too: a correction of the calendar may take
    that day away from data that run."""
    if what := _not_open(edition, edition.procedure.demonstration.starts_on):
        yield Fault(("demonstration", "starts_on"), what)


def _not_open(edition: Edition, day: date) -> Sentence | None:
    calls, known = edition.procedure.calls, {"day": str(day)}
    if not edition.act.in_force.on(day):
        return say("{day}: the act isn't in force; name a working day, in force, in a call if there are any", **known)
    try:
        if not edition.days.is_working_day(day):
            return say("{day} is no working day; name a working day, in force, in a call if there are any", **known)
    except UnknownYear:
        return say("{day}: the calendar doesn't know this year; name a working day, in force", **known)
    midnight = datetime.combine(day, time())
    if calls and calls.announced and not any(c.opens.date() <= day and c.closes > midnight for c in calls.announced):
        return say("{day}: no call is open; name a working day, in force, in a call if there are any", **known)
    return None
