"""Response schemas for deciding bodies."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.body.domain import DecidingBody, DecidingBodyMembership, DecidingBodySeat
from services.commission.body.titles import DecidingBodyTitles
from shared.contracts.schema_names import published_as
from shared.procedure.basics import TrilingualName


@published_as("TenureShown")
class MembershipPeriodResponse(BaseModel):
    """The period in which a person holds a position in a commission or council."""

    account: UUID
    name: str | None
    seat: DecidingBodySeat
    since: date
    until: date | None = Field(description="First day without the seat")
    has_account: bool = Field(description="If false, `account` is an id that stands for the person in this body only")


@published_as("BodyShown")
class DecidingBodyResponse(BaseModel):
    """A deciding body (commission or council). `today` is its composition on the current local day."""

    id: UUID
    kind: str = Field(examples=["competition-commission"])
    provider: str = Field(examples=["karaganda-region"])
    title: TrilingualName | None = Field(description="The body's title in the procedures")
    provider_title: TrilingualName | None
    seats: list[MembershipPeriodResponse]
    today: DecidingBodyMembership
    minimum_members: int = Field(description="How many members it needs to convene")
    version: int


def build_deciding_body_response(
    body: DecidingBody, today: date, titles: DecidingBodyTitles | None, minimum_members: int
) -> DecidingBodyResponse:
    names = {account: name.text for account, name in body.names.items()}
    return DecidingBodyResponse(
        id=body.body,
        kind=body.kind,
        provider=body.provider,
        title=titles.title if titles else None,
        provider_title=titles.provider_title if titles else None,
        seats=[
            MembershipPeriodResponse(
                name=names.get(t.account), has_account=t.account not in body.without_account, **t.model_dump()
            )
            for t in body.tenures
        ],
        today=body.get_membership_on_day(today),
        minimum_members=minimum_members,
        version=body.version,
    )
