"""Reading the feed over HTTP: rights, paging and cursors."""

from datetime import UTC, datetime
from uuid import UUID, uuid4

import pytest
from pydantic_core import from_json

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.session import open_session
from reglament.client.client import Answered
from reglament.storage.moved_stores import RESET_TRANSACTION_IDS_SQL
from services.intake.agencies.feed.cursors import decode_feed_cursor, encode_feed_cursor
from services.intake.agencies.feed.refusals import UnknownFeedCursor
from shared.contracts.disclosures import ErasurePassedOn
from shared.contracts.payment_orders import PayListDrawn
from shared.contracts.questions import QuestionAsked
from shared.kernel.store.event_store import START_POSITION, NewEventRow
from tests.intake.agencies.feed.reading import KARAGANDA, SOZAK, FeedInstallation, list_names, read_to_the_end
from tests.intake.agencies.feed.recorded import GRANT, HARDSHIP
from tests.support.agencies import AGENCIES_API
from tests.support.stores import ScratchDatabase
from tests.support.waiting import run_in_background

EVENTS = f"{AGENCIES_API}/events"
LATER = datetime(2020, 1, 13, 5, tzinfo=UTC)
HARDSHIP_ACTIONS = ["send", "household", "income", "conclusion", "decision", "notice"]


async def test_agency_gets_the_events_of_its_procedures_and_rights(intake: FeedInstallation) -> None:
    cases = intake.recorded.cases
    await intake.receive([*cases[GRANT], *cases[HARDSHIP]])
    await intake.receive(
        row for rows in intake.recorded.rows_by_subject.values() for row in rows if row.origin == "scoring"
    )
    ministry = await intake.add_reader("cases", "terms", procedures=[SOZAK])
    treasury = await intake.add_reader("cases", "pay", procedures=[KARAGANDA])
    others = [await intake.add_reader(right, procedures=[SOZAK]) for right in ("applications", "benefits", "people")]
    evaluator = await intake.add_reader("evaluations", procedures=[])
    async with run_in_background(intake.feed.run()):
        events, _ = await read_to_the_end(ministry)
        assert list_names(events) == ["case.registered", *HARDSHIP_ACTIONS, "case.ended"]
        assert not any(event["data"].get("late") or "sum" in event["data"] for event in events)

        (_, ended, ordered), _ = await read_to_the_end(treasury)
        case = {"number": GRANT, "procedure": KARAGANDA, "provider": "karaganda-region"}
        assert ended["data"] == {**case, "outcome": "contract", "sum": "3000000.00"}
        assert (ended["specversion"], ended["subject"]) == ("1.0", cases[GRANT][0].subject)
        assert ordered["data"]["order"] == f"/api/commission/v1/orders/contracts/{ended['subject']}"

        names = [list_names((await read_to_the_end(agency))[0]) for agency in others]
        assert names == [["case.registered", "case.ended"], ["case.ended"], []]
        [approved], _ = await read_to_the_end(evaluator)
        assert approved["data"].keys() == {"bin", "period", "part", "total", "max"}


async def test_question_and_erasure_reach_only_the_agencies_that_they_are_for(intake: FeedInstallation) -> None:
    rows = intake.recorded.cases[GRANT]
    asked = intake.recorded.append(rows, "intake", QuestionAsked(happened_at=LATER, question="tax-arrears"))
    case = {"number": GRANT, "procedure": KARAGANDA, "provider": "karaganda-region"}
    passed_on = ErasurePassedOn(happened_at=LATER, agency="census", application=UUID(asked.subject), **case)
    intake.recorded.append(rows, "intake", passed_on, f"erasure:{uuid4()}")
    await intake.receive(rows)
    taxes = await intake.add_reader("answers", questions=["tax-arrears"])
    census = await intake.add_reader("answers", name="census", questions=["alive"])
    async with run_in_background(intake.feed.run()):
        [question], _ = await read_to_the_end(taxes)
        [erasure], _ = await read_to_the_end(census)
    assert erasure["type"] == "reglament.person.erased.v1"
    assert (erasure["subject"], erasure["data"]) == (asked.subject, case)
    answer_path = f"{AGENCIES_API}/cases/{asked.subject}/questions/{asked.id}/answer"
    assert question["data"] == {**case, "question": "tax-arrears", "answer": answer_path}


async def test_pay_list_counts_only_the_lines_of_the_agencys_procedures(intake: FeedInstallation) -> None:
    rows = list[NewEventRow]()
    lines, sums = {SOZAK: 2, KARAGANDA: 1}, {SOZAK: "7928.00", KARAGANDA: "100.50"}
    drawn = PayListDrawn(happened_at=LATER, provider="karaganda-region", number=1, order="/o", lines=lines, sums=sums)
    intake.recorded.append(rows, "commission", drawn, "pay-list:karaganda-region:1")
    await intake.receive(rows)
    narrow, wide = [await intake.add_reader("pay", procedures=codes) for codes in ([SOZAK], [SOZAK, KARAGANDA])]
    async with run_in_background(intake.feed.run()):
        [part], [whole] = [(await read_to_the_end(agency, limit=1))[0] for agency in (narrow, wide)]
    assert part["data"] == {"provider": "karaganda-region", "order": "/o", "lines": 2, "sum": "7928.00"}
    assert whole["data"] == part["data"] | {"lines": 3, "sum": "8028.50"}


