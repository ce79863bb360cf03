"""Tests of the one-time codes with which users set a password that no one else knows."""

from dataclasses import replace
from datetime import timedelta
from functools import partial
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response

from services.intake.identity.account import old_passwords
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import open_account_by_certificate
from services.intake.main import update_accounts_of_earlier_releases
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import raise_ocsp_unavailable
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import verify_token
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from tests.intake.identity.logins import EXECUTOR_GRANT, NEW_PASSWORD, log_in
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, OTHER_IIN, PREFIX, PROVIDER, SECRET, IntakeClient
from tests.intake.online_applicant import OnlineApplicant

pytestmark = pytest.mark.usefixtures("password_only_logins")

CHOSEN_PASSWORD = "менің өз құпиясөзім"
CODE_NOT_ACCEPTED = (422, "password-code-not-accepted")


async def issue_code(counter: IntakeClient, number: str = IIN) -> str:
    response = await counter.post("/accounts/codes", {"number": number}, Role.OPERATOR, provider=None)
    assert (response.status_code, response.json()["days"]) == (201, 7), response.text
    return str(response.json()["code"])


async def choose_password(counter: IntakeClient, code: str, key: str = "", **overrides: Any) -> Response:
    """Set a password with a one-time code, without being logged in."""
    body = {"number": IIN, "code": code, "password": CHOSEN_PASSWORD, **overrides}
    headers = {"Idempotency-Key": key or str(uuid4()), "Accept-Language": "en"}
    return await counter.client.post(f"{PREFIX}/accounts/passwords", json=body, headers=headers)


def status_and_code(response: Response) -> tuple[int, str]:
    return response.status_code, response.json()["code"]


class TestCodeForNewOfficial:
    @pytest.fixture(autouse=True)
    async def open_official_account(self, counter: IntakeClient) -> None:
        body = {"number": IIN, "name": "Ерлан Ахметов", "grants": [EXECUTOR_GRANT]}
        assert (await counter.post("/accounts", body, Role.OPERATOR)).status_code == 201

    async def test_official_sets_a_password_with_the_code_and_logs_in(self, counter: IntakeClient) -> None:
        assert (await choose_password(counter, (await issue_code(counter)).lower())).status_code == 200
        session = await log_in(counter, password=CHOSEN_PASSWORD)
        assert [g.role for g in verify_token(counter.key.public_key(), session.json()["token"]).grants] == [
            Role.EXECUTOR
        ]

    async def test_code_works_once_but_an_idempotent_retry_succeeds(self, counter: IntakeClient) -> None:
        code, key = await issue_code(counter), str(uuid4())
        first, repeated = [await choose_password(counter, code, key) for _ in range(2)]
        assert first.json() == repeated.json()
        assert status_and_code(await choose_password(counter, code, password="of somebody else")) == CODE_NOT_ACCEPTED

    async def test_only_the_latest_password_code_is_valid(self, counter: IntakeClient) -> None:
        earlier, last = [await issue_code(counter) for _ in range(2)]
        assert status_and_code(await choose_password(counter, earlier)) == CODE_NOT_ACCEPTED
        assert (await choose_password(counter, last)).status_code == 200

    @pytest.mark.parametrize(("days", "status"), [(7, 200), (7.01, 422)])
    async def test_password_code_expires_after_seven_days(
        self, counter: IntakeClient, days: float, status: int
    ) -> None:
        code = await issue_code(counter)
        counter.node.clock.at += timedelta(days=days)
        assert (await choose_password(counter, code)).status_code == status

    async def test_setting_a_password_cancels_the_pending_code(self, counter: IntakeClient) -> None:
        code = await issue_code(counter)
        await counter.post("/accounts", {"number": IIN, "name": "Ерлан", "password": "a good one"}, Role.OPERATOR)
        assert status_and_code(await choose_password(counter, code)) == CODE_NOT_ACCEPTED

    async def test_guessing_password_codes_is_rate_limited(self, counter: IntakeClient) -> None:
        guesses = [(await choose_password(counter, f"guess {n}")).status_code for n in range(11)]
        assert guesses == [422] * 10 + [429]


