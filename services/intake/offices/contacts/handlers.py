"""The command handler that sets an office's details."""

from typing import Annotated

from fastapi import Path

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.contacts.commands import OfficeTextInput, SetOfficeDetails
from services.intake.offices.contacts.directory import load_office
from services.intake.offices.contacts.refusals import ServiceOfAnotherOffice
from shared.case.people.offices import build_subject_id_for_office, load_office_details
from shared.contracts.offices import OfficeDetailsSet, TranslatedText
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

OfficeCode = Annotated[str, Path(description="A provider's code, or an office's, such as `akimat` or `akim/shu`")]
router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/offices", tags=["offices"])


@router.command(
    "/{office:path}/details",
    "Set an office's address, hours and telephone",
    roles=[Role.HEAD, Role.OPERATOR],
    dry_run=False,
    method="PUT",
    description="Set the details that pages, letters and new documents show for this office. Existing documents do "
    "not change.",
)
async def set_office_details(
    work: UnitOfWork, acting: ActorContext, office_id: OfficeCode, command: SetOfficeDetails
) -> str:
    """Publish an office's address, hours and other details if they have changed. Only its head or the operator may do so."""
    if acting.caller.has_role(Role.OPERATOR):
        work.actor = build_event_actor(acting.caller, Role.OPERATOR)
    else:
        work.actor = build_event_actor(acting.caller, Role.HEAD, provider=office_id)
    office, current = await load_office(work.store, office_id), await load_office_details(work, office_id)
    if command.eligibility is None:
        eligibility = current.eligibility if current else {}
    elif command.eligibility.keys() - office.services.keys():
        raise ServiceOfAnotherOffice(known=sorted(office.services) or ["–"])
    else:
        eligibility = {service: _fill_missing_languages(text) for service, text in command.eligibility.items()}
    details = OfficeDetailsSet(
        happened_at=work.now,
        office=office_id,
        address=_fill_missing_languages(command.address),
        hours=_fill_missing_languages(command.hours),
        telephone=command.telephone,
        head_post=_fill_missing_languages(command.head_post) if command.head_post else None,
        eligibility=eligibility,
    )
    if current is None or details != current.model_copy(update={"happened_at": work.now}):
        work.record_integration_event(build_subject_id_for_office(office_id), details)
    return office_id


def _fill_missing_languages(text: OfficeTextInput) -> TranslatedText:
    fallback = text.ru or text.kk or text.en
    return TranslatedText(kk=text.kk or fallback, ru=fallback, en=text.en or fallback)
