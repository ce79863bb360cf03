"""Tests for the commands available to each role at each stage of an evaluation, and for their forms."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import pytest_asyncio

from tests.scoring.harness import Json, ScoringHarness, complete_facts, net_result_fact, start_scoring
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
SCHOOL = "050240000025"
SOURCE = {"kind": "document", "reference": "No. 7"}


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores) -> AsyncIterator[ScoringHarness]:
    """Start the service with one open evaluation: state institutions, 2022."""
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        yield harness


async def get_available_commands(scoring: ScoringHarness, *at: str, token: str | None = None) -> dict[str, Json]:
    """Return the available commands by name, or by `name:item` where several share a name."""
    data = await scoring.get("/".join([*(at or [scoring.path()]), "commands"]), token)
    return {":".join(filter(None, (c["name"], c["item"]))): c for c in data}


def list_unblocked(commands: dict[str, Json]) -> list[str]:
    return [name for name, command in commands.items() if not command["blocked"]]


def make_form_row(bin: str = CLINIC, **cells: str) -> dict[str, Any]:
    """Return an organisation's data as the web form submits it."""
    about = {"bin": bin, "name": "Clinic", "region": "KZ-35", "date": "2023-02-01", "source": SOURCE}
    return {**about, "cells": {code.replace("_", "-"): value for code, value in cells.items()}}


class TestAvailableCommands:
    async def test_available_commands_follow_the_stages(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.get_sheet()
        assert list_unblocked(await get_available_commands(scoring)) == [
            "import-table",
            "enter-organisation",
            "close-reporting",
        ]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        assert list_unblocked(await get_available_commands(scoring)) == ["compute-points", "take-up-again"]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("computation"))
        assert list_unblocked(await get_available_commands(scoring)) == ["send-sheet", "take-up-again"]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("sending"))
        assert list_unblocked(await get_available_commands(scoring)) == ["record-sheet-delivery", "take-up-again"]
        assert list_unblocked(await get_available_commands(scoring, token=scoring.body_token)) == [
            "agree-to-sheet",
            "object-to-sheet",
            "confirm-sheet-receipt",
        ]
        await scoring.send_ok(scoring.evaluator_token, scoring.path("delivery"), {"on": "2023-04-03"})
        assert list_unblocked(await get_available_commands(scoring)) == ["correct-sheet-delivery", "take-up-again"]

    async def test_blocked_command_says_what_it_waits_for(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts()[:-1])
        await scoring.get_sheet()
        await scoring.send_ok(scoring.evaluator_token, scoring.path("closing"))
        assert (await get_available_commands(scoring))["compute-points"]["blocked"][
            "title"
        ] == "There isn't enough data"

    async def test_approve_command_is_blocked_until_objections_are_answered(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, *complete_facts())
        await scoring.advance_to_sent()
        value = {"ground": "fact-wrong", "words": "The act was withdrawn."}
        await scoring.send_ok(scoring.body_token, scoring.path("objections"), value)
        await scoring.send_ok(scoring.body_token, scoring.path("agreement"))
        commands = await get_available_commands(scoring)
        assert {line["title"]: line["value"] for line in commands["answer-objection:1"]["says"]} == {
            "Body": "Health department",
            "Evaluation": "Managing state institutions, 2022",
            "Ground": "A fact is wrong",
            "What the body says": "The act was withdrawn.",
        }
        assert commands["approve-sheet"]["blocked"]["title"] == "Objections are unanswered"
        await scoring.send_ok(
            scoring.evaluator_token, scoring.path("objections", "1", "answer"), {"upheld": False, "words": "It stands."}
        )
        approve = (await get_available_commands(scoring))["approve-sheet"]
        assert (approve["blocked"], approve["says"][2]["value"]) == (None, "10 / 10")

    async def test_auditor_has_no_available_commands(self, scoring: ScoringHarness) -> None:
        assert await get_available_commands(scoring, token=scoring.auditor_token) == {}

    async def test_reporter_can_enter_only_their_own_organisation(self, scoring: ScoringHarness) -> None:
        commands = await get_available_commands(scoring, token=scoring.reporter_token(CLINIC))
        assert list(commands) == ["import-table", "enter-organisation"]
        assert commands["enter-organisation"]["form"]["properties"]["bin"] == {"const": CLINIC}
        assert commands["enter-organisation"]["says"][2]["value"] == CLINIC


