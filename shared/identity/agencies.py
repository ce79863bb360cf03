"""The identity and permissions of an agency: an outside organisation whose program uses the agencies' API."""

from enum import StrEnum

from pydantic import BaseModel, ConfigDict

AGENCIES_API_PREFIX = "/api/agencies/v1"
TOKEN_PATH = f"{AGENCIES_API_PREFIX}/token"


class OAuthGrantType(StrEnum):
    """The grant types that the token route accepts."""

    CLIENT_CREDENTIALS = "client_credentials"
    TOKEN_EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange"  # noqa: S105 - not a token


class AgencyRight(StrEnum):
    """A permission that an outside agency can have. The values are stored, so never change one."""

    CASES = "cases"
    TERMS = "terms"
    MONEY = "money"
    PEOPLE = "people"
    LOOKUP = "lookup"
    PAY = "pay"
    ANSWERS = "answers"
    EVALUATIONS = "evaluations"
    PORTAL = "portal"
    APPLICATIONS = "applications"
    BENEFITS = "benefits"


class RegisterQuestion(StrEnum):
    """A question about an applicant that an agency can answer. The values are stored, so never change one."""

    ALIVE = "alive"
    RESIDENT = "resident"
    SMALL_BUSINESS = "small-business"
    TAX_ARREARS = "tax-arrears"
    FEE_PAID = "fee-paid"


class AgencyIdentity(BaseModel):
    """An agency as its access token describes it. `ground` is the legal ground on which it receives data."""

    model_config = ConfigDict(frozen=True)

    name: str
    title: str
    ground: str
    procedures: tuple[str, ...]
