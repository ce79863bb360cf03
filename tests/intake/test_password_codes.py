"""The operator's one-time code, with which somebody chooses a password that nobody else knows."""

from datetime import timedelta
from functools import partial
from typing import Any
from uuid import uuid4

import pytest
from httpx import Response

from services.intake.account.handlers import open_by_certificate
from shared.identity.roles import Grant, Role
from shared.identity.tokens import verify
from shared.kernel.work import SYSTEM
from tests.intake.counter import IDEAS, IIN, OTHER_IIN, PREFIX, PROVIDER, SECRET, Counter
from tests.intake.home import Visitor
from tests.intake.test_accounts import EXECUTOR, log_in

CHOSEN = "менің өз құпиясөзім"
NOT_ACCEPTED = (422, "password-code-not-accepted")


async def given_code(counter: Counter, number: str = IIN) -> str:
    answer = await counter.post("/accounts/codes", {"number": number}, Role.OPERATOR, provider=None)
    assert (answer.status_code, answer.json()["days"]) == (201, 7), answer.text
    return str(answer.json()["code"])


async def choose(counter: Counter, code: str, key: str = "", **changed: Any) -> Response:
    """Without being logged in."""
    body = {"number": IIN, "code": code, "password": CHOSEN, **changed}
    headers = {"Idempotency-Key": key or str(uuid4()), "Accept-Language": "en"}
    return await counter.client.post(f"{PREFIX}/accounts/passwords", json=body, headers=headers)


def told(answer: Response) -> tuple[int, str]:
    return answer.status_code, answer.json()["code"]


class TestANewOfficial:
    @pytest.fixture(autouse=True)
    async def opened(self, counter: Counter) -> None:
        body = {"number": IIN, "name": "Ерлан Ахметов", "grants": [EXECUTOR]}
        assert (await counter.post("/accounts", body, Role.OPERATOR)).status_code == 201

    async def test_chooses_a_password_with_the_code_and_logs_in(self, counter: Counter) -> None:
        assert (await choose(counter, (await given_code(counter)).lower())).status_code == 200
        session = await log_in(counter, password=CHOSEN)
        assert [g.role for g in verify(counter.key.public_key(), session.json()["token"]).grants] == [Role.EXECUTOR]

    async def test_uses_a_code_once_but_may_send_it_again_after_a_lost_answer(self, counter: Counter) -> None:
        code, key = await given_code(counter), str(uuid4())
        first, repeated = [await choose(counter, code, key) for _ in range(2)]
        assert first.json() == repeated.json()
        assert told(await choose(counter, code, password="of somebody else")) == NOT_ACCEPTED

    async def test_uses_the_last_code_alone(self, counter: Counter) -> None:
        earlier, last = [await given_code(counter) for _ in range(2)]
        assert told(await choose(counter, earlier)) == NOT_ACCEPTED
        assert (await choose(counter, last)).status_code == 200

    @pytest.mark.parametrize(("days", "status"), [(7, 200), (7.01, 422)])
    async def test_has_seven_days_for_it(self, counter: Counter, days: float, status: int) -> None:
        code = await given_code(counter)
        counter.node.clock.at += timedelta(days=days)
        assert (await choose(counter, code)).status_code == status

    async def test_needs_none_any_more_once_a_password_was_set_otherwise(self, counter: Counter) -> None:
        code = await given_code(counter)
        await counter.post("/accounts", {"number": IIN, "name": "Ерлан", "password": "a good one"}, Role.OPERATOR)
        assert told(await choose(counter, code)) == NOT_ACCEPTED

    async def test_is_slowed_down_when_guessing(self, counter: Counter) -> None:
        guesses = [(await choose(counter, f"guess {n}")).status_code for n in range(11)]
        assert guesses == [422] * 10 + [429]


class TestWhoForgotThePassword:
    async def test_as_an_applicant_has_the_cabinet_with_the_new_one(self, counter: Counter) -> None:
        await counter.registered()
        await choose(counter, await given_code(counter))
        session = await log_in(counter, password=CHOSEN)
        assert [g.role for g in verify(counter.key.public_key(), session.json()["token"]).grants] == [Role.APPLICANT]

    async def test_has_no_session_left_that_the_old_one_opened(self, counter: Counter) -> None:
        await counter.registered()
        await choose(counter, await given_code(counter))
        renewal = (await log_in(counter, password=CHOSEN)).json()["renewal"]
        await choose(counter, await given_code(counter), password="another good one")
        renewed = await counter.client.post(f"{PREFIX}/sessions/renewals", json={"renewal": renewal})
        assert told(renewed) == (401, "session-over")


class TestACode:
    async def test_isnt_given_to_a_number_without_an_account(self, counter: Counter) -> None:
        refused = await counter.post("/accounts/codes", {"number": OTHER_IIN}, Role.OPERATOR)
        assert told(refused) == (422, "no-account-yet")

    async def test_is_given_by_the_operator_alone(self, counter: Counter) -> None:
        assert told(await counter.post("/accounts/codes", {"number": IIN}, Role.HEAD)) == (403, "wrong-role")

    async def test_of_another_or_of_nobody_is_told_alike(self, counter: Counter) -> None:
        await counter.registered()
        code = await given_code(counter)
        answers = [await choose(counter, code, number=OTHER_IIN), await choose(counter, "00000-00000-000")]
        assert [told(a) for a in answers] == [NOT_ACCEPTED] * 2

    async def test_stands_in_no_log(self, counter: Counter) -> None:
        await counter.registered()
        code = await given_code(counter)
        found = await counter.node.log.pool.fetch("select data, meta from events")
        assert not [row for row in found if code in f"{row['data']}{row['meta']}"]


