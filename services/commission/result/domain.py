"""The result of one application on paper: prepared from the protocol, signed, registered, issued, as its procedure says.

Which of these there are, in which order and by whom is the procedure's knowledge, asked of the case.
"""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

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
    """The papers of one application's result, by code (000 annex 2 §5.4-5.5, 001 annex 2 §5.5-5.7)."""

    class Prepared(Aggregate.Created):
        terms: ResultTerms
        reasons: Personal
        digests: dict[str, str]
        at: datetime
        codes: dict[str, Personal] = Field(default_factory=dict)

    class PreparedAnew(Aggregate.Event):
        """The protocol was drawn anew: signatures and numbers fall."""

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
        """Sign these very papers. Raises PapersChanged."""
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
    """The stream of an application's result."""
    return f"result:{application}"


STORED: dict[str, type[DomainEvent]] = {
    "result.prepared": Result.Prepared,
    "result.prepared-anew": Result.PreparedAnew,
    "result.signed": Result.Signed,
    "result.registered": Result.Registered,
    "result.issued": Result.Issued,
}