async def test_event_that_came_too_early_is_not_missed_by_a_reader_that_passed_it(intake: FeedInstallation) -> None:
    rows = intake.recorded.cases[GRANT]
    delayed = [row for row in rows if row.origin == "commission" and row.type != "ContractSigned"]
    await intake.receive(row for row in rows if row not in delayed)
    agency, operator = await intake.add_reader("cases"), intake.counter.operator
    async with run_in_background(intake.feed.run()):
        events, cursor = await read_to_the_end(agency)
        assert list_names(events) == ["case.registered"]
        [held] = await operator.get("/api/intake/v1/parked", waiting=True)
        assert (held["reader"], held["number"], held["error"]) == ("feed", GRANT, None)

        await intake.receive(delayed)
        assert list_names((await read_to_the_end(agency, cursor))[0]) == ["case.ended"]
        assert await operator.get("/api/intake/v1/parked", waiting=True) == []


async def test_there_is_more_while_an_open_transaction_hides_committed_events(
    intake: FeedInstallation, monkeypatch: pytest.MonkeyPatch
) -> None:
    agency = await intake.add_reader("cases")
    async with run_in_background(intake.feed.run()):
        _, cursor = await read_to_the_end(agency)
        monkeypatch.setattr("services.intake.agencies.feed.api.MAX_WAIT_SECONDS", 0)
        async with intake.store.pool.acquire() as connection, connection.transaction():
            await connection.execute("select pg_current_xact_id()")
            await intake.receive(intake.recorded.cases[GRANT][:1])
            assert await agency.get(EVENTS, after=cursor) == {"items": [], "next": cursor, "more": True}
        assert list_names((await read_to_the_end(agency, cursor))[0]) == ["case.registered"]


async def test_small_pages_give_the_same_events_and_an_unknown_cursor_is_gone(intake: FeedInstallation) -> None:
    await intake.receive(intake.recorded.cases[GRANT])
    agency = await intake.add_reader("cases", "terms")
    async with run_in_background(intake.feed.run()):
        events, cursor = await read_to_the_end(agency)
        assert await read_to_the_end(agency, limit=1) == (events, cursor)
        assert await agency.get(EVENTS, after=cursor) == {"items": [], "next": cursor, "more": False}
        first = await agency.get(EVENTS, limit=3)
        assert (first["items"], first["more"]) == (events[:3], True)

    at_another_position = str(UUID(int=UUID(cursor).int ^ 1))
    for unknown in (str(uuid4()), at_another_position, "nonsense"):
        with pytest.raises(Answered) as refusal:
            await agency.get(EVENTS, after=unknown)
        assert (refusal.value.status, refusal.value.problem["code"]) == (410, "unknown-feed-cursor")


async def test_restore_ends_every_cursor(intake: FeedInstallation, postgres: EmbeddedPostgres) -> None:
    await intake.receive(intake.recorded.cases[GRANT])
    store = intake.store
    (*_, last) = await store.read_events_after_position(START_POSITION)
    cursor = await encode_feed_cursor(store, last.global_position)
    without_transaction = str(UUID(int=last.id.int ^ last.position))  # as release 1.2.0 wrote it
    assert await decode_feed_cursor(store, cursor) == last.global_position

    async with open_session(ScratchDatabase(postgres, store.dsn.split("//")[1].split("@")[0]).owner_dsn) as owner:
        await owner.execute(RESET_TRANSACTION_IDS_SQL)
    for ended in (cursor, without_transaction):
        with pytest.raises(UnknownFeedCursor):
            await decode_feed_cursor(store, ended)
    restored = await store.get_head_position()
    assert await decode_feed_cursor(store, await encode_feed_cursor(store, restored)) == restored


async def test_sum_is_not_stored_plainly_and_goes_with_its_key(intake: FeedInstallation) -> None:
    rows = intake.recorded.cases[HARDSHIP]
    await intake.receive(rows)
    agency = await intake.add_reader("benefits", "money", procedures=[SOZAK])
    async with run_in_background(intake.feed.run()):
        [ended], _ = await read_to_the_end(agency)
    assert ended["data"]["sum"] == "3964.00"
    assert "3964.00" not in await intake.store.pool.fetchval("select json_agg(f)::text from views.feed f")

    await intake.counter.node.vault.delete_key(UUID(from_json(rows[0].data)["applicant"]["person"]))
    assert (await read_to_the_end(agency))[0] == [ended | {"data": ended["data"] | {"sum": None}}]
    assert await intake.feed.check("", 100) == ([], None)
