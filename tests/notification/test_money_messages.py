"""What the messages and the letter about payments, stops and demands say."""

from datetime import date
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.cabinet.payment_messages import claims_money
from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.stop_letter import build_stop_letter, find_message_about_standing_stop
from services.notification.delivery.projections import build_undelivered_rows
from shared.contracts.commission import GrantStopped, PaymentMade
from shared.contracts.money import GrantResumed
from tests.notification.case_of_today import CaseOfToday
from tests.support.law_today import local_time

AT = local_time("2026-03-11 10:00")


def stop_for_a_move(owed: str = "0") -> CaseOfToday:
    story = CaseOfToday().bring_to_decision().grant()
    days = {"since": date(2026, 4, 1), "arose": date(2026, 3, 9)}
    story.add(GrantStopped(happened_at=AT, ground="moved-away", owed=owed, explains_complaint=True, **days))
    return story


def test_letter_of_a_stop_can_be_contested() -> None:
    case = stop_for_a_move().case
    message = find_message_about_standing_stop(case)
    assert message
    values = build_stop_letter(case, message, "Асель Нурова", specimen=False).values
    assert "День, когда оно возникло: 9 марта 2026" in values["text"]["ru"]
    assert case.edition.act.number in values["legal_basis"]["ru"]
    assert values["signers"][0]["name"] == "Асель Нурова"
    assert "how" in values["remedies"]


def test_undone_stop_has_no_letter() -> None:
    story = stop_for_a_move()
    story.add(GrantResumed.model_construct(happened_at=AT))
    assert find_message_about_standing_stop(story.case) is None


@pytest.mark.parametrize(("owed", "is_task"), [("0", False), ("100.00", True)])
def test_old_letter_of_a_stop_is_to_hand_over_if_a_debt_waits_for_it(owed: str, is_task: bool) -> None:
    story = stop_for_a_move(owed)
    rows = [SimpleNamespace(id=event.id, at=event.at) for event in story.case.events.values()]
    context = Mock(get_case=lambda *_: story.case)
    [row] = [row for row in build_undelivered_rows("", rows, context) if row["item"]["kind"] == "stop"]
    assert (row["recorded_at"] == "infinity") is is_task


def test_payment_names_its_month() -> None:
    story = CaseOfToday().bring_to_decision().grant()
    story.add(PaymentMade(happened_at=AT, months=(date(2026, 3, 1),), sum="100.00"))
    message = next(one for one in build_applicant_messages(story.case) if one["event"] == PaymentMade.name())
    assert "Это выплата за март 2026." in LocalisedValueRenderer("ru", story.case.calendar.zone).render(message)["text"]


@pytest.mark.parametrize(("params", "is_claim"), [({"sum": "100"}, True), ({"since": "2026-04-01"}, False)])
def test_demand_that_only_stops_a_benefit_names_no_account(params: dict[str, str], is_claim: bool) -> None:
    assert claims_money({"template": "repayment-demanded", "params": params}) is is_claim
