"""Two examinations of one case that the procedure runs in parallel."""

from collections.abc import AsyncIterator
from uuid import uuid4

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.expertise.domain import ExpertExamination
from services.expertise.main import build
from tests.notification.story import PROCEDURE, CaseStory, utc
from tests.procedure.builders import build_action, modified_edition, procedure_data
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault
from tests.support.waiting import eventually

CRITERION = {"code": "novelty", "title": {"kk": "-", "ru": "-", "en": "-"}, "most": 5}


def build_parallel_actions() -> dict[str, object]:
    """Return actions with two parallel examinations. The commission convenes once both are complete."""
    actions = procedure_data(PROCEDURE)["actions"]
    step = {"kind": "examine", "role": "institute-expert", "after": ["check.admitted"]}
    [convene] = [s for a in actions for s in a["steps"] if s["kind"] == "convene"]
    convene["after"] = ["first", "second"]
    both = [build_action(code, {"code": code, **step}) for code in ("first", "second")]
    return {"actions": [*actions[:2], *both, *actions[2:]], "expertise": {"assumed": True, "criteria": [CRITERION]}}


@pytest.fixture
async def story(postgres: EmbeddedPostgres) -> AsyncIterator[CaseStory]:
    store, vault = await open_empty_store(postgres, "expertise"), await open_empty_vault(postgres)
    node = build(store, vault, FixedClock(utc(11, 28, 4)))
    await node.start()
    new_story = CaseStory(store, vault, uuid4(), uuid4())
    new_story.published = modified_edition(PROCEDURE, **build_parallel_actions())
    await new_story.publish_edition()
    yield new_story
    await node.stop()
    await store.close()
    await vault.pool.close()


async def test_both_examinations_open_when_the_case_arrives(story: CaseStory) -> None:
    await story.register()
    await story.admit()

    async def are_both_opened() -> bool:
        streams = [ExpertExamination.create_id(story.application, step) for step in ("first", "second")]
        return all([await story.log.read_stream(stream) for stream in streams])

    await eventually(are_both_opened)
