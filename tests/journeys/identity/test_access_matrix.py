"""The whole access matrix: every operation as every kind of caller. `test_who_reads_what.py` runs a slice of it."""

import pytest

from tests.access.callers import CALLER_NAMES
from tests.access.runner import AccessMatrix, fetch_operations
from tests.access.scenes import CASE_EXAMPLES, approve_evaluation, fill_draft, list_disputed_cases, play_case
from tests.journeys.installation import Installation


@pytest.mark.exhaustive
@pytest.mark.timeout(1800)
async def test_every_operation_serves_only_its_stated_callers(installation: Installation) -> None:
    matrix = AccessMatrix(installation, await fetch_operations(installation), CALLER_NAMES)
    for procedure, example in CASE_EXAMPLES.items():
        scene = await play_case(installation, procedure, matrix.preempt_command)
        await matrix.call_operations(scene)
        if example == "portal-granted":
            await matrix.call_operations(await fill_draft(installation, scene))
    for procedure, case in list_disputed_cases():
        await matrix.call_operations(await play_case(installation, procedure, matrix.preempt_command, case))
    await matrix.call_operations(await approve_evaluation(installation))
    matrix.check_readers_were_served()
    assert not matrix.problems, "\n".join(matrix.problems)
