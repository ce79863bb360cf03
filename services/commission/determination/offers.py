"""What can be done where an official decides, alone or on what a body found."""

from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any

from services.commission.determination import api
from services.commission.determination.handlers import SEPARATE, STEP, found_by_body
from services.commission.entitlement import api as entitlements
from services.commission.entitlement.budget import Budget
from services.commission.entitlement.changing import recipients
from services.commission.entitlement.earlier import counted_from, given_before
from services.commission.entitlement.handlers import budget_of
from services.commission.entitlement.reckoning import giving, missed, proposed
from services.commission.entitlement.renewal import Right, renewable
from services.commission.people.giving import day_of
from shared.case.case import Case
from shared.case.figures import entered_for
from shared.case.giving import proposal, to_choose, told, unit_of
from shared.case.grounds import titled_grounds
from shared.case.standing import stop_titles
from shared.contracts.commission import ApplicationDetermined, Proposed
from shared.contracts.intake import ApplicationAdmitted
from shared.kernel.work import UnitOfWork
from shared.procedure.figures import MissingFigure
from shared.procedure.format import Procedure
from shared.procedure.gives import Gives
from shared.texts.languages import Language
from shared.texts.texts import name_of
from shared.web.offers.form import asked_by
from shared.web.offers.offer import Offer

TRIED = {"what": "-", "count": "1"}
"""Nothing that is given: that one thing was given already, or all of it is beyond the budget, mustn't hide the others."""


async def of_determination(work: UnitOfWork, case: Case, language: Language) -> list[Offer]:
    """The first one, or one in its place. Where there is nothing to choose, what keeps it from being granted is told."""
    slip = case.newest(ApplicationDetermined) and not (case.progress.ended or case.procedure.people)
    if not (slip or any(opened.step.kind == STEP for opened in case.progress.open)):
        return []
    about, gives = {"application": case.application}, case.procedure.gives
    day = day_of(case) if case.procedure.people else case.calendar.day_of(work.now)
    says = await _found(work, case, gives, day, language) if gives else {}
    asked = _asked(case.procedure, language)
    asked["given"] |= {"total": says.get("total")}
    rights, grounds = await renewable(work, case), {"ground": titled_grounds(case, language)}
    if slip:
        grant = Offer("grant-instead", api.grant_instead, about, says=says, **asked)
        return [_renewing(grant, rights, language), Offer("refuse-instead", api.refuse_instead, about, choices=grounds)]
    grant = Offer("grant-service", api.grant, about, kind=STEP, says=says, explained="example" not in asked, **asked)
    found = [_renewing(grant, rights, language), Offer("refuse-service", api.refuse, about, choices=grounds, kind=STEP)]
    if gives and gives.budget:
        where = {"provider": case.registered.provider, "year": day.year}
        found.append(Offer("set-budget", entitlements.set_budget, where, example={"amount": "1" + "0" * 12}))
    return found


def _renewing(grant: Offer, rights: list[Right], language: Language) -> Offer:
    """Asked only where there is something to renew."""
    if not rights:
        return replace(grant, given={**grant.given, "renews": None})
    which = {right.number: f"{right.number}: {right.about}" for right in rights}
    which[SEPARATE] = name_of("giving", SEPARATE, language)
    return replace(grant, choices={**grant.choices, "renews": which}, schema={**grant.schema, **_needed("renews")})


def _asked(procedure: Procedure, language: Language) -> dict[str, Any]:
    """Of what is given: the fields that nobody is asked for, those that have to be answered, and what is tried."""
    gives = procedure.gives
    given: dict[str, Any] = {} if gives and gives.in_kind else {"in_kind": None}
    if gives is None or procedure.body or procedure.people:
        return {"given": {"what": None, "count": None, **given}}
    up_to = [what.up_to for what in gives.what]
    if up_to == [False]:
        return {"given": {"what": gives.what[0].code, "count": None, **given}, "schema": _needed("what")}
    return {
        "given": given if any(up_to) else {"count": None, **given},
        "choices": {"what": {what.code: to_choose(what)[language] for what in gives.what}},
        "schema": _needed("what", "count") if all(up_to) else _needed("what"),
        "example": TRIED,
    }


def _needed(*fields: str) -> dict[str, Any]:
    """Other procedures go without them, so the route doesn't require them."""
    return {name: asked_by(api.grant)["properties"][name] for name in fields}


async def _found(work: UnitOfWork, case: Case, gives: Gives, day: date, language: Language) -> dict[str, object]:
    """What whoever decides has to know: what they confirm of a list or a body, what is recorded of the applicant, and the rest
    of the budget. `day`: by which it is counted."""
    stream = budget_of(case, day.year)
    budget = await work.find(Budget, stream) if stream else None
    found = proposed(gives, case.registered.what, None) if case.procedure.people else found_by_body(case)
    said = {
        **(await _confirmed(work, case, gives, found, day, language) if found else {}),
        "recorded": await _recorded(work, case, language),
        "left": budget and f"{budget.left:.2f}",
    }
    return {name: value for name, value in said.items() if value}


async def _confirmed(
    work: UnitOfWork, case: Case, gives: Gives, found: Proposed, day: date, language: Language
) -> dict[str, object]:
    what, admitted = gives.known(found.what), case.newest(ApplicationAdmitted)
    people = admitted.people if admitted and case.procedure.people else None
    said: dict[str, object] = {
        "what": proposal(what.title.by_language, unit_of(what), found.count)[language],
        "for_day": people and day,
        "recipients": people,
        "apply_by": missed(case, gives, found),
    }
    with suppress(MissingFigure):
        applied = counted_from(case, await given_before(work, case, what))
        given = giving(gives, found, applied, day, people, await entered_for(work, case.edition.act.code))
        if given.payments:
            words = {name: text[language] for name, text in told(case.procedure, given).items()}
            each = words["sum"] if people or what.every else None
            said |= {"each": each, "for_months": words.get("months"), "total": given.total}
    return said


async def _recorded(work: UnitOfWork, case: Case, language: Language) -> tuple[str, ...]:
    """The grounds to stop that the provider was told of the applicant, each with its day."""
    if (mark := case.registered.applicant.mark) is None:
        return ()
    known, titles = (await recipients(work, case.registered.provider, [mark]))[mark], stop_titles(case, language)
    return tuple(f"{titles[one.ground]} ({one.since:%d.%m.%Y})" for one in known.circumstances if one.ground in titles)
