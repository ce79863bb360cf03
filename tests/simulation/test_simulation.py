"""Plays the shrunk histories and a few seeds. `make simulate` plays many more."""

from dataclasses import replace
from operator import attrgetter
from unittest.mock import AsyncMock

import pytest

from services.commission.benefits.entitlement import earlier_grants
from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.decisions.determination import handlers as determination
from shared.refusal import NotFound
from tests.simulation.history import HISTORIES, assert_invariants_held, load_history, play_seed, replay
from tests.simulation.model.law import add_months
from tests.simulation.moves import Move
from tests.simulation.office import COMMISSION, Office
from tests.simulation.player import Player
from tests.simulation.shrinking import Shrinker
from tests.simulation.violations import Violation, require
from tests.support.variations import variations

ERROR_CODES_BY_HISTORY = {
    "kept-sum-is-not-recalculated-with-a-covered-member": ["member-already-paid-for"],
    "late-invitation-leaves-time-to-sign": [],
    "revoked-grant-is-not-resumed": ["grant-is-revoked"],
    "successor-stays-in-the-register": [],
    "stopped-successor-cannot-switch-to-a-granted-benefit": ["given-already"],
    "sum-that-awaits-a-claim-is-not-resumed-beside-another": [],
}
"""Histories whose last move is refused. A move without an error code is not on offer."""
FOUND_BY_THE_INSPECTION = {
    "annulled-grant-leaves-the-received-benefits",
    "list-follows-a-corrected-index",
    "misused-grant-is-partly-returned",
    "return-that-stops-a-chain-is-reconciled",
    "withdrawn-successor-shows-the-recalculated-sum",
}
LAGGING_NOTE = Move("add-note", at="intake A", lag=1)

pytestmark = pytest.mark.server


def list_events(office: Office) -> list[tuple[object, ...]]:
    return [(row.id, row.type, row.stream, row.version) for row in office.system.network.published]


async def test_successor_that_cannot_get_its_benefit_is_not_advised_to_refuse(office: Office) -> None:
    history = await replay(office, load_history("stopped-successor-cannot-switch-to-a-granted-benefit")[:-1], "moves")
    path = f"{COMMISSION}/determinations/{history.player.world.cases['B2'].id}/grant"
    refused = await office.send(office.tokens["head"], "POST", path, json={"what": "low-income"})
    assert refused.json()["code"] == "given-already"
    assert "send the case back" in refused.json()["fix"]


@pytest.mark.parametrize("name", sorted(path.stem for path in HISTORIES.glob("*.yaml")))
async def test_shrunk_history_keeps_the_invariants(office: Office, name: str) -> None:
    moves = load_history(name)
    history = await replay(office, moves, "inspection" if name in FOUND_BY_THE_INSPECTION else "ending")
    assert_invariants_held(history)
    if name in ERROR_CODES_BY_HISTORY:
        assert history.moves == moves[:-1]
        assert [code.partition("/")[0] for _, code in history.player.refusals] == ERROR_CODES_BY_HISTORY[name]
    else:
        assert history.moves == moves


@pytest.mark.parametrize("seed", variations(range(30), always=[0, 6, 7]))
async def test_random_history_keeps_the_invariants(office: Office, seed: int) -> None:
    history = await play_seed(office, seed)
    assert_invariants_held(history)
    assert len(history.player.sent) >= 40


async def test_one_seed_gives_one_history(office: Office) -> None:
    first = await play_seed(office, 70, commands=12)
    events = list_events(office)
    assert any(move.lag for move in first.moves)
    assert (await play_seed(office, 70, commands=12)).moves == first.moves
    assert list_events(office) == events


async def test_fault_is_found_and_shrunk(office: Office, monkeypatch: pytest.MonkeyPatch, exhaustive: bool) -> None:
    """Shrinking replays this history dozens of times, so `make test-system` shrinks the shorter one below."""
    monkeypatch.setattr(BenefitChain, "was_stop_undone", lambda *_: False)
    monkeypatch.setattr(BenefitChain, "was_stop_quashed", lambda *_: False)
    register, *rest = needed = load_history("quashed-stop-stays-undone")
    history = await replay(office, [register, LAGGING_NOTE, *rest], "moves")
    assert history.violation.invariant == "wrong-due"
    if exhaustive:
        assert (await Shrinker(office, history).shrink()).moves == needed


async def test_person_who_is_paid_for_twice_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """One person applies twice, and the product is made to overlook the first grant."""

    async def find_no_grants(*_: object) -> list[object]:
        return []

    first = load_history("calculated-benefit-is-indexed-and-reduced")[:4]
    register, *rest = first
    second = [replace(register, name="B"), *(replace(move, at=move.at.replace(" A", " B")) for move in rest)]
    monkeypatch.setattr(earlier_grants, "_load_other_coverages", find_no_grants)
    history = await replay(office, [*first, Move("wait", enter={"days": 1}), *second], "moves")
    assert history.violation.invariant == "must-not-grant"


