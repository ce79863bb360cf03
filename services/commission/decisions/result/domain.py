"""The `ResultDocuments` aggregate: an application's result documents, which are prepared, signed, registered and
issued.

The procedure defines which of these steps exist, their order and who does them. Handlers ask the case for that.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import Field

from services.commission.decisions.result.refusals import ResultDocumentsChanged
from services.commission.decisions.result.signed_texts import ResultDocumentData
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

DeliveryChannel = Literal["paper", "cabinet"]


class ResultDocuments(Aggregate):
    """The result documents of one application, by document code.

    See annex 2 of the Karaganda 2019 act (§5.4-5.5) and of the Atyrau 2019 act (§5.5-5.7).
    """

    class DocumentsPrepared(Aggregate.Created):
        terms: ResultDocumentData
        reasons: Personal
        digests: dict[str, str]
        at: datetime
        codes: dict[str, Personal] = Field(default_factory=dict)

    class DocumentsPreparedAgain(Aggregate.Event):
        """The result documents were prepared again because the sitting has a new protocol (minutes).

        Earlier signatures and register numbers are void.
        """

        terms: ResultDocumentData
        reasons: Personal
        digests: dict[str, str]
        at: datetime
        codes: dict[str, Personal] = Field(default_factory=dict)

    class AccountEntered(Aggregate.Event):
        """The official who prepared the documents typed the applicant's bank account into the contract."""

        account: Personal
        by: UUID

    class DocumentsSigned(Aggregate.Event):
        by: UUID
        at: datetime

    class DocumentsRegistered(Aggregate.Event):
        numbers: dict[str, str]
        at: datetime

    class DocumentsIssued(Aggregate.Event):
        channel: DeliveryChannel
        at: datetime

    @staticmethod
    def create_id(terms: ResultDocumentData) -> str:
        return result_stream_id(terms.application)

    @event(DocumentsPrepared)
    def __init__(
        self,
        terms: ResultDocumentData,
        reasons: Personal,
        digests: dict[str, str],
        at: datetime,
        codes: dict[str, Personal],
    ) -> None:
        self.terms, self.reasons, self.digests, self.codes = terms, reasons, digests, codes
        self.application, self.prepared_at = terms.application, [at]
        self.entered_account: Personal | None = None
        self.account_entered_by: UUID | None = None
        self.signed_by: UUID | None = None
        self.signed_at: datetime | None = None
        self.numbers: dict[str, str] = {}
        self.channel: DeliveryChannel | None = None

    # -- rules

    def prepare_documents_again(
        self,
        terms: ResultDocumentData,
        reasons: Personal,
        digests: dict[str, str],
        at: datetime,
        codes: dict[str, Personal],
    ) -> None:
        self._record_documents_prepared_again(terms, reasons, digests, at, codes)

    def sign_documents(self, by: UUID, digests: dict[str, str], at: datetime) -> None:
        """Sign the documents with exactly these digests. Raises ResultDocumentsChanged if the digests differ."""
        if digests != self.digests:
            raise ResultDocumentsChanged
        self._record_documents_signed(by, at)

    def register_documents(self, numbers: dict[str, str], at: datetime) -> None:
        self._record_documents_registered(numbers, at)

    def issue_documents(self, channel: DeliveryChannel, at: datetime) -> None:
        self._record_documents_issued(channel, at)

    # -- state

    @event(DocumentsPreparedAgain)
    def _record_documents_prepared_again(
        self,
        terms: ResultDocumentData,
        reasons: Personal,
        digests: dict[str, str],
        at: datetime,
        codes: dict[str, Personal],
    ) -> None:
        self.terms, self.reasons, self.digests, self.codes = terms, reasons, digests, codes
        self.prepared_at.append(at)
        self.entered_account = self.account_entered_by = None
        self.signed_by = self.signed_at = None
        self.numbers, self.channel = {}, None

    @event(AccountEntered)
    def enter_account(self, account: Personal, by: UUID) -> None:
        self.entered_account, self.account_entered_by = account, by

    @event(DocumentsSigned)
    def _record_documents_signed(self, by: UUID, at: datetime) -> None:
        self.signed_by, self.signed_at = by, at

    @event(DocumentsRegistered)
    def _record_documents_registered(self, numbers: dict[str, str], at: datetime) -> None:
        self.numbers = numbers

    @event(DocumentsIssued)
    def _record_documents_issued(self, channel: DeliveryChannel, at: datetime) -> None:
        self.channel = channel


def result_stream_id(application: UUID) -> str:
    """Return the id of the event stream of an application's result documents."""
    return f"result:{application}"


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "result.prepared": ResultDocuments.DocumentsPrepared,
    "result.prepared-anew": ResultDocuments.DocumentsPreparedAgain,
    "result.account-entered": ResultDocuments.AccountEntered,
    "result.signed": ResultDocuments.DocumentsSigned,
    "result.registered": ResultDocuments.DocumentsRegistered,
    "result.issued": ResultDocuments.DocumentsIssued,
}
