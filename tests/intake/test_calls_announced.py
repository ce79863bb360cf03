"""A call for applications is another edition: whoever filed before isn't touched. It is 25 November 2019, 10:10 in Almaty."""

from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from services.intake.main import publish_editions
from shared.identity.roles import Role
from shared.procedure.editions import load_act, load_all, publish
from tests.intake.archives import changed, copied, packed
from tests.intake.counter import IDEAS, PREFIX, Counter, package
from tests.intake.test_publishing_acts import send

GRANTS = "shymkent-2019/new-business-ideas"
"""Its calls: 4 to 15 November 2019, and from 3 February 2020 on."""
PROVIDER = "shymkent-entrepreneurship"
SOON = {"opens": "2019-11-25T09:00:00+06:00", "closes": "2019-12-06T18:00:00+06:00"}


async def announced(counter: Counter, procedure: str = GRANTS, **call: str) -> tuple[int, str]:
    """The status, and the code of the problem."""
    answer = await counter.post(f"/procedures/{procedure}/calls", SOON | call, Role.OPERATOR, provider=None)
    return answer.status_code, answer.json().get("code", "")


async def calls(counter: Counter, procedure: str = GRANTS) -> list[tuple[str, str]]:
    shown: dict[str, Any] = (await counter.client.get(f"{PREFIX}/procedures/{procedure}")).json()
    return [(call["opens"], call["closes"]) for call in shown["procedure"]["calls"]["announced"]]


class TestACall:
    async def test_lets_applications_in(self, counter: Counter) -> None:
        filed = package(procedure=GRANTS)
        refused = await counter.post("/applications", filed, provider=PROVIDER)
        assert refused.json()["code"] == "no-call-open"
        await announced(counter)
        taken = await counter.post("/applications", filed, provider=PROVIDER)
        assert taken.status_code == 201, taken.text

    async def test_stands_among_the_others_in_order(self, counter: Counter) -> None:
        before = await calls(counter)
        await announced(counter)
        assert await calls(counter) == [before[0], ("2019-11-25T09:00:00", "2019-12-06T18:00:00"), *before[1:]]

    async def test_is_moved_by_another_in_its_place(self, counter: Counter) -> None:
        await announced(counter)
        assert await announced(counter, closes="2019-12-13T18:00:00+06:00", instead="2019-11-25") == (200, "")
        assert [closes for _, closes in await calls(counter)][1] == "2019-12-13T18:00:00"

    @pytest.mark.parametrize(
        ("call", "code"),
        [
            ({"closes": "2019-11-25T08:00:00+06:00"}, "closes-before-it-opens"),
            ({"opens": "2019-11-20T09:00:00+06:00", "closes": "2019-11-25T10:10:00+06:00"}, "call-over"),
            ({"closes": "2020-02-03T09:01:00+06:00"}, "calls-overlap"),
            ({"instead": "another"}, "unknown-call"),
            ({"opens": "2031-03-03T09:00:00+06:00", "closes": "2031-03-04T09:00:00+06:00"}, "not-in-force"),
        ],
    )
    async def test_that_cannot_be_is_refused(self, counter: Counter, call: dict[str, str], code: str) -> None:
        assert await announced(counter, **call) == (422, code)

    async def test_that_is_in_the_way_is_told_by_the_acts_own_clock(self, counter: Counter) -> None:
        await announced(counter)
        told = (await counter.post(f"/procedures/{GRANTS}/calls", SOON, Role.OPERATOR, provider=None)).json()["detail"]
        assert ("18:00" in told, "UTC" in told) == (True, False)

    async def test_is_for_procedures_that_have_them(self, counter: Counter) -> None:
        assert await announced(counter, IDEAS) == (409, "takes-applications-always")

    async def test_is_offered_to_the_operator(self, counter: Counter) -> None:
        offered = await counter.get(f"/procedures/{GRANTS}/commands", Role.OPERATOR, provider=None)
        assert "announce-call" in [command["name"] for command in offered.json()]
        others = await counter.get(f"/procedures/{IDEAS}/commands", Role.OPERATOR, provider=None)
        assert "announce-call" not in [command["name"] for command in others.json()]


TOBYL = "tobyl-2021/startups"
FEBRUARY = ("2020-02-03T09:00:00", "2020-02-07T18:00:00")


@pytest.fixture
async def act(counter: Counter, tmp_path: Path) -> Path:
    """Published, with a call of its own in February."""
    act = copied(tmp_path)
    changed(act / "act.yaml", "since: 2021-01-01", "since: 2019-01-01")
    changed(act / "startups.yaml", "2021-02-01 09:00:00, closes: 2021-02-05", "2020-02-03 09:00:00, closes: 2020-02-07")
    changed(act / "startups.yaml", "starts_on: 2021-02-01", "starts_on: 2020-02-03")
    assert (await send(counter, packed(act))).status_code == 201
    return act


async def amended(counter: Counter, act: Path) -> list[tuple[str, str]]:
    """The calls once it is published with another number."""
    changed(act / "act.yaml", 'number: "7"', 'number: "8"')
    assert (await send(counter, packed(act))).status_code == 201
    return await calls(counter, TOBYL)


async def moved(counter: Counter, act: Path) -> None:
    [own] = load_act(act)[0].edition.procedure.calls.announced
    later = {"opens": "2020-02-03T09:00:00+06:00", "closes": "2020-02-14T18:00:00+06:00", "instead": own.code}
    assert await announced(counter, TOBYL, **later) == (200, "")


class TestAnActPublishedAnew:
    async def test_keeps_a_call_that_was_announced_also_once_it_is_over(self, counter: Counter, act: Path) -> None:
        """What was handed in on its last day may be registered on the next."""
        assert await announced(counter, TOBYL) == (200, "")
        counter.node.clock.at += timedelta(days=14)
        assert await amended(counter, act) == [("2019-11-25T09:00:00", "2019-12-06T18:00:00"), FEBRUARY]

    async def test_moves_no_call_back(self, counter: Counter, act: Path) -> None:
        await moved(counter, act)
        assert await amended(counter, act) == [("2020-02-03T09:00:00", "2020-02-14T18:00:00")]

    async def test_moves_one_that_its_files_give_new_dates(self, counter: Counter, act: Path) -> None:
        await moved(counter, act)
        changed(act / "startups.yaml", "closes: 2020-02-07", "closes: 2020-02-21")
        assert await amended(counter, act) == [("2020-02-03T09:00:00", "2020-02-21T18:00:00")]

    async def test_from_a_folder_keeps_a_call_that_was_announced(self, counter: Counter) -> None:
        await announced(counter)
        before, edition = await calls(counter), load_all()[GRANTS].edition
        other = edition.model_copy(update={"act": edition.act.model_copy(update={"number": "754"})})
        await publish_editions(counter.node, [publish(other)])
        shown = (await counter.client.get(f"{PREFIX}/procedures/{GRANTS}")).json()
        assert (shown["act"]["number"], await calls(counter)) == ("754", before)
