"""A password alone opens no official's account, and common passwords are refused."""

import asyncio
from datetime import timedelta
from functools import partial
from pathlib import Path
from typing import Any
from uuid import UUID

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Answered, Client
from services.intake import main
from services.intake.identity.account.strong_login import tickets
from services.intake.identity.account.strong_login.handlers import load_second_factor
from shared.identity.passwords import hash_password
from tests.intake.intake_client import IIN, PREFIX, IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.support.login_attempts import (
    PASSWORD,
    PROVIDER,
    Official,
    generate_totp_code,
    get_outcome,
    new_address,
    new_iin,
)

MINE = f"{PREFIX}/accounts/me/second-factor"


async def assert_refused(client: Client, path: str, body: Any = None, *, code: str, status: int) -> dict[str, Any]:
    with pytest.raises(Answered) as refusal:
        await client.command(path, body)
    assert (refusal.value.status, refusal.value.problem["code"]) == (status, code)
    return dict(refusal.value.problem)


async def replace_password_hash(official: Official, password_hash: str, age: timedelta = timedelta()) -> None:
    """Store the hash as an earlier release may have left it."""
    await official.counter.node.store.pool.execute(
        "with old as (delete from credentials where account = $1 returning id)"
        " insert into credentials(id, account, hash, at) select id, $1, $2, now() - $3::interval from old",
        UUID(official.account),
        password_hash,
        age,
    )


@pytest.fixture
async def head(counter: IntakeClient) -> Official:
    return await Official.create(counter)


