"""Tests of announcing a call for applications, which creates a new edition and leaves earlier cases unchanged.

The time is 25 November 2019, 10:10 in Almaty.
"""

import json
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from services.intake.main import publish_editions
from shared.contracts.canonical import canonical
from shared.identity.roles import Role
from shared.operator_files import InvalidRegulation
from shared.procedure.editions import (
    load_all_editions,
    load_editions_from_act_folder,
    parse_edition,
    to_published_edition,
)
from tests.intake.archives import copy_act, replace_in_file, zip_act
from tests.intake.intake_client import IDEAS_PROCEDURE, PREFIX, IntakeClient, package_body
from tests.intake.regulations.publishing import GRANTS_PROCEDURE, NEW_CALL, announce_call, upload_act

PROVIDER = "shymkent-entrepreneurship"


async def get_call_periods(counter: IntakeClient, procedure: str = GRANTS_PROCEDURE) -> list[tuple[str, str]]:
    data: dict[str, Any] = (await counter.client.get(f"{PREFIX}/procedures/{procedure}")).json()
    return [(call["opens"], call["closes"]) for call in data["procedure"]["calls"]["announced"]]


class TestAnnouncingACall:
    async def test_announced_call_accepts_applications(self, counter: IntakeClient) -> None:
        body = package_body(procedure=GRANTS_PROCEDURE)
        refused = await counter.post("/applications", body, provider=PROVIDER)
        assert refused.json()["code"] == "no-call-open"
        await announce_call(counter)
        accepted = await counter.post("/applications", body, provider=PROVIDER)
        assert accepted.status_code == 201, accepted.text

    async def test_announced_call_is_listed_in_date_order(self, counter: IntakeClient) -> None:
        before = await get_call_periods(counter)
        await announce_call(counter)
        assert await get_call_periods(counter) == [
            before[0],
            ("2019-11-25T09:00:00", "2019-12-06T18:00:00"),
            *before[1:],
        ]

    async def test_moved_call_keeps_its_money(self, counter: IntakeClient) -> None:
        await announce_call(counter, tenge="3 000 000")
        await announce_call(counter, closes="2019-12-13T18:00:00+06:00", instead="2019-11-25")
        calls = (await counter.client.get(f"{PREFIX}/procedures/{GRANTS_PROCEDURE}")).json()["calls"]
        assert [call["tenge"] for call in calls[:2]] == ["3000000.00", None]

    async def test_call_is_moved_by_announcing_a_replacement(self, counter: IntakeClient) -> None:
        await announce_call(counter)
        assert await announce_call(counter, closes="2019-12-13T18:00:00+06:00", instead="2019-11-25") == (200, "")
        assert [closes for _, closes in await get_call_periods(counter)][1] == "2019-12-13T18:00:00"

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
    async def test_invalid_call_is_refused(self, counter: IntakeClient, call: dict[str, str], code: str) -> None:
        assert await announce_call(counter, **call) == (422, code)

    async def test_overlapping_call_is_reported_in_the_acts_time_zone(self, counter: IntakeClient) -> None:
        await announce_call(counter)
        detail = (
            await counter.post(f"/procedures/{GRANTS_PROCEDURE}/calls", NEW_CALL, Role.OPERATOR, provider=None)
        ).json()["detail"]
        assert ("18:00" in detail, "UTC" in detail) == (True, False)

    async def test_call_is_refused_for_a_procedure_without_calls(self, counter: IntakeClient) -> None:
        assert await announce_call(counter, IDEAS_PROCEDURE) == (409, "takes-applications-always")

    async def test_announce_call_is_available_only_for_procedures_with_calls(self, counter: IntakeClient) -> None:
        offered = await counter.get(f"/procedures/{GRANTS_PROCEDURE}/commands", Role.OPERATOR, provider=None)
        assert "announce-call" in [command["name"] for command in offered.json()]
        others = await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands", Role.OPERATOR, provider=None)
        assert "announce-call" not in [command["name"] for command in others.json()]


TOBYL_PROCEDURE = "tobyl-2021/startups"
FEBRUARY_CALL = ("2020-02-03T09:00:00", "2020-02-07T18:00:00")


@pytest.fixture
async def act(counter: IntakeClient, tmp_path: Path) -> Path:
    """The folder of a published act whose files define a call in February."""
    act = copy_act(tmp_path)
    replace_in_file(act / "act.yaml", "since: 2021-01-01", "since: 2019-01-01")
    replace_in_file(
        act / "startups.yaml", "2021-02-01 09:00:00, closes: 2021-02-05", "2020-02-03 09:00:00, closes: 2020-02-07"
    )
    replace_in_file(act / "startups.yaml", "starts_on: 2021-02-01", "starts_on: 2020-02-03")
    assert (await upload_act(counter, zip_act(act))).status_code == 201
    return act


