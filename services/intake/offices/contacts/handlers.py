"""The command handler that sets an office's details."""

from services.intake.offices.contacts.commands import OfficeTextInput, SetOfficeDetails
from services.intake.offices.contacts.directory import load_office
from services.intake.offices.contacts.refusals import ServiceOfAnotherOffice
from shared.case.people.offices import build_subject_id_for_office, load_office_details
from shared.contracts.offices import OfficeDetailsSet, TranslatedText
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.commands import ActorContext


async def set_office_details(work: UnitOfWork, acting: ActorContext, code: str, command: SetOfficeDetails) -> str:
    """Publish an office's address, hours and other details if they have changed. Only its head or the operator may do so."""
    if acting.caller.has_role(Role.OPERATOR):
        work.actor = build_event_actor(acting.caller, Role.OPERATOR)
    else:
        work.actor = build_event_actor(acting.caller, Role.HEAD, provider=code)
    office, current = await load_office(work.store, code), await load_office_details(work, code)
    if command.eligibility is None:
        eligibility = current.eligibility if current else {}
    elif command.eligibility.keys() - office.services.keys():
        raise ServiceOfAnotherOffice(known=sorted(office.services) or ["–"])
    else:
        eligibility = {service: _fill_missing_languages(text) for service, text in command.eligibility.items()}
    details = OfficeDetailsSet(
        happened_at=work.now,
        office=code,
        address=_fill_missing_languages(command.address),
        hours=_fill_missing_languages(command.hours),
        telephone=command.telephone,
        head_post=_fill_missing_languages(command.head_post) if command.head_post else None,
        eligibility=eligibility,
    )
    if current is None or details != current.model_copy(update={"happened_at": work.now}):
        work.record_integration_event(build_subject_id_for_office(code), details)
    return code


def _fill_missing_languages(text: OfficeTextInput) -> TranslatedText:
    fallback = text.ru or text.kk or text.en
    return TranslatedText(kk=text.kk or fallback, ru=fallback, en=text.en or fallback)