class TestForgottenPassword:
    async def test_applicant_gets_the_cabinet_after_setting_a_password_by_code(self, counter: IntakeClient) -> None:
        await counter.register_application()
        await choose_password(counter, await issue_code(counter))
        session = await log_in(counter, password=CHOSEN_PASSWORD)
        assert [g.role for g in verify_token(counter.key.public_key(), session.json()["token"]).grants] == [
            Role.APPLICANT
        ]

    async def test_password_reset_ends_the_old_sessions(self, counter: IntakeClient) -> None:
        await counter.register_application()
        await choose_password(counter, await issue_code(counter))
        renewal = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["renewal"]
        await choose_password(counter, await issue_code(counter), password="another good one")
        renewed = await counter.client.post(f"{PREFIX}/sessions/renewals", json={"renewal": renewal})
        assert status_and_code(renewed) == (401, "session-over")


class TestIssuingPasswordCodes:
    async def test_password_code_is_refused_for_a_number_without_an_account(self, counter: IntakeClient) -> None:
        refused = await counter.post("/accounts/codes", {"number": OTHER_IIN}, Role.OPERATOR)
        assert status_and_code(refused) == (422, "no-account-yet")

    async def test_only_the_operator_can_issue_a_password_code(self, counter: IntakeClient) -> None:
        assert status_and_code(await counter.post("/accounts/codes", {"number": IIN}, Role.HEAD)) == (403, "wrong-role")

    async def test_wrong_number_and_wrong_code_give_the_same_error(self, counter: IntakeClient) -> None:
        await counter.register_application()
        code = await issue_code(counter)
        responses = [
            await choose_password(counter, code, number=OTHER_IIN),
            await choose_password(counter, "00000-00000-000"),
        ]
        assert [status_and_code(a) for a in responses] == [CODE_NOT_ACCEPTED] * 2

    async def test_password_code_is_not_stored_in_any_event(self, counter: IntakeClient) -> None:
        await counter.register_application()
        code = await issue_code(counter)
        rows = await counter.node.store.pool.fetch("select data, meta from events")
        assert not [row for row in rows if code in f"{row['data']}{row['meta']}"]


