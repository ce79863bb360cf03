"""Response schemas for officials and staff positions."""

from collections.abc import Iterable, Mapping
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.identity.account.domain import Account
from services.intake.identity.account.schemas import AccountResponse, build_account_response
from shared.contracts.schema_names import published_as
from shared.identity.digests import derive_id_for_person_without_account
from shared.identity.roles import AccountRoleGrant
from shared.procedure.basics import TrilingualName
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.codes import RoleCode


@published_as("OfficeShown")
class OfficialRoleResponse(BaseModel):
    """A role that an official holds, and where it applies.

    It applies at a service provider or office, to an evaluated state body, or to the whole installation.
    """

    role: RoleCode = Field(examples=["executor"])
    role_name: str = Field(examples=["жауапты орындаушы"])
    provider: str | None = Field(description="Provider code; for a reporter, the organisation's BIN")
    body: UUID | None
    place: str | None = Field(description="Title of the provider or office, if a procedure defines it")


@published_as("OfficialLine")
class OfficialListItem(BaseModel):
    """A summary of one official in the list of officials."""

    account: UUID
    name: str | None = Field(examples=["Ерлан Сағатов"])
    offices: list[OfficialRoleResponse] = Field(description="Empty for a former official or an applicant")


@published_as("Filed")
class ApplicationIdAndNumber(BaseModel):
    """The id and number of an application."""

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])


@published_as("services__intake__staff__shown__PersonShown")
class PersonShown(AccountResponse):
    """A user's account with its official roles and related applications, as shown to operators and auditors."""

    offices: list[OfficialRoleResponse]
    applications: list[ApplicationIdAndNumber] = Field(description="Applications filed by or for this person")
    named_in: list[ApplicationIdAndNumber] = Field(
        description="Applications in which they are a representative or on a list"
    )
    pseudonym: UUID = Field(
        description="The id under which the access log lists this person before the account existed"
    )
    withheld: bool = Field(False, description="`name` and `email` are null, because the caller is only an operator")


@published_as("PostShown")
class StaffPositionResponse(OfficialRoleResponse):
    """A staff position (a role at an office) that a current procedure needs, with the number of officials who hold
    it.
    """

    people: int = Field(description="Number of holders; if 0, its steps cannot be done")


def build_official_role_response(
    grant: AccountRoleGrant, titles: Mapping[str, TrilingualName], language: Language
) -> OfficialRoleResponse:
    place = titles.get(grant.provider or "")
    return OfficialRoleResponse(
        role=grant.role,
        role_name=get_display_name_for_code("roles", grant.role, language),
        provider=grant.provider,
        body=grant.body,
        place=getattr(place, language) if place else None,
    )


def build_official_role_responses(
    grants: Iterable[AccountRoleGrant], titles: Mapping[str, TrilingualName], language: Language
) -> list[OfficialRoleResponse]:
    return [build_official_role_response(grant, titles, language) for grant in grants]


def build_person_response(
    account: Account, numbers: Mapping[str, str], titles: Mapping[str, TrilingualName], language: Language
) -> PersonShown:
    """Build the operator's view of an account. `numbers` maps the ids of the person's applications to their numbers."""
    cases = [ApplicationIdAndNumber(id=UUID(id), number=number) for id, number in numbers.items()]
    return PersonShown(
        **dict(build_account_response(account)),
        offices=build_official_role_responses(account.grants, titles, language),
        applications=[case for case in cases if case.id in account.applications],
        named_in=[case for case in cases if case.id not in account.applications],
        pseudonym=derive_id_for_person_without_account(account.holder),
    )


class RolePeriodResponse(OfficialRoleResponse):
    """A period in which an account held a role. Times are system time."""

    since: AwareDatetime
    granted_by: UUID | None = Field(description="None if the first operator took the role with the installation's code")
    until: AwareDatetime | None = Field(description="None while the account still holds the role")
    revoked_by: UUID | None
