"""What each of those who take part may do, stage by stage, and the forms that pages ask it with."""

from collections.abc import AsyncIterator
from typing import Any

import pytest_asyncio

from deploy.postgres.embedded import EmbeddedPostgres
from tests.scoring.authority import Authority, Json, authority, net, whole

CLINIC, SCHOOL = "050140000011", "050240000025"
SOURCE = {"kind": "document", "reference": "No. 7"}


@pytest_asyncio.fixture(loop_scope="session")
async def a(postgres: EmbeddedPostgres) -> AsyncIterator[Authority]:
    """The evaluation of one body for 2022, state institutions, is open."""
    async with authority(postgres) as there:
        await there.opened()
        yield there


async def offered(a: Authority, *at: str, token: str | None = None) -> dict[str, Json]:
    """By name, with what else tells several apart."""
    found = await a.get("/".join([*(at or [a.at()]), "commands"]), token)
    return {":".join(filter(None, (c["name"], c["item"]))): c for c in found}


def at_once(commands: dict[str, Json]) -> list[str]:
    return [name for name, command in commands.items() if not command["blocked"]]


def row(bin: str = CLINIC, **cells: str) -> dict[str, Any]:
    """As the form sends it."""
    about = {"bin": bin, "name": "Clinic", "region": "KZ-35", "date": "2023-02-01", "source": SOURCE}
    return {**about, "cells": {code.replace("_", "-"): said for code, said in cells.items()}}


class TestWhatIsOffered:
    async def test_follows_the_stages(self, a: Authority) -> None:
        await a.report(CLINIC, *whole())
        await a.sheet()
        assert at_once(await offered(a)) == ["import-table", "enter-organisation", "close-reporting"]
        await a.do(a.evaluator, a.at("closing"))
        assert at_once(await offered(a)) == ["compute-points", "take-up-again"]
        await a.do(a.evaluator, a.at("computation"))
        assert at_once(await offered(a)) == ["send-sheet", "take-up-again"]
        await a.do(a.evaluator, a.at("sending"))
        assert at_once(await offered(a)) == ["take-up-again"]
        assert at_once(await offered(a, token=a.itself)) == ["agree-to-sheet", "object-to-sheet"]

    async def test_says_what_it_has_to_wait_for(self, a: Authority) -> None:
        await a.report(CLINIC, *whole()[:-1])
        await a.sheet()
        await a.do(a.evaluator, a.at("closing"))
        assert (await offered(a))["compute-points"]["blocked"]["title"] == "There isn't enough data"

    async def test_an_objection_is_answered_before_the_approval(self, a: Authority) -> None:
        await a.report(CLINIC, *whole())
        await a.sent()
        said = {"ground": "fact-wrong", "words": "The act was withdrawn."}
        await a.do(a.itself, a.at("objections"), said)
        await a.do(a.itself, a.at("agreement"))
        commands = await offered(a)
        assert {line["title"]: line["value"] for line in commands["answer-objection:1"]["says"]} == {
            "Body": "Health department",
            "Evaluation": "Managing state institutions, 2022",
            "Ground": "A fact is wrong",
            "What the body says": "The act was withdrawn.",
        }
        assert commands["approve-sheet"]["blocked"]["title"] == "Objections are unanswered"
        await a.do(a.evaluator, a.at("objections", "1", "answer"), {"upheld": False, "words": "It stands."})
        approve = (await offered(a))["approve-sheet"]
        assert (approve["blocked"], approve["says"][2]["value"]) == (None, "10 / 10")

    async def test_an_auditor_only_reads(self, a: Authority) -> None:
        assert await offered(a, token=a.auditor) == {}

    async def test_a_reporter_enters_the_own_organisation_alone(self, a: Authority) -> None:
        commands = await offered(a, token=a.reporter(CLINIC))
        assert list(commands) == ["import-table", "enter-organisation"]
        assert commands["enter-organisation"]["form"]["properties"]["bin"] == {"const": CLINIC}
        assert commands["enter-organisation"]["says"][2]["value"] == CLINIC


async def test_the_way_says_who_is_awaited_and_until_when(a: Authority) -> None:
    await a.report(CLINIC, *whole())
    await a.sent()
    way = (await a.get(a.at()))["way"]
    assert [stop["state"] for stop in way] == ["done", "done", "done", "now", "ahead"]
    # ten working days from 3 April 2023, to the end of the last
    assert (way[3]["who"], way[3]["due"][:10]) == ("evaluated state body", "2023-04-17")
    await a.do(a.itself, a.at("agreement"))
    assert [stop["state"] for stop in (await a.get(a.at()))["way"]][3:] == ["done", "now"]
    await a.sign()
    assert {stop["state"] for stop in (await a.get(a.at()))["way"]} == {"done"}


