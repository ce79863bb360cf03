"""Response schemas that present state bodies as form options, each shaped as a JSON Schema choice."""

from typing import Any

from pydantic import BaseModel, Field

from services.scoring.body.projections import StateBodyResponse
from shared.contracts.schema_names import published_as
from shared.identity.roles import AccountRoleGrant, Role
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


@published_as("BodyOption")
class StateBodyDropdownOption(BaseModel):
    """A state body as an option of a form's drop-down list."""

    const: str = Field(description="Id of the state body")
    title: str = Field(examples=["Денсаулық сақтау басқармасы"])


@published_as("RoleOption")
class StateBodyRoleDropdownOption(BaseModel):
    """Form option for granting a role that is scoped to one state body."""

    const: dict[str, Any] = Field(description="The grant, as in an account's `grants`")
    title: str = Field(description="Name of the state body", examples=["Денсаулық сақтау басқармасы"])
    group: str = Field(description="Name of the role", examples=["бағаланатын мемлекеттік орган"])


def build_state_body_option(body: StateBodyResponse, language: Language) -> StateBodyDropdownOption:
    return StateBodyDropdownOption(const=str(body.id), title=getattr(body.name, language))


def build_state_body_role_dropdown_option(body: StateBodyResponse, language: Language) -> StateBodyRoleDropdownOption:
    grant = AccountRoleGrant(role=Role.EVALUATED_BODY, body=body.id)
    return StateBodyRoleDropdownOption(
        const=grant.model_dump(mode="json", exclude_none=True),
        title=getattr(body.name, language),
        group=get_display_name_for_code("roles", grant.role, language),
    )
