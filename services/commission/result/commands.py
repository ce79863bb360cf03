"""Request bodies of the commands on an application's result documents."""

from pydantic import Field

from services.commission.result.domain import Channel
from shared.web.commands import BackdatableCommand, Digest, Signature


class PrepareResult(BackdatableCommand):
    """Prepares the result documents. `signature` is needed if the procedure has no separate signing step."""

    signature: Signature | None = None


class SignResult(BackdatableCommand):
    papers: dict[str, Digest] = Field(description="The digest of each paper", max_length=10)
    signature: Signature | None = None


class RegisterResult(BackdatableCommand):
    pass


class IssueResult(BackdatableCommand):
    channel: Channel = Field("paper", description="`paper`: handed over or posted; `cabinet`: shown there only")