async def test_stage_progress_shows_who_must_act_and_the_deadline(scoring: ScoringHarness) -> None:
    await scoring.report(CLINIC, *complete_facts())
    await scoring.advance_to_sent()
    assert [stop["state"] for stop in (await scoring.get(scoring.path()))["way"]][2:] == ["now", "ahead", "ahead"]
    await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
    stages = (await scoring.get(scoring.path()))["way"]
    assert [stop["state"] for stop in stages] == ["done", "done", "done", "now", "ahead"]
    # ten working days from 3 April 2023, to the end of the last
    assert (stages[3]["who"], stages[3]["due"][:10]) == ("evaluated state body", "2023-04-17")
    await scoring.send_ok(scoring.body_token, scoring.path("agreement"))
    assert [stop["state"] for stop in (await scoring.get(scoring.path()))["way"]][3:] == ["done", "now"]
    await scoring.approve()
    assert {stop["state"] for stop in (await scoring.get(scoring.path()))["way"]} == {"done"}


class TestOpeningAYear:
    async def test_opening_a_year_covers_all_remaining_bodies_and_parts(self, scoring: ScoringHarness) -> None:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while "open-evaluations" not in (commands := await get_available_commands(scoring, "/evaluations")):
                await asyncio.sleep(0.01)  # the body has just been registered
        form = commands["open-evaluations"]["form"]["properties"]
        # 2023 isn't over on 3 April 2023, and the order came into force in 2022
        assert form["period"]["oneOf"] == [{"const": 2022, "title": "2022"}]
        payload = {name: form[name]["default"] for name in ("period", "bodies", "parts")}
        await scoring.send_ok(scoring.evaluator_token, "/evaluations/openings", payload)
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(lines := (await scoring.get("/evaluations"))["items"]) < 4:
                await asyncio.sleep(0.01)
        assert {line["part"] for line in lines} == set(payload["parts"])
        assert "open-evaluations" not in await get_available_commands(scoring, "/evaluations")


class TestOrganisationForm:
    async def test_organisation_form_has_a_field_for_each_required_fact(self, scoring: ScoringHarness) -> None:
        form = (await get_available_commands(scoring))["enter-organisation"]["form"]["properties"]["cells"][
            "properties"
        ]
        norms = ["audits-areas", "audits-cars", "audits-telephones-furniture"]
        objects = ["objects-inventory", "objects-passporting", "objects-revaluation"]
        assert list(form) == ["closed-or-sold", "net-result", "net-result-before", *norms, *objects]

    async def test_organisation_form_accepts_the_import_tables_formats(self, scoring: ScoringHarness) -> None:
        await scoring.send_ok(
            scoring.evaluator_token,
            scoring.path("organisations"),
            make_form_row(net_result="1 500,50", audits_areas="12.09.2022: 2"),
        )
        data = await scoring.get(scoring.path("organisations", CLINIC))
        assert [(r["fact"], r["told"], r["source"]) for r in data["reports"]] == [
            ("audits:areas", "12 September 2022, violations: 2", "document: No. 7"),
            ("net-result:2022", "1,500.50", "document: No. 7"),
        ]

    async def test_organisation_form_reports_errors_by_field(self, scoring: ScoringHarness) -> None:
        entered = make_form_row(net_result="much", audits_areas="12.09.2021: 0", surprise="1")
        problem = await scoring.expect_refusal(
            scoring.evaluator_token, scoring.path("organisations"), entered, code="wrong-cells"
        )
        assert {(e["pointer"], e["code"]) for e in problem["errors"]} == {
            ("/cells/net-result", "not-an-amount"),
            ("/cells/audits-areas", "outside-period"),
            ("/cells/surprise", "unknown-heading"),
        }

    async def test_organisation_form_reports_a_missing_part_of_a_fact(self, scoring: ScoringHarness) -> None:
        entered = make_form_row(objects_inventory="1", objects_revaluation="0")
        [error] = (
            await scoring.expect_refusal(
                scoring.evaluator_token, scoring.path("organisations"), entered, code="wrong-cells"
            )
        )["errors"]
        assert (error["pointer"], error["code"]) == ("/cells/objects-passporting", "empty-cell")

    async def test_organisation_form_shows_the_current_values(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, net_result_fact(2022, "1500.00"))
        form = (await get_available_commands(scoring, scoring.path("organisations", CLINIC)))["report-facts"]["form"][
            "properties"
        ]
        assert form["name"]["default"] == f"Organisation {CLINIC}"
        assert form["cells"]["properties"]["net-result"]["description"] == "A loss with a minus. Now: 1,500"


