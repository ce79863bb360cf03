"""Titles and actors of a worked case's scripted actions, for display during playback."""

from functools import cache
from pathlib import Path

import yaml
from pydantic import TypeAdapter

from reglament.demo.people import APPLICANT, DEMO_USERS, EXPERT_HANDLES, HANDLE_BY_ROLE, MEMBER_HANDLES, DemoUser
from reglament.demo.worked_case import OVERDUE, CaseAct
from shared.identity.roles import Role
from shared.procedure.format import Procedure
from shared.procedure.kinds import PARTY_ROLES
from shared.texts.languages import Language
from shared.texts.texts import Text

ACTOR_BY_OPTIONAL_ACTION = {
    **dict.fromkeys(("withdraw", "decline", "correct-package", "bring"), "applicant"),
    "close": "head",
}
"""The demo user who performs each action that the procedure does not assign to a role."""
ACTORS_BY_GROUP_ACTION = {"examine": EXPERT_HANDLES, "decide": MEMBER_HANDLES, "sign-protocol": MEMBER_HANDLES}


@cache
def _load_titles() -> dict[str, Text]:
    data = yaml.safe_load(Path(__file__).with_name("acts.yaml").read_text())
    return TypeAdapter(dict[str, Text]).validate_python(data)


def get_action_title(kind: str, language: Language) -> str:
    """Return the translated title of a scripted action, from `acts.yaml`."""
    return _load_titles()[kind].render(language, {})


def list_actors(act: CaseAct, procedure: Procedure, channel: str = "paper") -> list[DemoUser]:
    """Return the demo users who perform a scripted action.

    The list is empty if the action only lets a deadline pass.
    """
    if act.do == OVERDUE:
        return []
    if channel == "portal" and (act.do == "register" or act.party == APPLICANT.handle):
        return [APPLICANT]
    # The applicant signs on paper and the clerk records it.
    if act.party and PARTY_ROLES[act.party] == Role.APPLICANT:
        return [APPLICANT, DEMO_USERS["clerk"]]
    return [
        DEMO_USERS[handle] for handle in ACTORS_BY_GROUP_ACTION.get(act.do) or (_find_single_actor(act, procedure),)
    ]


def _find_single_actor(act: CaseAct, procedure: Procedure) -> str:
    if act.do == "ask-for-corrections" and procedure.corrections:
        return HANDLE_BY_ROLE[procedure.corrections.role]
    if act.party:
        return HANDLE_BY_ROLE[PARTY_ROLES[act.party]]
    steps = (step for _, step in procedure.steps.values() if step.kind == act.do and not step.automatic)
    return ACTOR_BY_OPTIONAL_ACTION.get(act.do) or HANDLE_BY_ROLE[next(steps).role]
