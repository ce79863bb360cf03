"""Store the applicant's household members, with pseudonyms that identify the same person across applications."""

from uuid import UUID

from services.intake.cases.application.commands import RegisterApplication
from services.intake.cases.application.registration import StoredApplicationRegistration, StoredHouseholdMember
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.procedure.format import Procedure
from shared.web.household import needs_household_data


def add_household_to_registration(
    draft: StoredApplicationRegistration, secret: bytes, command: RegisterApplication, procedure: Procedure
) -> StoredApplicationRegistration:
    """Return the registration with the household members added, and with a pseudonym for each member and the applicant.

    Members have no account, so their data is encrypted with the applicant's key.
    """
    if procedure.gives is None and not needs_household_data(procedure):
        return draft
    person, mark = draft.applicant.person, compute_person_pseudonym(secret, command.applicant.number)
    household = tuple(
        _build_household_member(person, secret, member.number, member.name) for member in command.household
    )
    applicant = draft.applicant.model_copy(update={"mark": mark})
    return draft.model_copy(update={"applicant": applicant, "household": household})


def _build_household_member(person: UUID, secret: bytes, number: str, name: str) -> StoredHouseholdMember:
    fields = {"number": Personal(person=person, text=number), "name": Personal(person=person, text=name)}
    return StoredHouseholdMember(**fields, mark=compute_person_pseudonym(secret, number))
