"""Response schemas of the demo API. Texts are in the language of the request."""

from functools import cache
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from reglament.demo.action_labels import describe_action, list_demo_users_for_action
from reglament.demo.people import DEMO_APPLICANT, DEMO_USERS, DemoUser
from reglament.demo.playback import ExampleCasePlayback, ExampleCasePlaybackState
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import find_example_case_files
from shared.contracts.schema_names import published_as
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import load_all_editions
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


@published_as("RoleShown")
class DemoUserRoleResponse(BaseModel):
    code: str = Field(examples=["executor"])
    title: str


@published_as("PersonShown")
class DemoUserResponse(BaseModel):
    """A fictional user available for login in the demo.

    `number` is the user's IIN (personal identification number), for forms that ask for it.
    """

    handle: str = Field(examples=["clerk"])
    name: str
    number: str
    roles: list[DemoUserRoleResponse]

    @classmethod
    def from_user(cls, person: DemoUser, language: Language) -> DemoUserResponse:
        roles = [
            DemoUserRoleResponse(code=role, title=get_display_name_for_code("roles", role, language))
            for role in person.roles
        ]
        return cls(handle=person.handle, name=person.name, number=person.number, roles=roles)


@published_as("CaseShown")
class ExampleCaseListItem(BaseModel):
    name: str = Field(examples=["granted"])
    title: str


@published_as("CasesShown")
class ProcedureExampleCasesResponse(BaseModel):
    """The example cases that the demo can play for one procedure."""

    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    title: str
    short: str = Field(description="Short, everyday name of the procedure")
    provider: str
    example: bool = Field(False, description="Whether the act is an invented one that shows today's law")
    cases: list[ExampleCaseListItem]


@cache
def list_example_cases(language: Language) -> list[ProcedureExampleCasesResponse]:
    """Return the example cases of every procedure that has any."""
    found = ((published.edition, _load_case_titles(code)) for code, published in load_all_editions().items())
    return [
        ProcedureExampleCasesResponse(
            procedure=edition.code,
            title=getattr(edition.procedure.title, language),
            short=getattr(get_display_names(edition).short, language),
            provider=getattr(get_display_names(edition).provider, language),
            example=edition.act.example,
            cases=[ExampleCaseListItem(name=name, title=title[language]) for name, title in cases.items()],
        )
        for edition, cases in found
        if cases
    ]


def _load_case_titles(procedure: str) -> dict[str, dict[str, str]]:
    """Return the titles of a procedure's example cases, by case name and language.

    The case files are not validated here, but only when a case is played.
    """
    return {name: load_bundled_yaml(path)["title"] for name, path in find_example_case_files(procedure).items()}


@published_as("ActorShown")
class DemoActionActorResponse(BaseModel):
    handle: str
    name: str
    role: str


@published_as("ActShown")
class ScriptedDemoActionResponse(BaseModel):
    """One action in the script of an example case that the demo is playing.

    `at` is its time on the simulated clock. `by` lists the users who perform it, and is empty if the action only waits
    for a deadline to pass.
    """

    title: str
    at: AwareDatetime
    state: Literal["done", "now", "next", "later"]
    by: list[DemoActionActorResponse]


class PlaybackCabinetResponse(BaseModel):
    token: str = Field(description="An access token of the case's applicant")


@published_as("PlayShown")
class ExampleCasePlaybackResponse(BaseModel):
    """A running or finished demo run of an example case.

    `application` is set once the case's application is registered.
    """

    id: UUID
    procedure: str
    title: str
    state: ExampleCasePlaybackState
    by_itself: bool = Field(description="Whether playback advances automatically")
    application: str | None
    number: str | None = Field(examples=["KRG/2019/000001"])
    problem: str | None = Field(description="Why the playback failed")
    acts: list[ScriptedDemoActionResponse]
    people: list[DemoActionActorResponse] = Field([], description="As whom a visitor can take the case over")

    @classmethod
    def from_playback(cls, play: ExampleCasePlayback, language: Language) -> ExampleCasePlaybackResponse:
        return cls(
            id=play.id,
            procedure=play.published.edition.code,
            title=getattr(play.example_case.title, language),
            state=play.state,
            by_itself=play.autoplay,
            application=play.application,
            number=play.number,
            problem=play.problem,
            people=[
                _build_actor_response(play, person, language) for person in _list_users_to_continue_case_manually(play)
            ],
            acts=[
                _build_action_response(play, index, act, language) for index, act in enumerate(play.example_case.acts)
            ],
        )


def _list_users_to_continue_case_manually(play: ExampleCasePlayback) -> list[DemoUser]:
    """Return the demo users whose accounts a visitor can use to continue an example case manually.

    These are the next user in the script, the applicant, a member if the procedure has a commission, and the head.
    """
    procedure, example_case = play.published.edition.procedure, play.example_case
    upcoming = example_case.acts[play.done : play.done + 1]
    actors = [list_demo_users_for_action(act, procedure, example_case.channel)[:1] for act in upcoming]
    member = [DEMO_USERS["member-1"]] if procedure.body else []
    return list(dict.fromkeys([*(actors[0] if actors else ()), DEMO_APPLICANT, *member, DEMO_USERS["head"]]))


def _build_actor_response(play: ExampleCasePlayback, person: DemoUser, language: Language) -> DemoActionActorResponse:
    return DemoActionActorResponse(
        handle=play.identify_user(person).handle,
        name=play.identify_user(person).name,
        role=get_display_name_for_code("roles", person.roles[-1], language),
    )


def _build_action_response(
    play: ExampleCasePlayback, index: int, act: ScriptedCaseAction, language: Language
) -> ScriptedDemoActionResponse:
    edition = play.published.edition
    people = list_demo_users_for_action(act, edition.procedure, play.example_case.channel, play.example_case.members)
    return ScriptedDemoActionResponse(
        title=describe_action(act, play.example_case, edition.procedure, language),
        at=parse_local_time(act.at, edition.act.zone),
        state=_get_action_state(play, index),
        by=[_build_actor_response(play, person, language) for person in people],
    )


def _get_action_state(play: ExampleCasePlayback, index: int) -> Literal["done", "now", "next", "later"]:
    if index < play.done:
        return "done"
    if index > play.done:
        return "later"
    return "now" if play.is_performing else "next"
