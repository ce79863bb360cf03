"""Commands by which an official decides, alone or on what a body found, in the role that the procedure names for the step."""

from datetime import datetime
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.commission.determination.commands import GrantInstead, GrantService, RefuseInstead, RefuseService
from services.commission.determination.correcting import determinations, to_correct, undetermined
from services.commission.determination.domain import Determination
from services.commission.determination.refusals import SumChanged, WhichRightIsRenewed
from services.commission.entitlement.handlers import give, take_back
from services.commission.entitlement.reckoning import proposed
from services.commission.entitlement.refusals import AmountPrinted, FoundUnneeded, NotInKind, UnknownHelp
from services.commission.entitlement.renewal import Right, renewable
from services.commission.people.giving import give_to_all
from shared.case.case import Case
from shared.case.grounds import must_be_a_ground
from shared.case.officials import name_of
from shared.case.read_case import case_of
from shared.contracts.commission import ApplicationDecided, Giving, Proposed
from shared.contracts.personal import Personal
from shared.kernel.work import UnitOfWork
from shared.papers.decisions import decision, refusal
from shared.papers.drawing import Paper
from shared.papers.press import Press, place_of
from shared.procedure.gives import Gives
from shared.web.commands import Acting, Stated

STEP = "determine"
SEPARATE = "separate"
"""Said of a right that renews none."""
Instead = GrantInstead | RefuseInstead


async def grant(work: UnitOfWork, acting: Acting, application: UUID, command: GrantService, press: Press) -> str:
    """Raises what `give` does, FoundUnneeded, NotInKind, WhichRightIsRenewed, and SumChanged unless it was decided on
    another day, whose figure counts."""
    at, case, official = await _open(work, acting, application, command)
    gives, in_kind = await _given(work, case, command, at), _about(case, command.in_kind)
    if gives and command.at is None and command.total not in (None, Decimal(gives.total)):
        raise SumChanged(total=gives.total)
    paper = decision(case, command.reasons, gives, command.in_kind, official, at, press.specimens)
    said = await _signed(work, case, command, paper, press)
    work.save(
        Determination(application, "granted", None, by=acting.account, at=at, gives=gives, in_kind=in_kind, **said)
    )
    return case.subject


async def refuse(work: UnitOfWork, acting: Acting, application: UUID, command: RefuseService, press: Press) -> str:
    """Raises UnknownGround."""
    at, case, official = await _open(work, acting, application, command)
    must_be_a_ground(case, command.ground)
    paper = refusal(case, STEP, command.ground, command.reasons, official, at, press.specimens)
    said = await _signed(work, case, command, paper, press)
    work.save(Determination(application, "refused", command.ground, by=acting.account, at=at, **said))
    return case.subject


async def _open(
    work: UnitOfWork, acting: Acting, application: UUID, stated: Stated
) -> tuple[datetime, Case, str | None]:
    """When it is decided, on what, and by whom; a correction first takes back what was given. Raises AlreadyDone,
    StepNotOpenYet, CaseEnded, NotYourProvider, AssignedToAnother, and what `to_correct` does."""
    at, case = stated.instant(work), await case_of(work, application)
    step = case.step_of_kind(STEP)
    acting.caller.must(step.role, provider=case.office_of(step))
    slip = to_correct(case, step) if isinstance(stated, Instead) else None
    (undetermined(case) if slip else case).open_for(step.code, acting.caller, at, work.now)
    await acting.does(work, case, step, at)
    if slip:
        case.must_follow(slip.happened_at, at, case.action_of(step.code))
        if slip.gives and case.procedure.gives:
            await take_back(work, case, case.procedure.gives, slip.happened_at)
    return at, case, await name_of(work, acting.account)


async def _signed(
    work: UnitOfWork, case: Case, command: GrantService | RefuseService, paper: Paper, press: Press
) -> dict[str, Any]:
    """What a grant and a refusal say alike, once the paper is kept."""
    drawing = len(determinations(case)) + 1
    place = place_of("determination", case.application, drawing=drawing)
    kept = await press.keep_signed(work, case, paper, place, command.signature)
    correction = _about(case, command.correction) if isinstance(command, Instead) else None
    return {"reasons": _about(case, command.reasons), "code": kept.code, "drawing": drawing, "correction": correction}


async def _given(work: UnitOfWork, case: Case, command: GrantService, at: datetime) -> Giving | None:
    gives = case.procedure.gives
    said = _agreed(case, gives, command) if gives else None
    if command.in_kind and not (gives and said and gives.in_kind and not gives.known(said.what).valid):
        raise NotInKind
    if gives is None or said is None:
        return None
    if case.procedure.people:
        return await give_to_all(work, case, gives, said)
    return await give(work, case, gives, said, at, await _renewed(work, case, said, command.renews))


async def _renewed(work: UnitOfWork, case: Case, said: Proposed, number: str | None) -> Right | None:
    """Raises WhichRightIsRenewed."""
    rights = {right.number: right for right in await renewable(work, case) if right.what == said.what}
    if (rights or number) and number not in (*rights, SEPARATE):
        raise WhichRightIsRenewed(numbers=list(rights))
    return rights.get(number or SEPARATE)


def _agreed(case: Case, gives: Gives, command: GrantService) -> Proposed:
    """What a list is for, or a body found to be needed, is confirmed as it is; else whoever decides says what is given. Raises
    FoundUnneeded, UnknownHelp, AmountPrinted, and what `proposed` does."""
    if not (case.procedure.people or case.procedure.body):
        return proposed(gives, command.what, command.count)
    said = proposed(gives, case.registered.what, None) if case.procedure.people else found_by_body(case)
    if said is None:
        raise FoundUnneeded
    if command.what not in (None, said.what):
        raise UnknownHelp
    if command.count not in (None, Decimal(said.count)):
        raise AmountPrinted(count=said.count)
    return said


def found_by_body(case: Case) -> Proposed | None:
    """None: it concluded that there is no need."""
    counting = [f for f in case.progress.counting if isinstance(f.body, ApplicationDecided)]
    newest = max(counting, key=lambda f: f.version, default=None)
    return newest.body.gives if newest and isinstance(newest.body, ApplicationDecided) else None


def _about(case: Case, text: str | None) -> Personal | None:
    return Personal(person=case.person, text=text) if text else None
