"""Response bodies that describe a service provider's policies."""

from datetime import datetime

from pydantic import BaseModel, Field

from shared.case.people.officials import Official
from shared.case.policies import Policy


class PolicySwitchedOffResponse(BaseModel):
    """When and by whom a policy was last switched off. It is still returned after the policy is switched on again."""

    at: datetime = Field(description="System time")
    by: Official | None = Field(description="The operator; null if the token in the server's data folder was used")
    is_recent: bool = Field(description="Whether the pages still warn the provider's head and the auditor about it")


class ProviderPolicyResponse(BaseModel):
    """Whether one policy is on at one service provider."""

    provider: str = Field(examples=["karaganda-region"])
    provider_title: str
    is_provider_active: bool = Field(description="False if all acts of the provider have expired")
    name: Policy
    title: str
    effect: str = Field(description="What changes for the officials while the policy is on")
    is_recommended: bool = Field(description="False for a choice of accounting, which an office may well leave off")
    on: bool
    switched_off: PolicySwitchedOffResponse | None
