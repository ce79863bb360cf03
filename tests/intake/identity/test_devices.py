"""Tests of the device and browser names shown in a user's list of sessions."""

import pytest

from services.intake.identity.account.devices import DEVICE_BY_USER_AGENT_PATTERN, parse_user_agent
from shared.texts.texts import load_display_names

WEBKIT = "AppleWebKit/605.1.15 (KHTML, like Gecko)"
CHROME = "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0"


@pytest.mark.parametrize(
    ("header", "expected"),
    [
        (
            f"Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) {WEBKIT} Version/17.5 Safari/604.1",
            "iPhone, Safari",
        ),
        (f"Mozilla/5.0 (Linux; Android 10; K) {CHROME} Mobile Safari/537.36", "Телефон Android, Chrome"),
        (f"Mozilla/5.0 (Linux; Android 14; SM-X710) {CHROME} Safari/537.36", "Планшет Android, Chrome"),
        (
            f"Mozilla/5.0 (Windows NT 10.0; Win64; x64) {CHROME} Safari/537.36 Edg/131.0.0.0",
            "Компьютер с Windows, Edge",
        ),
        (f"Mozilla/5.0 (Windows NT 10.0) {CHROME} YaBrowser/24.12 Safari/537.36", "Компьютер с Windows, Yandex"),
        ("Mozilla/5.0 (X11; Linux x86_64; rv:133.0) Gecko/20100101 Firefox/133.0", "Компьютер с Linux, Firefox"),
        ("curl/8.5.0", "Неизвестное устройство"),
        ("", "Неизвестное устройство"),
    ],
)
def test_user_agent_is_described_as_device_and_browser(header: str, expected: str) -> None:
    assert parse_user_agent(header).describe_device("ru") == expected


def test_every_device_has_a_name() -> None:
    assert set(DEVICE_BY_USER_AGENT_PATTERN.values()) == set(load_display_names("devices"))
