"""Who holds an open step. The work queues and the overview both follow this rule."""

from typing import NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.examination import EXAMINATION_STEP_KIND, summarize_examination
from shared.case.people.assignees import get_assigned_executor
from shared.case.progress import OpenStep
from shared.identity.roles import Role
from shared.procedure.format import ProcedureStep
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY


class TaskHolder(NamedTuple):
    """The role and office that must do a task. `account` is set if one person alone must do it."""

    role: Role
    office: str
    account: UUID | None


def find_task_holder(case: Case, opened: OpenStep, part: str) -> TaskHolder:
    """`part` is one of the step's participants, from `list_task_participants`."""
    role, office = (
        get_role_responsible_for_task(opened.step, part, case.registered.channel),
        case.get_step_office(opened.step),
    )
    executor = get_assigned_executor(case) if role == Role.EXECUTOR and office == case.registered.provider else None
    return TaskHolder(role, office, _parse_participant_account_id(part) or executor)


def list_task_participants(case: Case, opened: OpenStep) -> tuple[str, ...]:
    """Return the people, such as a protocol's signers, who each get their own task for one open step.

    These are the experts or other participants who have not responded yet. An empty string means a task for the whole
    step, which in an examination is to name or replace an expert.
    """
    if opened.step.kind == EXAMINATION_STEP_KIND and (summary := summarize_examination(case)) and summary.experts:
        return (*map(str, summary.awaited), *([""] if summary.recused else []))
    return opened.missing_parts or ("",)


def get_role_responsible_for_task(step: ProcedureStep, part: str, channel: str) -> Role:
    """Return the role in whose work queue this task appears.

    Signing a contract is a task for the signing party's role. If the applicant acts on paper, the task goes to the
    chancellery (records office). An expert examination goes to the institute's head until experts are appointed.
    """
    if APPLICANT_PARTY_CODE in (part, step.role) and channel == "paper":
        return Role.CHANCELLERY
    if step.kind == EXAMINATION_STEP_KIND and not part:
        return Role.INSTITUTE_HEAD
    return SIGNER_ROLE_BY_CONTRACT_PARTY.get(part, step.role)


def _parse_participant_account_id(part: str) -> UUID | None:
    """Parse a step's participant as an account id, such as that of a commission member who must sign.

    Return None if the value is not an account id.
    """
    try:
        return UUID(part)
    except ValueError:
        return None
