"""One counter alone changes neither the password nor the name of an account that is in use at another provider."""

from typing import Any

import pytest
from httpx import Response

from reglament.client.client import Client
from shared.identity.roles import Role
from tests.intake.identity.logins import NEW_PASSWORD, PASSWORD, log_in
from tests.intake.intake_client import IIN, MONDAY, PREFIX, IntakeClient, applicant_body
from tests.support.login_attempts import new_address, post_from
from tests.support.stores import FixedClock


async def enter_code(counter: IntakeClient, receipt: dict[str, Any], password: str, address: str = "") -> Response:
    claim = {"number": IIN, "application": receipt["number"], "code": receipt["code"], "password": password}
    return await post_from(counter.client, address or new_address(), "/accounts/claims", **claim)


@pytest.fixture
async def path(counter: IntakeClient, hardship_body: dict[str, Any]) -> str:
    """The path of Karaganda's case of a person who has opened the cabinet with Sozak's receipt."""
    first = await counter.post("/applications", hardship_body | {"counter": "provider"}, provider="sozak-social")
    receipt = await counter.get(
        f"/applications/{first.raise_for_status().json()['id']}/receipt", provider="sozak-social"
    )
    (await enter_code(counter, receipt.json(), PASSWORD)).raise_for_status()
    counter.node.clock = FixedClock(MONDAY)
    return f"/applications/{await counter.register_application(applicant=applicant_body(name='Typed Name'))}"


async def give_code(counter: IntakeClient, path: str) -> None:
    (await counter.post(f"{path}/password-code", {"identity_seen": True})).raise_for_status()


async def run_heads_command(counter: IntakeClient, path: str, name: str) -> None:
    [command] = [c for c in (await counter.get(f"{path}/commands", Role.HEAD)).json() if c["name"] == name]
    response = await counter.post(command["href"].removeprefix(PREFIX), {"request": command["item"]}, Role.HEAD)
    response.raise_for_status()


@pytest.mark.parametrize("is_original_code", [True, False])
async def test_clerk_cannot_use_a_code_to_guess_the_password(
    counter: IntakeClient, path: str, is_original_code: bool
) -> None:
    if not is_original_code:
        await give_code(counter, path)
    receipt, address = (await counter.get(f"{path}/receipt")).json(), new_address()
    answers = [await enter_code(counter, receipt, password, address) for password in (*[NEW_PASSWORD] * 10, PASSWORD)]
    assert [answer.status_code for answer in answers] == [409] * 10 + [429]
    account = (await counter.get(path)).json()["applicant"]["account"]
    logged = await counter.node.store.pool.fetch("select kind from security_log where subject = $1", account)
    assert "locked-out" in [row["kind"] for row in logged]


async def test_declined_code_is_useless(counter: IntakeClient, path: str) -> None:
    await give_code(counter, path)
    receipt = (await counter.get(f"{path}/receipt")).json()
    await run_heads_command(counter, path, "decline-counter-request")
    assert (await enter_code(counter, receipt, PASSWORD)).json()["code"] == "code-not-accepted"


async def test_corrected_name_reaches_the_account_once_a_second_official_confirms(
    counter: IntakeClient, path: str
) -> None:
    holder = Client(counter.client, (await log_in(counter)).json()["token"])
    (await counter.post(f"{path}/corrections", {"reason": "married", "name": "Алия Бекова"})).raise_for_status()
    assert (await holder.get(f"{PREFIX}/accounts/me"))["name"] == applicant_body()["name"]
    await run_heads_command(counter, path, "confirm-account-name")
    assert (await holder.get(f"{PREFIX}/accounts/me"))["name"] == "Алия Бекова"
    notices = (await holder.get(f"{PREFIX}/accounts/me/security"))["notices"]
    assert [notice["change"] for notice in notices[:2]] == ["name-changed", "name-requested"]
