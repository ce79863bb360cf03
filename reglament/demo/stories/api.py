"""The routes that list and open the demo's stories."""

from typing import Any, get_args
from uuid import UUID

from fastapi import APIRouter
from pydantic import BaseModel, Field

from reglament.demo.filling.schemas import OfficeRoleResponse, list_main_roles
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.people import DEMO_OPERATOR
from reglament.demo.request_values import RequestLanguage, ServerUrl
from reglament.demo.stories.evaluation.story import list_evaluation_users
from reglament.demo.stories.onlookers import AGENCY_NAME
from reglament.demo.stories.opening import Story, StoryOpener, StoryState
from shared.refusal import NotFound


class StoryResponse(BaseModel):
    """One story of the demo. While it is being filled, `done` of `total` says how far that has got."""

    code: Story
    state: StoryState
    done: int
    total: int
    problem: str | None = Field(description="Why the filling failed, if the API gave a reason")
    roles: list[OfficeRoleResponse] = Field(description="As whom a visitor can log in, the most telling first")


class WatchedGrantResponse(BaseModel):
    """A finished grant, and the events about it in the feed of an agency."""

    application: UUID
    number: str
    agency: str
    events: list[dict[str, Any]]


def _list_roles(story: Story) -> list[OfficeRoleResponse]:
    if story == "operators":
        users = [DEMO_OPERATOR]
    elif story == "evaluation":
        users = list(list_evaluation_users().values())[:2]  # The evaluator, and the first body's user.
    else:
        return list_main_roles(load_staff_by_story()[story])
    return [OfficeRoleResponse(role=user.roles[0], handle=user.handle, name=user.name) for user in users]


async def _describe_story(opener: StoryOpener, story: Story) -> StoryResponse:
    state, job = await opener.get_state(story), opener.demo.jobs.latest.get(story)
    return StoryResponse(
        code=story,
        state=state,
        done=job.done if job else 0,
        total=job.total if job else 0,
        problem=job.problem if job else None,
        roles=_list_roles(story),
    )


def add_story_routes(router: APIRouter, opener: StoryOpener) -> None:
    @router.get("/stories", summary="List the stories", tags=["stories"])
    async def list_stories() -> list[StoryResponse]:
        return [await _describe_story(opener, story) for story in get_args(Story)]

    @router.post("/stories/{story}/openings", summary="Open a story", tags=["stories"])
    async def open_story(story: Story, address: ServerUrl, language: RequestLanguage) -> StoryResponse:
        """Stop a case that is playing, and fill the story or move the legal clock to its day.

        The story `grant` starts a new playback instead.
        """
        await opener.open(story, address, language)
        return await _describe_story(opener, story)

    @router.get("/stories/operators/grant", summary="Get a grant as an agency sees it", tags=["stories"])
    async def get_watched_grant(address: ServerUrl, language: RequestLanguage) -> WatchedGrantResponse:
        if (grant := opener.watched_grant) is None:
            raise NotFound
        async with opener.demo.operator_client(address, language) as operator:
            events = await grant.fetch_agency_events(operator)
        return WatchedGrantResponse(
            application=UUID(grant.application), number=grant.number, agency=AGENCY_NAME, events=events
        )
