"""Response schemas for an application that a commission has voted to refuse, and for the applicant's hearing."""

from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.sitting.hearings.rules import HearingObstacle, find_obstacle_to_final_refusal
from services.commission.sitting.model.state import AgendaItem
from shared.case.case import Case
from shared.case.delivery.record import NoticeWay
from shared.case.disputes.hearing import Hearing, find_latest_hearing
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language


class ItemObjectionResponse(BaseModel):
    """An applicant's objection to an announced refusal, with the commission's answer.

    `text` is null if the objection consists only of files, or if the applicant's data was erased.
    """

    id: UUID
    at: AwareDatetime
    text: str | None
    files: int = Field(description="How many files are attached to it")
    answer: str | None


class ItemHearingResponse(BaseModel):
    """An applicant's hearing (chance to object) on a commission's refusal, with its deadlines and the objections."""

    object_until: AwareDatetime
    refuse_from: AwareDatetime
    heard_from: AwareDatetime | None = Field(
        None, description="From when the time has run from the delivery; null without one"
    )
    delivered_by: NoticeWay | None = Field(
        None, description="How the announcement reached the applicant, or why it did not"
    )
    waived: bool
    objections: list[ItemObjectionResponse]


class RefusedItemResponse(BaseModel):
    """An application that the commission has voted to refuse, with the legal ground and the state of the applicant's
    hearing.
    """

    application: UUID
    ground: str | None = Field(description="The title of the legal ground, if the body named one")
    waits_for: HearingObstacle | None = Field(description="What keeps the protocol from becoming final, if anything")
    hearing: ItemHearingResponse | None = Field(description="Null unless the vote was announced to the applicant")


async def load_refused_item_response(
    work: UnitOfWork, sitting: UUID, item: AgendaItem, case: Case, language: Language
) -> RefusedItemResponse:
    ground, hearing = find_refusal_ground(case.procedure, item.ground), find_latest_hearing(case)
    held = find_obstacle_to_final_refusal(item, case, work.now)
    if hearing and (hearing.intent.sitting != sitting or hearing.state not in ("open", "refused")):
        hearing = None
    return RefusedItemResponse(
        application=item.application,
        ground=getattr(ground.title, language) if ground else None,
        waits_for=held.obstacle if held else None,
        hearing=_build_applicant_hearing_response(item, case, hearing) if hearing else None,
    )


def _build_applicant_hearing_response(item: AgendaItem, case: Case, hearing: Hearing) -> ItemHearingResponse:
    return ItemHearingResponse(
        object_until=case.format_local_time(hearing.object_until),
        refuse_from=case.format_local_time(hearing.refuse_from),
        heard_from=hearing.heard_from and case.format_local_time(hearing.heard_from),
        delivered_by=hearing.delivery.way if hearing.delivery else None,
        waived=hearing.waiver is not None,
        objections=[
            ItemObjectionResponse(
                id=objection.id,
                at=case.format_local_time(objection.body.happened_at),
                text=objection.body.text.text if objection.body.text else None,
                files=len(objection.body.scans),
                answer=item.answers[objection.id].text if objection.id in item.answers else None,
            )
            for objection in hearing.objections
        ],
    )
