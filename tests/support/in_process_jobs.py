"""Checks uploaded acts, tables and scans in a thread. A subprocess would spend up to a second on its imports."""

import asyncio
import json
import pickle
from functools import partial

import pytest

from shared.kernel.runtime.limited_subprocess import ResourceLimits, SubprocessMessageHandler

MODULES_THAT_START_JOBS = (
    "services.intake.regulations.act.parsing",
    "shared.tables.check_process",
    "shared.documents.scans",
)


@pytest.fixture(autouse=True)
def in_process_jobs(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> None:
    """Applies to the folder whose `conftest.py` imports it, except to tests marked `real_subprocess`."""
    if not request.node.get_closest_marker("real_subprocess"):
        for module in MODULES_THAT_START_JOBS:
            monkeypatch.setattr(f"{module}.run_in_subprocess", run_job_in_thread)


async def run_job_in_thread(job: partial[None], on_message: SubprocessMessageHandler, _limits: ResourceLimits) -> None:
    """Run the job without limits. The job and its messages are still serialised, as they are for the pipes."""
    lines: list[str] = []
    copied_job = pickle.loads(pickle.dumps(job))
    await asyncio.to_thread(copied_job, lambda *message: lines.append(json.dumps(message, default=str)))
    for line in lines:
        await on_message(json.loads(line))
