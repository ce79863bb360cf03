"""Failed logins are limited by account and by source, and nobody else's failures lock an official out."""

import asyncio
from typing import Any

import pytest

from services.intake.identity.account import attempt_limiter, login
from tests.intake.intake_client import IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.support.login_attempts import PASSWORD, Official, get_outcome, new_address, new_iin, post_from

pytestmark = pytest.mark.usefixtures("password_only_logins")


@pytest.fixture(autouse=True)
def skip_hashing(monkeypatch: pytest.MonkeyPatch) -> None:
    """These tests send hundreds of passwords, and hashing them would take most of the time."""

    async def verify_password(password_hash: str | None, password: str) -> bool:
        return password_hash is not None and password == PASSWORD

    monkeypatch.setattr(login, "verify_password", verify_password)


async def guess(official: Official, address: str, times: int) -> list[str]:
    return [get_outcome(await official.log_in(address, password="a wrong guess")) for _ in range(times)]


async def spray(counter: IntakeClient, address: str, path: str, **body: Any) -> list[str]:
    return [get_outcome(await post_from(counter.client, address, path, number=new_iin(), **body)) for _ in range(40)]


async def let_minutes_pass(counter: IntakeClient, minutes: int) -> None:
    await counter.node.store.pool.execute(
        """with gone as (delete from failed_attempts returning *) insert into failed_attempts(client, target, source, at)
        select client, target, source, at - $1 * interval '1 minute' from gone""",
        minutes,
    )


async def test_one_password_on_forty_numbers_is_slowed_but_the_office_still_logs_in(counter: IntakeClient) -> None:
    colleague = await Official.create(counter)
    await colleague.log_in()
    outcomes = await spray(counter, colleague.address, "/sessions", password="Summer2026!")
    assert outcomes == ["login-failed"] * 30 + ["too-many-requests"] * 10
    assert get_outcome(await colleague.log_in()) == "ok"


async def test_one_time_codes_are_limited_by_source(counter: IntakeClient) -> None:
    outcomes = await spray(counter, new_address(), "/accounts/passwords", code="AAAAA", password=PASSWORD)
    assert outcomes == ["password-code-not-accepted"] * 30 + ["too-many-requests"] * 10


async def test_stranger_blocks_only_their_own_address(counter: IntakeClient) -> None:
    head = await Official.create(counter)
    stranger = head.address
    assert await guess(head, stranger, 11) == ["login-failed"] * 10 + ["too-many-requests"]
    assert get_outcome(await head.log_in(stranger.replace("::1", "::2"))) == "too-many-requests"
    assert await head.list_security_entries() == [("login-failed", "password")] * 10 + [("locked-out", "password")]
    await let_minutes_pass(counter, 5)
    assert await guess(head, stranger, 11) == ["login-failed"] * 10 + ["too-many-requests"]
    await let_minutes_pass(counter, 5)
    refused = await head.log_in(stranger)
    assert 45 * 60 < int(refused.headers["Retry-After"]) <= 50 * 60
    assert get_outcome(await head.log_in(new_address())) == "ok"


async def test_colleague_at_the_same_address_cannot_block_a_known_device(counter: IntakeClient) -> None:
    head, clerk = await Official.create(counter), await Official.create(counter, "chancellery")
    clerks_device = (await clerk.log_in(head.address)).json()["device"]
    shared_device = (await head.log_in(device=clerks_device)).json()["device"]
    await guess(head, head.address, 10)
    assert get_outcome(await head.log_in(device=clerks_device)) == "too-many-requests"
    assert get_outcome(await head.log_in(device=shared_device)) == "ok"


async def test_distributed_guess_is_bounded_but_the_holder_still_logs_in(
    counter: IntakeClient, visitor: OnlineApplicant
) -> None:
    head = await Official.create(counter)
    device = (await head.log_in()).json()["device"]
    batches = await asyncio.gather(*(guess(head, new_address(), 9) for _ in range(12)))
    assert [outcome for batch in batches for outcome in batch].count("login-failed") == 100
    assert get_outcome(await head.log_in(new_address())) == "too-many-requests"
    assert get_outcome(await head.log_in()) == "ok"
    assert get_outcome(await head.log_in(new_address(), device=device)) == "ok"
    assert get_outcome(await visitor.log_in(head.number)) == "ok"


async def test_typing_errors_are_cancelled_by_a_login(counter: IntakeClient) -> None:
    head = await Official.create(counter)
    for _ in range(3):
        assert await guess(head, head.address, 9) == ["login-failed"] * 9
        assert get_outcome(await head.log_in()) == "ok"


async def test_stored_failures_are_bounded(counter: IntakeClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(attempt_limiter, "MAX_STORED_LOGIN_FAILURES", 3)
    await guess(await Official.create(counter), new_address(), 5)
    assert await counter.node.store.pool.fetchval("select count(*) from failed_attempts") == 3


@pytest.mark.usefixtures("visitor")
async def test_refused_certificates_are_recorded_without_flooding_the_log(counter: IntakeClient) -> None:
    head = await Official.create(counter)
    for _ in range(12):
        refused = await head.post("/sessions/certificate", number=head.number, text="{}", signature="AAAA")
        assert get_outcome(refused) == "challenge-over"
    assert await head.list_security_entries() == [("login-failed", "certificate")] * 10
