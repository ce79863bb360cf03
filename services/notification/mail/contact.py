"""Finds a person's e-mail address and language. Details that the person entered take priority over those a clerk typed."""

from datetime import datetime
from typing import NamedTuple, cast
from uuid import UUID

from shared.case.case import Case
from shared.case.people.contacts import list_trusted_contact_details
from shared.case.people.representation import is_case_within_login_scope
from shared.contracts.intake import ContactGiven, RegistrationCorrected
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language


class EmailContact(NamedTuple):
    """An e-mail address and a language. `email` is None if the person's data was erased."""

    email: str | None
    language: Language


async def load_account_contact(work: UnitOfWork, account: UUID) -> ContactGiven | None:
    """Return the newest e-mail address and language that the account's holder is known to have entered in person.

    Details are skipped if they were entered with a password from an office's counter, because a clerk may know that
    password.
    """
    contacts = list_trusted_contact_details(work, await work.load_events(str(account)))
    return next((contact for contact, _ in reversed(contacts) if contact.counter_scope is None), None)


async def _load_contact_entered_by_applicant(work: UnitOfWork, case: Case) -> ContactGiven | None:
    """Return the newest contact details that the applicant entered while logged in with access to this case."""
    contacts = list_trusted_contact_details(work, await work.load_events(str(case.registered.applicant.account)))
    own = (contact for contact, by_holder in reversed(contacts) if by_holder)
    return next((contact for contact in own if is_case_within_login_scope(case, contact.counter_scope)), None)


async def load_applicant_contact(
    work: UnitOfWork, case: Case, corrections_cutoff: datetime | None = None
) -> EmailContact:
    """Return the applicant's contact details: from their own account, or else from the application as corrected.

    The account's address is used unless the applicant entered a newer one in an online application. Corrections that a
    clerk made after `corrections_cutoff` are ignored.
    """
    registered = case.registered
    from_account = await _load_contact_entered_by_applicant(work, case)
    applicant, since = registered.applicant, registered.happened_at
    email, language = (applicant.email.text, since), (applicant.language, since)
    for event in sorted(case.events.values(), key=lambda f: f.version):
        match event.body:
            case RegistrationCorrected(happened_at=at) if corrections_cutoff and at > corrections_cutoff:
                continue
            case RegistrationCorrected(field="applicant.email", now=now, happened_at=at):
                email = now.text, at
            case RegistrationCorrected(field="applicant.language", now=now, happened_at=at):
                language = cast("Language", now.text or applicant.language), at
    if from_account:
        is_application_newer = registered.channel == "portal" and since >= from_account.happened_at
        email = (applicant.email if is_application_newer else from_account.email).text, since
    if from_account and from_account.happened_at > language[1]:
        language = from_account.language, from_account.happened_at
    return EmailContact(email[0], language[0])
