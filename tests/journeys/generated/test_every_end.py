"""Every generated procedure that lint accepts can be played to each of its ends by the real services.

Lint names the outcomes that lead to an end. Everything else comes from the services: which steps are open, who holds
the case, which commands are offered, and how the case ends.
"""

from pathlib import Path
from random import Random

import pytest

from shared.procedure.paths import select_prerequisite_steps_on_path
from shared.procedure.playability import list_paths_to_case_ending
from tests.journeys.generated.player import CasePlayer, publish_act
from tests.journeys.generated.procedures import generate_accepted_procedure
from tests.journeys.installation import Installation
from tests.support.variations import variations


@pytest.mark.parametrize("seed", variations(range(40), always=[0]))
async def test_accepted_procedure_can_be_played_to_each_end(
    installation: Installation, tmp_path: Path, seed: int
) -> None:
    random, folder = Random(seed), tmp_path / f"generated-{seed}"
    published = generate_accepted_procedure(folder, random)
    procedure, stage = published.edition.procedure, await publish_act(installation, folder, published)
    for _, step in procedure.steps.values():  # shown if the test fails
        print(step.code, step.role, "after", *step.after, "only", *step.only)
    for end in procedure.ends:
        outcomes = select_prerequisite_steps_on_path(
            procedure, random.choice(list_paths_to_case_ending(procedure, end)), end.after
        )
        print("playing", outcomes)
        case = await CasePlayer(stage, installation=installation, outcomes=outcomes, random=random).play()
        assert case.progress.ended
        assert case.progress.ended.outcome == end.outcome
        assert {c.step.code: c.outcome for c in case.progress.done}.items() >= {
            (c, o) for c, o in outcomes.items() if o
        }
