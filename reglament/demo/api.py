"""Demo API at `/api/demonstration/v1`: open a story, log in with one click, move the simulated clock, play example
cases, and fill an office with cases.

Only a demo installation has these routes. They need no authentication, because all demo users are fictional.
"""

from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import BaseModel, Field

from reglament.demo import legal_clock
from reglament.demo.delivered_events import DeliveredEventResponse, fetch_delivered_events
from reglament.demo.demonstration import DemoSession
from reglament.demo.filling.schemas import DemoOfficeResponse, FillingResponse, FillOffice
from reglament.demo.filling.story_staff import find_story_by_username, load_staff_by_story
from reglament.demo.login import request_certificate_session, request_demo_session
from reglament.demo.people import DEMO_USERS
from reglament.demo.playback import ExampleCasePlayback
from reglament.demo.request_values import RequestLanguage, ServerUrl
from reglament.demo.schemas import (
    DemoUserResponse,
    ExampleCasePlaybackResponse,
    PlaybackCabinetResponse,
    ProcedureExampleCasesResponse,
    list_example_cases,
)
from reglament.demo.seed_data import create_accounts
from reglament.demo.stories.api import add_story_routes
from reglament.demo.stories.evaluation.story import list_evaluation_users
from reglament.demo.stories.opening import StoryOpener
from reglament.examples.loading import UnknownExampleCase, load_example_case
from shared.contracts.schema_names import published_as
from shared.refusal import NotFound
from shared.web.access import allow_anyone
from shared.web.idempotency import allow_without_idempotency_key


@published_as("Begin")
class StartExampleCasePlayback(BaseModel):
    """Request to start playing an example case in the demo.

    If `by_itself` is true, the actions run automatically. Otherwise each action waits for a `step` request.
    """

    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    case: str = Field(examples=["granted"])
    by_itself: bool = True


def build_demo_router(prefix: str, demonstration: DemoSession) -> APIRouter:
    """Build the router of the demo API."""
    router = APIRouter(prefix=prefix, dependencies=[Depends(allow_anyone), Depends(allow_without_idempotency_key)])
    _add_demo_user_routes(router, demonstration)
    _add_clock_routes(router, demonstration)
    _add_case_playback_routes(router, demonstration)
    _add_playback_control_routes(router, demonstration)
    _add_playback_view_routes(router, demonstration)
    _add_sample_case_creation_routes(router, demonstration)
    add_story_routes(router, StoryOpener(demonstration))
    return router


def _add_demo_user_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.get("/people", name="people", summary="List the demo users", tags=["people"])
    async def list_demo_people(address: ServerUrl, language: RequestLanguage) -> list[DemoUserResponse]:
        demonstration.start_seeding_demo_data(address, language)
        return [DemoUserResponse.from_user(person, language) for person in DEMO_USERS.values()]

    @router.post("/people/{handle}/sessions", name="log_in", summary="Log in as a demo user", tags=["people"])
    async def log_in_as_demo_user(
        handle: str, request: Request, address: ServerUrl, language: RequestLanguage
    ) -> Response:
        """Log in as a demo user without a password. The response is the same as for a normal login."""
        headers = {"Accept-Language": language, "User-Agent": request.headers.get("user-agent", "")}
        if story := find_story_by_username(handle):
            async with demonstration.operator_client_for_story(address, language, story) as operator:
                iin = load_staff_by_story()[story].people[handle].iin
                response = await request_certificate_session(operator.http, iin, headers)
        elif user := list_evaluation_users().get(handle):
            async with demonstration.operator_client_for_story(address, language, "evaluation") as operator:
                response = await request_certificate_session(operator.http, user.number, headers)
        elif user := DEMO_USERS.get(handle):
            async with demonstration.operator_client_with_demo_data(address, language) as operator:
                response = await request_demo_session(operator.http, user.number, headers)
                if response.status_code == 401:  # An earlier visitor changed this user's password.
                    await create_accounts(operator, [user], ())
                    response = await request_demo_session(operator.http, user.number, headers)
        elif number := demonstration.plays.find_applicant_iin(handle):
            async with demonstration.operator_client(address, language) as operator:
                response = await request_certificate_session(operator.http, number, headers)
        else:
            raise NotFound
        return Response(response.content, response.status_code, media_type=response.headers["content-type"])


def _add_clock_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.get("/clock/next", name="following", summary="Get the next deadline or sitting", tags=["clock"])
    async def get_next_deadline(
        address: ServerUrl, language: RequestLanguage
    ) -> legal_clock.NextDeadlineOrSittingResponse | None:
        async with demonstration.operator_client(address, language) as operator:
            return await legal_clock.find_next_deadline_or_sitting(operator, language)

    @router.post("/clock/moves", name="move", summary="Move the legal clock forward", tags=["clock"])
    async def advance_clock(
        by: legal_clock.AdvanceDemoClock, address: ServerUrl, language: RequestLanguage
    ) -> legal_clock.DemoClockTime:
        demonstration.jobs.require_none_running()
        async with demonstration.operator_client(address, language) as operator:
            return await legal_clock.move_demo_clock(operator, by, language)


