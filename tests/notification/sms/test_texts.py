"""Which messages get an SMS, and what it may say."""

from datetime import date
from uuid import uuid4

import pytest

from services.notification.cabinet.messages import build_applicant_messages
from services.notification.sms.selection import is_excluded_from_sms, is_still_current
from services.notification.sms.texts import fill_sms_text, has_sms_text
from services.notification.tracking.notices import KIND_BY_TEMPLATE
from shared.contracts.commission import GrantStopped
from shared.contracts.conversation import MessagePosted
from shared.contracts.money import GrantResumed
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.contracts.takeover import Takeover
from shared.procedure.messages import load_built_in_messages, parse_placeholders
from tests.notification.case_of_today import PERSON, CaseOfToday, personal
from tests.support.law_today import local_time

TWO_SEGMENTS_BYTES = 2 * 134
TEXTS = {code: message.sms for code, message in load_built_in_messages().items() if message.sms}
AT = local_time("2026-04-01 10:00")


def list_sent_templates(story: CaseOfToday) -> list[str]:
    case = story.case
    messages = [message for message in build_applicant_messages(case) if has_sms_text(message["template"])]
    return [one["template"] for one in messages if not is_excluded_from_sms(case, one) and is_still_current(case, one)]


@pytest.mark.parametrize("template", TEXTS)
def test_longest_sms_fits_two_segments(template: str) -> None:
    for text in TEXTS[template].text_by_language.values():
        filled = fill_sms_text(text, "ABCDEF/2026/000001", AT, AT.date(), "+" + "7" * 15)
        assert len(filled.encode("utf-16-be")) <= TWO_SEGMENTS_BYTES, filled


@pytest.mark.parametrize("template", TEXTS)
def test_sms_has_only_the_number_one_day_and_the_phone(template: str) -> None:
    has_deadline = {"due:instant", "until:instant"} & set(load_built_in_messages()[template].values)
    days = ["since"] if template == "benefit-ends" else ["due"] if has_deadline else []
    for text in TEXTS[template].text_by_language.values():
        assert parse_placeholders(text) == ["number", *days, "phone"]


def test_grant_reads_like_a_refusal() -> None:
    assert len({TEXTS[code] for code in TEXTS if code.endswith(("-granted", "-refused", "-stopped", "-revoked"))}) == 1


def test_every_request_has_a_text() -> None:
    requests = [template for template, kind in KIND_BY_TEMPLATE.items() if kind != "debt"]
    assert [template for template in (*requests, "message-posted") if not has_sms_text(template)] == []


@pytest.mark.parametrize("with_expert", [True, False])
def test_only_an_experts_message_gets_an_sms(with_expert: bool) -> None:
    story = CaseOfToday()
    story.add(MessagePosted(happened_at=AT, sender="office", text=personal("?"), with_expert=with_expert), "intake")
    assert is_excluded_from_sms(story.case, build_applicant_messages(story.case)[-1]) is not with_expert


@pytest.mark.parametrize(("is_death", "sent"), [(True, []), (False, ["cash-chosen", "grant-stopped"])])
def test_stop_is_told_only_to_the_living_while_it_stands(is_death: bool, sent: list[str]) -> None:
    story = CaseOfToday().bring_to_decision().grant()
    gives = story.case.procedure.gives
    assert gives
    ground = next(stop.code for stop in gives.stops if stop.for_good == is_death)
    cash = PaymentDetails(cash=True)
    story.add(PaymentDetailsChanged(happened_at=local_time("2026-04-01 09:00"), payment=cash, by=PERSON))
    story.add(GrantStopped(happened_at=AT, ground=ground, since=date(2026, 4, 1), owed="0.00"))
    assert list_sent_templates(story) == sent
    story.add(GrantResumed.model_construct(happened_at=AT))
    assert list_sent_templates(story) == ["cash-chosen"]


@pytest.mark.parametrize(("sent_at", "is_excluded"), [("2026-04-01 10:05", True), ("2026-05-01 10:00", False)])
def test_import_causes_no_sms(sent_at: str, is_excluded: bool) -> None:
    story = CaseOfToday()
    takeover = Takeover(source=uuid4(), digest="0" * 64, row=1, by=PERSON, at=AT, passed={}, passed_at=AT)
    story.registered = story.registered.model_copy(update={"takeover": takeover})
    reminder = {"id": str(uuid4()), "template": "benefit-ends", "at": local_time(sent_at).isoformat()}
    assert is_excluded_from_sms(story.case, reminder) is is_excluded


@pytest.mark.parametrize(
    "template", ["payment-made", "payment-in-cash", "payment-recorded", "payment-confirmed", "grant-paid"]
)
def test_monthly_payment_has_no_sms(template):
    """The read model of SMS keeps its rows for a steady payment."""
    assert template in load_built_in_messages()
    assert not has_sms_text(template)
