"""The membership and calendar of a deciding body over time."""

from datetime import date
from uuid import UUID

import pytest

from services.commission.body.domain import DecidingBody, DecidingBodySeat
from services.commission.body.refusals import (
    AppointmentEndsEarlier,
    CommissionSeatAlreadyTaken,
    PersonAlreadyAppointed,
    PersonDoesNotHoldPosition,
    RemovalDateBeforeAppointment,
    WrongDecidingBodyForApplication,
)

ASEL, BOLAT, CHINGIZ, DANA = (UUID(int=n) for n in range(1, 5))
MARCH_1 = date(2019, 3, 1)
MARCH_15 = date(2019, 3, 15)
APRIL_1 = date(2019, 4, 1)


@pytest.fixture
def body() -> DecidingBody:
    return DecidingBody(UUID(int=9), "competition-commission", "karaganda-region")


class TestNewBody:
    def test_new_body_has_no_members(self, body: DecidingBody) -> None:
        assert body.get_membership_on_day(MARCH_1).members == ()

    def test_body_stream_is_named_by_its_id(self, body: DecidingBody) -> None:
        assert body.id == f"body:{UUID(int=9)}"

    def test_body_decides_only_for_its_own_kind_and_provider(self, body: DecidingBody) -> None:
        body.require_matching_kind_and_provider("competition-commission", "karaganda-region")
        with pytest.raises(WrongDecidingBodyForApplication):
            body.require_matching_kind_and_provider("regional-coordination-council", "karaganda-region")
        with pytest.raises(WrongDecidingBodyForApplication):
            body.require_matching_kind_and_provider("competition-commission", "shymkent-city")


def test_appointment_with_a_mistyped_year_can_be_cancelled_and_redone(body: DecidingBody) -> None:
    body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, date(2091, 3, 1))
    body.remove_from_seat(ASEL, DecidingBodySeat.CHAIR, date(2091, 3, 1))
    body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_1)
    assert body.get_membership_on_day(MARCH_15).chair == ASEL


class TestBodyCalendar:
    FIRST, SECOND, THIRD = (UUID(int=n) for n in range(21, 24))

    def test_sittings_are_numbered_within_the_year(self, body: DecidingBody) -> None:
        body.set_sitting_date(self.FIRST, date(2019, 12, 20))
        body.set_sitting_date(self.SECOND, date(2019, 12, 27))
        body.set_sitting_date(self.THIRD, date(2020, 1, 10))
        assert [entry.number for entry in body.sittings.values()] == ["1/2019", "2/2019", "1/2020"]

    def test_postponed_sitting_keeps_its_number(self, body: DecidingBody) -> None:
        body.set_sitting_date(self.FIRST, date(2019, 12, 30))
        body.set_sitting_date(self.FIRST, date(2020, 1, 10))
        body.set_sitting_date(self.SECOND, date(2020, 1, 17))
        assert [entry.number for entry in body.sittings.values()] == ["1/2019", "1/2020"]

    def test_setting_the_same_sitting_date_again_changes_nothing(self, body: DecidingBody) -> None:
        body.set_sitting_date(self.FIRST, MARCH_1)
        body.collect_events()
        body.set_sitting_date(self.FIRST, MARCH_1)
        assert not body.collect_events()

    def test_calendar_lists_upcoming_sittings(self, body: DecidingBody) -> None:
        body.set_sitting_date(self.FIRST, MARCH_1)
        body.set_sitting_date(self.SECOND, MARCH_15)
        assert body.list_sittings_on_or_after(MARCH_15) == [self.SECOND]