def _add_case_playback_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.get("/cases", name="cases", summary="List the example cases of every procedure", tags=["cases"])
    async def get_example_cases(language: RequestLanguage) -> list[ProcedureExampleCasesResponse]:
        return list_example_cases(language)

    @router.get("/plays", name="plays", summary="List recent playbacks, newest first", tags=["cases"])
    async def list_case_playbacks(language: RequestLanguage) -> list[ExampleCasePlaybackResponse]:
        return [ExampleCasePlaybackResponse.from_playback(play, language) for play in demonstration.plays.recent]

    @router.post("/plays", name="begin", status_code=201, summary="Play an example case", tags=["cases"])
    async def start_case_playback(
        what: StartExampleCasePlayback, address: ServerUrl, language: RequestLanguage
    ) -> ExampleCasePlaybackResponse:
        demonstration.jobs.require_none_running()
        try:
            play = ExampleCasePlayback(
                *load_example_case(what.procedure, what.case), autoplay=what.by_itself, language=language
            )
        except UnknownExampleCase:
            raise NotFound from None
        return ExampleCasePlaybackResponse.from_playback(
            demonstration.plays.start_playback(play, demonstration.operator_client_with_demo_data(address, language)),
            language,
        )

    @router.get("/plays/{play}", name="one", summary="Get the progress of a playback", tags=["cases"])
    async def get_case_playback(play: UUID, language: RequestLanguage) -> ExampleCasePlaybackResponse:
        return ExampleCasePlaybackResponse.from_playback(demonstration.plays.find_playback(play), language)


def _add_playback_control_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.post("/plays/{play}/step", name="step", summary="Play the next action, then pause", tags=["cases"])
    async def play_next_case_action(play: UUID, language: RequestLanguage) -> ExampleCasePlaybackResponse:
        (playback := demonstration.plays.find_playback(play)).play_next_action()
        return ExampleCasePlaybackResponse.from_playback(playback, language)

    @router.post("/plays/{play}/pause", summary="Pause after the current action", tags=["cases"])
    async def pause_case_playback(play: UUID, language: RequestLanguage) -> ExampleCasePlaybackResponse:
        (playback := demonstration.plays.find_playback(play)).pause()
        return ExampleCasePlaybackResponse.from_playback(playback, language)

    @router.post("/plays/{play}/resume", name="resume", summary="Resume automatic playback", tags=["cases"])
    async def resume_case_playback(play: UUID, language: RequestLanguage) -> ExampleCasePlaybackResponse:
        (playback := demonstration.plays.find_playback(play)).resume()
        return ExampleCasePlaybackResponse.from_playback(playback, language)

    @router.post("/plays/{play}/stop", name="stop", summary="Stop playback and leave the case open", tags=["cases"])
    async def stop_case_playback(play: UUID, language: RequestLanguage) -> ExampleCasePlaybackResponse:
        await (playback := demonstration.plays.find_playback(play)).stop()
        return ExampleCasePlaybackResponse.from_playback(playback, language)


def _add_playback_view_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.get("/plays/{play}/events", summary="List the case's events and their deliveries", tags=["cases"])
    async def list_playback_events(
        play: UUID, address: ServerUrl, language: RequestLanguage
    ) -> list[DeliveredEventResponse]:
        if (application := demonstration.plays.find_playback(play).application) is None:
            return []
        async with demonstration.operator_client(address, language) as operator:
            return await fetch_delivered_events(operator, application)

    @router.get("/plays/{play}/cabinet", summary="Get a token for the applicant's cabinet", tags=["cases"])
    async def get_playback_cabinet(
        play: UUID, address: ServerUrl, language: RequestLanguage
    ) -> PlaybackCabinetResponse:
        iin = demonstration.plays.find_playback(play).applicant
        return PlaybackCabinetResponse(token=await demonstration.get_applicant_token(address, language, iin))


def _add_sample_case_creation_routes(router: APIRouter, demonstration: DemoSession) -> None:
    @router.get("/office", summary="Describe the office that can be filled, and its filling", tags=["fillings"])
    async def get_demo_office(address: ServerUrl, language: RequestLanguage) -> DemoOfficeResponse:
        demonstration.start_seeding_demo_data(address, language)
        return DemoOfficeResponse.from_filling(await demonstration.filler.load_filling_status(), language)

    @router.post("/fillings", status_code=201, summary="Fill the office with cases", tags=["fillings"])
    async def start_filling(command: FillOffice, address: ServerUrl, language: RequestLanguage) -> FillingResponse:
        """Start the filling, or continue an interrupted one. An installation has only one.

        If the filling has ended, nothing is added, and the legal clock returns to the office's time.
        """
        demonstration.plays.require_no_example_case_playing()
        operator = demonstration.operator_client_for_filling(address, language, command.cases)
        filling = await demonstration.filler.start_filling(command.cases, operator, command.example_office)
        return FillingResponse.from_filling(filling)

    @router.get("/fillings/{filling}", summary="Get the progress of a filling", tags=["fillings"])
    async def get_filling(filling: UUID) -> FillingResponse:
        found = await demonstration.filler.load_filling_status()
        if found is None or found.checkpoint.id != filling:
            raise NotFound
        return FillingResponse.from_filling(found)
