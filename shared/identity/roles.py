"""The roles that regulations assign, and grants of a role for a provider or a body."""

from enum import StrEnum
from uuid import UUID

from pydantic import BaseModel, ConfigDict


class Role(StrEnum):
    """The roles of the regulations' actors, of the people who run the installation, and of the system itself."""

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


OFFICIAL_ROLES = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD, Role.SECRETARY)
"""The roles that act in a case for its provider. Each step of a procedure names one of them."""


class Grant(BaseModel):
    """One role of an account, optionally limited to a provider (by code), a body (by id) or both.

    For a reporter, `body` is the evaluated state body and `provider` is the BIN of the reporting organisation.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    role: Role
    provider: str | None = None
    body: UUID | None = None
