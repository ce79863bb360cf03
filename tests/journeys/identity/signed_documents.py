"""Requires signatures by certificate, and verifies them on a case's documents."""

from dataclasses import replace

import pytest

from reglament.client.papers import SERVICES
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import DEMO_USERS, EXPERT_USERNAMES
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.eds.evidence import DigitalSignatureEvidence
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation

GRANT_SIGNATURE_COUNTS = {"notice": 1, "contract": 3}
SIGNATURE_COUNTS = {
    "atyrau-2019/grants": {"contract": 1},
    "atyrau-2019/infrastructure": {"extract": 1},
    "karaganda-2019/infrastructure": {"extract": 1, "cover-letter": 1},
    "karaganda-2019/innovation-projects": GRANT_SIGNATURE_COUNTS,
    "karaganda-2019/new-business-ideas": GRANT_SIGNATURE_COUNTS,
    "shymkent-2019/infrastructure": {"extract": 1},
    "shymkent-2019/innovation-projects": GRANT_SIGNATURE_COUNTS,
    "shymkent-2019/new-business-ideas": GRANT_SIGNATURE_COUNTS,
}
"""For each procedure, the documents of a granted case and the number of signatures on each."""


def require_certificates(installation: Installation, monkeypatch: pytest.MonkeyPatch) -> None:
    """All services share one verifier, which is frozen."""
    notary = installation.system.notary
    monkeypatch.setitem(vars(notary), "trust", replace(notary.trust, signatures="eds"))


async def download_signed_documents(case: ExampleCaseDriver) -> dict[str, bytes]:
    """Download the latest document of each kind that people sign."""
    by_kind = {
        paper["kind"]: (client, paper["href"])
        for client in (await case.stage.get_client("clerk"), await case.stage.get_client("secretary"))
        for service in SERVICES
        for paper in await client.get(f"/api/{service}/v1/applications/{case.application}/papers")
        if paper["kind"] not in ("receipt", "protocol-annex", "pay-list")
    }
    return {kind: (await client.file(href))[1] for kind, (client, href) in by_kind.items()}


def count_valid_signatures(papers: dict[str, bytes]) -> dict[str, int]:
    """Return the number of valid signatures on each document whose pages match its signed text."""
    by_kind = {kind: verify_embedded_signatures(paper) for kind, paper in papers.items()}
    return {kind: len(enclosed.signatures) for kind, enclosed in by_kind.items() if enclosed.covers_pages}


async def assert_portal_case_is_signed(case: ExampleCaseDriver, name: str) -> None:
    papers = await download_signed_documents(case)
    assert [kind for kind, paper in papers.items() if "без ЭЦП" in extract_pdf_text(paper)] == []
    papers.pop("protocol", None)
    assert count_valid_signatures(papers) == {
        "application": 1,
        **({"refusal": 1} if "refused" in name else SIGNATURE_COUNTS[case.stage.published.edition.code]),
    }
    if any(act.do == "examine" for act in case.example_case.acts):
        head = await case.stage.get_client("institute-head")
        [filed] = (await head.get(f"/api/expertise/v1/expertises/{case.application}"))["conclusions"]
        signed, _ = DigitalSignatureEvidence.model_validate(filed["eds"]).verify_at_signing_time(filed["text"])
        assert signed.certificate_holder.iin == DEMO_USERS[EXPERT_USERNAMES[0]].number
