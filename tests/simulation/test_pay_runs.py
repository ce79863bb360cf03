"""A pay run's shortcuts are taken, change no event, and give way to whatever happens between two pay lists."""

from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.snapshot import ENTITLEMENT_SNAPSHOT
from shared.case.loading import parse_case_event
from shared.kernel.commands.stored_snapshots import SnapshotSchema
from tests.simulation.history import assert_invariants_held, load_history, replay
from tests.simulation.moves import Move, parse_history
from tests.simulation.office import Office

pytestmark = pytest.mark.server

MONTHS = load_history("benefit-is-paid-month-after-month")
SECOND_REPORT = MONTHS.index(Move("bank", nth=1, enter={"outcome": "paid"}))
MOVES_BETWEEN_LISTS = {
    "return": """
- {do: bank, nth: 0, enter: {outcome: returned}}
- {do: name-account, at: benefit A, enter: {iban: account-5}}""",
    "stop": "- {do: stop-payments, at: benefit A, enter: {ground: moved-away, since: day+0}}",
    "new account": "- {do: name-account, at: benefit A, enter: {iban: account-5}}",
    "another executor": "- {do: wait, enter: {days: 30}}\n- {do: draw-pay-list, by: colleague, at: payments}",
    "corrected index": "- {do: mci, enter: {of: direct, tenge: '5000'}}",
    "complaint": """
- {do: complain, by: applicant, at: intake A}
- {do: satisfy-complaint, at: intake A}""",
    "four eyes": "- {do: policy, enter: {four-eyes: true}}",
}


async def list_published_events(office: Office) -> list[object]:
    rows = [row for row in office.system.network.published if row.type.startswith(("Pay", "Notice"))]
    keys = await office.system.nodes["commission"].vault.load_keys_to_decrypt_texts(row.data for row in rows)
    events = (parse_case_event(row, keys) for row in rows)
    return [
        {name: value for name, value in event.body if name not in ("message", "to") and event.source == "commission"}
        for event in events
        if event
    ]


async def test_shortcuts_change_no_event(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The four months span two years' budgets. The first and the last payment are folded."""
    history = await replay(office, MONTHS, "moves")
    assert_invariants_held(history)
    assert history.moves == MONTHS
    assert set(+office.system.shortcuts) == {
        *("register", "applications", "feed"),
        *("docket", "call_applications", "entitlements", "payment_review", "journal"),
        *("cabinet", "queue", "expiring", "undelivered", "mail"),
        *("case without settled payments", "snapshot of entitlement", "snapshot of payment-outcomes"),
    }
    assert office.system.shortcuts["payment_review"] == 2
    assert (
        office.system.shortcuts["journal"] == 2 + 3
    )  # The first two payments and the first report write other events too.
    events = await list_published_events(office)

    monkeypatch.setattr("shared.kernel.commands.unit_of_work.UnitOfWork.select_unread_subjects", lambda *_: [])
    monkeypatch.setattr("shared.kernel.commands.stored_snapshots.SnapshotStore.fetch", AsyncMock(return_value=[]))
    await replay(office, MONTHS, "moves")
    assert not any(name.startswith(("case", "snapshot")) for name in +office.system.shortcuts)
    assert await list_published_events(office) == events


@pytest.mark.parametrize("name", MOVES_BETWEEN_LISTS)
async def test_rows_stay_right_after_an_event_between_two_lists(office: Office, name: str) -> None:
    between = parse_history(MOVES_BETWEEN_LISTS[name])
    confirmation = Move("confirm-request", by="colleague", at="request 1")
    later = (one for move in MONTHS[SECOND_REPORT + 1 :] for one in (move, confirmation))
    history = await replay(office, [*MONTHS[: SECOND_REPORT + 1], *between, *later], "moves")
    assert_invariants_held(history)
    assert all(move in history.moves for move in between)


async def test_rows_stay_right_if_copies_come_late(office: Office) -> None:
    moves = [
        replace(move, lag=place) if move.do in ("draw-pay-list", "bank") else move for place, move in enumerate(MONTHS)
    ]
    assert_invariants_held(await replay(office, moves, "moves"))


async def test_wrong_shortcut_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The product is made to overlook that another executor pays."""
    monkeypatch.setattr("shared.case.steady_payments._identify_author", lambda _: None)
    *moves, payment = MONTHS[:SECOND_REPORT]
    history = await replay(office, [*moves, replace(payment, by="colleague")], "moves")
    assert history.violation.invariant == "read-model-not-woken"


async def test_wrong_snapshot_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """No answer depends on the lost value yet."""
    deserialize = SnapshotSchema.deserialize

    def lose_order(schema: SnapshotSchema, text: str) -> Entitlement:
        aggregate = deserialize(schema, text)
        if schema is ENTITLEMENT_SNAPSHOT:
            aggregate.payment_orders.clear()
        return aggregate

    monkeypatch.setattr(SnapshotSchema, "deserialize", lose_order)
    assert (await replay(office, MONTHS, "moves")).violation.invariant == "wrong-snapshot"
