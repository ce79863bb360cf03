"""The `Result` aggregate: an application's result documents, which are prepared, signed, registered and issued.

The procedure defines which of these steps exist, their order and who does them. Handlers ask the case for that.
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import Field

from services.commission.result.refusals import PapersChanged
from services.commission.result.signed_texts import ResultTerms
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

Channel = Literal["paper", "cabinet"]


class Result(Aggregate):
    """The result documents of one application, by document code.

    See annex 2 of the Karaganda 2019 act (§5.4-5.5) and of the Atyrau 2019 act (§5.5-5.7).
    """

    class Prepared(Aggregate.Created):
        terms: ResultTerms
        reasons: Personal
        digests: dict[str, str]
        at: datetime
        codes: dict[str, Personal] = Field(default_factory=dict)

    class PreparedAnew(Aggregate.Event):
        """The documents were prepared again after a new protocol. Earlier signatures and register numbers are void."""

        terms: ResultTerms
        reasons: Personal
        digests: dict[str, str]
        at: datetime
        codes: dict[str, Personal] = Field(default_factory=dict)

    class Signed(Aggregate.Event):
        by: UUID
        at: datetime

    class Registered(Aggregate.Event):
        numbers: dict[str, str]
        at: datetime

    class Issued(Aggregate.Event):
        channel: Channel
        at: datetime

    @staticmethod
    def create_id(terms: ResultTerms) -> str:
        return result_stream_id(terms.application)

    @event(Prepared)
    def __init__(
        self, terms: ResultTerms, reasons: Personal, digests: dict[str, str], at: datetime, codes: dict[str, Personal]
    ) -> None:
        self.terms, self.reasons, self.digests, self.codes = terms, reasons, digests, codes
        self.prepared_at = [at]
        self.signed_by: UUID | None = None
        self.signed_at: datetime | None = None
        self.numbers: dict[str, str] = {}
        self.channel: Channel | None = None

    # -- rules

    def prepare_anew(
        self, terms: ResultTerms, reasons: Personal, digests: dict[str, str], at: datetime, codes: dict[str, Personal]
    ) -> None:
        self._prepared_anew(terms, reasons, digests, at, codes)

    def sign(self, by: UUID, digests: dict[str, str], at: datetime) -> None:
        """Sign the documents with exactly these digests. Raises PapersChanged if the digests differ."""
        if digests != self.digests:
            raise PapersChanged
        self._signed(by, at)

    def register(self, numbers: dict[str, str], at: datetime) -> None:
        self._registered(numbers, at)

    def issue(self, channel: Channel, at: datetime) -> None:
        self._issued(channel, at)

    # -- state

    @event(PreparedAnew)
    def _prepared_anew(
        self, terms: ResultTerms, reasons: Personal, digests: dict[str, str], at: datetime, codes: dict[str, Personal]
    ) -> None:
        self.terms, self.reasons, self.digests, self.codes = terms, reasons, digests, codes
        self.prepared_at.append(at)
        self.signed_by = self.signed_at = None
        self.numbers, self.channel = {}, None

    @event(Signed)
    def _signed(self, by: UUID, at: datetime) -> None:
        self.signed_by, self.signed_at = by, at

    @event(Registered)
    def _registered(self, numbers: dict[str, str], at: datetime) -> None:
        self.numbers = numbers

    @event(Issued)
    def _issued(self, channel: Channel, at: datetime) -> None:
        self.channel = channel


def result_stream_id(application: UUID) -> str:
    """Return the stream id of an application's result."""
    return f"result:{application}"


STORED: dict[str, type[DomainEvent]] = {
    "result.prepared": Result.Prepared,
    "result.prepared-anew": Result.PreparedAnew,
    "result.signed": Result.Signed,
    "result.registered": Result.Registered,
    "result.issued": Result.Issued,
}
