"""A pay run's shortcuts are taken, change no event, and give way to whatever happens between two pay lists."""

from dataclasses import replace
from unittest.mock import AsyncMock

import pytest

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.snapshot import ENTITLEMENT_SNAPSHOT
from services.commission.payments.journal import subscription
from shared.case.loading import parse_case_event
from shared.contracts.commission import PaymentMade
from shared.kernel.commands.stored_snapshots import SnapshotSchema
from tests.simulation.history import History, assert_invariants_held, load_history, replay
from tests.simulation.inspection import verify_installation
from tests.simulation.moves import Move, parse_history
from tests.simulation.office import Office
from tests.simulation.paid_grant import PAID_BENEFIT, Grant

pytestmark = pytest.mark.server

MONTHS = load_history("benefit-is-paid-month-after-month")
SECOND_REPORT = MONTHS.index(Move("bank", nth=1, enter={"outcome": "paid"}))
COLLEAGUES_CONFIRMATION = Move("confirm-request", "colleague", "request 1")
NEXT_MONTH = parse_history("""
- {do: wait, enter: {days: 33}}
- {do: draw-pay-list, at: payments}
- {do: bank, nth: -1, enter: {outcome: paid}}""")
IMPORT = """
- do: take-over
  enter: {of: direct, number: person-1, iban: account-7, kind: benefit, benefit: taught-at-home, sum: '4325',
    decided_on: '2026-03-20', paid_through: '2026-08-01'}
  name: A"""
MOVES_BETWEEN_LISTS = {
    "return": """
- {do: bank, nth: 0, enter: {outcome: returned}}
- {do: name-account, at: benefit A, enter: {iban: account-5}}""",
    "stop": """
- {do: stop-payments, at: benefit A, enter: {ground: moved-away, since: day+0}}
- {do: take-stop-back, at: benefit A, enter: {ground: moved-away}}""",
    "new account": "- {do: name-account, at: benefit A, enter: {iban: account-5}}",
    "another executor": """
- {do: wait, enter: {days: 30}}
- {do: draw-pay-list, by: substitute, at: payments, hold: true}
- {do: confirm-request, by: colleague, at: request 1}""",
    "corrected index": "- {do: mci, enter: {of: direct, tenge: '5000'}}",
    "complaint": """
- {do: complain, by: applicant, at: intake A}
- {do: satisfy-complaint, at: intake A}""",
    "successor": """
- {do: complain, by: applicant, at: intake A}
- {do: satisfy-complaint, at: intake A}
- {do: grant-service, at: commission A2, enter: {what: four-months, count: null}}
- {do: notify, at: notification A2}""",
}
CALCULATED = [*PAID_BENEFIT, Move("cabinet", item="A"), *NEXT_MONTH[-1:]]
"""Its obligations start with the first payment."""
MOVES_BETWEEN_CALCULATED_LISTS = {
    "nothing": "[]",
    "raise": "- {do: recalculate-benefit, at: commission A, enter: {answers.income: '0'}}",
    "withheld debt": """
- {do: recalculate-benefit, at: commission A, enter: {answers.income: '50000.50', announce: true}}
- {do: waive-hearing, by: applicant, at: intake A}
- {do: recalculate-benefit, at: commission A}""",
}


async def describe_payments(history: History) -> list[object]:
    """Return the decrypted events about payments, the lines that the bank got, and the e-mails."""
    player, office = history.player, history.player.world.office
    rows = [row for row in office.system.network.published if row.type.startswith("Pay")]
    keys = await office.system.nodes["commission"].vault.load_keys_to_decrypt_texts(row.data for row in rows)
    bodies = [event.body for row in rows if (event := parse_case_event(row, keys))]
    events = [dict(body, to=body.to.iban.text) if isinstance(body, PaymentMade) else dict(body) for body in bodies]
    lines = [(await office.find("treasury", transfer.order))["items"] for transfer in player.bank.transfers]
    return [events, lines, player.mail.texts]


