"""Finds a person's e-mail address and language. The most recently given values apply."""

from datetime import datetime
from typing import NamedTuple, cast
from uuid import UUID

from pydantic_core import from_json

from shared.case.case import Case
from shared.contracts.intake import ContactGiven, RegistrationCorrected
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language


class EmailContact(NamedTuple):
    """An e-mail address and a language. `email` is None if the person's data was erased."""

    email: str | None
    language: Language


async def load_account_contact(work: UnitOfWork, account: UUID, *, by_holder: bool = False) -> ContactGiven | None:
    """Return the newest contact details of an account.

    With `by_holder`, ignore details that someone else entered, such as an operator entering an official's work address.
    """
    rows = [row for row in await work.load_events(str(account)) if row.type == ContactGiven.name()]
    if by_holder:
        rows = [row for row in rows if from_json(row.meta).get("account") == str(account)]
    return work.parse_event(ContactGiven, max(rows, key=lambda row: row.version)) if rows else None


async def load_applicant_contact(
    work: UnitOfWork, case: Case, corrections_cutoff: datetime | None = None
) -> EmailContact:
    """Return the applicant's newest contact details: from the application, a correction, or their own account.

    Corrections that a clerk made after `corrections_cutoff` are ignored.
    """
    registered = case.registered
    from_account = await load_account_contact(work, registered.applicant.account, by_holder=True)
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
    if from_account and from_account.happened_at > email[1]:
        email = from_account.email.text, from_account.happened_at
    if from_account and from_account.happened_at > language[1]:
        language = from_account.language, from_account.happened_at
    return EmailContact(email[0], language[0])
