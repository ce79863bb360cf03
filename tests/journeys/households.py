"""Prepares Sozak's hardship cases: with an address for a site commission, or without a visit and a sitting."""

from typing import Any

from tests.journeys.installation import Installation
from tests.journeys.other_procedures import StepwiseDriver
from tests.journeys.social_assistance import _build_short_edition
from tests.support.law_today import prepare_case

INTAKE, EXPERTISE = "/api/intake/v1", "/api/expertise/v1"
HARDSHIP, PROVIDER = "sozak-2015/hardship", "sozak-social"
IBAN = "KZ08601A871003914627"


async def register_household(
    installation: Installation, unit: str, name: str, address: str, number: str = "", **changes: Any
) -> str:
    """Register a case at the provider's counter now, send it to the settlement's site commission and return its id."""
    clerk = await installation.stages[HARDSHIP].get_client("clerk")
    applicant = {"kind": "citizen", "number": number or installation.new_iin(), "name": name, "language": "kk"}
    body = {
        "procedure": HARDSHIP,
        "receipt": (await installation.system.nodes["intake"].clock.now()).isoformat(),
        "applicant": {**applicant, "phone": "+77005550142"},
        "address": address,
        "unit": unit,
        "counter": "provider",
        "payment": {"iban": IBAN},
        "project": {"title": "на уголь"},
        "consent": True,
        "documents": [{"code": "identity", "sheets": 1, "compared": True}],
        **changes,
    }
    application = (await installation.send_ok(clerk, f"{INTAKE}/applications", body))["id"]
    await installation.wait_until_consistent(application)
    await installation.send_ok(clerk, f"{EXPERTISE}/applications/{application}/passed-papers", {"step": "send"})
    await installation.wait_until_consistent(application)
    return str(application)


async def prepare_short_case(
    installation: Installation, *, decided_at: str = "2015-12-04 10:00", **benefit: str
) -> StepwiseDriver:
    """Return a driver for the three acts of `grant_benefit`, for a test that stops between them."""
    acts = (
        {"do": "register", "at": "2015-11-23 10:20"},
        {"do": "determine", "at": decided_at, **benefit},
        {"do": "notify", "at": "2015-12-07 11:00"},
    )
    return await prepare_case(installation, _build_short_edition(), acts)
