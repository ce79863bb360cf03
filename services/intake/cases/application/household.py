"""Validate and store the applicant's household members, with pseudonyms that identify the same person across
applications.
"""

from collections.abc import Iterator, Sequence
from uuid import UUID

from services.intake.cases.application.commands import HouseholdMemberInput, RegisterApplication
from services.intake.cases.application.refusals import (
    DuplicateHouseholdMember,
    HouseholdDataNotAccepted,
    HouseholdMemberIsOrganisation,
)
from services.intake.cases.application.registration import StoredApplicationRegistration, StoredHouseholdMember
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.identity.number import is_bin
from shared.procedure.format import Procedure
from shared.refusal import Refused


def needs_household_data(procedure: Procedure) -> bool:
    """Return whether the procedure considers the household's income, answers or the benefits it has received."""
    is_for_family = procedure.gives and any(benefit.family for benefit in procedure.gives.what)
    return bool(procedure.means or is_for_family or procedure.form.household_rows)


def check_household(
    relatives: Sequence[HouseholdMemberInput], applicant_number: str, procedure: Procedure
) -> Iterator[Refused]:
    """Yield an error for each problem with the listed household members.

    The problems are: the procedure needs no household data, a member has a BIN (organisation number), or a person
    appears twice.
    """
    if relatives and not needs_household_data(procedure):
        yield HouseholdDataNotAccepted()
    seen = {applicant_number}
    for index, relative in enumerate(relatives):
        if relative.number in seen:
            yield DuplicateHouseholdMember().attach_to_field(f"/household/{index}/number")
        elif is_bin(relative.number):
            yield HouseholdMemberIsOrganisation().attach_to_field(f"/household/{index}/number")
        seen.add(relative.number)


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
