"""The time to object counts from a sheet's delivery, and the board shows it. Each sheet is sent on Monday 3 April 2023."""

from collections.abc import AsyncIterator
from datetime import timedelta
from uuid import uuid4

import pytest
import pytest_asyncio

from services.scoring import fresh
from services.scoring.evaluation.reactions import when_a_sheet_is_mailed_then_record_its_delivery
from shared.contracts.scoring import SheetMailed
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from tests.scoring.harness import APRIL_2023, Json, ScoringHarness, complete_facts, start_scoring
from tests.support.waiting import TEST_TIMEOUT_SECONDS
from tests.support.warm_stores import WarmStores

CLINIC = "050140000011"
OBJECTION = {"ground": "fact-wrong", "words": "The act was withdrawn."}


@pytest_asyncio.fixture(loop_scope="session")
async def scoring(warm_stores: WarmStores, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[ScoringHarness]:
    monkeypatch.setattr(fresh, "MAX_WAIT_SECONDS", TEST_TIMEOUT_SECONDS)
    async with start_scoring(warm_stores) as harness:
        await harness.open_evaluation()
        await harness.report(CLINIC, *complete_facts())
        await harness.advance_to_sent()
        yield harness


def set_day_of_april(scoring: ScoringHarness, day: int) -> None:
    scoring.clock.at = APRIL_2023 + timedelta(days=day - 3)


async def read_board_sheet(scoring: ScoringHarness, token: str | None = None) -> Json:
    bodies = (await scoring.get("/board", token, fresh=True))["bodies"]
    return next(sheet for body in bodies for sheet in body["sheets"].values() if sheet["id"] == scoring.evaluation)


async def read_progress(scoring: ScoringHarness) -> tuple[str, str | None, str | None]:
    sheet = await read_board_sheet(scoring)
    return sheet["awaits"], sheet["delivery"] and sheet["delivery"]["way"], sheet["due"] and sheet["due"][:10]


async def react_to_mail(scoring: ScoringHarness, sending: int) -> None:
    """Store the event as if it were scoring's own. The node's subscription may handle it as well, as a duplicate."""

    async def store_event(work: UnitOfWork) -> str:
        await work.load_stream_version_before_append(scoring.evaluation)
        mailed = SheetMailed(happened_at=work.now, letter=uuid4(), sending=sending)
        return str(work.record_integration_event(scoring.evaluation, mailed))

    async def react(work: UnitOfWork) -> str:
        rows = await work.load_events(scoring.evaluation)
        await when_a_sheet_is_mailed_then_record_its_delivery(work, max(rows, key=lambda row: row.version))
        return ""

    for command in (store_event, react):
        await scoring.node.execute_command(command, SYSTEM_ACTOR)


async def test_time_to_object_does_not_run_out_before_the_delivery(scoring: ScoringHarness) -> None:
    set_day_of_april(scoring, 18)
    assert await read_progress(scoring) == ("delivery", None, None)
    commands = {command["name"]: command for command in await scoring.get(scoring.path("commands"))}
    assert commands["approve-sheet"]["blocked"]["title"] == "The sheet isn't delivered"
    await scoring.send_ok(scoring.body_token, scoring.path("objections"), OBJECTION)
    # ten working days from 18 April, without the holiday on 1 May
    assert await read_progress(scoring) == ("answer", "portal", "2023-05-03")


async def test_objection_leaves_the_whole_time_to_object(scoring: ScoringHarness) -> None:
    set_day_of_april(scoring, 10)
    await scoring.send_ok(scoring.body_token, scoring.path("objections"), OBJECTION)
    assert await read_progress(scoring) == ("answer", "portal", "2023-04-24")
    token, paper = scoring.evaluator_token, {"on": "2023-04-04"}
    await scoring.expect_refusal(token, scoring.path("delivery"), paper, code="sheet-already-delivered")


async def test_deadline_counts_from_the_recorded_day_of_paper_delivery(scoring: ScoringHarness) -> None:
    set_day_of_april(scoring, 19)
    token, path = scoring.evaluator_token, scoring.path("delivery")
    for day in ("2023-04-02", "2023-04-20"):
        await scoring.expect_refusal(token, path, {"on": day}, code="delivery-day-impossible")
    await scoring.send_ok(token, path, {"on": "2023-04-10"})
    assert await read_progress(scoring) == ("body", "paper", "2023-04-24")
    approval = {"digest": (await read_board_sheet(scoring))["digest"]}
    await scoring.expect_refusal(token, scoring.path("approval"), approval, code="objections-may-come")
    await scoring.send_ok(token, path, {"on": "2023-04-04"})
    assert await read_progress(scoring) == ("approval", "paper", "2023-04-18")
    await scoring.send_ok(token, scoring.path("approval"), approval)


async def test_only_the_first_email_about_the_current_sending_counts(scoring: ScoringHarness) -> None:
    await react_to_mail(scoring, 1)
    await scoring.send_ok(scoring.evaluator_token, scoring.path("reopening"), {"reason": "A new report."})
    await scoring.advance_to_sent()
    await react_to_mail(scoring, 1)
    assert await read_progress(scoring) == ("delivery", None, None)
    for day in (5, 6):
        set_day_of_april(scoring, day)
        await react_to_mail(scoring, 2)
        assert await read_progress(scoring) == ("body", "email", "2023-04-19")


async def test_board_counts_incomplete_organisations_of_the_chosen_year(scoring: ScoringHarness) -> None:
    await scoring.open_evaluation(bin="990240000398")
    await scoring.report(CLINIC, *complete_facts()[:-1])
    await scoring.report("050240000025", *complete_facts()[:3])
    await scoring.report("020240001018", *complete_facts())
    sheet = await read_board_sheet(scoring)
    assert (sheet["awaits"], sheet["turn"], sheet["incomplete"]) == ("missing-facts", "evaluated-body", 2)
    scoring.clock.at += timedelta(days=365)
    await scoring.open_evaluation(period=2023)
    for query, expected in (({}, [1, 0]), ({"period": 2022}, [1, 1])):
        board = await scoring.get("/board", fresh=True, **query)
        assert (board["periods"], [len(body["sheets"]) for body in board["bodies"]]) == ([2023, 2022], expected)


async def test_board_hides_points_from_a_reporter(scoring: ScoringHarness) -> None:
    assert (await read_board_sheet(scoring, scoring.body_token))["points"] == 10
    sheet = await read_board_sheet(scoring, scoring.reporter_token(CLINIC))
    assert {name for name, value in sheet.items() if value} == {"id", "stage", "since", "version"}
