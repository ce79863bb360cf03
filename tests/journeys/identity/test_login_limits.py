"""Failed logins are limited by account and by source, and nobody else's failures lock an official out."""

import asyncio
from typing import Any

import pytest

from reglament.demo.login import log_in_with_certificate
from services.intake.identity.account import attempt_limiter, login
from tests.journeys.installation import Installation
from tests.journeys.login_attempts import PASSWORD, Official, get_outcome, new_address, post_from


@pytest.fixture(autouse=True)
def skip_hashing(monkeypatch: pytest.MonkeyPatch) -> None:
    """These tests send hundreds of passwords, and hashing them would take most of the time."""

    async def verify_password(password_hash: str | None, password: str) -> bool:
        return password_hash is not None and password == PASSWORD

    monkeypatch.setattr(login, "verify_password", verify_password)


async def guess(official: Official, address: str, times: int) -> list[str]:
    return [get_outcome(await official.log_in(address, password="a wrong guess")) for _ in range(times)]


async def spray(installation: Installation, address: str, path: str, **body: Any) -> list[str]:
    return [
        get_outcome(await post_from(installation, address, path, number=installation.new_iin(), **body))
        for _ in range(40)
    ]


async def let_minutes_pass(installation: Installation, minutes: int) -> None:
    await installation.system.nodes["intake"].store.pool.execute(
        """with gone as (delete from failed_attempts returning *) insert into failed_attempts(client, target, source, at)
        select client, target, source, at - $1 * interval '1 minute' from gone""",
        minutes,
    )


async def test_one_password_on_forty_numbers_is_slowed_but_the_office_still_logs_in(installation: Installation) -> None:
    colleague = await Official.create(installation)
    await colleague.log_in()
    outcomes = await spray(installation, colleague.address, "/sessions", password="Summer2026!")
    assert outcomes == ["login-failed"] * 30 + ["too-many-requests"] * 10
    assert get_outcome(await colleague.log_in()) == "ok"


async def test_one_time_codes_are_limited_by_source(installation: Installation) -> None:
    outcomes = await spray(installation, new_address(), "/accounts/passwords", code="AAAAA", password=PASSWORD)
    assert outcomes == ["password-code-not-accepted"] * 30 + ["too-many-requests"] * 10


async def test_stranger_blocks_only_their_own_address(installation: Installation) -> None:
    head = await Official.create(installation)
    stranger = head.address
    assert await guess(head, stranger, 11) == ["login-failed"] * 10 + ["too-many-requests"]
    assert get_outcome(await head.log_in(stranger.replace("::1", "::2"))) == "too-many-requests"
    assert await head.list_security_entries() == [("login-failed", "password")] * 10 + [("locked-out", "password")]
    await let_minutes_pass(installation, 5)
    assert await guess(head, stranger, 11) == ["login-failed"] * 10 + ["too-many-requests"]
    await let_minutes_pass(installation, 5)
    refused = await head.log_in(stranger)
    assert 45 * 60 < int(refused.headers["Retry-After"]) <= 50 * 60
    assert get_outcome(await head.log_in(new_address())) == "ok"


async def test_colleague_at_the_same_address_cannot_block_a_known_device(installation: Installation) -> None:
    head, clerk = await Official.create(installation), await Official.create(installation, "chancellery")
    clerks_device = (await clerk.log_in(head.address)).json()["device"]
    shared_device = (await head.log_in(device=clerks_device)).json()["device"]
    await guess(head, head.address, 10)
    assert get_outcome(await head.log_in(device=clerks_device)) == "too-many-requests"
    assert get_outcome(await head.log_in(device=shared_device)) == "ok"


async def test_distributed_guess_is_bounded_but_the_holder_still_logs_in(installation: Installation) -> None:
    head = await Official.create(installation)
    device = (await head.log_in()).json()["device"]
    batches = await asyncio.gather(*(guess(head, new_address(), 9) for _ in range(12)))
    assert [outcome for batch in batches for outcome in batch].count("login-failed") == 100
    assert get_outcome(await head.log_in(new_address())) == "too-many-requests"
    assert get_outcome(await head.log_in()) == "ok"
    assert get_outcome(await head.log_in(new_address(), device=device)) == "ok"
    assert (await log_in_with_certificate(installation.http, head.number)).token


async def test_typing_errors_are_cancelled_by_a_login(installation: Installation) -> None:
    head = await Official.create(installation)
    for _ in range(3):
        assert await guess(head, head.address, 9) == ["login-failed"] * 9
        assert get_outcome(await head.log_in()) == "ok"


async def test_stored_failures_are_bounded(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(attempt_limiter, "MAX_STORED_LOGIN_FAILURES", 3)
    await guess(await Official.create(installation), new_address(), 5)
    assert await installation.system.nodes["intake"].store.pool.fetchval("select count(*) from failed_attempts") == 3


async def test_refused_certificates_are_recorded_without_flooding_the_log(installation: Installation) -> None:
    head = await Official.create(installation)
    for _ in range(12):
        refused = await head.post("/sessions/certificate", number=head.number, text="{}", signature="AAAA")
        assert get_outcome(refused) == "challenge-over"
    assert await head.list_security_entries() == [("login-failed", "certificate")] * 10
