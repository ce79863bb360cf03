"""Request bodies of the commands on an application's result documents."""

from pydantic import Field

from services.commission.result.domain import DeliveryChannel
from shared.web.commands import BackdatableCommand, Sha256HexDigest, Signature


class PrepareResult(BackdatableCommand):
    """Prepares the result documents. `signature` is needed if the procedure has no separate signing step."""

    signature: Signature | None = None


class SignResult(BackdatableCommand):
    papers: dict[str, Sha256HexDigest] = Field(description="The digest of each paper", max_length=10)
    signature: Signature | None = None


class RegisterResult(BackdatableCommand):
    pass


class IssueResult(BackdatableCommand):
    channel: DeliveryChannel = Field("paper", description="`paper`: handed over or posted; `cabinet`: shown there only")
