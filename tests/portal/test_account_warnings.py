"""Which codes an account's holder is warned about."""

import pytest

from services.portal.identity.warnings import select_account_warnings


@pytest.mark.parametrize(
    ("history", "by_password", "warned_days"),
    [
        (["code-issued", "password-set"], True, []),
        (["code-issued", "password-set"], False, [1]),
        (["code-issued", "code-issued", "counter-password-set"], True, [1]),
        (["code-issued", "counter-password-set", "code-issued"], True, [3]),
        (["code-issued", "password-set", "code-issued", "password-set"], True, [3, 1]),
    ],
)
def test_only_the_code_of_the_one_password_in_use_is_no_warning(
    history: list[str], by_password: bool, warned_days: list[int]
) -> None:
    notices = [
        {"change": change, "at": f"2026-04-0{day}T10:00:00Z", "official": "Сәуле" if change == "code-issued" else None}
        for day, change in enumerate(history, 1)
    ]
    notices = [notice | {"office": None} for notice in notices]
    warnings = select_account_warnings({"notices": notices[::-1], "by_password": by_password}, "2026-04-09T10:00:00Z")
    assert [int(notice["at"][8:10]) for notice in warnings] == warned_days


@pytest.mark.parametrize(("change", "is_warned"), [("counter-password-set", False), ("password-set", True)])
def test_clerks_code_that_set_no_password_is_a_warning(change: str, is_warned: bool) -> None:
    code = {"change": "code-issued", "official": "Сәуле", "office": "Abai"}
    notices = [{"change": change, "official": None, "office": None}, code]
    assert (code in select_account_warnings({"notices": notices, "by_password": True}, None)) == is_warned
