"""Tests of e-mail headers as a mail client decodes them."""

from email import message_from_bytes, policy
from uuid import uuid4

from hypothesis import given
from hypothesis import strategies as st

from services.notification.mail.smtp import compose_email
from services.notification.settings import MailSettings

SUBJECT_WORDS = [
    "Өтінішті",
    "кері",
    "қайтарып",
    "алу",
    "сұралды",
    "a",
    "№",
    "5",
    "«Үлгі»",
    "«Кәсіпкерлік»",
    "grant",
    "–",
]


@given(st.lists(st.sampled_from(SUBJECT_WORDS), min_size=1, max_size=30).map(" ".join))
def test_folded_subject_keeps_every_space(title: str) -> None:
    mail = compose_email(MailSettings(host="127.0.0.1"), uuid4(), "aliya@example.kz", title, "…", "kk").as_bytes()
    assert str(message_from_bytes(mail, policy=policy.default)["subject"]) == title
    assert max(map(len, mail.splitlines())) <= 78


def test_kazakh_domain_is_idna_encoded() -> None:
    mail = compose_email(MailSettings(host="127.0.0.1"), uuid4(), "aliya@пошта.қаз", "…", "…", "kk")
    assert mail["To"] == "aliya@xn--80a1acn3a.xn--80ao21a"
