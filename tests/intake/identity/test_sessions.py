"""REST tests of login sessions: renewing, listing and ending them, and their automatic expiry."""

import asyncio
from uuid import UUID, uuid4

import pytest
from httpx import Response

from services.intake.main import app
from shared.identity.digests import derive_one_time_code
from shared.identity.roles import Role
from tests.intake.identity.logins import (
    EXECUTOR_GRANT,
    HEAD_GRANT,
    NEW_PASSWORD,
    PASSWORD,
    Device,
    create_official,
    log_in_new_device,
)
from tests.intake.intake_client import IIN, OTHER_IIN, PREFIX, SECRET, IntakeClient

pytestmark = pytest.mark.usefixtures("password_only_logins")

PHONE_USER_AGENT = (
    "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/131.0.0.0 Mobile Safari/537.36"
)


def status_and_code(response: Response) -> tuple[int, str]:
    return response.status_code, response.json()["code"]


SESSION_OVER = (401, "session-over")


@pytest.fixture
async def account(counter: IntakeClient) -> str:
    return await create_official(counter)


@pytest.fixture
async def device(counter: IntakeClient, account: str) -> Device:
    return await log_in_new_device(counter)


class TestOfficialSession:
    async def test_refresh_keeps_the_session_and_rotates_the_refresh_token(self, device: Device) -> None:
        session, renewals = device.caller.session, {device.renewal}
        for _ in range(3):
            await device.advance_time(minutes=14)
            assert (await device.renew()).status_code == 200
            renewals.add(device.renewal)
        assert device.caller.session == session
        assert len(renewals) == 4

    async def test_refresh_can_be_retried_within_thirty_seconds(self, device: Device) -> None:
        first = device.renewal
        await device.renew()
        await device.advance_time(seconds=5)
        assert (await device.renew(first)).status_code == 200
        await device.advance_time(minutes=5)
        assert (await device.renew()).status_code == 200

    async def test_late_reuse_of_a_refresh_token_ends_the_session(self, device: Device) -> None:
        first = device.renewal
        await device.renew()
        await device.advance_time(minutes=5)
        assert status_and_code(await device.renew(first)) == SESSION_OVER
        assert status_and_code(await device.renew()) == SESSION_OVER

    async def test_reuse_of_an_older_refresh_token_ends_the_session_immediately(self, device: Device) -> None:
        first = device.renewal
        await device.renew()
        await device.renew()
        assert status_and_code(await device.renew(first)) == SESSION_OVER
        assert status_and_code(await device.renew()) == SESSION_OVER

    async def test_concurrent_refreshes_continue_one_session(self, device: Device, counter: IntakeClient) -> None:
        tabs = [Device(counter, renewal=device.renewal) for _ in range(8)]
        assert {a.status_code for a in await asyncio.gather(*(tab.renew() for tab in tabs))} == {200}
        assert len({tab.renewal for tab in tabs}) == 1
        assert len(await device.list_sessions()) == 1
        assert (await tabs[0].renew()).status_code == 200

    async def test_another_process_can_refresh_the_session(self, device: Device, counter: IntakeClient) -> None:
        async with IntakeClient.connect(app(counter.node, counter.key, SECRET), counter.node) as other:
            assert (await Device(other).renew(device.renewal)).status_code == 200

    async def test_official_session_ends_twelve_hours_after_login(self, device: Device) -> None:
        for _ in range(14):
            await device.advance_time(hours=0.85)
            assert (await device.renew()).status_code == 200
        await device.advance_time(hours=0.2)
        assert await device.list_sessions() == []
        assert status_and_code(await device.renew()) == SESSION_OVER

    async def test_revoked_role_is_not_in_the_refreshed_token(
        self, device: Device, counter: IntakeClient, account: str
    ) -> None:
        await counter.post(f"/accounts/{account}/grants", HEAD_GRANT, Role.OPERATOR)
        await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR)
        await device.renew()
        assert [grant.role for grant in device.caller.grants] == [Role.HEAD]

    async def test_forged_refresh_token_is_refused_without_ending_the_session(self, device: Device) -> None:
        session, renewal_count, signature = device.renewal.split(".")
        made_up = [
            "x",
            f"{session}.1.{signature}",
            f"{session}.{renewal_count}.{signature[::-1]}",
            f"{session}.0.é",
            "٣" * 9,
        ]
        assert {status_and_code(await device.renew(token)) for token in made_up} == {SESSION_OVER}
        assert (await device.renew()).status_code == 200

    async def test_refresh_token_is_not_stored_in_the_database(self, device: Device, counter: IntakeClient) -> None:
        stored_text = await counter.node.store.pool.fetchval("select string_agg(sessions::text, '') from sessions")
        session, _, signature = device.renewal.split(".")
        assert session in stored_text
        assert signature not in stored_text

    async def test_user_can_list_their_own_sessions(self, device: Device, counter: IntakeClient) -> None:
        await device.advance_time(minutes=30)
        phone = await log_in_new_device(counter)
        await create_official(counter, OTHER_IIN)
        await log_in_new_device(counter, OTHER_IIN)
        assert [s["current"] for s in await device.list_sessions()] == [False, True]
        assert [s["current"] for s in await phone.list_sessions()] == [True, False]
        assert set((await phone.list_sessions())[0]) == {"id", "since", "used", "device", "current"}

    async def test_each_session_is_listed_with_its_device(self, device: Device, counter: IntakeClient) -> None:
        await log_in_new_device(counter, browser=PHONE_USER_AGENT)
        assert [s["device"] for s in await device.list_sessions()] == ["Android phone, Chrome", "Unknown device"]

    async def test_another_session_can_be_ended(self, device: Device, counter: IntakeClient) -> None:
        phone = await log_in_new_device(counter)
        [lost] = [s["id"] for s in await device.list_sessions() if not s["current"]]
        assert [(await device.end(lost)).status_code for _ in range(2)] == [204, 204]
        assert status_and_code(await phone.renew()) == SESSION_OVER
        assert (await device.renew()).status_code == 200

    async def test_all_other_sessions_can_be_ended_at_once(self, device: Device, counter: IntakeClient) -> None:
        others = [await log_in_new_device(counter) for _ in range(2)]
        assert (await device.end("others")).status_code == 204
        assert [status_and_code(await other.renew()) for other in others] == [SESSION_OVER, SESSION_OVER]
        assert (await device.renew()).status_code == 200

    async def test_logging_out_ends_only_the_current_session(self, device: Device, counter: IntakeClient) -> None:
        phone = await log_in_new_device(counter)
        assert (await device.end()).status_code == 204
        assert status_and_code(await device.renew()) == SESSION_OVER
        assert (await phone.renew()).status_code == 200

    async def test_cannot_end_another_users_session(self, device: Device, counter: IntakeClient) -> None:
        await create_official(counter, OTHER_IIN)
        await (await log_in_new_device(counter, OTHER_IIN)).end(str(device.caller.session))
        assert (await device.renew()).status_code == 200

    async def test_old_token_without_a_session_id_still_works(self, counter: IntakeClient, account: str) -> None:
        old = Device(counter, counter.auth_headers(Role.EXECUTOR, account=UUID(account))["Authorization"].split()[1])
        assert old.caller.session is None
        assert await old.list_sessions() == []
        assert (await old.end()).status_code == 204

    async def test_session_and_password_routes_refuse_dry_runs(self, device, counter) -> None:
        bodies = {
            "/sessions": {"number": IIN, "password": PASSWORD},
            "/sessions/renewals": {"renewal": device.renewal},
            "/sessions/current/end": None,
            "/sessions/others/end": None,
            f"/sessions/{device.caller.session}/end": None,
            "/accounts/me/password": {"old": PASSWORD, "new": NEW_PASSWORD},
        }
        dump_sql = "select string_agg(sessions::text, '' order by id) from sessions"
        before = await counter.node.store.pool.fetchval(dump_sql)
        dry_run_headers = {"Authorization": f"Bearer {device.token}", "Idempotency-Key": "k", "Reglament-Trial": "1"}
        for path, body in bodies.items():
            response = await counter.client.post(PREFIX + path, json=body, headers=dry_run_headers)
            assert status_and_code(response) == (400, "not-to-be-tried"), path
        assert await counter.node.store.pool.fetchval(dump_sql) == before
        assert (await device.log_in()).status_code == 200

    async def test_fifty_first_session_ends_the_least_recently_used_one(
        self, device: Device, counter: IntakeClient
    ) -> None:
        await device.advance_time(minutes=30)
        insert = (
            "insert into sessions(id, account, credentials, device, browser)"
            " select gen_random_uuid(), account, credentials, device, browser"
        )
        await counter.node.store.pool.execute(f"{insert} from sessions, generate_series(1, 49)")
        assert len(await device.list_sessions()) == 50
        phone = await log_in_new_device(counter)
        assert len(await phone.list_sessions()) == 50
        assert status_and_code(await device.renew()) == SESSION_OVER