class TestCodeIssuedAtTheCounter:
    """The clerk checks the person's identity, and the code is printed on the receipt."""

    async def issue_at_counter(self, counter: IntakeClient, application: str, **body: Any) -> Response:
        payload = {"identity_seen": True, **body}
        return await counter.post(f"/applications/{application}/password-code", payload)

    async def test_an_applicant_who_forgot_the_password_opens_the_cabinet_again(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        receipt = f"/applications/{application}/receipt"
        first = (await counter.get(receipt)).json()["code"]
        claimed = {"application": "KRG/2019/000001", "number": IIN, "password": "the forgotten one"}
        for code in (first, None):
            if code is None:
                assert (await counter.get(receipt)).json()["code"] is None  # the first one was used
                assert (await self.issue_at_counter(counter, application)).status_code == 200
                code = (await counter.get(receipt)).json()["code"]
                claimed["password"] = CHOSEN_PASSWORD
            headers = {"Idempotency-Key": str(uuid4())}
            response = await counter.client.post(
                f"{PREFIX}/accounts/claims", json={**claimed, "code": code}, headers=headers
            )
            assert response.status_code == 200, response.text
        assert (await log_in(counter, password=CHOSEN_PASSWORD)).status_code == 200

    async def test_issuing_a_code_at_the_counter_publishes_an_event(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await self.issue_at_counter(counter, application)
        assert (await counter.get_events(application))[-1]["type"] == "PasswordCodeGiven"

    async def test_code_is_refused_without_an_identity_check(self, counter: IntakeClient) -> None:
        response = await self.issue_at_counter(counter, await counter.register_application(), identity_seen=False)
        assert status_and_code(response) == (422, "identity-not-seen")

    async def test_official_cannot_get_or_use_a_code_from_the_counter(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await self.issue_at_counter(counter, application)
        code = (await counter.get(f"/applications/{application}/receipt")).json()["code"]
        await counter.create_official(IIN, AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER))
        assert status_and_code(await self.issue_at_counter(counter, application)) == (409, "not-at-the-counter")
        assert (
            status_and_code(await choose_password(counter, code)) == CODE_NOT_ACCEPTED
        )  # given before they held an office


class TestNewcomerCode:
    async def issue_newcomer_code(self, counter: IntakeClient, role: Role = Role.CHANCELLERY, **body: Any) -> Response:
        payload = {"number": IIN, "name": "Асқар Бейсенов", "identity_seen": True, **body}
        return await counter.post("/accounts/first-codes", payload, role)

    async def test_newcomer_can_file_online_with_a_code_from_the_counter(
        self, counter: IntakeClient, visitor: OnlineApplicant
    ) -> None:
        await choose_password(counter, (await self.issue_newcomer_code(counter)).json()["code"])
        visitor.token = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["token"]
        filed = await (await (await visitor.start_draft()).fill_draft()).file_draft(signer_iin=None)
        assert (await counter.get_application(filed.json()["id"]))["channel"] == "portal"

    async def test_newcomer_code_needs_a_clerk_and_an_identity_check(self, counter: IntakeClient) -> None:
        assert status_and_code(await self.issue_newcomer_code(counter, identity_seen=False)) == (
            422,
            "identity-not-seen",
        )
        assert status_and_code(await self.issue_newcomer_code(counter, Role.EXECUTOR)) == (403, "wrong-role")

    @pytest.mark.parametrize("expected_code", ["no-newcomer", "not-at-the-counter"])
    async def test_newcomer_code_is_invalid_once_the_person_has_a_case_or_an_office(
        self, counter: IntakeClient, expected_code: str
    ) -> None:
        earlier, executor = (
            (await self.issue_newcomer_code(counter)).json()["code"],
            AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER),
        )
        await (
            counter.register_application() if expected_code == "no-newcomer" else counter.create_official(IIN, executor)
        )
        assert (await self.issue_newcomer_code(counter)).json()["code"] == expected_code
        assert status_and_code(await choose_password(counter, earlier)) == CODE_NOT_ACCEPTED

    async def test_newcomer_code_is_refused_for_an_account_with_a_password(self, counter: IntakeClient) -> None:
        await choose_password(counter, (await self.issue_newcomer_code(counter)).json()["code"])
        assert status_and_code(await self.issue_newcomer_code(counter)) == (422, "account-in-use")
        assert (await log_in(counter, password=CHOSEN_PASSWORD)).is_success

    async def test_newcomer_code_is_invalid_after_a_certificate_login(self, counter: IntakeClient) -> None:
        earlier = (await self.issue_newcomer_code(counter)).json()["code"]
        log_in_by_certificate = partial(
            open_account_by_certificate, secret=SECRET, number=IIN, name="Асқар Бейсенов", language="kk"
        )
        await counter.node.execute_command(log_in_by_certificate, SYSTEM_ACTOR)
        assert status_and_code(await choose_password(counter, earlier)) == CODE_NOT_ACCEPTED
        assert status_and_code(await self.issue_newcomer_code(counter)) == (422, "account-in-use")

    async def test_newcomer_code_is_available_for_procedures_with_online_filing(self, counter: IntakeClient) -> None:
        await counter.register_application()
        commands = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands")).json()
        assert [command["name"] for command in commands] == ["register", "give-first-code", "turn-away"]


class TestPasswordFromBeforeVersionOne:
    @pytest.fixture(autouse=True)
    async def old_password(self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch) -> None:
        """A newcomer's password, whose event names neither its origin nor an office. The clerk had changed office."""
        former = {"role": "chancellery", "provider": PROVIDER}
        body = {"number": OTHER_IIN, "name": "Айгүл", "grants": [former, former | {"provider": "sozak-social"}]}
        clerk = (await counter.post("/accounts", body, Role.OPERATOR)).json()["id"]
        assert (await counter.post(f"/accounts/{clerk}/revocations", former, Role.OPERATOR)).is_success
        body = {"number": IIN, "name": "Асқар Бейсенов", "identity_seen": True}
        code = (await counter.post("/accounts/first-codes", body, account=UUID(clerk))).json()["code"]
        set_password = Account.set_password
        monkeypatch.setattr(Account, "set_password", lambda self, credential, *_: set_password(self, credential, None))
        assert (await choose_password(counter, code)).is_success

    async def test_changed_password_keeps_the_clerks_office_and_what_it_filed(
        self, counter: IntakeClient, visitor: OnlineApplicant
    ) -> None:
        visitor.token = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["token"]
        filed = await (await (await visitor.start_draft()).fill_draft()).file_draft(signer_iin=None)
        headers = {"Authorization": f"Bearer {visitor.token}", "Idempotency-Key": "change"}
        body = {"old": CHOSEN_PASSWORD, "new": NEW_PASSWORD}
        assert (await counter.client.post(f"{PREFIX}/accounts/me/password", json=body, headers=headers)).is_success
        await update_accounts_of_earlier_releases(counter.node)
        token = (await log_in(counter, password=NEW_PASSWORD)).json()["token"]
        scope = verify_token(counter.key.public_key(), token).counter_scope
        assert scope.offices == ("sozak-social",)
        assert [scope.covers_application(one, ["other"]) for one in (UUID(filed.json()["id"]), uuid4())] == [
            True,
            False,
        ]

    async def test_scope_keeps_the_latest_applications_including_one_that_awaits_its_registration(
        self, counter: IntakeClient, visitor: OnlineApplicant, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(old_passwords, "MAX_APPLICATIONS_IN_SCOPE", 2)
        trust = replace(visitor.authority.trust_configuration, query_ocsp=raise_ocsp_unavailable)
        counter.app.state.notary = SignatureVerifier(trust)
        visitor.token = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["token"]
        drafts = []
        for signer in (None, None, IIN):
            assert (await (await (await visitor.start_draft()).fill_draft()).file_draft(signer_iin=signer)).is_success
            drafts.append(UUID(visitor.draft))
            if not signer:  # An open case would bar the next application.
                await visitor.post_ok(f"/applications/{visitor.draft}/withdrawal", {})
        assert (await visitor.get_draft())["handed_in"]
        await update_accounts_of_earlier_releases(counter.node)
        token = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["token"]
        assert verify_token(counter.key.public_key(), token).counter_scope.applications == tuple(drafts[1:])

    async def test_address_that_the_operator_entered_is_hidden_from_it(self, counter: IntakeClient) -> None:
        account = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["account"]
        contact = {"email": "holder@example.kz", "language": "en"}
        assert (await counter.post(f"/accounts/{account}/contact", contact, Role.OPERATOR)).is_success
        await update_accounts_of_earlier_releases(counter.node)
        headers = {"Authorization": f"Bearer {(await log_in(counter, password=CHOSEN_PASSWORD)).json()['token']}"}
        assert (await counter.client.get(f"{PREFIX}/accounts/me", headers=headers)).json()["email"] is None

    @pytest.mark.parametrize("by_code", [True, False])
    async def test_password_that_the_operator_replaced_stays_unlimited(
        self, counter: IntakeClient, by_code: bool
    ) -> None:
        account = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["account"]
        if by_code:
            await choose_password(counter, await issue_code(counter), password=NEW_PASSWORD)
        else:
            await counter.post(f"/accounts/{account}/password", {"password": NEW_PASSWORD}, Role.OPERATOR)
        await update_accounts_of_earlier_releases(counter.node)
        token = (await log_in(counter, password=NEW_PASSWORD)).json()["token"]
        assert verify_token(counter.key.public_key(), token).counter_scope is None

    @pytest.mark.parametrize(("grant", "status"), [(EXECUTOR_GRANT, 401), ({"role": "operator"}, 200)])
    async def test_officials_password_is_cancelled_unless_they_are_an_operator(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch, grant, status
    ) -> None:
        account = (await log_in(counter, password=CHOSEN_PASSWORD)).json()["account"]
        with monkeypatch.context() as old_release:
            old_release.setattr(Account, "cancel_credentials_from_counter", lambda _: None)
            assert (await counter.post(f"/accounts/{account}/grants", grant, Role.OPERATOR)).is_success
        assert (await log_in(counter, password=CHOSEN_PASSWORD)).is_success
        await update_accounts_of_earlier_releases(counter.node)
        assert (await log_in(counter, password=CHOSEN_PASSWORD)).status_code == status
