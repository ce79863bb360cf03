"""A result, for who works on it or reads it."""

from typing import Annotated, TypeVar
from uuid import UUID

from fastapi import Depends

from services.commission.access import PROVIDER_ROLES, require_provider_official
from services.commission.body.access import load_body
from services.commission.result.domain import Result, result_stream_id
from services.commission.result.refusals import NoResultYet
from services.commission.sitting.domain import Sitting
from shared.case.case import Case
from shared.contracts.commission import ApplicationDecided
from shared.contracts.common import CaseFact
from shared.identity.roles import Role
from shared.identity.tokens import Caller, NotYourBody
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.access import allow
from shared.web.command_request import CommandRequest, command_from

CaseFactT = TypeVar("CaseFactT", bound=CaseFact)

RESULT_ROLES = (*PROVIDER_ROLES, Role.SECRETARY)
"""Who prepares, signs, registers or issues by some procedure; the case's step says which of them."""

ByResultOfficial = Annotated[CommandRequest, command_from(*RESULT_ROLES)]
Reader = Annotated[Caller, Depends(allow(*RESULT_ROLES, Role.APPLICANT, Role.AUDITOR))]


async def load_result(work: UnitOfWork, application: UUID) -> Result:
    """Raises NoResultYet."""
    result = await work.find(Result, result_stream_id(application))
    if result is None:
        raise NoResultYet
    return result


def require_latest_event(case: Case, event_type: type[CaseFactT]) -> CaseFactT:
    """The newest fact of this event, without which there is no result. Raises NoResultYet."""
    latest = case.get_latest_event(event_type)
    if latest is None:
        raise NoResultYet
    return latest


async def require_secretary(work: UnitOfWork, account: UUID, case: Case) -> None:
    """Whoever is the secretary today of the body that decided. Raises NotYourBody."""
    sitting = await work.load(Sitting, Sitting.create_id(require_latest_event(case, ApplicationDecided).sitting))
    body = await load_body(work, sitting.body)
    if not body.is_secretary(account, sitting.to_local_date(work.now)):
        raise NotYourBody(role=Role.SECRETARY)


async def require_result_access(work: UnitOfWork, caller: Caller, case: Case) -> None:
    """An official of the provider, the secretary of the body that decided, or the auditor. Raises UnknownApplication for
    another applicant, NotYourProvider, NotYourBody."""
    provider = case.registered.provider
    require_provider_official(caller, provider, *RESULT_ROLES)
    official = any(caller.has_role(role, provider=provider) for role in PROVIDER_ROLES)
    if not (official or caller.has_role(Role.AUDITOR)):
        await require_secretary(work, caller.account, case)