class TestWhenAPasswordIsChanged:
    async def test_changing_own_password_ends_all_other_sessions(self, device: Device, counter: IntakeClient) -> None:
        phone = await log_in_new_device(counter)
        assert (await device.change_password()).status_code == 200
        assert status_and_code(await phone.renew()) == SESSION_OVER
        assert (await device.renew()).status_code == 200
        assert [s["current"] for s in await device.list_sessions()] == [True]
        assert status_and_code(await phone.log_in()) == (401, "login-failed")
        assert (await phone.log_in(password=NEW_PASSWORD)).status_code == 200

    async def test_password_change_with_a_wrong_old_password_changes_nothing(
        self, device: Device, counter: IntakeClient
    ) -> None:
        phone = await log_in_new_device(counter)
        assert status_and_code(await device.change_password(old="a guess")) == (422, "old-password-wrong")
        assert (await phone.renew()).status_code == 200
        assert (await phone.log_in()).status_code == 200

    async def test_short_new_password_is_reported_on_its_field(self, device: Device) -> None:
        [error] = (await device.change_password(new="123456789")).json()["errors"]
        assert (error["pointer"], error["what"]) == ("/new", "The password is too short")
        assert error["how"] == "Enter at least 10 characters; a password of several words is easy to remember."

    async def test_guessing_the_old_password_is_rate_limited(self, device: Device) -> None:
        codes = [(await device.change_password(old=f"guess {n}")).status_code for n in range(11)]
        assert codes == [422] * 10 + [429]

    async def test_password_set_by_the_operator_ends_every_session(
        self, device: Device, counter: IntakeClient, account: str
    ) -> None:
        await device.change_password()
        await counter.post(f"/accounts/{account}/password", {"password": "of the operator"}, Role.OPERATOR)
        assert await device.list_sessions() == []
        assert status_and_code(await device.renew()) == SESSION_OVER


