"""Log-in by certificate: who signs the text that intake gives is who the certificate says."""

from datetime import UTC, datetime, timedelta

import pytest

from services.intake.account import certified
from shared.eds.notary import Notary
from shared.eds.trust import NOBODY
from shared.identity.roles import Grant, Role
from shared.identity.tokens import Caller
from tests.intake.counter import BIN, IIN, OTHER_IIN, PREFIX, PROVIDER, Counter
from tests.intake.home import Visitor
from tests.intake.test_accounts import EXECUTOR, log_in


async def named(counter: Counter, who: Caller) -> str:
    answer = await counter.get("/accounts/me", Role.APPLICANT, provider=None, account=who.account)
    return str(answer.json()["name"])


class TestWhoComesForTheFirstTime:
    async def test_gets_a_cabinet_named_by_the_certificate(self, visitor: Visitor) -> None:
        who = await visitor.caller(IIN)
        assert who.grants == (Grant(role=Role.APPLICANT),)
        assert await named(visitor.counter, who) == "Алия Серікқызы"

    async def test_is_the_same_when_they_come_again(self, visitor: Visitor) -> None:
        assert (await visitor.caller(IIN)).account == (await visitor.caller(IIN)).account

    async def test_goes_on_without_a_password(self, visitor: Visitor) -> None:
        renewal = (await visitor.log_in(IIN)).json()["renewal"]
        answer = await visitor.counter.client.post(f"{PREFIX}/sessions/renewals", json={"renewal": renewal})
        assert answer.status_code == 200

    async def test_chooses_a_first_password_for_the_phone_and_needs_that_for_the_next(self, visitor: Visitor) -> None:
        await visitor.caller(IIN)
        assert (await visitor.get("/accounts/me")).json()["has_password"] is False
        await visitor.done("/accounts/me/password", {"new": "телефонға арналған"})
        assert (await log_in(visitor.counter, password="телефонға арналған")).status_code == 200
        again = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
        assert again.json()["code"] == "old-password-wrong"

    async def test_chooses_no_first_password_after_logging_out(self, visitor: Visitor) -> None:
        await visitor.caller(IIN)
        await visitor.post("/sessions/current/end", {})
        late = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
        assert (late.status_code, late.json()["code"]) == (401, "session-over")


async def test_an_official_without_a_password_doesnt_give_themselves_one(visitor: Visitor) -> None:
    """Whoever finds their desk open would keep the office."""
    opened = {"number": IIN, "name": "Ерлан Ахметов", "grants": [EXECUTOR]}
    await visitor.counter.post("/accounts", opened, Role.OPERATOR)
    await visitor.caller(IIN)
    refused = await visitor.post("/accounts/me/password", {"new": "басқа біреудікі"})
    assert refused.json()["code"] == "old-password-wrong"


class TestWhoSignsForAnOrganisation:
    async def test_comes_as_the_organisation(self, visitor: Visitor) -> None:
        assert await named(visitor.counter, await visitor.caller(IIN, BIN)) == "«Көрсетілім» ЖШС"

    async def test_comes_as_themselves_where_they_say_so(self, visitor: Visitor) -> None:
        alone = await visitor.caller(IIN)
        assert (await visitor.caller(IIN, BIN, number=IIN)).account == alone.account

    async def test_comes_as_nobody_else(self, visitor: Visitor) -> None:
        answer = await visitor.log_in(IIN, BIN, number=OTHER_IIN)
        assert (answer.status_code, answer.json()["code"]) == (422, "other-iin")


@pytest.mark.parametrize("signs_for", [None, BIN])
async def test_an_official_has_the_roles_of_their_office(visitor: Visitor, signs_for: str | None) -> None:
    executor = Grant(role=Role.EXECUTOR, provider=PROVIDER)
    account = await visitor.counter.official(OTHER_IIN, executor)
    who = await visitor.caller(OTHER_IIN, signs_for)
    assert (who.account, who.grants) == (account, (executor,))


class TestTheText:
    async def test_is_good_once(self, visitor: Visitor) -> None:
        text = await visitor.text()
        assert (await visitor.log_in(IIN, text=text)).status_code == 200
        again = await visitor.log_in(IIN, text=text)
        assert (again.status_code, again.json()["code"]) == (401, "challenge-over")

    @pytest.mark.parametrize(("seconds", "status"), [(119, 200), (121, 401)])
    async def test_is_good_for_two_minutes(
        self, visitor: Visitor, seconds: int, status: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        text, later = await visitor.text(), datetime.now(UTC) + timedelta(seconds=seconds)
        monkeypatch.setattr(certified, "datetime", type("Later", (datetime,), {"now": staticmethod(lambda _: later)}))
        assert (await visitor.log_in(IIN, text=text)).status_code == status

    async def test_has_to_be_ours(self, visitor: Visitor) -> None:
        theirs = (await visitor.text()).replace('"log-in":"', '"log-in":"0')
        assert (await visitor.log_in(IIN, text=theirs)).json()["code"] == "challenge-over"


async def test_an_installation_that_accepts_no_authority_says_so(visitor: Visitor) -> None:
    text, ways = await visitor.text(), f"{PREFIX}/sessions/ways"
    assert (await visitor.counter.client.get(ways)).json() == ["password", "certificate"]
    visitor.counter.app.state.notary = Notary(NOBODY)
    assert (await visitor.counter.client.get(ways)).json() == ["password"]
    answer = await visitor.log_in(IIN, text=text)
    assert (answer.status_code, answer.json()["code"]) == (422, "signature-not-taken")