async def test_payment_of_a_stops_month_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The product is made to start each stop a month late, which keeps all its own books in agreement."""
    monkeypatch.setattr(Entitlement, "calculate_benefit_stop_date", lambda _, arose, **__: add_months(arose, 1))
    stop = Move("stop-payments", at="benefit A", enter={"ground": "contract-ended"})
    history = await replay(office, [*load_history("calculated-benefit-is-indexed-and-reduced")[:4], stop], "moves")
    assert str(history.violation) == "wrong-due: A has 33727.00 instead of 0"


@pytest.mark.parametrize(("moves_kept", "invariant"), [(4, "lost-untold refusal"), (5, "lost-early refusal")])
async def test_refusal_that_ignores_the_delivery_is_found(
    office: Office, monkeypatch: pytest.MonkeyPatch, moves_kept: int, invariant: str
) -> None:
    *moves, refusal = load_history("refusal-waits-for-a-late-email")
    hasty = [*moves[:moves_kept], refusal]
    guarded = await replay(office, hasty, "moves")
    assert_invariants_held(guarded)
    assert refusal not in guarded.moves

    monkeypatch.setattr("shared.case.disputes.hearing_guard.find_end_of_hearing", attrgetter("earliest_refusal_time"))
    assert (await replay(office, hasty, "moves")).violation.invariant == invariant


@pytest.mark.parametrize(
    ("name", "right"),
    [("refusal-waits-for-a-late-email", "refusal"), ("late-invitation-leaves-time-to-sign", "contract")],
)
async def test_decision_that_crosses_a_retracted_delivery_goes_to_the_head(
    office: Office, monkeypatch: pytest.MonkeyPatch, name: str, right: str
) -> None:
    *moves, decision = [move for move in load_history(name) if move.do not in ("cabinet", "mail")]
    enter = {"way": "in-person", "on": "day+0", "note": "Text"}
    record = Move("record-hand-over", at="notification A", enter=enter, nth=int(right == "contract"))
    retraction = replace(record, do="correct-hand-over", enter=enter | {"way": "retracted"}, nth=0, lag=1)
    crossing = [record, Move("wait", enter={"days": 21}), retraction, decision]
    monkeypatch.setattr(office.system, "lag", AsyncMock())
    history = await replay(office, [Move("mail", enter={"server": "away"}), *moves, *crossing], "moves")
    assert_invariants_held(history)
    assert history.moves[-4:] == crossing
    assert history.player.notices.situations[f"to review: {right}"] == 1
    keeping = Move("keep-early-decision", at="notification A")
    assert [await history.player.play(keeping) for _ in range(2)] == [True, False]


async def test_shrinking_keeps_only_the_needed_moves(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    async def forbid_grants(player: Player) -> None:
        await player.settle()
        require("grant-service" not in [sent.move.do for sent in player.sent], "planted", "a grant was made")

    monkeypatch.setattr("tests.simulation.history.audit", forbid_grants)
    register, grant, notify, *_ = load_history("quashed-stop-stays-undone")
    history = await replay(office, moves := [register, LAGGING_NOTE, grant, notify], "moves")
    assert history.moves == moves
    assert (await Shrinker(office, history).shrink()).moves == [register, grant]


async def test_lower_sum_needs_an_announcement_that_leads_to_a_grant(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The budget allows only a sum below the calculation. Then the product is made to refuse that one too."""
    *moves, _, _, grant = load_history("lower-sum-is-stated-after-a-hearing")
    moves.append(Move("set-budget", at="budgets", enter={"amount": "1000"}))
    history = await replay(office, [*moves, grant], "moves")
    assert_invariants_held(history)
    assert history.moves == moves

    offer = await history.player.find_offer(grant)
    monkeypatch.setattr(determination, "queue_departure", AsyncMock(side_effect=NotFound))
    with pytest.raises(Violation, match="offered-but-impossible grant-departing"):
        await history.player.play(grant, offer)


async def test_no_announcement_is_asked_for_a_sum_that_the_budget_lacks(office: Office) -> None:
    *moves, _, _, grant = load_history("lower-sum-is-stated-after-a-hearing")
    moves.append(Move("set-budget", at="budgets", enter={"amount": "0.01"}))
    history = await replay(office, [*moves, grant], "moves")
    assert_invariants_held(history)
    assert history.moves == moves
    assert (grant.do, "lower-sum-not-announced") not in history.player.refusals


async def test_successor_waits_for_the_budget_that_its_least_sum_needs(office: Office) -> None:
    *moves, raise_budget, grant = load_history("successor-is-granted-after-the-budget-is-raised")
    history = await replay(office, [*moves, grant, raise_budget, grant], "moves")
    assert_invariants_held(history)
    assert history.player.refusals == {(grant.do, "budget-spent"): 1}
    assert history.moves == [*moves, raise_budget, grant]


async def test_waiting_for_the_budget_excuses_no_other_obstacle(
    office: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The product is made to refuse the successor's grant even after the budget has accepted it."""
    *moves, _, grant = load_history("successor-is-granted-after-the-budget-is-raised")
    history = await replay(office, moves, "moves")
    offer = await history.player.find_offer(grant)
    monkeypatch.setattr(determination, "queue_departure", AsyncMock(side_effect=NotFound))
    with pytest.raises(Violation, match="offered-but-impossible grant-departing"):
        await history.player.play(grant, offer)


async def test_no_vote_can_be_closed_against_an_imported_contract(office: Office) -> None:
    """The contract is older than every call, so its successor is not ranked. Its complaint bars a refusal on any ground."""
    history = await replay(office, load_history("successor-without-a-call-is-voted-on"), "moves")
    close = Move("close-vote", at="sitting A2", item="A2")
    [offer] = await history.player.world.fetch_offers(close.by, close.at, lambda name: name == close.do)
    assert "ground" in offer["form"]["required"]
    assert offer["blocked"]["title"] == "This case cannot be refused"
    assert await history.player.play(Move("vote-again", at="commission A2", item="A2"))
    for member in ("member", "chair", "deputy"):
        assert await history.player.play(Move("vote", by=member, at="commission A2", item="A2"))
    assert await history.player.find_offer(close)