class TestAYear:
    async def test_is_opened_for_all_bodies_and_parts_that_lack_it(self, a: Authority) -> None:
        while "open-evaluations" not in (commands := await offered(a, "/evaluations")):
            pass  # the body has just been registered
        form = commands["open-evaluations"]["form"]["properties"]
        # 2023 isn't over on 3 April 2023, and the order came into force in 2022
        assert form["period"]["oneOf"] == [{"const": 2022, "title": "2022"}]
        given = {name: form[name]["default"] for name in ("period", "bodies", "parts")}
        await a.do(a.evaluator, "/evaluations/openings", given)
        while len(lines := (await a.get("/evaluations"))["items"]) < 4:
            pass
        assert {line["part"] for line in lines} == set(given["parts"])
        assert "open-evaluations" not in await offered(a, "/evaluations")


class TestTheFormOfAnOrganisation:
    async def test_asks_for_what_the_part_counts(self, a: Authority) -> None:
        form = (await offered(a))["enter-organisation"]["form"]["properties"]["cells"]["properties"]
        norms = ["audits-areas", "audits-cars", "audits-telephones-furniture"]
        objects = ["objects-inventory", "objects-passporting", "objects-revaluation"]
        assert list(form) == ["net-result", "net-result-before", *norms, *objects]

    async def test_takes_what_the_table_takes(self, a: Authority) -> None:
        await a.do(a.evaluator, a.at("organisations"), row(net_result="1 500,50", audits_areas="12.09.2022: 2"))
        found = await a.get(a.at("organisations", CLINIC))
        assert [(r["fact"], r["told"], r["source"]) for r in found["reports"]] == [
            ("audits:areas", "12 September 2022, violations: 2", "document: No. 7"),
            ("net-result:2022", "1,500.50", "document: No. 7"),
        ]

    async def test_is_told_what_is_wrong_in_which_field(self, a: Authority) -> None:
        typed = row(net_result="much", audits_areas="12.09.2021: 0", surprise="1")
        refused = await a.refused(a.evaluator, a.at("organisations"), typed, code="wrong-cells")
        assert {(e["pointer"], e["code"]) for e in refused["errors"]} == {
            ("/cells/net-result", "not-an-amount"),
            ("/cells/audits-areas", "outside-period"),
            ("/cells/surprise", "unknown-heading"),
        }

    async def test_is_told_which_field_a_fact_still_needs(self, a: Authority) -> None:
        typed = row(objects_inventory="1", objects_revaluation="0")
        [error] = (await a.refused(a.evaluator, a.at("organisations"), typed, code="wrong-cells"))["errors"]
        assert (error["pointer"], error["code"]) == ("/cells/objects-passporting", "empty-cell")

    async def test_says_what_is_known_already(self, a: Authority) -> None:
        await a.report(CLINIC, net(2022, "1500.00"))
        form = (await offered(a, a.at("organisations", CLINIC)))["report-facts"]["form"]["properties"]
        assert form["name"]["default"] == f"Organisation {CLINIC}"
        assert form["cells"]["properties"]["net-result"]["description"] == "A loss with a minus. Now: 1,500"


class TestWhatReportsContradictEachOtherIn:
    async def test_is_settled_by_choosing_one(self, a: Authority) -> None:
        await a.report(CLINIC, net(2022, "1.00"), net(2022, "2.00", source="No. 2"))
        settle = (await offered(a, a.at("organisations", CLINIC)))["settle-fact:net-result:2022"]
        options = settle["form"]["properties"]["fact"]["oneOf"]
        assert [option["title"] for option in options] == ["1 (document: No. 1)", "2 (document: No. 2)"]
        chosen = {"fact": options[1]["const"], "reason": "The statements were audited."}
        await a.do(a.evaluator, settle["href"].removeprefix("/api/scoring/v1"), chosen)
        found = await a.get(a.at("organisations", CLINIC))
        assert [(r["told"], r["counts"]) for r in found["reports"]] == [("2", True), ("1", False)]
        assert found["history"][-1]["told"] == [
            "Net result of the reporting year, tenge: 2",
            "The statements were audited.",
        ]


async def test_what_is_missing_is_told_with_who_has_it(a: Authority) -> None:
    await a.report(SCHOOL, *whole()[:-1])
    await a.sheet()
    [line] = (await a.get(a.at("organisations"), standing="missing"))["items"]
    assert line["lacks"] == {"objects": "not-reported"}
    asked = {fact["fact"]: fact for fact in await a.get(a.at("facts"))}
    assert asked["objects"]["from"] == "the organisation: its inventory documents"
    assert asked["audits:areas"]["rows"] == ["2.1"]


async def test_a_body_that_is_added_with_the_bin_of_another_renames_nobody(a: Authority) -> None:
    [known], form = await a.get("/bodies", fresh=True), (await offered(a, "/evaluations"))["register-body"]["form"]
    given = {name: field["const"] for name, field in form["properties"].items() if "const" in field}
    other = {"bin": known["bin"], "kind": known["kind"], "name": dict.fromkeys(("kk", "ru", "en"), "Спорт")}
    await a.refused(a.evaluator, "/bodies", given | other, code="body-there")
    assert await a.get("/bodies", fresh=True) == [known]