class TestSettleCommand:
    async def test_contradiction_is_settled_by_choosing_one_report(self, scoring: ScoringHarness) -> None:
        await scoring.report(CLINIC, net_result_fact(2022, "1.00"), net_result_fact(2022, "2.00", source="No. 2"))
        settle = (await get_available_commands(scoring, scoring.path("organisations", CLINIC)))[
            "settle-fact:net-result:2022"
        ]
        options = settle["form"]["properties"]["fact"]["oneOf"]
        assert [option["title"] for option in options] == ["1 (document: No. 1)", "2 (document: No. 2)"]
        chosen = {"fact": options[1]["const"], "reason": "The statements were audited."}
        await scoring.send_ok(scoring.evaluator_token, settle["href"].removeprefix("/api/scoring/v1"), chosen)
        data = await scoring.get(scoring.path("organisations", CLINIC))
        assert [(r["told"], r["counts"]) for r in data["reports"]] == [("2", True), ("1", False)]
        assert data["history"][-1]["told"] == [
            "Net result of the reporting year, tenge: 2",
            "The statements were audited.",
        ]


async def test_missing_fact_is_listed_with_its_supplier(scoring: ScoringHarness) -> None:
    await scoring.report(SCHOOL, *complete_facts()[:-1])
    await scoring.get_sheet()
    [line] = (await scoring.get(scoring.path("organisations"), standing="missing"))["items"]
    assert line["lacks"] == {"objects": "not-reported"}
    required = {fact["fact"]: fact for fact in await scoring.get(scoring.path("facts"))}
    assert required["objects"]["from"] == "the organisation: its inventory documents"
    assert required["audits:areas"]["rows"] == ["2.1"]


async def test_registering_a_body_with_an_existing_bin_does_not_rename_it(scoring: ScoringHarness) -> None:
    [existing_body], form = (
        await scoring.get("/bodies", fresh=True),
        (await get_available_commands(scoring, "/evaluations"))["register-body"]["form"],
    )
    payload = {name: field["const"] for name, field in form["properties"].items() if "const" in field}
    other = {
        "bin": existing_body["bin"],
        "kind": existing_body["kind"],
        "name": dict.fromkeys(("kk", "ru", "en"), "Спорт"),
    }
    await scoring.expect_refusal(scoring.evaluator_token, "/bodies", payload | other, code="body-there")
    assert await scoring.get("/bodies", fresh=True) == [existing_body]


async def test_body_without_an_english_name_gets_the_russian_one(scoring: ScoringHarness) -> None:
    registration = {"bin": "990140000384", "kind": "sector-body", "name": {"kk": "Білім", "ru": "Образование"}}
    await scoring.send_ok(scoring.evaluator_token, "/bodies", registration | {"must_be_new": False})
    assert (await scoring.get_evaluation())["name"]["en"] == "Образование"
