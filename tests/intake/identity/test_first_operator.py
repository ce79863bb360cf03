"""Tests of creating a new installation's first operator with the code printed at startup, and of password strength."""

import asyncio
from uuid import uuid4

import pytest
from httpx import Response

from shared.identity.digests import derive_first_operator_setup_code
from shared.identity.guessable import is_password_guessable
from shared.identity.roles import AccountRoleGrant, Role
from tests.intake.intake_client import IIN, OTHER_IIN, PREFIX, SECRET, IntakeClient
from tests.support.login_attempts import log_in_first_time

PASSWORD = "a long enough password"
FIRST_OPERATOR_BODY = {
    "code": derive_first_operator_setup_code(SECRET),
    "number": IIN,
    "name": "Арман Тұрсынов",
    "password": PASSWORD,
}


async def become_operator(counter: IntakeClient, **overrides: str) -> Response:
    headers = {"Idempotency-Key": str(uuid4()), "Accept-Language": "ru"}
    return await counter.client.post(
        f"{PREFIX}/installation/operator", json=FIRST_OPERATOR_BODY | overrides, headers=headers
    )


async def get_installation_status(counter: IntakeClient) -> dict[str, bool]:
    status: dict[str, bool] = (await counter.client.get(f"{PREFIX}/installation")).json()
    return status


class TestFirstOperator:
    async def test_installation_code_creates_the_first_operator(self, counter: IntakeClient) -> None:
        assert await get_installation_status(counter) == {"operated": False, "staffed": False}
        assert (await become_operator(counter)).status_code == 201
        me = await (await log_in_first_time(counter.client, IIN, PASSWORD)).get(f"{PREFIX}/accounts/me")
        assert (me["name"], me["language"], [g["role"] for g in me["grants"]]) == ("Арман Тұрсынов", "ru", ["operator"])
        assert await get_installation_status(counter) == {"operated": True, "staffed": True}

    async def test_installation_code_ignores_case_and_separators_but_must_match(self, counter: IntakeClient) -> None:
        wrong = await become_operator(counter, code="AAAAA-AAAAA-AAA")
        assert (wrong.status_code, wrong.json()["errors"][0]["pointer"]) == (422, "/code")
        assert (
            await become_operator(counter, code=FIRST_OPERATOR_BODY["code"].lower().replace("-", " "))
        ).status_code == 201

    async def test_concurrent_requests_create_only_one_first_operator(self, counter: IntakeClient) -> None:
        both = await asyncio.gather(become_operator(counter), become_operator(counter, number=OTHER_IIN))
        assert sorted(response.status_code for response in both) == [201, 409]

    async def test_existing_user_must_give_their_password_to_become_first_operator(self, counter: IntakeClient) -> None:
        clerk = await counter.create_official(IIN, AccountRoleGrant(role=Role.CHANCELLERY, provider="karaganda-region"))
        body = {"password": "the password of the clerk"}
        await counter.post(f"/accounts/{clerk}/password", body, Role.OPERATOR, provider=None)
        assert await get_installation_status(counter) == {"operated": False, "staffed": True}
        assert (await become_operator(counter)).json()["errors"][0]["pointer"] == "/password"
        assert (await become_operator(counter, **body)).status_code == 201


class TestPasswordStrength:
    @pytest.mark.parametrize(
        "password",
        [
            IIN,
            "+7 701 555 01 23",
            "aaaaaaaaaa",
            "Qwerty123456",
            "йцукенгшщз",
            "1q2w3e4r5t",
            "Password2026!",
            "lollollollol",
        ],
    )
    def test_common_passwords_are_guessable(self, password: str) -> None:
        assert is_password_guessable(password)

    @pytest.mark.parametrize("password", [PASSWORD, "жусан иісі 77", "x7#Kp2mQv9", "қысқа емес құпиясөз"])
    def test_passphrases_and_random_passwords_are_not_guessable(self, password: str) -> None:
        assert not is_password_guessable(password)

    async def test_guessable_password_is_refused_and_the_code_stays_valid(self, counter: IntakeClient) -> None:
        [wrong] = (await become_operator(counter, password="1234567890")).json()["errors"]
        assert (wrong["pointer"], wrong["code"]) == ("/password", "password-guessable")
        assert (await become_operator(counter)).status_code == 201