async def test_shortcuts_change_no_event(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The four months span two years' budgets. The first and the last payment are folded."""
    history = await replay(office, MONTHS, "moves")
    assert_invariants_held(history)
    assert history.moves == MONTHS
    taken = +office.system.shortcuts
    assert set(taken) >= {
        *("register", "applications", "feed"),
        *("docket", "call_applications", "entitlements", "payment_review", "journal"),
        *("cabinet", "queue", "expiring", "undelivered", "mail"),
        *("part of a case for payer", "part of a case for system", "snapshot of payment-outcomes for payer"),
    }
    assert (taken["part of a case for executor"], taken["snapshot of entitlement for executor"]) == (3, 3)
    assert taken["payment_review"] == 2
    assert taken["journal"] == 2 + 3  # The first two payments and the first report write other events too.
    described = await describe_payments(history)

    monkeypatch.setattr("shared.kernel.commands.unit_of_work.UnitOfWork.select_unread_subjects", lambda *_: [])
    monkeypatch.setattr("shared.kernel.commands.stored_snapshots.SnapshotStore.fetch", AsyncMock(return_value=[]))
    history = await replay(office, MONTHS, "moves")
    assert not any(name.startswith(("part", "snapshot")) for name in +office.system.shortcuts)
    assert await describe_payments(history) == described


@pytest.mark.parametrize("name", MOVES_BETWEEN_LISTS)
async def test_rows_stay_right_after_an_event_between_two_lists(office: Office, name: str) -> None:
    between = parse_history(MOVES_BETWEEN_LISTS[name])
    history = await replay(office, [*MONTHS[: SECOND_REPORT + 1], *between, *NEXT_MONTH * 2], "moves")
    assert_invariants_held(history)
    later = history.moves[SECOND_REPORT + 1 :]
    assert later[: len(between)] == between
    assert "bank" in {move.do for move in later[len(between) :]}


@pytest.mark.parametrize(
    ("name", "event"),
    [("nothing", "PaymentConfirmed"), ("raise", "BenefitRecalculated"), ("withheld debt", "PaymentWithheld")],
)
async def test_calculated_benefit_stays_right_after_an_event_between_two_lists(office: Office, name, event) -> None:
    between = parse_history(MOVES_BETWEEN_CALCULATED_LISTS[name])
    history = await replay(office, [*CALCULATED, *between, *NEXT_MONTH * 2], "moves")
    assert_invariants_held(history)
    assert event in {row.type for row in office.system.network.published}
    assert office.system.shortcuts["cabinet"] > 0


async def test_report_after_an_erasure_uses_no_snapshot(office: Office) -> None:
    """The erasure needs all four months to be paid, but not their reports."""
    grant = await Grant.start(office, MONTHS[:-1])
    pool = office.system.nodes["commission"].store.pool
    assert await pool.fetchval("select count(*) from snapshots") == 2
    await grant.erase()
    assert await grant.player.bank.report(3, "paid")
    await office.system.settle()
    await verify_installation(grant.player.world)
    assert await pool.fetchval("select count(*) from snapshots") == 0


async def test_imported_benefit_takes_the_shortcuts(office: Office) -> None:
    history = await replay(office, [*parse_history(IMPORT), *MONTHS[4:]], "moves")
    assert_invariants_held(history)
    assert office.system.shortcuts["part of a case for executor"] > 0


async def test_journal_appends_no_entry_that_a_retry_has_posted(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    history = await replay(office, MONTHS[:SECOND_REPORT], "moves")
    post, retried = subscription.post_steady_payments, []

    async def retry_meanwhile(node, batch, subjects):
        posted = await post(node, batch, subjects)
        for subject in posted:
            retried.append(await subscription.get_journal(node).retry(subject))
        return posted

    monkeypatch.setattr(subscription, "post_steady_payments", retry_meanwhile)
    assert await history.player.bank.report(1, "paid")
    await office.system.settle()
    pool = office.system.nodes["commission"].store.pool
    assert (len(retried), await pool.fetchval("select count(*) from views.journal where kind = 'paid'")) == (1, 2)


async def test_rows_stay_right_if_copies_come_late(office: Office) -> None:
    moves = [
        replace(move, lag=place) if move.do in ("draw-pay-list", "bank") else move for place, move in enumerate(MONTHS)
    ]
    assert_invariants_held(await replay(office, moves, "moves"))


async def test_wrong_shortcut_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The product is made to overlook that another official confirms."""
    monkeypatch.setattr("shared.case.steady_payments._identify_author", lambda _: None)
    *moves, payment = MONTHS[:SECOND_REPORT]
    history = await replay(office, [*moves, replace(payment, hold=True), COLLEAGUES_CONFIRMATION], "moves")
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
