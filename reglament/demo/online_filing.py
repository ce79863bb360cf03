"""Fill in an online application for a demo applicant, section by section, as the portal does."""

from typing import Any

from reglament.client.client import Client
from reglament.demo.environment import FictionalApplicant
from shared.procedure.act import RegulationEdition

DRAFTS_PATH = "/api/intake/v1/drafts"


async def fill_draft_application(caller: Client, applicant: FictionalApplicant, edition: RegulationEdition) -> str:
    """Create a draft application, fill in all required data and attachments, and return the draft's id."""
    draft = str((await caller.command(DRAFTS_PATH, {"procedure": edition.code}))["id"])
    own_data = {name: value for name, value in applicant.to_payload().items() if name != "number"}
    own_data |= applicant.build_payment_fields(edition.procedure)
    units = {"unit": next(iter(edition.act.units))} if edition.act.units else {}
    household = applicant.list_household(edition.procedure)
    await caller.command(f"{DRAFTS_PATH}/{draft}/own-data", {**own_data, **units, "household": household})
    await caller.command(f"{DRAFTS_PATH}/{draft}/project", {"project": applicant.project})
    documents = list[dict[str, Any]]()
    required_codes = {document["code"] for document in (await caller.get(f"{DRAFTS_PATH}/{draft}"))["documents"]}
    for code, content in ((code, content) for code, content in applicant.documents if code in required_codes):
        file = {"file": ("scan.pdf", content, "application/pdf")}
        upload = await caller.command(f"{DRAFTS_PATH}/{draft}/documents", files=file)
        documents.append({"code": code, "digest": upload["id"]})
    await caller.command(f"{DRAFTS_PATH}/{draft}/package", {"documents": documents})
    return draft
