"""Loads an application's result documents and checks who may work on them or read them."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends

from services.commission.access import PROVIDER_OFFICIAL_ROLES
from services.commission.body.access import load_deciding_body
from services.commission.decisions.result.domain import ResultDocuments, result_stream_id
from services.commission.decisions.result.refusals import ResultDocumentsNotReady
from services.commission.sitting.model.domain import Sitting
from shared.case.case import Case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.contracts.commission import ApplicationDecided
from shared.contracts.common import CaseFact
from shared.identity.roles import Role
from shared.identity.tokens import Caller, CallerLacksRoleInCommissionOrCouncil
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.access import allow_roles

ROLES_THAT_HANDLE_RESULT_DOCUMENTS = (*PROVIDER_OFFICIAL_ROLES, Role.SECRETARY)
"""The roles that prepare, sign, register or issue result documents in at least one procedure.

For a particular case, the step in its procedure names the one role that does so.
"""

ResultDocumentReaderCaller = Annotated[
    Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.RESULT_DOCUMENTS], Role.APPLICANT))
]


async def load_result_documents(work: UnitOfWork, application: UUID) -> ResultDocuments:
    """Load the application's prepared result documents. Raises ResultDocumentsNotReady."""
    result = await work.find_aggregate(ResultDocuments, result_stream_id(application))
    if result is None:
        raise ResultDocumentsNotReady
    return result


def get_latest_case_event_or_raise[CaseEventBodyT: CaseFact](
    case: Case, event_type: type[CaseEventBodyT]
) -> CaseEventBodyT:
    """Return the case's latest event of this type. Raises ResultDocumentsNotReady if there is none."""
    latest = case.get_latest_event(event_type)
    if latest is None:
        raise ResultDocumentsNotReady
    return latest


async def require_secretary_of_deciding_body(work: UnitOfWork, account: UUID, case: Case) -> None:
    """Raise CallerLacksRoleInCommissionOrCouncil unless the account is the current secretary of the commission or
    council that decided the case.
    """
    sitting = await work.load_aggregate(
        Sitting, Sitting.create_id(get_latest_case_event_or_raise(case, ApplicationDecided).sitting)
    )
    body = await load_deciding_body(work, sitting.body)
    if not body.is_secretary(account, sitting.to_local_date(work.now)):
        raise CallerLacksRoleInCommissionOrCouncil(role=Role.SECRETARY)


async def require_result_document_access(work: UnitOfWork, caller: Caller, case: Case) -> None:
    """Check that the caller is an official of the provider, the secretary of the deciding body, or the auditor.

    Raises UnknownApplication for another applicant, otherwise CallerLacksRoleInGovernmentOffice or
    CallerLacksRoleInCommissionOrCouncil.
    """
    scope = CaseAccessScope(case.registered.provider)
    require_may_read_case_part(caller, CasePart.RESULT_DOCUMENTS, scope)
    if not can_read_case_part(caller, CasePart.SITTINGS, scope):  # Only the role of secretary opened the documents.
        await require_secretary_of_deciding_body(work, caller.account, case)
