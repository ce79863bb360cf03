"""Request bodies of the commands on an application's result documents."""

from pydantic import Field

from services.commission.contract.commands import EnteredPartyDetails
from services.commission.decisions.result.domain import DeliveryChannel
from shared.contracts.schema_names import published_as
from shared.web.commands import BackdatableCommand, Sha256HexDigest, Signature


@published_as("PrepareResult")
class PrepareResultDocuments(BackdatableCommand):
    """Prepares the result documents. `signature` is needed if the procedure has no separate signing step.

    If the documents include a contract, `requisites` supplies the parties' missing details, such as a bank account.
    """

    requisites: EnteredPartyDetails = Field({})
    signature: Signature | None = None


@published_as("SignResult")
class SignResultDocuments(BackdatableCommand):
    papers: dict[str, Sha256HexDigest] = Field(description="The digest of each paper", max_length=10)
    signature: Signature | None = None


@published_as("RegisterResult")
class RegisterResultDocuments(BackdatableCommand):
    pass


@published_as("IssueResult")
class IssueResultDocuments(BackdatableCommand):
    channel: DeliveryChannel = Field("paper", description="`paper`: handed over or posted; `cabinet`: shown there only")
