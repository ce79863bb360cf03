"""Who may look at an application: its applicant, officials of its provider and of offices whose turn has come, who sits over
it or examines it, the auditor."""

from datetime import datetime
from uuid import UUID

from shared.case.assignment import get_assigned_experts, get_involved_offices
from shared.case.case import Case
from shared.case.refusals import UnknownApplication
from shared.case.representation import can_act_for_applicant
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.contracts.intake import MaterialsSent
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller, NotYourProvider
from shared.kernel.store.event_store import EventStore

BODY_ROLES = (Role.MEMBER, Role.CHAIR)
INSTITUTE_ROLES = (Role.INSTITUTE_HEAD, Role.INSTITUTE_EXPERT)
READER_ROLES = (Role.APPLICANT, *OFFICIAL_ROLES, *BODY_ROLES, *INSTITUTE_ROLES, Role.AUDITOR)


async def require_read_access(store: EventStore, case: Case, caller: Caller, now: datetime) -> None:
    """Raises NotYourProvider for an official of another provider, UnknownApplication for anybody else."""
    if (
        can_act_for_applicant(case, caller.account, now)
        or caller.has_role(Role.AUDITOR)
        or is_involved_official(case, caller)
    ):
        return
    if any(caller.has_role(role) for role in BODY_ROLES) and caller.account in await _load_invited_members(store, case):
        return
    if _is_examiner(case, caller):
        return
    if role := next((role for role in OFFICIAL_ROLES if caller.has_role(role)), None):
        raise NotYourProvider(role=role)
    raise UnknownApplication


def is_involved_official(case: Case, caller: Caller) -> bool:
    """Whether they are an official of the case's provider, or of an office whose turn has come."""
    providers = {case.registered.provider, *get_involved_offices(case)}
    return any(caller.has_role(role, provider=p) for role in OFFICIAL_ROLES for p in providers)


def _is_examiner(case: Case, caller: Caller) -> bool:
    """The institute's head from when the materials were sent, and the experts that are named."""
    provider = case.registered.provider
    if caller.has_role(Role.INSTITUTE_HEAD, provider=provider) and case.get_latest_event(MaterialsSent):
        return True
    return caller.account in get_assigned_experts(case) and caller.has_role(Role.INSTITUTE_EXPERT, provider=provider)


async def _load_invited_members(store: EventStore, case: Case) -> set[UUID]:
    """The members called to the sittings whose agenda the application is or was on."""
    sittings = {str(f.body.sitting) for f in case.events.values() if isinstance(f.body, ApplicationScheduled)}
    rows = [r for r in await store.read_subjects(sittings) if r.type == SittingScheduled.name()]
    return {member for r in rows for member in SittingScheduled.model_validate_json(r.data).members}
