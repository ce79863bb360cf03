"""The `BenefitRecipient` aggregate: one person's benefits from a service provider, and reasons to stop them (such as
death).
"""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime
from typing import Annotated, NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.refusals import BenefitStopReasonNotRecorded
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class ReasonToStopBenefits(NamedTuple):
    """A reason to stop a person's benefits, such as death: its code, the day it arose, and the official who recorded
    it.
    """

    ground: str
    since: date
    by: UUID


BLANK_REASON_TO_STOP_BENEFITS = ReasonToStopBenefits("", date.min, UUID(int=0))


class Lifting(NamedTuple):
    mistaken: bool
    at: datetime


class RecipientListMembership(NamedTuple):
    application: UUID
    part: int
    number: str
    procedure: str
    day: date


class BenefitRecipient(Aggregate):
    """A person who receives benefits from a service provider, identified only by a pseudonymous id (`mark`).

    Grants and reasons to stop benefits are written to this same stream. A concurrent grant and stop therefore cause a
    version conflict instead of missing each other.

    A value of a benefit's `once_for`, such as an ear tag, has such a stream too.

    `key_id` names the key that encrypts new reasons. It is the provider's, because the person may have none.
    `ground_versions` holds the version of the latest event that recorded or cancelled a reason with each ground.
    """

    class RecipientRegistered(Aggregate.Created):
        provider: str
        mark: str

    class EntitlementAdded(Aggregate.Event):
        application: UUID

    class IncludedInHousehold(Aggregate.Event):
        """The person belongs to a household that received a benefit through another person's application."""

        application: UUID

    class AddedToRecipientList(Aggregate.Event):
        on: RecipientListMembership

    class PaymentMissed(Aggregate.Event):
        """A one-time payment did not reach the person."""

        entitlement: UUID

    class BenefitStopReasonRecorded(Aggregate.Event, SensitiveModel):
        """A reason to stop the person's benefits, such as death, was recorded.

        `name_words` holds keyed hashes of the words of the name in the uploaded table. It is empty if the table gave no
        name, or if an official confirmed that the row means this person.
        """

        circumstance: Annotated[ReasonToStopBenefits, Sensitive(BLANK_REASON_TO_STOP_BENEFITS)]
        at: datetime
        name_words: Annotated[tuple[str, ...], Sensitive(())] = ()

    class BenefitStopReasonCancelled(Aggregate.Event, SensitiveModel):
        """A recorded reason to stop the person's benefits was cancelled, because it was a mistake or no longer
        applies.
        """

        circumstance: Annotated[ReasonToStopBenefits, Sensitive(BLANK_REASON_TO_STOP_BENEFITS)]
        mistaken: bool
        by: UUID
        at: datetime

    @staticmethod
    def create_id(provider: str, mark: str) -> str:
        return f"recipient:{provider}:{mark}"

    @event(RecipientRegistered)
    def __init__(self, provider: str, mark: str) -> None:
        self.mark, self.key_id = mark, derive_provider_encryption_key_id(provider)
        self.applications: set[UUID] = set()
        self.households: set[UUID] = set()
        self.lists: list[RecipientListMembership] = []
        self.lifted: dict[ReasonToStopBenefits, Lifting] = {}
        self.ground_versions: dict[str, int] = {}
        self._recorded_at: dict[ReasonToStopBenefits, datetime] = {}
        self._name_words: dict[ReasonToStopBenefits, tuple[str, ...]] = {}

    @property
    def circumstances(self) -> list[ReasonToStopBenefits]:
        """The recorded reasons to stop the person's benefits, oldest record first."""
        return [reason for reason in self._recorded_at if reason != BLANK_REASON_TO_STOP_BENEFITS]

    def get_time_of_record(self, circumstance: ReasonToStopBenefits) -> datetime:
        return self._recorded_at[circumstance]

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.key_id)

    def forget_stop_reasons_recorded_before(self, erased_at: datetime) -> None:
        """Ignore the reasons that were recorded before the person's data was erased. No event is written."""
        self._recorded_at = {reason: at for reason, at in self._recorded_at.items() if at >= erased_at}
        self.lifted = {reason: lifting for reason, lifting in self.lifted.items() if lifting.at >= erased_at}

    def find_recipient_list_membership(self, procedure: str, day: date) -> RecipientListMembership | None:
        """Return the person's latest entry in a list of recipients for this procedure and day (such as a holiday).

        Return None if there is none. `procedure` is the procedure's code without the prefix that names the act. The
        entry is therefore still found after a new act has replaced the old one.
        """
        return next(
            (
                membership
                for membership in reversed(self.lists)
                if (membership.procedure.rpartition("/")[2], membership.day) == (procedure, day)
            ),
            None,
        )

    def list_reasons_to_stop_benefits(self, ground: str) -> list[ReasonToStopBenefits]:
        return [recorded for recorded in self.circumstances if recorded.ground == ground]

    def list_stop_reasons_under_other_names(self, name_words: tuple[str, ...]) -> list[ReasonToStopBenefits]:
        """Return the reasons to stop benefits that were reported under a different name than the person's.

        `name_words` holds the hashed words of the person's name. A reported name is different if it shares none of
        them.
        """
        return [
            reason
            for reason in self.circumstances
            if name_words and (reported := self._name_words[reason]) and set(reported).isdisjoint(name_words)
        ]

    def record_reason_to_stop_benefits(
        self, circumstance: ReasonToStopBenefits, at: datetime, name_words: tuple[str, ...] = ()
    ) -> bool:
        """Record a reason to stop the person's benefits (such as death), unless it is already known.

        Return whether it was new.
        """
        is_new = all(
            recorded.since != circumstance.since for recorded in self.list_reasons_to_stop_benefits(circumstance.ground)
        )
        if is_new:
            self._record_benefit_stop_reason_added(circumstance, at, name_words)
        return is_new

    def cancel_reason_to_stop_benefits(
        self, ground: str, mistaken: bool, by: UUID, at: datetime
    ) -> ReasonToStopBenefits:
        """Cancel the person's recorded reasons to stop benefits that have the code `ground`, and return the latest.

        If `mistaken` is true, the latest record was entered by mistake, and only that record is cancelled. Otherwise
        the reason no longer applies, and all its records are cancelled. Raises BenefitStopReasonNotRecorded.
        """
        if not (on_ground := self.list_reasons_to_stop_benefits(ground)):
            raise BenefitStopReasonNotRecorded
        for recorded in on_ground[-1:] if mistaken else on_ground:
            self._record_benefit_stop_reason_cancelled(recorded, mistaken, by, at)
        return on_ground[-1]

    def retract_mistaken_benefit_stop_reason(self, ground: str, since: date, by: UUID, at: datetime) -> None:
        """Cancel, as a mistake, the reason to stop benefits that has this code and day, if it was recorded."""
        for recorded in self.list_reasons_to_stop_benefits(ground):
            if recorded.since == since:
                self._record_benefit_stop_reason_cancelled(recorded, True, by, at)

    @event(IncludedInHousehold)
    def include_in_household(self, application: UUID) -> None:
        self.households.add(application)

    @event(EntitlementAdded)
    def add_entitlement(self, application: UUID) -> None:
        self.applications.add(application)

    @event(AddedToRecipientList)
    def add_to_recipient_list(self, on: RecipientListMembership) -> None:
        self.lists.append(on)

    def record_missed_payment(self, entitlement: UUID) -> None:
        """Record that a payment did not reach the person.

        The event changes no state; it only raises the aggregate's version. A concurrent command that records a reason
        to stop this person's benefits then gets a version conflict. That command is retried and sees that the sum is
        unpaid.
        """
        self.trigger_event(self.PaymentMissed, entitlement=entitlement)

    @event(BenefitStopReasonRecorded)
    def _record_benefit_stop_reason_added(
        self, circumstance: ReasonToStopBenefits, at: datetime, name_words: tuple[str, ...]
    ) -> None:
        self._recorded_at[circumstance] = at
        self._name_words[circumstance] = name_words
        self.ground_versions[circumstance.ground] = self.version + 1

    @event(BenefitStopReasonCancelled)
    def _record_benefit_stop_reason_cancelled(
        self, circumstance: ReasonToStopBenefits, mistaken: bool, by: UUID, at: datetime
    ) -> None:
        self._recorded_at.pop(circumstance, None)
        if circumstance != BLANK_REASON_TO_STOP_BENEFITS:
            self.lifted[circumstance] = Lifting(mistaken, at)
        self.ground_versions[circumstance.ground] = self.version + 1