class TestAppointments:
    @pytest.fixture(autouse=True)
    def appoint_members(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_1)
        body.appoint_to_seat(BOLAT, DecidingBodySeat.DEPUTY, MARCH_1)
        body.appoint_to_seat(CHINGIZ, DecidingBodySeat.MEMBER, MARCH_15)
        body.appoint_to_seat(DANA, DecidingBodySeat.SECRETARY, MARCH_1)

    def test_chair_and_deputy_are_members_that_vote(self, body: DecidingBody) -> None:
        assert body.get_membership_on_day(MARCH_1).members == (ASEL, BOLAT)

    def test_a_member_sits_from_the_day_of_the_appointment(self, body: DecidingBody) -> None:
        assert CHINGIZ not in body.get_membership_on_day(date(2019, 3, 14)).members
        assert CHINGIZ in body.get_membership_on_day(MARCH_15).members

    def test_composition_names_chair_deputy_and_secretary(self, body: DecidingBody) -> None:
        composition = body.get_membership_on_day(MARCH_15)
        assert (composition.chair, composition.deputy, composition.secretary) == (ASEL, BOLAT, DANA)

    def test_the_secretary_does_not_vote(self, body: DecidingBody) -> None:
        assert DANA not in body.get_membership_on_day(MARCH_15).members

    def test_the_secretary_votes_when_appointed_member_too(self, body: DecidingBody) -> None:
        body.appoint_to_seat(DANA, DecidingBodySeat.MEMBER, MARCH_1)
        assert DANA in body.get_membership_on_day(MARCH_1).members

    def test_a_second_chair_is_refused(self, body: DecidingBody) -> None:
        with pytest.raises(CommissionSeatAlreadyTaken):
            body.appoint_to_seat(CHINGIZ, DecidingBodySeat.CHAIR, APRIL_1)

    def test_the_same_appointment_again_changes_nothing(self, body: DecidingBody) -> None:
        body.collect_events()
        body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_1)
        assert not body.collect_events()

    def test_a_chair_who_is_also_appointed_member_has_one_vote(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_1)
        assert body.get_membership_on_day(MARCH_1).members.count(ASEL) == 1


class TestRelievedMember:
    @pytest.fixture(autouse=True)
    def relieve_chair(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_1)
        body.remove_from_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_15)

    def test_seat_is_held_until_the_day_before_the_relief(self, body: DecidingBody) -> None:
        assert body.get_membership_on_day(date(2019, 3, 14)).chair == ASEL
        assert body.get_membership_on_day(MARCH_15).chair is None

    def test_successor_can_be_appointed_to_a_vacated_seat(self, body: DecidingBody) -> None:
        body.appoint_to_seat(BOLAT, DecidingBodySeat.CHAIR, MARCH_15)
        assert body.get_membership_on_day(MARCH_15).chair == BOLAT

    def test_the_same_relief_again_changes_nothing(self, body: DecidingBody) -> None:
        body.collect_events()
        body.remove_from_seat(ASEL, DecidingBodySeat.CHAIR, MARCH_15)
        assert not body.collect_events()

    def test_end_can_be_brought_forward(self, body: DecidingBody) -> None:
        body.remove_from_seat(ASEL, DecidingBodySeat.CHAIR, date(2019, 3, 10))
        assert [body.get_membership_on_day(date(2019, 3, day)).chair for day in (9, 10)] == [ASEL, None]

    def test_end_cannot_be_put_off(self, body: DecidingBody) -> None:
        with pytest.raises(AppointmentEndsEarlier):
            body.remove_from_seat(ASEL, DecidingBodySeat.CHAIR, APRIL_1)

    def test_person_without_the_seat_cannot_be_relieved(self, body: DecidingBody) -> None:
        with pytest.raises(PersonDoesNotHoldPosition):
            body.remove_from_seat(BOLAT, DecidingBodySeat.CHAIR, MARCH_15)

    def test_relieved_chair_can_be_appointed_again(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.CHAIR, APRIL_1)
        assert body.get_membership_on_day(date(2019, 3, 20)).chair is None
        assert body.get_membership_on_day(APRIL_1).chair == ASEL

    def test_a_seat_cannot_end_before_it_began(self, body: DecidingBody) -> None:
        body.appoint_to_seat(CHINGIZ, DecidingBodySeat.MEMBER, MARCH_15)
        with pytest.raises(RemovalDateBeforeAppointment):
            body.remove_from_seat(CHINGIZ, DecidingBodySeat.MEMBER, MARCH_1)


class TestRepeatedAppointment:
    def test_the_same_appointment_again_changes_nothing(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_15)
        body.collect_events()
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_15)
        assert not body.collect_events()

    @pytest.mark.parametrize("since", [MARCH_1, APRIL_1])
    def test_reappointment_from_another_day_is_refused_with_the_existing_day(
        self, body: DecidingBody, since: date
    ) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_15)
        with pytest.raises(PersonAlreadyAppointed) as refused:
            body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, since)
        assert refused.value.params["since"] == MARCH_15

    def test_relieved_member_can_be_appointed_again(self, body: DecidingBody) -> None:
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_1)
        body.remove_from_seat(ASEL, DecidingBodySeat.MEMBER, MARCH_15)
        body.appoint_to_seat(ASEL, DecidingBodySeat.MEMBER, APRIL_1)
        assert body.get_membership_on_day(APRIL_1).members == (ASEL,)
