"""User roles, and grants that give an account a role in a government office, commission or council."""

from enum import StrEnum
from uuid import UUID

from pydantic import BaseModel, ConfigDict

from shared.contracts.schema_names import published_as


class Role(StrEnum):
    """User roles: those that the regulations name, those of the people who run the installation, the system
    itself, and the programs of outside agencies.
    """

    APPLICANT = "applicant"
    REPRESENTATIVE = "representative"
    CHANCELLERY = "chancellery"
    HEAD = "head"
    EXECUTOR = "executor"
    INSTITUTE_HEAD = "institute-head"
    INSTITUTE_EXPERT = "institute-expert"
    SECRETARY = "secretary"
    MEMBER = "member"
    CHAIR = "chair"
    FINANCIAL_AGENCY = "financial-agency"
    SITE_COMMISSION = "site-commission"
    DISTRICT_DEPARTMENT = "district-department"
    REGISTRY_OFFICER = "registry-officer"
    EVALUATOR = "evaluator"
    EVALUATED_BODY = "evaluated-body"
    REPORTER = "reporter"
    OPERATOR = "operator"
    AUDITOR = "auditor"
    SYSTEM = "system"
    AGENCY = "agency"
    PAYER = "payer"


AGENCY_ROLES = (Role.AGENCY, Role.PAYER)
"""The roles in an outside agency's access token. No account can be given one."""
ACCOUNT_ROLES = tuple(role for role in Role if role not in AGENCY_ROLES)
"""The roles for a route that is open to every logged-in user."""
INSTITUTE_ROLES = (Role.INSTITUTE_HEAD, Role.INSTITUTE_EXPERT)
OFFICIAL_ROLES = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY)
"""The roles of the officials who process a case in a government office. Each step of a procedure names one of them."""


@published_as("Grant")
class AccountRoleGrant(BaseModel):
    """One role of an account, optionally limited to a government office, to a commission or council, or to both.

    - `provider`: the code of the government office.
    - `body`: the id of the commission or council.

    The reporter role, which submits data for the evaluation of a state body, uses these fields differently. `provider`
    is the business id number (BIN) of the reporting organisation, and `body` is the id of the evaluated state body.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    role: Role
    provider: str | None = None
    body: UUID | None = None
