"""After every correction, a sitting and its cases agree on what is decided."""

import json
from collections.abc import AsyncIterator
from uuid import UUID

import pytest

from services.commission.sitting.access import load_sitting
from tests.commission.competitions import JURY, Competition, open_competition
from tests.commission.office import ASEL, FARIDA, HEAD, MEMBERS, CommissionDriver, load_test_edition
from tests.commission.sitting.held_sitting import hold_sitting

RESULTS = [("15.00", 1, "100000.00"), ("5.00", 2, "below-threshold")]


@pytest.fixture
async def competition(shared_office: CommissionDriver) -> AsyncIterator[Competition]:
    yield await open_competition(shared_office)
    shared_office.grants.clear()


async def rank_two(competition: Competition) -> tuple[str, UUID, UUID]:
    """All members give the same points, so the results do not depend on who was present."""
    winner, loser = await competition.apply("100000.00"), await competition.apply("200000.00")
    return await competition.rank({winner: (15, 15, 15), loser: (5, 5, 5)}), winner, loser


async def correct_roll_call_as_earlier_release(office: CommissionDriver, sitting_id: str) -> None:
    """Correct the roll call without repeating the results, so that the cases lose them."""
    work = await office.node.begin_unit_of_work()
    sitting = await load_sitting(work, UUID(sitting_id))
    sitting.correct_roll_call(JURY[:2], "Left early.", work.now)
    work.save_aggregate(sitting)
    await work.commit()


async def test_corrected_roll_call_keeps_the_results_that_it_does_not_change(competition: Competition) -> None:
    sitting, winner, loser = await rank_two(competition)
    await competition.office.draft_protocol(sitting)
    await competition.office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=JURY[:2], reason="-")
    assert await competition.get_results(winner, loser) == RESULTS
    assert not (await competition.get_ranking(sitting))["is_outdated"]
    await competition.office.draft_protocol(sitting)


async def test_closing_the_ranking_again_restores_lost_results(competition: Competition) -> None:
    office, (sitting, winner, loser) = competition.office, await rank_two(competition)
    await correct_roll_call_as_earlier_release(office, sitting)
    assert (await competition.get_ranking(sitting))["is_outdated"]
    offered = {c["name"]: c["blocked"] for c in await office.get_json(FARIDA, f"/sittings/{sitting}/commands")}
    assert offered["close-ranking"] is None
    assert (await competition.close(sitting)).is_success
    assert await competition.get_results(winner, loser) == RESULTS
    await office.draft_protocol(sitting)


@pytest.mark.parametrize("is_dead_letter", [False, True])
async def test_case_that_lost_its_result_can_be_withdrawn(
    competition: Competition, is_dead_letter: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def leave_unanswered(*_: object) -> None: ...

    office, (sitting, winner, loser) = competition.office, await rank_two(competition)
    await correct_roll_call_as_earlier_release(office, sitting)
    if is_dead_letter:
        monkeypatch.setattr("services.commission.reactions.answer_withdrawal_requests", leave_unanswered)
    await office.ask_to_withdraw(winner)
    await office.wait_until_processed()
    assert (await competition.close(sitting)).is_success
    await office.draft_protocol(sitting)
    assert (await office.get_event_names(winner))[-1] == "ApplicationWithdrawn"
    assert await competition.get_results(loser) == [("5.00", 1, "below-threshold")]
    assert (await competition.get_call())["free"] == "3000000.00"


async def test_lost_quorum_answers_a_withdrawal_that_waited_for_the_protocol(competition: Competition) -> None:
    office = competition.office
    competition.edition["procedure"]["withdrawal"]["until"] = ["approve-protocol"]
    await competition.publish()
    sitting, winner, _ = await rank_two(competition)
    await office.ask_to_withdraw(winner)
    await office.wait_until_processed()
    assert (await office.get_event_names(winner))[-1] == "ApplicationDecided"
    await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/roll-call", present=[ASEL], reason="-")
    assert (await office.get_event_names(winner))[-1] == "ApplicationWithdrawn"
    assert (await competition.get_call())["free"] == "3000000.00"


async def test_no_correction_voids_an_officials_decision(office: CommissionDriver) -> None:
    """In this procedure, the head decides right after the vote."""
    edition = json.loads(load_test_edition().text)
    procedure = edition["procedure"]
    notice, contract = procedure["actions"][-2:]
    notice["steps"][0] |= {"code": "determine", "kind": "determine", "role": "head", "after": ["decide"]}
    notice["steps"][0]["automatic"] = False
    contract["steps"][0]["after"][1]["step"] = procedure["ends"][1]["after"][0]["step"] = "determine"
    sitting = await hold_sitting(office, edition)
    await sitting.record_votes()
    await office.draft_protocol(sitting.id)
    await office.post_ok(HEAD, f"/determinations/{sitting.winner}/grant")
    for path, fields in (
        (f"{sitting.winner}/vote", {"member": ASEL, "choice": "against"}),
        (f"{sitting.winner}/reasons", {"reasons": "Another wording."}),
        ("roll-call", {"present": MEMBERS[:4]}),
        ("roll-call", {"present": MEMBERS[:1]}),
    ):
        code = await office.post_refused(FARIDA, f"{sitting.path}/corrections/{path}", reason="-", **fields)
        assert code == "later-step-relies-on-sitting"
