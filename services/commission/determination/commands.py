"""What commands on a determination bring."""

from pydantic import Field

from services.commission.entitlement.commands import Count, Tenge
from shared.web.commands import BackdatableCommand, Signature, Text


class GrantService(BackdatableCommand):
    """`what`, `count`: which of the things that the procedure gives, and how much of it, where no body said so before;
    `in_kind`: the goods that are given for the money. `renews`: where the applicant has a right that can be renewed, the
    number of its application, or `separate`. `total`: in tenge, as it was shown; nothing is granted that comes to
    another sum by now."""

    reasons: Text | None = None
    what: str | None = Field(None, max_length=64)
    count: Count | None = None
    in_kind: Text | None = None
    renews: str | None = Field(None, max_length=64)
    total: Tenge | None = None
    signature: Signature | None = None


class RefuseService(BackdatableCommand):
    """`ground`: a code of the procedure's data. `reasons` are told to the applicant."""

    ground: str = Field(max_length=64, examples=["unsafe"])
    reasons: Text
    signature: Signature | None = None


class GrantInstead(GrantService):
    """`correction`: what was wrong with the determination that this one replaces."""

    correction: Text


class RefuseInstead(RefuseService):
    """`correction`: what was wrong with the determination that this one replaces."""

    correction: Text
