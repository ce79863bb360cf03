"""A route refuses whatever its form requires or does not offer."""

import pytest

from services.commission.decisions.review import handlers as review
from services.commission.decisions.review.review import load_review
from tests.simulation.form_probes import FormProbes
from tests.simulation.history import load_history, play_seed, replay
from tests.simulation.office import Office
from tests.support.variations import variations

pytestmark = pytest.mark.server


@pytest.fixture
def probes(monkeypatch: pytest.MonkeyPatch) -> FormProbes:
    probes = FormProbes()
    monkeypatch.setattr("shared.web.available_commands.dry_run._dry_run_command", probes.dry_run)
    return probes


@pytest.mark.parametrize("seed", variations([0, 6, 7], always=[6]))
async def test_routes_keep_the_rules_of_their_forms(office: Office, probes: FormProbes, seed: int) -> None:
    await play_seed(office, seed)
    assert probes.list_harmful() == []
    assert len(probes.tried - probes.accepted) >= 20


async def test_rule_that_only_the_form_keeps_is_found(
    office: Office, probes: FormProbes, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(review, "_load_open_review", lambda work, case, _: load_review(work, case))
    await replay(office, load_history("list-follows-a-corrected-index")[:6], "moves")
    assert probes.list_harmful() == ["recalculate-list with another causes_digest"]
