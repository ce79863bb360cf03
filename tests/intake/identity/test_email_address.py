"""Tests that the email field accepts exactly one address."""

import re

import pytest
from pydantic import TypeAdapter, ValidationError

from services.intake.identity.account.commands import Email, SetContactDetails

EMAIL_ADAPTER = TypeAdapter[str](Email)


@pytest.mark.parametrize("address", ["askar@example.kz", "o'neil+grant@mail.example.kz", "әсел@пошта.қаз"])
def test_ordinary_email_addresses_are_accepted(address: str) -> None:
    assert EMAIL_ADAPTER.validate_python(address) == address


@pytest.mark.parametrize(
    "address",
    ["victim,foo@b.kz", "a;b@c.kz", "A <a@b.kz>", '"a b"@c.kz', "a..b@c.kz", "a@b", "a@b..kz", "a@b.kz\nBcc: c@d.kz"],
)
def test_malformed_or_multi_recipient_email_is_refused(address: str) -> None:
    with pytest.raises(ValidationError):
        EMAIL_ADAPTER.validate_python(address)


def test_published_email_pattern_works_in_ascii_only_regex_engines() -> None:
    """The regex word class matches only Latin letters in JavaScript and JSON Schema, but all letters in Python."""
    pattern = SetContactDetails.model_json_schema()["properties"]["email"]["pattern"]
    assert re.search(pattern, "әсел@пошта.қаз", re.ASCII)
    assert not re.search(pattern, "aliya@example .kz", re.ASCII)
