"""Tests for the list of evaluations with their next steps, and for searching organisations."""

from collections.abc import AsyncIterator
from datetime import timedelta

import pytest
import pytest_asyncio

from services.scoring import fresh
from tests.scoring.harness import ScoringHarness, complete_facts, net_result_fact, start_scoring
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
SCHOOL = "050240000025"


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[ScoringHarness]:
    monkeypatch.setattr(fresh, "MAX_WAIT_SECONDS", TEST_TIMEOUT_SECONDS)
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        yield harness


async def get_next_step(scoring: ScoringHarness, token: str | None = None) -> object:
    [line] = (await scoring.get("/evaluations", token, fresh=True))["items"]
    return line["awaits"]


async def test_next_step_follows_facts_stages_and_the_clock(scoring: ScoringHarness) -> None:
    assert await get_next_step(scoring) == "facts"
    await scoring.report(CLINIC, *complete_facts()[:-1])
    assert await get_next_step(scoring) == "missing-facts"
    await scoring.report(CLINIC, *complete_facts())
    for step in ("closing", "computation", "sending"):
        assert await get_next_step(scoring) == step
        await scoring.send_ok(scoring.evaluator_token, scoring.path(step))
    await scoring.send_ok(scoring.body_token, scoring.path("receipt"))
    assert await get_next_step(scoring) == "body"
    scoring.clock.at += timedelta(days=15)  # ten working days from 3 April end on the 17th
    assert await get_next_step(scoring) == "approval"
    await scoring.approve()
    assert await get_next_step(scoring) == "nothing"


async def test_last_years_result_is_missing_only_once_an_organisation_has_a_loss(scoring: ScoringHarness) -> None:
    await scoring.report(CLINIC, net_result_fact(2022, "1.00"), *complete_facts()[2:])
    assert await get_next_step(scoring) == "closing"
    await scoring.report(SCHOOL, *complete_facts("-1.00"))
    assert await get_next_step(scoring) == "missing-facts"


async def test_objection_shows_in_the_list_but_not_to_a_reporter(scoring: ScoringHarness) -> None:
    await scoring.report(CLINIC, *complete_facts())
    await scoring.advance_to_sent()
    await scoring.send_ok(
        scoring.body_token, scoring.path("objections"), {"ground": "fact-wrong", "words": "The act was withdrawn."}
    )
    assert (await get_next_step(scoring), await get_next_step(scoring, scoring.reporter_token(CLINIC))) == (
        "answer",
        None,
    )
    await scoring.send_ok(
        scoring.evaluator_token, scoring.path("objections", "1", "answer"), {"upheld": True, "words": "So it was."}
    )
    assert await get_next_step(scoring) == "correction"


async def test_fresh_list_sets_the_behind_header_on_timeout(
    scoring: ScoringHarness, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(fresh, "MAX_WAIT_SECONDS", 0)
    await scoring.node.stop()
    await scoring.report(CLINIC, *complete_facts())
    assert (await scoring.send(scoring.evaluator_token, "/evaluations?fresh=true", method="GET")).headers[
        "Reglament-Behind"
    ] == "true"


async def test_an_organisation_is_found_by_a_part_of_its_name_or_bin(scoring: ScoringHarness) -> None:
    await scoring.report(CLINIC, name="«Қалалық емхана» ММ")
    await scoring.report(SCHOOL, name="№ 7 мектеп")
    for query, expected_bins in (
        ("ЕМХАНА қала", [CLINIC]),
        ("05024", [SCHOOL]),
        ("[мектеп\\", [SCHOOL]),
        ("Калалык емхань", [CLINIC]),
        ("емхана мектеп", []),
    ):
        assert [
            item["bin"] for item in (await scoring.get(scoring.path("organisations"), named=query, fresh=True))["items"]
        ] == expected_bins
