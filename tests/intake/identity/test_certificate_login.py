"""Tests of login by certificate: signing intake's challenge logs the user in as the certificate's holder."""

import json
from datetime import datetime, timedelta

import pytest

from services.intake.identity.account import certificate_login
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import EMPTY_TRUST_CONFIG
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller
from tests.intake.identity.logins import EXECUTOR_GRANT, log_in
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, PREFIX, PROVIDER, IntakeClient
from tests.intake.online_applicant import OnlineApplicant


async def get_account_name(counter: IntakeClient, caller: Caller) -> str:
    response = await counter.get("/accounts/me", Role.APPLICANT, provider=None, account=caller.account)
    return str(response.json()["name"])


class TestFirstCertificateLogin:
    async def test_first_login_opens_a_cabinet_with_the_certificates_name(self, visitor: OnlineApplicant) -> None:
        caller = await visitor.log_in_as_caller(IIN)
        assert caller.grants == (AccountRoleGrant(role=Role.APPLICANT),)
        assert await get_account_name(visitor.counter, caller) == "Алия Серікқызы"

    async def test_second_certificate_login_reuses_the_account(self, visitor: OnlineApplicant) -> None:
        assert (await visitor.log_in_as_caller(IIN)).account == (await visitor.log_in_as_caller(IIN)).account

    async def test_session_can_be_renewed_without_a_password(self, visitor: OnlineApplicant) -> None:
        renewal = (await visitor.log_in(IIN)).json()["renewal"]
        response = await visitor.counter.client.post(f"{PREFIX}/sessions/renewals", json={"renewal": renewal})
        assert response.status_code == 200

    async def test_first_password_needs_no_old_password_but_the_next_one_does(self, visitor: OnlineApplicant) -> None:
        await visitor.log_in_as_caller(IIN)
        assert (await visitor.get("/accounts/me")).json()["has_password"] is False
        await visitor.post_ok("/accounts/me/password", {"new": "телефонға арналған"})
        assert (await log_in(visitor.counter, password="телефонға арналған")).status_code == 200
        again = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
        assert again.json()["code"] == "old-password-wrong"

    async def test_first_password_cannot_be_set_after_logging_out(self, visitor: OnlineApplicant) -> None:
        await visitor.log_in_as_caller(IIN)
        await visitor.post("/sessions/current/end", {})
        late = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
        assert (late.status_code, late.json()["code"]) == (401, "session-over")


async def test_official_cannot_set_their_own_first_password(visitor: OnlineApplicant) -> None:
    """Otherwise anyone who finds an official's session open could take over the account."""
    body = {"number": IIN, "name": "Ерлан Ахметов", "grants": [EXECUTOR_GRANT]}
    await visitor.counter.post("/accounts", body, Role.OPERATOR)
    await visitor.log_in_as_caller(IIN)
    refused = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
    assert refused.json()["code"] == "old-password-wrong"


class TestOrganisationCertificateLogin:
    async def test_organisation_signer_logs_in_as_the_organisation(self, visitor: OnlineApplicant) -> None:
        assert await get_account_name(visitor.counter, await visitor.log_in_as_caller(IIN, BIN)) == "«Көрсетілім» ЖШС"

    async def test_organisation_signer_can_choose_their_personal_account(self, visitor: OnlineApplicant) -> None:
        as_person = await visitor.log_in_as_caller(IIN)
        assert (await visitor.log_in_as_caller(IIN, BIN, number=IIN)).account == as_person.account

    async def test_certificate_cannot_log_in_to_another_persons_account(self, visitor: OnlineApplicant) -> None:
        response = await visitor.log_in(IIN, BIN, number=OTHER_IIN)
        assert (response.status_code, response.json()["code"]) == (422, "other-iin")


@pytest.mark.parametrize("signs_for", [None, BIN])
async def test_an_official_has_the_roles_of_their_office(visitor: OnlineApplicant, signs_for: str | None) -> None:
    executor = AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER)
    account = await visitor.counter.create_official(OTHER_IIN, executor)
    caller = await visitor.log_in_as_caller(OTHER_IIN, signs_for)
    assert (caller.account, caller.grants) == (account, (executor,))


class TestLoginChallenge:
    async def test_challenge_can_be_used_only_once(self, visitor: OnlineApplicant) -> None:
        text = await visitor.get_challenge()
        assert (await visitor.log_in(IIN, text=text)).status_code == 200
        again = await visitor.log_in(IIN, text=text)
        assert (again.status_code, again.json()["code"]) == (401, "challenge-over")

    @pytest.mark.parametrize(("seconds", "status"), [(299, 200), (301, 401)])
    async def test_challenge_expires_after_five_minutes(
        self, visitor: OnlineApplicant, seconds: int, status: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        text = await visitor.get_challenge()
        later = datetime.fromisoformat(json.loads(text)["at"]) + timedelta(seconds=seconds)
        monkeypatch.setattr(
            certificate_login, "datetime", type("Later", (datetime,), {"now": staticmethod(lambda _: later)})
        )
        assert (await visitor.log_in(IIN, text=text)).status_code == status

    async def test_altered_challenge_is_refused(self, visitor: OnlineApplicant) -> None:
        forged = (await visitor.get_challenge()).replace('"log-in":"', '"log-in":"0')
        assert (await visitor.log_in(IIN, text=forged)).json()["code"] == "challenge-over"


async def test_certificate_login_is_unavailable_without_a_trusted_authority(visitor: OnlineApplicant) -> None:
    text, ways = await visitor.get_challenge(), f"{PREFIX}/sessions/ways"
    assert (await visitor.counter.client.get(ways)).json() == ["password", "certificate"]
    visitor.counter.app.state.notary = SignatureVerifier(EMPTY_TRUST_CONFIG)
    assert (await visitor.counter.client.get(ways)).json() == ["password"]
    response = await visitor.log_in(IIN, text=text)
    assert (response.status_code, response.json()["code"]) == (422, "signature-not-taken")
