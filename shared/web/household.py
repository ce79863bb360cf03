"""The members of an applicant's household as a request lists them, and their check."""

from collections.abc import Iterator, Sequence
from typing import Annotated

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.identity.number import is_bin
from shared.procedure.format import Procedure
from shared.refusal import Refused
from shared.web.commands import Command
from shared.web.person_fields import IinOrBin, NameText


@published_as("RelativeGiven")
class HouseholdMemberInput(Command):
    """A member of the applicant's household."""

    number: IinOrBin
    name: NameText


HouseholdInput = Annotated[tuple[HouseholdMemberInput, ...], Field(max_length=30)]


class HouseholdDataNotAccepted(Refused, code="household-not-asked"):
    """The procedure does not consider the applicant's household, so household data is not accepted."""

    status = 422
    field = "/household"


class HouseholdMemberIsOrganisation(Refused, code="not-of-the-household"):
    """A household member has a BIN (organisation number) instead of an IIN. Counting it would wrongly lower the income
    per person.
    """

    status = 422
    field = "/household"


class DuplicateHouseholdMember(Refused, code="named-twice"):
    """The same person is named more than once in a household."""

    status = 422
    field = "/household"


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
