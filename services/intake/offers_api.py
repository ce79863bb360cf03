"""What can be done with a procedure now, over REST: at the counter, from home, or with its act."""

from zoneinfo import ZoneInfo

from fastapi import APIRouter, Depends, Request

from services.intake.access import PREFIX, Anybody
from services.intake.act.offers import offers as of_acts
from services.intake.application.offers import registration
from services.intake.draft.offers import to_begin
from services.intake.edition.editions import editions_of, in_force
from services.intake.edition.refusals import NotInForce
from shared.case.figures import entered_for
from shared.case.read_case import every_edition
from shared.identity.roles import Role
from shared.web.after import Awaits
from shared.web.language import Spoken
from shared.web.offers import possible
from shared.web.offers.offer import Offer
from shared.web.offers.shown import CommandShown
from shared.web.performing import node_of

router = APIRouter(prefix=PREFIX, tags=["commands"], dependencies=[Depends(Awaits())])


@router.get("/procedures/{act}/{procedure}/commands", summary="What I may do now with this procedure")
async def of_procedure(
    request: Request, act: str, procedure: str, caller: Anybody, language: Spoken
) -> list[CommandShown]:
    work, code = await node_of(request).work(), f"{act}/{procedure}"
    found, known = list[Offer](), await editions_of(work.log, code)
    if operates := caller.holds(Role.OPERATOR) and known:
        beside = [other for other in await every_edition(work.log) if other.act.code == act and other.code != code]
        found += of_acts(known[-1].edition, beside, await entered_for(work, act), work.now, language)
    try:
        edition = (await in_force(work.log, code, work.now)).edition
        now = work.now.astimezone(ZoneInfo(edition.act.zone)).isoformat(timespec="minutes")
        found += [registration(edition, caller, now, language), *to_begin(edition)]
    except NotInForce:
        if not operates:
            raise
    return await possible(request, found, zone=ZoneInfo(known[-1].edition.act.zone))