class TestApplicantSession:
    @pytest.fixture
    async def device(self, counter: IntakeClient) -> Device:
        application = await counter.register_application()
        number, code = (
            (await counter.get_application(application))["number"],
            derive_one_time_code(SECRET, UUID(application)),
        )
        body = {"number": IIN, "application": number, "code": code, "password": PASSWORD}
        await counter.client.post(f"{PREFIX}/accounts/claims", json=body, headers={"Idempotency-Key": str(uuid4())})
        return await log_in_new_device(counter)

    async def test_applicant_session_lasts_thirty_days(self, device: Device) -> None:
        for _ in range(5):
            await device.advance_time(days=5.9)
            assert (await device.renew()).status_code == 200
        await device.advance_time(days=0.6)
        assert status_and_code(await device.renew()) == SESSION_OVER

    async def test_applicant_session_ends_after_seven_idle_days(self, device: Device, counter: IntakeClient) -> None:
        await device.advance_time(days=7.1)
        assert status_and_code(await device.renew()) == SESSION_OVER

    async def test_any_login_deletes_sessions_idle_for_seven_days(self, device: Device, counter: IntakeClient) -> None:
        await device.advance_time(days=7.1)
        await create_official(counter, OTHER_IIN)
        await log_in_new_device(counter, OTHER_IIN)
        assert await counter.node.store.pool.fetchval("select count(*) from sessions") == 1


class TestWhenThePersonIsErased:
    async def test_erasure_deletes_the_persons_sessions(self, counter: IntakeClient) -> None:
        account = await create_official(counter)
        device = await log_in_new_device(counter)
        await counter.post(f"/accounts/{account}/revocations", EXECUTOR_GRANT, Role.OPERATOR)
        assert (await counter.post(f"/persons/{account}/erasure", {}, Role.OPERATOR)).status_code == 200
        assert await counter.node.store.pool.fetchval("select count(*) from sessions") == 0
        assert status_and_code(await device.renew()) == SESSION_OVER