async def republish_and_get_calls(counter: IntakeClient, act: Path) -> list[tuple[str, str]]:
    """Publish the act again with a different act number and return its calls."""
    replace_in_file(act / "act.yaml", 'number: "7"', 'number: "8"')
    assert (await upload_act(counter, zip_act(act))).status_code == 201
    return await get_call_periods(counter, TOBYL_PROCEDURE)


async def extend_february_call(counter: IntakeClient, act: Path) -> None:
    [original_call] = load_editions_from_act_folder(act)[0].edition.procedure.calls.announced
    later = {"opens": "2020-02-03T09:00:00+06:00", "closes": "2020-02-14T18:00:00+06:00", "instead": original_call.code}
    assert await announce_call(counter, TOBYL_PROCEDURE, **later) == (200, "")


class TestRepublishingAnAct:
    async def test_republishing_keeps_an_announced_call_even_after_it_closed(
        self, counter: IntakeClient, act: Path
    ) -> None:
        """An application received on a call's last day may be registered on the next day."""
        assert await announce_call(counter, TOBYL_PROCEDURE) == (200, "")
        counter.node.clock.at += timedelta(days=14)
        assert await republish_and_get_calls(counter, act) == [
            ("2019-11-25T09:00:00", "2019-12-06T18:00:00"),
            FEBRUARY_CALL,
        ]

    async def test_republishing_does_not_undo_a_moved_call(self, counter: IntakeClient, act: Path) -> None:
        await extend_february_call(counter, act)
        assert await republish_and_get_calls(counter, act) == [("2020-02-03T09:00:00", "2020-02-14T18:00:00")]

    async def test_republishing_moves_a_call_whose_dates_changed_in_the_files(
        self, counter: IntakeClient, act: Path
    ) -> None:
        await extend_february_call(counter, act)
        replace_in_file(act / "startups.yaml", "closes: 2020-02-07", "closes: 2020-02-21")
        assert await republish_and_get_calls(counter, act) == [("2020-02-03T09:00:00", "2020-02-21T18:00:00")]

    async def test_publishing_from_a_folder_keeps_an_announced_call(self, counter: IntakeClient) -> None:
        await announce_call(counter)
        before, edition = await get_call_periods(counter), load_all_editions()[GRANTS_PROCEDURE].edition
        other = edition.model_copy(update={"act": edition.act.model_copy(update={"number": "754"})})
        await publish_editions(counter.node, [to_published_edition(other)])
        data = (await counter.client.get(f"{PREFIX}/procedures/{GRANTS_PROCEDURE}")).json()
        assert (data["act"]["number"], await get_call_periods(counter)) == ("754", before)


class TestCallWithMoneyHasOneCode:
    async def test_opened_call_cannot_be_renamed(self, counter: IntakeClient) -> None:
        await announce_call(counter, tenge="3000000")
        assert await announce_call(counter, instead="2019-11-25", code="other") == (422, "opened-call-keeps-its-code")

    async def test_code_of_a_replaced_call_is_not_announced_again(self, counter: IntakeClient) -> None:
        later = {"opens": "2019-12-09T09:00:00+06:00", "closes": "2019-12-13T18:00:00+06:00"}
        await announce_call(counter, code="winter", **later)
        await announce_call(counter, code="renamed", instead="winter", **later)
        assert await announce_call(counter, code="winter", tenge="3000000") == (422, "call-code-already-used")

    async def test_file_cannot_give_a_new_call_the_code_of_one_that_is_over(self, counter: IntakeClient) -> None:
        edition = json.loads(load_all_editions()[GRANTS_PROCEDURE].text)
        over, coming, *_ = edition["procedure"]["calls"]["announced"]
        edition["procedure"]["calls"]["announced"] = [coming | {"code": over["code"], "tenge": "3000000"}]
        with pytest.raises(InvalidRegulation, match=over["code"]):
            await publish_editions(counter.node, [parse_edition(canonical(edition))])

    async def test_file_cannot_rename_an_opened_call(self, counter: IntakeClient) -> None:
        edition = json.loads(load_all_editions()[GRANTS_PROCEDURE].text)
        opened = edition["procedure"]["calls"]["announced"][0]
        code, opened["tenge"] = opened["code"], "3000000"
        await publish_editions(counter.node, [parse_edition(canonical(edition))])
        opened["code"] = "renamed"
        with pytest.raises(InvalidRegulation, match=f"{code} has opened"):
            await publish_editions(counter.node, [parse_edition(canonical(edition))])

    async def test_call_without_money_cannot_take_the_code_of_one_that_had_some(self, counter: IntakeClient) -> None:
        later = {"opens": "2019-12-09T09:00:00+06:00", "closes": "2019-12-13T18:00:00+06:00"}
        await announce_call(counter, code="winter", tenge="3000000", **later)
        await announce_call(counter, code="renamed", instead="winter", **later)
        assert await announce_call(counter, code="winter") == (422, "call-code-already-used")
