"""Every operation serves only its stated callers. CI tries a few callers for each, and `make test-all` all."""

from collections.abc import AsyncIterator

import pytest

from tests.access.callers import CALLER_NAMES
from tests.access.runner import AccessMatrix, fetch_operations
from tests.access.sample import AccessSample
from tests.access.scenes import (
    CASE_EXAMPLES,
    HARDSHIP,
    RequestObserver,
    Scene,
    approve_evaluation,
    fill_draft,
    list_disputed_cases,
    play_case,
)
from tests.journeys.installation import Installation


async def play_scenes(installation: Installation, observe: RequestObserver, exhaustive: bool) -> AsyncIterator[Scene]:
    for procedure, example in CASE_EXAMPLES.items():
        has_paper_sitting = not exhaustive and procedure != HARDSHIP  # one case tries the members' own commands
        yield (scene := await play_case(installation, procedure, observe, has_paper_sitting=has_paper_sitting))
        if example == "portal-granted":
            yield await fill_draft(installation, scene)
    for procedure, case in list_disputed_cases(with_hardship=exhaustive):
        yield await play_case(installation, procedure, observe, case)
    yield await approve_evaluation(installation)


@pytest.mark.timeout(1800)
@pytest.mark.typesets
async def test_every_operation_serves_only_its_stated_callers(installation: Installation, exhaustive: bool) -> None:
    matrix_class = AccessMatrix if exhaustive else AccessSample
    matrix = matrix_class(installation, await fetch_operations(installation), CALLER_NAMES)
    async for scene in play_scenes(installation, matrix.preempt_command, exhaustive):
        await matrix.visit_scene(scene)
    matrix.check_every_operation_was_tried()
    assert not matrix.problems, "\n".join(matrix.problems)
