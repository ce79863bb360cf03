"""The simulation finds an event that a subscription wrongly ignores."""

from dataclasses import replace

import pytest

from shared.kernel.projections.projection import Projection
from tests.simulation.history import replay
from tests.simulation.moves import parse_history
from tests.simulation.office import Office

pytestmark = pytest.mark.server

PAID_BENEFIT = """
- {do: register, at: counter direct, enter: {applicant.number: person-1, project.title: A}, name: A}
- {do: grant-service, at: commission A, enter: {what: four-months, count: null}}
- {do: notify, at: notification A}
- {do: draw-pay-list, at: payments, hold: true}
- {do: confirm-request, by: colleague, at: request 1}
"""
IMPORTED_BENEFIT = """
- do: take-over
  name: A
  enter: {of: direct, kind: benefit, benefit: four-months, number: person-1, iban: account-1, sum: '8650',
    decided_on: '2026-10-05', paid_through: '2026-10-01'}
"""


async def test_read_model_that_misses_a_payment_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    """The register names the executor who last acted in a case."""
    node = office.system.nodes["intake"]
    find_subject = Projection.find_subject_to_update
    wrong = {view.name: replace(view, ignores=lambda row: row.type == "PaymentMade") for view in node.projections}
    monkeypatch.setattr(node, "projections", tuple(wrong.values()))
    monkeypatch.setattr(
        Projection, "find_subject_to_update", lambda view, row: find_subject(wrong.get(view.name, view), row)
    )
    history = await replay(office, parse_history(PAID_BENEFIT), "moves")
    assert "read-model-not-woken" in str(history.violation)


async def test_reaction_that_misses_its_event_is_found(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        "shared.kernel.subscriptions.reactions.EventHandlerRunner.reacts_to",
        lambda runner, row: row.type in runner.reactions and runner.name != "commission-reactions",
    )
    history = await replay(office, parse_history(IMPORTED_BENEFIT), "moves")
    assert "reaction-not-woken" in str(history.violation)
