"""What commands on a result bring."""

from pydantic import Field

from services.commission.result.domain import Channel
from shared.web.commands import BackdatableCommand, Digest, Signature


class PrepareResult(BackdatableCommand):
    """`signature`: where the procedure has nobody else sign the papers."""

    signature: Signature | None = None


class SignResult(BackdatableCommand):
    papers: dict[str, Digest] = Field(description="The digest of each paper", max_length=10)
    signature: Signature | None = None


class RegisterResult(BackdatableCommand):
    pass


class IssueResult(BackdatableCommand):
    channel: Channel = Field("paper", description="`paper`: handed over or posted; `cabinet`: shown there only")
