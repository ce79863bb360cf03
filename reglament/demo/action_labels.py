"""Labels for the demo page: the title of each action in an example case's script, and the demo users who perform it."""

from functools import cache
from pathlib import Path

from pydantic import TypeAdapter

from reglament.demo.people import DEMO_APPLICANT, DEMO_USERNAME_BY_ROLE, DEMO_USERS, EXPERT_USERNAMES, DemoUser
from reglament.examples.format import (
    COMMISSION_MEMBER_USERNAMES,
    WAIT_FOR_ESCALATION_ACTION,
    ExampleCase,
    ScriptedCaseAction,
)
from shared.identity.roles import Role
from shared.procedure.format import Procedure
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.texts.texts import TrilingualText

DEMO_USER_BY_ACTION_WITHOUT_STEP = {
    **dict.fromkeys(("withdraw", "decline", "correct-package", "bring"), "applicant"),
    "close": "head",
    "exclude": "secretary",
    "name-experts": "institute-head",
    "conclude": EXPERT_USERNAMES[0],
    **dict.fromkeys(("pay-contract", "accept-report", "record-breach", "repay"), "executor"),
    **dict.fromkeys(("intend-demand", "demand-repayment"), "head"),
}
"""Which demo user performs each action for which the procedure names no role, such as withdrawing."""
DEMO_USERS_BY_GROUP_ACTION = {
    "examine": EXPERT_USERNAMES,
    "give-opinions": EXPERT_USERNAMES,
    "decide": COMMISSION_MEMBER_USERNAMES,
    "score": COMMISSION_MEMBER_USERNAMES,
    "sign-protocol": COMMISSION_MEMBER_USERNAMES,
}
APPLICANT_REQUEST_ACTIONS = ("object", "waive-hearing", "complain", "hand-in-report")
"""The script actions in which the applicant sends a written request, online or through the clerk."""


@cache
def _load_action_titles() -> dict[str, TrilingualText]:
    data = load_bundled_yaml(Path(__file__).with_name("acts.yaml"))
    return TypeAdapter(dict[str, TrilingualText]).validate_python(data)


def get_action_title(kind: str, language: Language) -> str:
    """Return the translated title of an action in an example case's script. The titles are in `acts.yaml`."""
    return _load_action_titles()[kind].render(language, {})


def describe_action(
    act: ScriptedCaseAction, example_case: ExampleCase, procedure: Procedure, language: Language
) -> str:
    """Return the caption that the demo page shows for an action in an example case's script.

    A caption for the action's outcome or for the type of case is preferred to the general caption for its kind.
    """
    titles = _load_action_titles()
    situations = {"by-points": procedure.scores, "with-rivals": example_case.rivals, "benefit": not procedure.people}
    variants = (act.outcome, *(name for name, applies in situations.items() if applies))
    kind = next((key for variant in variants if (key := f"{act.do}.{variant}") in titles), act.do)
    if act.refused_with is None:
        return get_action_title(kind, language)
    caption = titles.get(f"not-allowed.{act.refused_with}", titles["not-allowed"])
    return caption.render(language, {"action": get_action_title(act.do, language)})


def list_demo_users_for_action(
    act: ScriptedCaseAction,
    procedure: Procedure,
    channel: str = "paper",
    members: int = len(COMMISSION_MEMBER_USERNAMES),
) -> list[DemoUser]:
    """Return the demo users who perform an action in an example case's script.

    The list is empty if the action only waits for a deadline to pass.
    """
    if act.do == WAIT_FOR_ESCALATION_ACTION:
        return []
    if channel == "portal" and (act.do == "register" or act.party == DEMO_APPLICANT.handle):
        return [DEMO_APPLICANT]
    # The applicant signs on paper and the clerk records it.
    if act.party and SIGNER_ROLE_BY_CONTRACT_PARTY[act.party] == Role.APPLICANT:
        return [DEMO_APPLICANT, DEMO_USERS["clerk"]]
    if act.do in APPLICANT_REQUEST_ACTIONS:
        return [DEMO_APPLICANT] if channel == "portal" else [DEMO_APPLICANT, DEMO_USERS["clerk"]]
    group = None if act.do == "decide" and procedure.scores else DEMO_USERS_BY_GROUP_ACTION.get(act.do)
    return [DEMO_USERS[handle] for handle in (group or (_find_demo_user_for_action(act, procedure),))[:members]]


def _find_demo_user_for_action(act: ScriptedCaseAction, procedure: Procedure) -> str:
    if act.do == "ask-for-corrections" and procedure.corrections:
        return DEMO_USERNAME_BY_ROLE[procedure.corrections.role]
    if act.party:
        return DEMO_USERNAME_BY_ROLE[SIGNER_ROLE_BY_CONTRACT_PARTY[act.party]]
    if act.do == "decide-complaint":
        return "head" if act.outcome in (None, "cancelled") else "clerk"
    if act.do == "pay" and not procedure.people:
        return "executor"
    kinds = ("determine", "check", "decide") if act.do == "intend-refusal" else (act.do,)
    steps = (step for kind in kinds for _, step in procedure.steps.values() if step.kind == kind and not step.automatic)
    return DEMO_USER_BY_ACTION_WITHOUT_STEP.get(act.do) or DEMO_USERNAME_BY_ROLE[next(steps).role]