class TestAtTheCounter:
    """The clerk has seen who it is; the code stands on the receipt."""

    async def given(self, counter: Counter, application: str, **body: Any) -> Response:
        asked = {"identity_seen": True, **body}
        return await counter.post(f"/applications/{application}/password-code", asked)

    async def test_an_applicant_who_forgot_the_password_opens_the_cabinet_again(self, counter: Counter) -> None:
        application = await counter.registered()
        receipt = f"/applications/{application}/receipt"
        first = (await counter.get(receipt)).json()["code"]
        claimed = {"application": "KRG/2019/000001", "number": IIN, "password": "the forgotten one"}
        for code in (first, None):
            if code is None:
                assert (await counter.get(receipt)).json()["code"] is None  # the first one was used
                assert (await self.given(counter, application)).status_code == 200
                code = (await counter.get(receipt)).json()["code"]
                claimed["password"] = CHOSEN
            headers = {"Idempotency-Key": str(uuid4())}
            answer = await counter.client.post(
                f"{PREFIX}/accounts/claims", json={**claimed, "code": code}, headers=headers
            )
            assert answer.status_code == 200, answer.text
        assert (await log_in(counter, password=CHOSEN)).status_code == 200

    async def test_the_applicant_is_told_who_gave_it(self, counter: Counter) -> None:
        application = await counter.registered()
        await self.given(counter, application)
        assert (await counter.facts(application))[-1]["type"] == "PasswordCodeGiven"

    async def test_nobody_has_one_who_cant_show_who_they_are(self, counter: Counter) -> None:
        answer = await self.given(counter, await counter.registered(), identity_seen=False)
        assert told(answer) == (422, "identity-not-seen")

    async def test_an_official_has_theirs_from_the_operator_alone(self, counter: Counter) -> None:
        application = await counter.registered()
        await self.given(counter, application)
        code = (await counter.get(f"/applications/{application}/receipt")).json()["code"]
        await counter.official(IIN, Grant(role=Role.EXECUTOR, provider=PROVIDER))
        assert told(await self.given(counter, application)) == (409, "not-at-the-counter")
        assert told(await choose(counter, code)) == NOT_ACCEPTED  # given before they held an office


class TestANewcomerWithoutAnEds:
    async def given(self, counter: Counter, role: Role = Role.CHANCELLERY, **body: Any) -> Response:
        asked = {"number": IIN, "name": "Асқар Бейсенов", "identity_seen": True, **body}
        return await counter.post("/accounts/first-codes", asked, role)

    async def test_files_from_home_by_the_code_of_the_counter(self, counter: Counter, visitor: Visitor) -> None:
        await choose(counter, (await self.given(counter)).json()["code"])
        visitor.token = (await log_in(counter, password=CHOSEN)).json()["token"]
        filed = await (await (await visitor.begin()).fill()).file(signs=None)
        assert (await counter.shown(filed.json()["id"]))["channel"] == "portal"

    async def test_has_it_from_a_clerk_who_has_seen_who_it_is(self, counter: Counter) -> None:
        assert told(await self.given(counter, identity_seen=False)) == (422, "identity-not-seen")
        assert told(await self.given(counter, Role.EXECUTOR)) == (403, "wrong-role")

    @pytest.mark.parametrize("why", ["no-newcomer", "not-at-the-counter"])
    async def test_is_none_with_a_case_or_an_office_and_an_earlier_code_ends(self, counter: Counter, why: str) -> None:
        earlier, executor = (await self.given(counter)).json()["code"], Grant(role=Role.EXECUTOR, provider=PROVIDER)
        await (counter.registered() if why == "no-newcomer" else counter.official(IIN, executor))
        assert (await self.given(counter)).json()["code"] == why
        assert told(await choose(counter, earlier)) == NOT_ACCEPTED

    async def test_is_none_who_has_a_password_and_keeps_it(self, counter: Counter) -> None:
        await choose(counter, (await self.given(counter)).json()["code"])
        assert told(await self.given(counter)) == (422, "account-in-use")
        assert (await log_in(counter, password=CHOSEN)).is_success

    async def test_is_none_who_came_by_certificate_and_an_earlier_code_ends(self, counter: Counter) -> None:
        earlier = (await self.given(counter)).json()["code"]
        comes = partial(open_by_certificate, secret=SECRET, number=IIN, name="Асқар Бейсенов", language="kk")
        await counter.node.perform(comes, SYSTEM)
        assert told(await choose(counter, earlier)) == NOT_ACCEPTED
        assert told(await self.given(counter)) == (422, "account-in-use")

    async def test_is_offered_one_where_a_service_is_given_from_home(self, counter: Counter) -> None:
        await counter.registered()
        commands = (await counter.get(f"/procedures/{IDEAS}/commands")).json()
        assert [command["name"] for command in commands] == ["register", "give-first-code"]
