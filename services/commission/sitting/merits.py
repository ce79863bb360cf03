"""The merits of a case: the institute's verdict, the grounds of refusal that hold, and the sum.

The docket stores a case's `MeritFacts`, so a list needs no cases.
"""

from collections.abc import Iterable, Mapping
from typing import Any
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.sitting.conclusions import list_expert_conclusion_versions
from shared.case.award import is_money_grant_in_force
from shared.case.case import Case
from shared.case.holding_grounds import GroundFacts, calculate_holding_grounds, collect_ground_facts
from shared.contracts.expertise import ExpertiseCorrected
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language


class MeritsResponse(BaseModel):
    """What an official should know before admitting, scoring or signing a case. It names no expert."""

    recommended: bool | None = Field(description="Whether the institute recommends support; null without a conclusion")
    is_corrected: bool = Field(description="Whether the institute has corrected its conclusion")
    grounds: dict[str, str] = Field(description="The grounds of refusal that the answers make true: titles by code")
    requested: str | None = Field(description="In tenge; null unless the procedure grants a requested sum")
    awarded: str | None = Field(description="The sum in tenge that the body has granted, while that decision stands")


class MeritFacts(GroundFacts):
    application: UUID
    recommended: bool | None
    is_corrected: bool
    requested: str | None
    awarded: str | None


def collect_merit_facts(case: Case) -> MeritFacts:
    """Of several examinations, one that advises against support gives the verdict."""
    versions = list_expert_conclusion_versions(case)
    replaced = {version.corrects for version in versions if isinstance(version, ExpertiseCorrected)}
    verdicts = [version.recommended for version in versions if version.digest not in replaced]
    return MeritFacts(
        application=case.application,
        recommended=all(verdicts) if verdicts else None,
        is_corrected=bool(replaced),
        requested=(case.requested_amount or None) if case.procedure.awards_sum else None,
        awarded=(case.awarded or None) if is_money_grant_in_force(case) else None,
        **dict(collect_ground_facts(case)),
    )


async def calculate_merits(
    work: UnitOfWork, sources: Iterable[Case | Mapping[str, Any]], language: Language
) -> dict[UUID, MeritsResponse]:
    """Return the merits by application. A source is a case or its summary in the docket."""
    cases = [
        collect_merit_facts(source) if isinstance(source, Case) else MeritFacts.model_validate(source["merits"])
        for source in sources
    ]
    grounds = await calculate_holding_grounds(work, cases, language)
    return {
        facts.application: MeritsResponse(
            recommended=facts.recommended,
            is_corrected=facts.is_corrected,
            grounds=holding,
            requested=facts.requested,
            awarded=facts.awarded,
        )
        for facts, holding in zip(cases, grounds, strict=True)
    }
