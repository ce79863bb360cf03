"""Response bodies about agencies."""

from datetime import UTC, datetime
from typing import Literal, Self
from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.agencies.agency.domain import Agency, JsonWebKeySet
from shared.identity.agencies import AgencyRight, RegisterQuestion


class AgencyDeliveryResponse(BaseModel):
    """The status of the delivery of events to one agency, by webhook or by Kafka."""

    transport: Literal["hook", "kafka"]
    delivered_at: datetime | None = Field(None, description="When an event was last confirmed")
    failing_since: datetime | None = Field(None, description="Set from a failure until the next success")
    reason: str | None = Field(None, description="Why the last attempt failed", examples=["http-500", "timeout"])
    retry_at: datetime | None = Field(
        None, description="When the next attempt is due. Null while paused, or if an immediate retry was requested"
    )


class AgencyResponse(BaseModel):
    """An agency, without its secrets. All times are system time."""

    name: str = Field(examples=["treasury"])
    account: UUID = Field(description="Stands for the agency in the security log and the access log")
    title: str
    ground: str
    procedures: tuple[str, ...]
    rights: tuple[AgencyRight, ...]
    questions: tuple[RegisterQuestion, ...]
    hook: str | None
    kafka: bool
    issuer: str | None
    audience: str | None
    keys: JsonWebKeySet | None
    iin_claim: str | None = Field(description="The claim of a portal's ID tokens that holds the IIN. Null means `iin`")
    other_clients: tuple[str, ...] | None = Field(description="The client ids that `azp` may name beside the audience")
    added_at: datetime
    renewed_at: datetime | None
    former_secrets_expire_at: datetime | None = Field(description="Set while the former secrets are still valid")
    hook_paused_at: datetime | None = Field(description="When the webhook answered 410 Gone. Null once it is resumed")
    deliveries: list[AgencyDeliveryResponse] = Field(description="One for its hook and one for Kafka, if it uses them")
    ended_at: datetime | None
    version: int

    @classmethod
    def from_agency(cls, agency: Agency, deliveries: list[AgencyDeliveryResponse]) -> Self:
        has_former_secrets = len(agency.list_valid_secret_generations(datetime.now(UTC))) > 1
        return cls(
            name=agency.name,
            account=agency.account,
            **agency.settings.model_dump(),
            added_at=agency.added_at,
            renewed_at=agency.renewed_at,
            former_secrets_expire_at=agency.former_secrets_expire_at if has_former_secrets else None,
            hook_paused_at=agency.hook_paused_at,
            deliveries=deliveries,
            ended_at=agency.ended_at,
            version=agency.version,
        )


class AgencySecretsResponse(BaseModel):
    """An agency's new credentials, which the operator hands to the agency's developer. They cannot be read again later."""

    client_id: str = Field(examples=["treasury"])
    client_secret: str = Field(description="Gets access tokens")
    hook_secret: str = Field(description="Verifies the signatures of webhooks, as Standard Webhooks defines them")


class OAuthTokenResponse(BaseModel):
    """An access token, as in RFC 6749, section 5.1."""

    access_token: str
    token_type: Literal["Bearer"] = "Bearer"  # noqa: S105 - not a token
    expires_in: int = Field(description="Seconds", examples=[300])
    issued_token_type: str | None = Field(None, description="Only in the answer to a token exchange (RFC 8693)")
    scope: str | None = Field(None, description="Only in the answer to a token exchange", examples=["applicant"])


class OAuthErrorResponse(BaseModel):
    """A refused token request, as in RFC 6749, section 5.2."""

    error: str = Field(examples=["invalid_client"])
    error_description: str | None = None
