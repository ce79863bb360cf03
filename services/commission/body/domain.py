"""The `DecidingBody` aggregate: a commission or council that decides on applications, and its members over time."""

from datetime import date
from enum import StrEnum
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.commission.body.refusals import (
    AppointmentEndsEarlier,
    CommissionSeatAlreadyTaken,
    PersonAlreadyAppointed,
    PersonDoesNotHoldPosition,
    RemovalDateBeforeAppointment,
    WrongDecidingBodyForApplication,
)
from shared.calendar.period import DateRangeMixin
from shared.contracts.personal import Personal
from shared.contracts.schema_names import published_as
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


@published_as("Seat")
class DecidingBodySeat(StrEnum):
    """A position in a commission or council.

    The chair and the deputy chair vote like members. The secretary votes only if also appointed as a member.
    """

    MEMBER = "member"
    CHAIR = "chair"
    DEPUTY = "deputy"
    SECRETARY = "secretary"


POSITIONS_WITH_VOTING_RIGHT = (DecidingBodySeat.MEMBER, DecidingBodySeat.CHAIR, DecidingBodySeat.DEPUTY)


@published_as("Composition")
class DecidingBodyMembership(BaseModel):
    """The people (account ids) in a commission or council on one day.

    `members` lists all voters, including the chair and deputy.
    """

    model_config = ConfigDict(frozen=True)

    members: tuple[UUID, ...]
    chair: UUID | None = None
    deputy: UUID | None = None
    secretary: UUID | None = None


class CommissionMembershipPeriod(BaseModel, DateRangeMixin):
    """The period in which a person holds a position in a commission or council.

    `until` is the first day after that period.
    """

    model_config = ConfigDict(frozen=True)

    account: UUID
    seat: DecidingBodySeat
    since: date
    until: date | None = None

    def is_seat_held_on_or_after(self, since: date) -> bool:
        """Return whether the person holds the position on `since` or on any later day.

        A period that ends on the day it starts is a cancelled appointment, so the result is False.
        """
        return self.until is None or max(since, self.since) < self.until


class SittingCalendarEntry(NamedTuple):
    """A sitting in the calendar of a commission or council.

    The sitting's number is also the number of its protocol (minutes).
    """

    number: str
    day: date


