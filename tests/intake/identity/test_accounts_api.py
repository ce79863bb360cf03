"""REST tests of accounts: login, one-time codes and the operator's commands."""

import asyncio
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response

from services.intake.identity.account import handlers
from services.intake.identity.account.commands import SetPassword
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import set_password
from services.intake.main import app, emit_missing_official_named_events
from shared.contracts.intake import ContactGiven, Office, OfficialNamed
from shared.identity.digests import derive_one_time_code
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.identity.tokens import Caller, verify_token
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.web.access import find_routes_without_access_rule
from shared.web.commands import ActorContext
from shared.web.idempotency import find_routes_without_idempotency_key
from tests.intake.identity.logins import EXECUTOR_GRANT, PASSWORD, log_in
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, PREFIX, PROVIDER, SECRET, IntakeClient

pytestmark = pytest.mark.usefixtures("password_only_logins")


async def claim_account(counter: IntakeClient, application_id: str, **overrides: Any) -> Response:
    number, code = (
        (await counter.get_application(application_id))["number"],
        derive_one_time_code(SECRET, UUID(application_id)),
    )
    body = {"number": IIN, "application": number, "code": code, "password": PASSWORD, **overrides}
    headers = {"Idempotency-Key": str(uuid4()), "Accept-Language": "en"}
    return await counter.client.post(f"{PREFIX}/accounts/claims", json=body, headers=headers)


