"""Response schemas for deciding bodies."""

from datetime import date
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.body.domain import Composition, DecidingBody, Seat
from services.commission.body.titles import DecidingBodyTitles
from shared.procedure.basics import Names


class TenureShown(BaseModel):
    """The period in which a person holds a position in a commission or council."""

    account: UUID
    name: str | None
    seat: Seat
    since: date
    until: date | None = Field(description="First day without the seat")


class BodyShown(BaseModel):
    """A deciding body (commission or council). `today` is its composition on the current day (UTC)."""

    id: UUID
    kind: str = Field(examples=["competition-commission"])
    provider: str = Field(examples=["karaganda-region"])
    title: Names | None = Field(description="The body's title in the procedures")
    provider_title: Names | None
    seats: list[TenureShown]
    today: Composition
    version: int


def build_deciding_body_response(body: DecidingBody, today: date, titles: DecidingBodyTitles | None) -> BodyShown:
    names = {account: name.text for account, name in body.names.items()}
    return BodyShown(
        id=body.body,
        kind=body.kind,
        provider=body.provider,
        title=titles.title if titles else None,
        provider_title=titles.provider_title if titles else None,
        seats=[TenureShown(name=names.get(t.account), **t.model_dump()) for t in body.tenures],
        today=body.get_membership_on_day(today),
        version=body.version,
    )