class DecidingBody(Aggregate):
    """A competition commission or council of one provider, with its dated membership."""

    is_cached = True

    class DecidingBodyFormed(Aggregate.Created):
        body: UUID
        kind: str
        provider: str

    class PersonAppointed(Aggregate.Event):
        account: UUID
        seat: DecidingBodySeat
        since: date
        name: Personal | None

    class MemberWithoutAccountAppointed(Aggregate.Event):
        """A person without an account got a seat. `member` is an id generated for them, and `number` is their IIN, if
        given.
        """

        member: UUID
        seat: DecidingBodySeat
        since: date
        name: Personal
        number: Personal | None

    class MemberNumberAdded(Aggregate.Event):
        member: UUID
        number: Personal

    class PersonRemovedFromSeat(Aggregate.Event):
        account: UUID
        seat: DecidingBodySeat
        until: date

    class SittingDateSet(Aggregate.Event):
        """A sitting was added to the commission's or council's calendar with its number for the year, or moved to
        another day.
        """

        sitting: UUID
        number: str
        day: date

    @staticmethod
    def create_id(body: UUID) -> str:
        return f"body:{body}"

    @event(DecidingBodyFormed)
    def __init__(self, body: UUID, kind: str, provider: str) -> None:
        self.body, self.kind, self.provider = body, kind, provider
        self.tenures: list[CommissionMembershipPeriod] = []
        self.names: dict[UUID, Personal] = {}
        self.without_account: dict[UUID, Personal | None] = {}  # each such member's IIN
        self.sittings: dict[UUID, SittingCalendarEntry] = {}

    # -- rules

    def appoint_to_seat(self, account: UUID, seat: DecidingBodySeat, since: date, name: Personal | None = None) -> None:
        """Appoint the account to a position in the commission or council, from the day `since`.

        There is only one chair, one deputy and one secretary at a time. Raises CommissionSeatAlreadyTaken, or
        PersonAlreadyAppointed if the account holds the position from a different day.
        """
        if self._validate_appointment_and_check_if_new(account, seat, since):
            self._record_person_appointed(account, seat, since, name)

    def appoint_without_account(
        self, member: UUID, seat: DecidingBodySeat, since: date, name: Personal, number: Personal | None
    ) -> None:
        """Give a seat to a person who has no account. Raises PersonAlreadyAppointed or CommissionSeatAlreadyTaken.

        Repeating an appointment only stores the IIN (`number`), if none was given before.
        """
        if self._validate_appointment_and_check_if_new(member, seat, since):
            self._record_member_without_account_appointed(member, seat, since, name, number)
        elif number and not self.without_account[member]:
            self._record_member_number_added(member, number)

    def _validate_appointment_and_check_if_new(self, account: UUID, seat: DecidingBodySeat, since: date) -> bool:
        tenures = [t for t in self.tenures if t.seat == seat and t.is_seat_held_on_or_after(since)]
        if own_tenure := next((t for t in tenures if t.account == account), None):
            if own_tenure.since != since:
                raise PersonAlreadyAppointed(since=own_tenure.since)
            return False
        if seat is not DecidingBodySeat.MEMBER and tenures:
            raise CommissionSeatAlreadyTaken
        return True

    def remove_from_seat(self, account: UUID, seat: DecidingBodySeat, until: date) -> None:
        """Remove a person from a position in the commission or council. `until` is their first day without it.

        An end that is already set can be brought forward. Raises PersonDoesNotHoldPosition, AppointmentEndsEarlier or
        RemovalDateBeforeAppointment.
        """
        tenure = self.find_latest_tenure(account, seat)
        if tenure is None:
            raise PersonDoesNotHoldPosition
        if tenure.until is not None and tenure.until < until:
            raise AppointmentEndsEarlier(until=tenure.until)
        if until < tenure.since:
            raise RemovalDateBeforeAppointment(since=tenure.since)
        if tenure.until != until:
            self._record_person_removed_from_seat(account, seat, until)

    def require_matching_kind_and_provider(self, kind: str, provider: str) -> None:
        """Raise WrongDecidingBodyForApplication unless this commission or council is of the kind and service provider
        that the procedure requires.
        """
        if (kind, provider) != (self.kind, self.provider):
            raise WrongDecidingBodyForApplication

    def set_sitting_date(self, sitting: UUID, day: date) -> None:
        """Record the day of a sitting in the commission's or council's calendar.

        A new sitting gets the next number of that year.
        """
        entry = self.sittings.get(sitting)
        if entry is None:
            count_in_year = sum(other.number.endswith(f"/{day.year}") for other in self.sittings.values())
            self._record_sitting_date_set(sitting, f"{count_in_year + 1}/{day.year}", day)
        elif entry.day != day:
            self._record_sitting_date_set(sitting, entry.number, day)

    # -- reading

    def find_latest_tenure(self, account: UUID, seat: DecidingBodySeat) -> CommissionMembershipPeriod | None:
        return next((t for t in reversed(self.tenures) if (t.account, t.seat) == (account, seat)), None)

    def list_sittings_on_or_after(self, day: date) -> list[UUID]:
        return [sitting for sitting, entry in self.sittings.items() if entry.day >= day]

    def get_membership_on_day(self, day: date) -> DecidingBodyMembership:
        """Return the members, chair, deputy chair and secretary of the commission or council on that day."""
        tenures = [t for t in self.tenures if t.includes_day(day)]
        holder_by_seat = {t.seat: t.account for t in tenures if t.seat is not DecidingBodySeat.MEMBER}
        return DecidingBodyMembership(
            members=tuple(dict.fromkeys(t.account for t in tenures if t.seat in POSITIONS_WITH_VOTING_RIGHT)),
            chair=holder_by_seat.get(DecidingBodySeat.CHAIR),
            deputy=holder_by_seat.get(DecidingBodySeat.DEPUTY),
            secretary=holder_by_seat.get(DecidingBodySeat.SECRETARY),
        )

    def is_secretary(self, account: UUID, day: date) -> bool:
        """Return whether the account is the secretary of this commission or council on that day."""
        return self.get_membership_on_day(day).secretary == account

    def get_iins_of_members_without_account(self) -> dict[UUID, str]:
        """Return the IIN of each member who has no account, by member id. Members with an unknown IIN are left out."""
        return {member: number.text for member, number in self.without_account.items() if number and number.text}

    # -- state

    @event(MemberWithoutAccountAppointed)
    def _record_member_without_account_appointed(
        self, member: UUID, seat: DecidingBodySeat, since: date, name: Personal, number: Personal | None
    ) -> None:
        self.tenures.append(CommissionMembershipPeriod(account=member, seat=seat, since=since))
        self.names[member] = name
        self.without_account[member] = number or self.without_account.get(member)

    @event(MemberNumberAdded)
    def _record_member_number_added(self, member: UUID, number: Personal) -> None:
        self.without_account[member] = number

    @event(PersonAppointed)
    def _record_person_appointed(
        self, account: UUID, seat: DecidingBodySeat, since: date, name: Personal | None
    ) -> None:
        self.tenures.append(CommissionMembershipPeriod(account=account, seat=seat, since=since))
        if name is not None:
            self.names[account] = name

    @event(PersonRemovedFromSeat)
    def _record_person_removed_from_seat(self, account: UUID, seat: DecidingBodySeat, until: date) -> None:
        latest = self.find_latest_tenure(account, seat)
        self.tenures = [t.model_copy(update={"until": until}) if t is latest else t for t in self.tenures]

    @event(SittingDateSet)
    def _record_sitting_date_set(self, sitting: UUID, number: str, day: date) -> None:
        self.sittings[sitting] = SittingCalendarEntry(number, day)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "body.formed": DecidingBody.DecidingBodyFormed,
    "body.appointed": DecidingBody.PersonAppointed,
    "body.appointed-without-account": DecidingBody.MemberWithoutAccountAppointed,
    "body.member-number-added": DecidingBody.MemberNumberAdded,
    "body.relieved": DecidingBody.PersonRemovedFromSeat,
    "body.sitting-fixed": DecidingBody.SittingDateSet,
}