class TestOpenAccount:
    async def test_the_official_logs_in_with_the_roles_granted(self, counter: IntakeClient) -> None:
        account = await self._open_account(counter)
        session = (await log_in(counter)).json()
        caller = verify_token(counter.key.public_key(), session["token"])
        assert str(caller.account) == session["account"] == account
        assert caller.grants == (AccountRoleGrant(role=Role.EXECUTOR, provider="karaganda-region"),)
        assert caller.language == "ru"
        assert (datetime.fromisoformat(session["expires_at"]) - datetime.now(UTC)).total_seconds() <= 15 * 60

    async def test_wrong_password_and_unknown_number_give_the_same_error(self, counter: IntakeClient) -> None:
        await self._open_account(counter)
        wrong, unknown = await log_in(counter, password="another one"), await log_in(counter, number=BIN)
        assert wrong.status_code == unknown.status_code == 401
        assert wrong.json()["code"] == unknown.json()["code"] == "login-failed"

    async def test_login_is_rate_limited_after_ten_failures(self, counter: IntakeClient) -> None:
        codes = [(await log_in(counter, number=OTHER_IIN, password=str(n))).status_code for n in range(11)]
        assert codes == [401] * 10 + [429]

    async def test_revoked_role_is_not_in_the_next_token(self, counter: IntakeClient) -> None:
        account = await self._open_account(counter)
        await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR)
        await counter.post(
            f"/accounts/{account}/grants", {"role": "head", "provider": "karaganda-region"}, Role.OPERATOR
        )
        token = (await log_in(counter)).json()["token"]
        assert [g.role for g in verify_token(counter.key.public_key(), token).grants] == [Role.HEAD]

    async def test_opening_an_account_twice_is_idempotent(self, counter: IntakeClient) -> None:
        account = await self._open_account(counter)
        assert await self._open_account(counter) == account
        data = (await counter.get(f"/accounts/{account}", Role.OPERATOR, provider=None)).json()
        assert (data["name"], len(data["grants"])) == ("Ерлан Ахметов", 1)

    async def test_must_be_new_refuses_and_leaves_the_existing_account_unchanged(self, counter: IntakeClient) -> None:
        account = await self._open_account(counter)
        other = {"number": IIN, "name": "Other", "password": "another good one", "must_be_new": True}
        refused = await counter.post("/accounts", other, Role.OPERATOR, provider=None)
        assert (refused.status_code, refused.json()["code"]) == (409, "account-there")
        data = (await counter.get(f"/accounts/{account}", Role.OPERATOR, provider=None)).json()
        assert (data["name"], (await log_in(counter)).status_code) == ("Ерлан Ахметов", 200)

    async def test_a_new_password_replaces_the_old_one(self, counter: IntakeClient) -> None:
        account = await self._open_account(counter)
        await counter.post(f"/accounts/{account}/password", {"password": "another good one"}, Role.OPERATOR)
        assert (await log_in(counter)).status_code == 401
        assert (await log_in(counter, password="another good one")).status_code == 200

    async def test_holder_can_read_their_own_account(self, counter: IntakeClient) -> None:
        account = UUID(await self._open_account(counter))
        data = await counter.get("/accounts/me", Role.EXECUTOR, account=account)
        assert (data.json()["name"], data.json()["claimed"]) == ("Ерлан Ахметов", False)

    @pytest.mark.parametrize(
        ("grant", "code", "expected_text"),
        [
            ({"role": "chancellery", "provider": "karaganda"}, "unknown-provider", "karaganda-region"),
            ({"role": "member", "provider": "karaganda"}, "unknown-provider", "karaganda-region"),
            ({"role": "executor"}, "provider-missing", "executor"),
            ({"role": "auditor", "provider": "karaganda-region"}, "role-cannot-be-limited", "auditor"),
        ],
    )
    async def test_grant_with_missing_or_unknown_provider_is_refused(
        self, counter: IntakeClient, grant: dict[str, str], code: str, expected_text: str
    ) -> None:
        account = await self._open_account(counter)
        opened = await counter.post(
            "/accounts", {"number": IIN, "name": "X", "grants": [EXECUTOR_GRANT, grant]}, Role.OPERATOR
        )
        granted = await counter.post(f"/accounts/{account}/grants", grant, Role.OPERATOR)
        assert [a.json()["code"] for a in (opened, granted)] == [code, code]
        assert [a.json()["errors"][0]["pointer"] for a in (opened, granted)] == ["/grants/1/provider", "/provider"]
        assert expected_text in opened.json()["detail"]

    @pytest.mark.parametrize(
        "grant",
        [{"role": "evaluated-body"}, {"role": "reporter", "body": str(uuid4())}, {"role": "reporter", "provider": BIN}],
    )
    async def test_grant_for_an_evaluated_body_must_name_the_body(
        self, counter: IntakeClient, grant: dict[str, str]
    ) -> None:
        refused = await counter.post("/accounts", {"number": IIN, "name": "X", "grants": [grant]}, Role.OPERATOR)
        problem = refused.json()
        assert (problem["code"], problem["errors"][0]["pointer"]) == ("body-missing", "/grants/0/body")

    async def test_only_the_operator_can_open_an_account(self, counter: IntakeClient) -> None:
        refused = await counter.post("/accounts", {"number": IIN, "name": "X"}, Role.HEAD)
        assert (refused.status_code, refused.json()["code"]) == (403, "wrong-role")

    async def _open_account(self, counter: IntakeClient) -> str:
        body = {
            "number": IIN,
            "name": "Ерлан Ахметов",
            "language": "ru",
            "password": PASSWORD,
            "grants": [EXECUTOR_GRANT],
        }
        response = await counter.post("/accounts", body, Role.OPERATOR, provider=None)
        assert response.status_code == 201, response.text
        return str(response.json()["id"])


