"""Fetches a case's examination and conclusions, for the case's page and for a member's voting card."""

import asyncio
from collections.abc import Sequence
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found, none_if_unavailable
from services.portal.api_types import (
    CaseConclusionResponse,
    ExpertConclusionVersionResponse,
    ExpertExaminationResponse,
    PathValue,
)
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext

EXPERTISE_API_PATH = "/api/expertise/v1"
STAFFING_COMMANDS = ("name-experts", "replace-expert")


class CaseExpertise(NamedTuple):
    """What this user may read of a case's expertise. `examination` holds the experts and their opinions."""

    examination: ExpertExaminationResponse | None
    conclusions: Sequence[CaseConclusionResponse]


async def fetch_case_expertise(
    visit: PortalRequestContext, application: PathValue, *, may_be_concluded: bool
) -> CaseExpertise:
    """Outside the institute, the page shows the examination only once it is concluded."""
    if not may_be_concluded:
        return CaseExpertise(await fetch_examination(visit, application) if visit.works_at_institute else None, [])
    return CaseExpertise(
        *await asyncio.gather(fetch_examination(visit, application), fetch_conclusions(visit, application))
    )


async def fetch_examination(visit: PortalRequestContext, application: PathValue) -> ExpertExaminationResponse | None:
    if not (visit.works_at_institute or {"executor", "head", "auditor"} & set(visit.roles)):
        return None
    return await none_if_unavailable(
        visit.api.read("/api/expertise/v1/expertises/{application}", application=application)
    )


async def fetch_workloads(visit: PortalRequestContext) -> dict[str, object]:
    return {"workloads": (await visit.api.read("/api/intake/v1/register/examinations/counts"))["experts"]}


async def add_details_to_conclusions(
    visit: PortalRequestContext, application: str, versions: Sequence[ExpertConclusionVersionResponse]
) -> list[dict[str, object]]:
    """Add criteria and documents, as `details`, to the versions that a sitting knows. A vote goes on if expertise is down."""
    found = await none_if_service_down(fetch_conclusions(visit, application)) if versions else None
    details_by_digest = {conclusion["digest"]: conclusion for conclusion in found or ()}
    return [{**version, "details": details_by_digest.get(version["digest"])} for version in versions]


async def download_conclusion(visit: PortalRequestContext) -> Response:
    """Return a version of the conclusion as this user may read it: signed, or as a copy without names."""
    params = visit.request.path_params
    for conclusion in await fetch_conclusions(visit, str(params["application"])):
        if conclusion["position"] == params["position"]:
            return await visit.proxy_file_download(conclusion["href"])
    raise ApiError(404, {})


async def fetch_conclusions(visit: PortalRequestContext, application: PathValue) -> Sequence[CaseConclusionResponse]:
    conclusions = visit.api.read("/api/expertise/v1/applications/{application}/conclusions", application=application)
    return await none_if_forbidden_or_not_found(conclusions) or []
