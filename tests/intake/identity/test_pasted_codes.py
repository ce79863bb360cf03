"""Tests of second-factor codes as people paste them."""

import pytest

from services.intake.identity.account.strong_login.commands import LogInWithSecondFactor


@pytest.mark.parametrize("pasted", ["492\u00a0039", "492\u202f039", "\u202a492039\u202c", "\uff14\uff19\uff12039"])
def test_spaces_invisible_marks_and_other_digits_do_not_change_a_code(pasted: str) -> None:
    assert LogInWithSecondFactor(ticket="", code=pasted).code == "492039"