class TestPublishingOfficialNames:
    """Other services need officials' names for the documents that they generate."""

    async def published_names(self, counter: IntakeClient, account: str) -> list[str | None]:
        rows, keys = (
            await counter.node.store.read_stream(f"intake:{account}"),
            await counter.node.vault.load_keys([UUID(account)]),
        )
        return [
            OfficialNamed.model_validate_json(row.data, context=keys).called.text
            for row in rows
            if row.type == OfficialNamed.name()
        ]

    async def open_named_account(self, counter: IntakeClient, name: str, *grants: dict[str, str]) -> str:
        body = {"number": IIN, "name": name, "grants": grants}
        return str((await counter.post("/accounts", body, Role.OPERATOR, provider=None)).json()["id"])

    async def test_official_name_is_published_once_and_again_when_it_changes(self, counter: IntakeClient) -> None:
        for name in ("Ерлан Ахметов", "Ерлан Ахметов", "Ерлан Ахметұлы"):
            account = await self.open_named_account(counter, name, EXECUTOR_GRANT)
        assert await self.published_names(counter, account) == ["Ерлан Ахметов", "Ерлан Ахметұлы"]

    async def test_name_is_published_when_the_first_role_is_granted(self, counter: IntakeClient) -> None:
        account = await self.open_named_account(counter, "Ерлан Ахметов")
        assert await self.published_names(counter, account) == []
        await counter.post(f"/accounts/{account}/grants", EXECUTOR_GRANT, Role.OPERATOR, provider=None)
        assert await self.published_names(counter, account) == ["Ерлан Ахметов"]

    async def test_official_name_is_published_with_their_offices(self, counter: IntakeClient) -> None:
        account = await self.open_named_account(counter, "Ерлан Ахметов", EXECUTOR_GRANT)
        await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR, provider=None)
        rows = await counter.node.store.read_stream(f"intake:{account}")
        offices = [OfficialNamed.model_validate_json(row.data).offices for row in rows]
        assert offices == [(Office(role="executor", provider=PROVIDER),), ()]

    async def test_startup_republishes_a_name_that_an_old_release_published_without_offices(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def publish_without_offices(work: UnitOfWork, account: Account) -> None:
            await work.load_stream_version_before_append(str(account.account))
            work.record_integration_event(
                str(account.account), OfficialNamed(happened_at=work.now, called=account.name)
            )  # type: ignore[arg-type]

        with monkeypatch.context() as earlier:
            earlier.setattr(handlers, "emit_official_named_event_if_changed", publish_without_offices)
            account = await self.open_named_account(counter, "Ерлан Ахметов", EXECUTOR_GRANT)
        for _ in range(2):
            await emit_missing_official_named_events(counter.node)
        assert await self.published_names(counter, account) == ["Ерлан Ахметов"] * 2

    async def test_startup_publishes_the_name_of_an_official_from_an_old_release(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def publish_nothing(*_: object) -> None: ...

        with monkeypatch.context() as earlier:
            earlier.setattr(handlers, "emit_official_named_event_if_changed", publish_nothing)
            account = await self.open_named_account(counter, "Ерлан Ахметов", EXECUTOR_GRANT)
        for _ in range(2):
            await emit_missing_official_named_events(counter.node)
        assert await self.published_names(counter, account) == ["Ерлан Ахметов"]


class TestOfficialContactDetails:
    async def contact_events(self, counter: IntakeClient, account: str) -> list[ContactGiven]:
        rows = await self.contact_rows(counter, account)
        keys = await counter.node.vault.load_keys([UUID(account)])
        return [ContactGiven.model_validate_json(row.data, context=keys) for row in rows]

    async def contact_rows(self, counter: IntakeClient, account: str) -> list[EventRow]:
        return [row for row in await counter.node.store.read_stream(f"intake:{account}") if row.type == "ContactGiven"]

    async def open_account(self, counter: IntakeClient, **extra_fields: str) -> str:
        body = {"number": IIN, "name": "Ерлан Ахметов", "language": "ru", "grants": [EXECUTOR_GRANT], **extra_fields}
        return str((await counter.post("/accounts", body, Role.OPERATOR, provider=None)).json()["id"])

    async def test_contact_of_a_new_account_is_published_encrypted_with_its_language(
        self, counter: IntakeClient
    ) -> None:
        account = await self.open_account(counter, email="erlan@example.kz")
        [row] = await self.contact_rows(counter, account)
        assert "erlan" not in row.data
        [contact_event] = await self.contact_events(counter, account)
        assert (contact_event.email.text, contact_event.language) == ("erlan@example.kz", "ru")

    async def test_holder_can_replace_their_contact_details(self, counter: IntakeClient) -> None:
        account = await self.open_account(counter, email="erlan@example.kz", password=PASSWORD)
        contact = {"email": "own@example.kz", "language": "kk", "password": PASSWORD}
        response = await counter.post("/accounts/me/contact", contact, Role.EXECUTOR, account=UUID(account))
        assert response.status_code == 200
        data = await counter.get("/accounts/me", Role.EXECUTOR, account=UUID(account))
        assert (data.json()["email"], data.json()["language"]) == ("own@example.kz", "kk")
        assert [f.language for f in await self.contact_events(counter, account)] == ["ru", "kk"]

    async def test_contact_update_without_a_language_keeps_the_holders_language(self, counter: IntakeClient) -> None:
        account = await self.open_account(counter, email="erlan@example.kz")
        again = {"number": IIN, "name": "Ерлан Ахметов", "email": "new@example.kz"}
        await counter.post("/accounts", again, Role.OPERATOR, provider=None)
        data = (await counter.get(f"/accounts/{account}", Role.OPERATOR, provider=None)).json()
        assert (data["email"], data["language"]) == ("new@example.kz", "ru")
        assert [f.language for f in await self.contact_events(counter, account)] == ["ru", "ru"]

    async def test_unchanged_contact_is_not_published_again(self, counter: IntakeClient) -> None:
        account = await self.open_account(counter, email="erlan@example.kz")
        await self.open_account(counter, email="erlan@example.kz")
        assert len(await self.contact_events(counter, account)) == 1

    async def test_only_the_operator_can_set_another_users_contact(self, counter: IntakeClient) -> None:
        account, body = await self.open_account(counter), {"email": "erlan@example.kz", "language": "kk"}
        path = f"/accounts/{account}/contact"
        assert (await counter.post(path, body, Role.EXECUTOR)).status_code == 403
        assert (await counter.post(path, body, Role.OPERATOR, provider=None)).status_code == 200

    async def test_invalid_email_address_is_refused(self, counter: IntakeClient) -> None:
        account = await self.open_account(counter)
        body = {"email": "erlan at home", "language": "kk"}
        response = await counter.post(f"/accounts/{account}/contact", body, Role.OPERATOR, provider=None)
        assert response.status_code == 422

    async def test_erasure_is_published_once_after_the_accounts_other_events(self, counter: IntakeClient) -> None:
        account = await self.open_account(counter, email="erlan@example.kz")
        await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR, provider=None)
        for _ in range(2):
            response = await counter.post(f"/persons/{account}/erasure", {}, Role.OPERATOR, provider=None)
            assert response.status_code == 200
        rows = await counter.node.store.read_stream(f"intake:{account}")
        assert [row.type for row in rows] == ["OfficialNamed", "ContactGiven", "OfficialNamed", "ApplicantErased"]


class TestUncommittedPasswordChange:
    async def test_old_password_still_works_if_the_change_is_not_committed(self, counter: IntakeClient) -> None:
        body = {"number": IIN, "name": "Ерлан Ахметов", "password": PASSWORD, "grants": [EXECUTOR_GRANT]}
        account = (await counter.post("/accounts", body, Role.OPERATOR, provider=None)).json()["id"]
        never_committed = await counter.node.begin_unit_of_work()
        operator = Caller(account=SERVER_TOKEN_ACCOUNT, grants=(), language="kk", expires_at=datetime.now(UTC))
        await set_password(
            never_committed, ActorContext(operator), UUID(account), SetPassword(password="another good one")
        )
        assert (await log_in(counter)).status_code == 200
        assert (await log_in(counter, password="another good one")).status_code == 401


class TestClaimingAccountWithReceiptCode:
    async def test_receipt_code_opens_the_cabinet(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        assert (await log_in(counter)).status_code == 401
        assert (await claim_account(counter, application)).status_code == 200
        token = (await log_in(counter)).json()["token"]
        caller = verify_token(counter.key.public_key(), token)
        assert [g.role for g in caller.grants] == [Role.APPLICANT]
        assert str(caller.account) == (await counter.get_application(application))["applicant"]["account"]

    async def test_claim_accepts_an_application_number_in_lower_case(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        assert (await claim_account(counter, application, application="krg/2019/000001 ")).status_code == 200

    async def test_receipt_code_cannot_be_used_twice(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await claim_account(counter, application)
        again = await claim_account(counter, application, password="of somebody else")
        assert (again.status_code, again.json()["code"]) == (409, "already-claimed")
        assert (await log_in(counter)).status_code == 200

    async def test_only_the_winner_of_concurrent_claims_sets_the_password(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        passwords = [f"chosen by number {n}" for n in range(4)]
        responses = await asyncio.gather(*(claim_account(counter, application, password=item) for item in passwords))
        logged_in = [await log_in(counter, password=item) for item in passwords]
        assert sorted(a.status_code for a in responses) == [200, 409, 409, 409]
        assert [s.status_code == 200 for s in logged_in] == [a.status_code == 200 for a in responses]

    async def test_the_receipt_shows_the_code_until_it_was_used(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        path = f"/applications/{application}/receipt"
        assert (await counter.get(path)).json()["code"] == derive_one_time_code(SECRET, UUID(application))
        await claim_account(counter, application)
        assert (await counter.get(path)).json()["code"] is None

    async def test_wrong_code_iin_or_application_number_give_the_same_error(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        wrong = [{"code": "00000-00000-000"}, {"number": OTHER_IIN}, {"application": "KRG/2019/000009"}]
        responses = [await claim_account(counter, application, **item) for item in wrong]
        assert {(a.status_code, a.json()["code"]) for a in responses} == {(422, "code-not-accepted")}


class TestOfficialAsApplicant:
    """Registering an application under an official's IIN must not give access to the official's account."""

    async def _create_official_with_application(self, counter: IntakeClient) -> tuple[str, str]:
        body = {"number": IIN, "name": "Ерлан Сағатов", "password": PASSWORD, "grants": [EXECUTOR_GRANT]}
        account = (await counter.post("/accounts", body, Role.OPERATOR)).json()["id"]
        return account, await counter.register_application()

    async def test_receipt_code_cannot_replace_an_officials_password(self, counter: IntakeClient) -> None:
        _, application = await self._create_official_with_application(counter)
        stolen = await claim_account(counter, application, password="of somebody else")
        assert stolen.json()["code"] == "code-not-accepted"
        assert (await log_in(counter, password="of somebody else")).status_code == 401
        assert (await log_in(counter)).status_code == 200

    async def test_receipt_code_cannot_set_an_officials_first_password(self, counter: IntakeClient) -> None:
        await counter.post(
            "/accounts", {"number": IIN, "name": "Ерлан Сағатов", "grants": [EXECUTOR_GRANT]}, Role.OPERATOR
        )
        stolen = await claim_account(counter, await counter.register_application(), password="of somebody else")
        assert stolen.json()["code"] == "code-not-accepted"
        assert (await log_in(counter, password="of somebody else")).status_code == 401

    async def test_official_opens_the_cabinet_with_receipt_code_and_own_password(self, counter: IntakeClient) -> None:
        _, application = await self._create_official_with_application(counter)
        assert (await claim_account(counter, application)).status_code == 200
        caller = verify_token(counter.key.public_key(), (await log_in(counter)).json()["token"])
        assert [g.role for g in caller.grants] == [Role.EXECUTOR, Role.APPLICANT]

    async def test_correcting_an_application_does_not_rename_an_officials_account(self, counter: IntakeClient) -> None:
        account, application = await self._create_official_with_application(counter)
        corrected = {"name": "Ерлан Сағатұлы", "reason": "as in the identity card"}
        response = await counter.post(f"/applications/{application}/corrections", corrected)
        assert response.status_code == 200, response.text
        assert (await counter.get(f"/accounts/{account}", Role.OPERATOR)).json()["name"] == "Ерлан Сағатов"


class TestConcurrentLoginAttempts:
    async def test_concurrent_login_attempts_cannot_exceed_the_rate_limit(self, counter: IntakeClient) -> None:
        guesses = (log_in(counter, number=OTHER_IIN, password=f"guess {n}") for n in range(16))
        codes = sorted(a.status_code for a in await asyncio.gather(*guesses))
        assert codes == [401] * 10 + [429] * 6


class TestEveryRoute:
    async def test_every_route_declares_roles_and_every_command_needs_an_idempotency_key(
        self, counter: IntakeClient
    ) -> None:
        api = app(counter.node, counter.key, SECRET)
        assert find_routes_without_access_rule(api) == []
        assert find_routes_without_idempotency_key(api) == []

    async def test_every_route_has_an_openapi_summary(self, counter: IntakeClient) -> None:
        openapi_spec = (await counter.client.get(f"{PREFIX}/openapi.json")).json()
        assert openapi_spec["openapi"] == "3.1.0"
        assert all(operation.get("summary") for path in openapi_spec["paths"].values() for operation in path.values())