class TestWhoIsCovered:
    async def test_every_role_that_works_on_cases_needs_a_second_factor(self, counter: IntakeClient) -> None:
        expected = {
            ("executor", "sozak-social"): "second-factor-not-set-up",
            ("chancellery", "akim/taukent"): "second-factor-not-set-up",
            ("member", None): "second-factor-not-set-up",
            ("auditor", None): "second-factor-not-set-up",
            ("operator", None): "second-factor-not-set-up",
            ("evaluator", None): "ok",
        }
        officials = {grant: await Official.create(counter, *grant) for grant in expected}
        assert {grant: get_outcome(await official.log_in()) for grant, official in officials.items()} == expected

    async def test_password_session_does_not_gain_a_covered_role(self, counter: IntakeClient) -> None:
        official = await Official.create(counter, "evaluator", None)
        session = (await official.log_in()).json()
        await counter.operator.command(
            f"{PREFIX}/accounts/{official.account}/grants", {"role": "executor", "provider": PROVIDER}
        )
        assert get_outcome(await official.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"

    async def test_certificate_login_still_works(self, head: Official, visitor: OnlineApplicant) -> None:
        client = head.make_client((await visitor.log_in(head.number)).json())
        assert await client.get(MINE) == {"enrolled": False, "required": True, "recovery_codes_left": 0}


class TestSecondFactor:
    async def test_official_enrols_and_then_needs_a_fresh_code(self, head: Official) -> None:
        session = await head.enrol()
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "ok"
        assert get_outcome(await head.log_in()) == "second-factor-needed"
        assert get_outcome(await head.log_in(code=generate_totp_code(head.totp_secret, -1))) == "second-factor-wrong"
        assert get_outcome(await head.log_in(code=generate_totp_code(head.totp_secret, 3))) == "second-factor-wrong"
        code = generate_totp_code(head.totp_secret, 1)
        assert get_outcome(await head.log_in(password="a wrong guess", code=code)) == "login-failed"
        twice = await asyncio.gather(head.log_in(code=code), head.log_in(code=code))
        assert sorted(map(get_outcome, twice)) == ["ok", "second-factor-wrong"]
        assert {("second-factor-set", "totp"), ("login", "totp"), ("login-failed", "totp")} <= {
            *await head.list_security_entries()
        }

    async def test_ticket_serves_one_step_once(self, head: Official, monkeypatch: pytest.MonkeyPatch) -> None:
        enrolment = (await head.log_in()).json()["ticket"]
        wrong = await head.post("/second-factor/confirmations", ticket=enrolment, code="12345")
        assert get_outcome(wrong) == "second-factor-wrong"
        await head.enrol(enrolment)
        ticket, other = [(await head.log_in()).json()["ticket"] for _ in range(2)]
        for invalid in (enrolment, ticket, "x", "0" * 32 + ticket[32:]):
            refused = await head.post("/second-factor/enrolments", ticket=invalid)
            assert get_outcome(refused) == "login-ticket-no-longer-valid"
        with monkeypatch.context() as later:
            later.setattr(tickets, "time", lambda: int(other.split(".")[1]) + 1)
            expired = await head.post("/sessions/second-factor", ticket=other, code=head.recovery_codes[0])
        assert get_outcome(expired) == "login-ticket-no-longer-valid"
        outcomes = [
            get_outcome(await head.post("/sessions/second-factor", ticket=ticket, code=code))
            for code in head.recovery_codes[:2]
        ]
        assert outcomes == ["ok", "login-ticket-no-longer-valid"]

    async def test_guessing_codes_from_many_addresses_is_bounded(self, head: Official) -> None:
        await head.enrol()
        ticket, home = (await head.log_in()).json()["ticket"], head.address
        outcomes = []
        for _ in range(21):
            head.address = new_address()
            outcomes.append(get_outcome(await head.post("/sessions/second-factor", ticket=ticket, code="12345")))
        assert outcomes == ["second-factor-wrong"] * 20 + ["too-many-requests"]
        assert get_outcome(await head.log_in(home, code=generate_totp_code(head.totp_secret, 1))) == "ok"

    async def test_recovery_code_works_once_and_until_the_codes_are_replaced(
        self, counter: IntakeClient, head: Official
    ) -> None:
        await head.enrol()
        first, second, third, *_ = head.recovery_codes
        client = await Client(counter.client).log_in(head.number, PASSWORD, first.lower().replace("-", " "))
        assert get_outcome(await head.log_in(code=first)) == "second-factor-wrong"
        assert (await client.get(MINE))["recovery_codes_left"] == 9
        for proof, error in (
            ({"password": "a wrong guess", "code": second}, "old-password-wrong"),
            ({"password": PASSWORD}, "second-factor-wrong"),
        ):
            await assert_refused(client, f"{MINE}/recovery-codes", proof, code=error, status=422)
        renewed = await client.command(f"{MINE}/recovery-codes", {"password": PASSWORD, "code": second})
        assert get_outcome(await head.log_in(code=third)) == "second-factor-wrong"
        assert get_outcome(await head.log_in(code=renewed["recovery_codes"][0])) == "ok"

    async def test_factor_is_optional_only_for_a_role_that_needs_none(
        self, counter: IntakeClient, head: Official
    ) -> None:
        client = head.make_client(await head.enrol())
        proof = {"password": PASSWORD, "code": head.recovery_codes[0]}
        await assert_refused(client, f"{MINE}/removal", proof, code="second-factor-required-by-policy", status=409)
        grants = {"grants": [{"role": "evaluator"}]}
        await counter.operator.command(f"{PREFIX}/accounts/{head.account}/grants", grants, method="PUT")
        assert get_outcome(await head.log_in()) == "second-factor-needed"
        await client.command(f"{MINE}/removal", proof)
        session = (await head.log_in()).json()
        await head.enrol((await client.command(f"{MINE}/tickets", {"password": PASSWORD}))["ticket"])
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"

    async def test_new_password_leaves_the_factor_in_place(self, counter: IntakeClient, head: Official) -> None:
        await head.enrol()
        code = (await counter.operator.command(f"{PREFIX}/accounts/{head.account}/codes"))["code"]
        await head.post("/accounts/passwords", number=head.number, code=code, password="another long phrase")
        assert get_outcome(await head.log_in(password="another long phrase")) == "second-factor-needed"

    async def test_operator_resets_anothers_factor_but_not_their_own(
        self, counter: IntakeClient, head: Official
    ) -> None:
        operator = await Official.create(counter, "operator", None)
        session, client = await head.enrol(), operator.make_client(await operator.enrol())
        own, path = (f"{PREFIX}/accounts/{official.account}" for official in (operator, head))
        await assert_refused(client, f"{own}/second-factor/reset", code="cannot-reset-own-second-factor", status=403)
        assert "reset-second-factor" in [command["name"] for command in await client.get(f"{path}/commands")]
        headers = {"Authorization": f"Bearer {client.token}", "Idempotency-Key": "1", "X-Forwarded-For": head.address}
        await counter.client.post(f"{path}/second-factor/reset", headers=headers)
        assert "reset-second-factor" not in [command["name"] for command in await client.get(f"{path}/commands")]
        assert ("second-factor-removed", None) in await head.list_security_entries()
        assert get_outcome(await head.post("/sessions/renewals", renewal=session["renewal"])) == "session-over"
        assert get_outcome(await head.log_in(code=head.recovery_codes[0])) == "second-factor-not-set-up"
        notices = (await head.make_client(await head.enrol()).get(f"{PREFIX}/accounts/me/security"))["notices"]
        assert [notice["change"] for notice in notices[:2]] == ["second-factor-set", "second-factor-removed"]

    async def test_secret_is_stored_encrypted_and_is_gone_after_an_erasure(
        self, counter: IntakeClient, head: Official
    ) -> None:
        await head.enrol()
        node = counter.node
        stored = str(
            await node.store.pool.fetch("select data from events where stream = $1", f"second-factor:{head.account}")
        )
        assert "sealed" in stored
        assert not any(secret in stored for secret in (head.totp_secret, *head.recovery_codes))
        await counter.operator.command(f"{PREFIX}/accounts/{head.account}/grants", {"grants": []}, method="PUT")
        await counter.operator.command(f"{PREFIX}/persons/{head.account}/erasure")
        factor = await load_second_factor(await node.begin_unit_of_work(), UUID(head.account))
        assert factor.secret is not None
        assert factor.secret.text is None
        assert not await node.store.pool.fetch("select from known_sources where account::text = $1", head.account)


class TestFirstEnrolment:
    @pytest.fixture
    async def idle_head(self, head: Official) -> Official:
        """A head who has not set up a second factor within a week of choosing a password."""
        password_hash = await hash_password(PASSWORD)
        await replace_password_hash(head, password_hash, age=timedelta(days=7, minutes=1))
        return head

    async def test_old_password_needs_the_operators_code(self, counter: IntakeClient, idle_head: Official) -> None:
        refused = await idle_head.log_in()
        assert (get_outcome(refused), refused.json().get("ticket")) == ("second-factor-needs-operator-code", None)
        code = (await counter.operator.command(f"{PREFIX}/accounts/{idle_head.account}/codes"))["code"]
        await idle_head.post("/accounts/passwords", number=idle_head.number, code=code, password=PASSWORD)
        assert (await idle_head.enrol())["token"]

    @pytest.mark.parametrize(("days", "outcome"), [(29, "not-set-up"), (31, "needs-operator-code")])
    async def test_old_password_is_enough_for_30_days_after_the_upgrade(
        self, counter: IntakeClient, idle_head: Official, postgres: EmbeddedPostgres, days: int, outcome: str
    ) -> None:
        migration = (Path(main.__file__).parent / "migrations/0021_second_factor_deadline.sql").read_text()
        database = await counter.node.store.pool.fetchval("select current_database()")
        owner = await asyncpg.connect(postgres.build_database_dsn(database))
        await owner.execute(migration[migration.index("insert") :])
        await owner.execute("update second_factor_deadline set at = at - $1::interval", timedelta(days=days))
        response = await idle_head.log_in()
        await owner.execute("delete from second_factor_deadline")
        await owner.close()
        assert get_outcome(response) == f"second-factor-{outcome}"

    async def test_reset_lets_an_old_password_enrol_again(self, counter: IntakeClient, head: Official) -> None:
        await head.enrol()
        await replace_password_hash(head, await hash_password(PASSWORD), age=timedelta(days=90))
        await counter.operator.command(f"{PREFIX}/accounts/{head.account}/second-factor/reset")
        assert get_outcome(await head.log_in()) == "second-factor-not-set-up"


class TestCommonPasswords:
    async def test_weak_old_password_logs_in_and_asks_for_a_new_one(self, head: Official) -> None:
        await replace_password_hash(head, await hash_password("basketball"))
        log_in = partial(head.log_in, password="basketball")
        enrolled = await head.enrol((await log_in()).json()["ticket"])
        first, second, third, *_ = head.recovery_codes
        in_two_steps = await head.post("/sessions/second-factor", ticket=(await log_in()).json()["ticket"], code=first)
        sessions = (enrolled, in_two_steps.json(), (await log_in(code=second)).json())
        assert [session["password_is_weak"] for session in sessions] == [True] * 3
        change = {"old": "basketball", "new": PASSWORD}
        await head.make_client(enrolled).command(f"{PREFIX}/accounts/me/password", change)
        assert (await head.log_in(code=third)).json()["password_is_weak"] is False

    async def test_operator_cannot_set_one(self, counter: IntakeClient, head: Official) -> None:
        path, refused = f"{PREFIX}/accounts/{head.account}/password", {"code": "password-guessable", "status": 422}
        for password in ("1234567890", "basketball", f"my number {head.number}", "Мұқанова1985!", "Karaganda-head1"):
            await assert_refused(counter.operator, path, {"password": password}, **refused)
        newcomer = {"number": new_iin(), "name": "Ерлан Сағатов", "password": "football123"}
        await assert_refused(counter.operator, f"{PREFIX}/accounts", newcomer, **refused)

    async def test_official_cannot_choose_one(self, counter: IntakeClient, head: Official) -> None:
        client, change = head.make_client(await head.enrol()), {"old": PASSWORD, "new": "liverpool1"}
        problem = await assert_refused(
            client, f"{PREFIX}/accounts/me/password", change, code="password-guessable", status=422
        )
        assert problem["errors"][0]["pointer"] == "/new"
        code = (await counter.operator.command(f"{PREFIX}/accounts/{head.account}/codes"))["code"]
        outcomes = [
            get_outcome(await head.post("/accounts/passwords", number=head.number, code=code, password=password))
            for password in (*["football123"] * 11, "8350294716")
        ]
        assert outcomes == ["password-guessable"] * 11 + ["ok"]

    async def test_applicant_cannot_choose_one_with_the_receipt_code(
        self, counter: IntakeClient, head: Official
    ) -> None:
        application = await counter.register_application()
        receipt = (await counter.get(f"/applications/{application}/receipt")).json()
        claim = {"number": IIN, "application": receipt["number"], "code": receipt["code"]}
        assert get_outcome(await head.post("/accounts/claims", **claim, password="1234567890")) == "password-guessable"
        assert get_outcome(await head.post("/accounts/claims", **claim, password=PASSWORD)) == "ok"
        assert get_outcome(await head.log_in(number=IIN)) == "ok"
