"""Registers Sozak's hardship cases with an address, and passes them on to a site commission."""

from typing import Any

from tests.journeys.installation import Installation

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
        "same_person": True,
        "documents": [{"code": "identity", "sheets": 1, "compared": True}],
        **changes,
    }
    application = (await installation.send_ok(clerk, f"{INTAKE}/applications", body))["id"]
    await installation.wait_until_consistent(application)
    await installation.send_ok(clerk, f"{EXPERTISE}/applications/{application}/passed-papers", {"step": "send"})
    await installation.wait_until_consistent(application)
    return str(application)
