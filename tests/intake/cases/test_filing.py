"""Tests of online filing: a draft is filled in on any device, signed, and registered by the system at that instant."""

import asyncio
import hashlib
from base64 import b64encode
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader
from typer.testing import CliRunner

from reglament.cli import app as cli_app
from reglament.demo.certificates import CertificateWithKey
from services.intake.cases.draft.filing import retry_pending_submissions
from services.intake.cases.draft.scan_cleanup import delete_orphaned_scans
from services.intake.identity.account import draft_store
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.documents.issuing import DocumentIssuer
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.eds.command_signer import CommandSignatureRecorder
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.notary import SignatureVerifier
from shared.eds.refusals import CertificateRevoked
from shared.eds.revocation_list_archive import (
    REVOCATION_LIST_ARCHIVE_OWNER_ID,
    find_signatures_with_lost_revocation_list,
    load_archived_revocation_list,
)
from shared.eds.trust import SignatureTrustConfig, raise_ocsp_unavailable
from shared.kernel.store.documents import delete_all_documents_of_person
from tests.documents.pdf_text import extract_pdf_text
from tests.eds.keys import OCSP_GOOD, OCSP_REVOKED, build_list_entries, build_revocation_list, write_list_sources
from tests.intake.intake_client import IIN, OTHER_IIN, SECRET, package_body
from tests.intake.online_applicant import APPLICANT_DETAILS, PROJECT, REQUIRED_DOCUMENTS, OnlineApplicant
from tests.intake.regulations.publishing import announce_call

WEDNESDAY = datetime(2019, 11, 27, 12, 40, tzinfo=UTC)
"""27 November 2019, 18:40 in Almaty."""
EVIDENCE_FILE_EXTENSIONS = {"signature": "p7s", "issuer": "cer", "answer": "ocsp"}
PROCEDURE_WITH_CALLS = "shymkent-2019/new-business-ideas"


async def file_and_get_application(visitor: OnlineApplicant) -> dict:
    response = await visitor.file_draft()
    assert response.status_code == 200, response.text
    return await visitor.counter.get_application(response.json()["id"])


class TestDraft:
    async def test_draft_can_be_resumed_on_another_device(self, visitor: OnlineApplicant) -> None:
        first = (await visitor.start_draft()).draft
        await visitor.post_ok("project", {"project": PROJECT})
        again = await OnlineApplicant(visitor.counter, visitor.authority).start_draft()
        assert again.draft == first
        states = {part["command"]: part["state"] for part in (await again.get_draft())["parts"]}
        assert states == {
            "give-own-data": "asked",
            "give-project": "done",
            "give-documents": "asked",
            "give-draft-representative": "if-any",
        }

    @pytest.mark.parametrize(("days", "status"), [(59, 200), (61, 404)])
    async def test_draft_expires_sixty_days_after_its_last_change(
        self, visitor: OnlineApplicant, days: int, status: int
    ) -> None:
        await visitor.start_draft()
        pool = visitor.counter.node.store.pool
        await pool.execute("update drafts set saved = now() - $1::interval", timedelta(days=days))
        await draft_store.delete_expired_drafts(pool)
        assert (await visitor.get("")).status_code == status

    @pytest.mark.parametrize(
        ("draft_state", "expected_scans"),
        [("waits", REQUIRED_DOCUMENTS), ("is filed", REQUIRED_DOCUMENTS), ("is discarded", ())],
    )
    async def test_unreferenced_draft_scans_are_deleted_after_a_day(
        self, visitor: OnlineApplicant, draft_state: str, expected_scans
    ) -> None:
        await (await visitor.start_draft()).fill_draft()
        scans = {item["digest"]: item["code"] for item in (await visitor.get_draft())["documents"] if item["digest"]}
        scans[(await visitor.upload(make_sample_scan_pdf("by mistake"))).json()["id"]] = "never attached"
        if draft_state != "waits":
            await (visitor.file_draft(signer_iin=None) if draft_state == "is filed" else visitor.post_ok("end", {}))
        node, present = visitor.counter.node, []
        for hours in (23, 25):
            await node.store.pool.execute("update draft_scans set seen = now() - $1::interval", timedelta(hours=hours))
            await delete_orphaned_scans(node)
            rows = await node.store.pool.fetch("select digest from documents")
            present.append({scans[row["digest"]] for row in rows if row["digest"] in scans})
        assert present == [{*REQUIRED_DOCUMENTS, "never attached"}, set(expected_scans)]

    async def test_scan_of_a_discarded_draft_is_kept_if_uploaded_at_the_counter(self, visitor: OnlineApplicant) -> None:
        scan, node = make_sample_scan_pdf("a plan"), visitor.counter.node
        digest = (await (await visitor.start_draft()).upload(scan)).json()["id"]
        await visitor.post_ok("end", {})
        await node.store.pool.execute("update draft_scans set seen = now() - interval '25 hours'")
        await visitor.counter.upload(scan)
        await delete_orphaned_scans(node)
        assert await node.store.pool.fetchval("select count(*) from documents where digest = $1", digest) == 1

    async def test_cannot_read_another_persons_draft(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        await visitor.log_in_as_caller(OTHER_IIN)
        assert (await visitor.get("")).status_code == 404

    async def test_stale_update_from_another_device_is_refused(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        forms = (await visitor.get("commands")).json()
        [digest_read] = [
            item["form"]["properties"]["digest"]["const"] for item in forms if item["name"] == "give-project"
        ]
        await visitor.post_ok("project", {"project": PROJECT, "digest": digest_read})
        late = await visitor.post("project", {"project": PROJECT | {"title": "Дүкен"}, "digest": digest_read})
        assert (late.status_code, late.json()["code"]) == (409, "draft-changed")

    async def test_concurrent_saves_of_different_draft_sections_are_both_kept(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        await asyncio.gather(
            visitor.post_ok("own-data", APPLICANT_DETAILS), visitor.post_ok("project", {"project": PROJECT})
        )
        assert [part["state"] for part in (await visitor.get_draft())["parts"]][:2] == ["done", "done"]

    async def test_draft_can_be_read_and_discarded_after_its_act_has_ended(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        visitor.counter.node.clock.at = datetime(2025, 1, 9, tzinfo=UTC)
        assert [item["id"] for item in (await visitor.get("/drafts")).json()] == [visitor.draft]
        assert (await visitor.file_draft(signer_iin=None)).json()["code"] == "not-in-force"
        await visitor.post_ok("end", {})

    async def test_empty_project_reports_each_missing_field_once(self, visitor: OnlineApplicant) -> None:
        problem = (await (await visitor.start_draft()).post("project", {"project": {}})).json()
        assert [error["pointer"] for error in problem["errors"]] == [f"/project/{name}" for name in PROJECT]

    @pytest.mark.parametrize("content", [b"", b"PK\x03\x04 plan.docx"])
    async def test_draft_upload_refuses_a_file_that_is_not_a_scan(
        self, visitor: OnlineApplicant, content: bytes
    ) -> None:
        assert (await (await visitor.start_draft()).upload(content)).json()["code"] == "unknown-format"

    async def test_invalid_field_gives_the_same_error_online_and_at_the_counter(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        wrong = {**PROJECT, "amount": "көп"}
        at_home = await visitor.post("project", {"project": wrong})
        at_the_counter = await visitor.counter.post("/applications", {**package_body(), "project": wrong})
        assert at_home.json()["errors"] == at_the_counter.json()["errors"]

    async def test_document_can_be_removed_from_a_draft(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        await visitor.post_ok("package", {"removed": ["business-plan"]})
        present = {document["code"] for document in (await visitor.get_draft())["documents"] if document["digest"]}
        assert present == set(REQUIRED_DOCUMENTS) - {"business-plan"}


class TestFiling:
    async def test_filing_registers_immediately_and_starts_the_time_limits(self, visitor: OnlineApplicant) -> None:
        """The application is filed after working hours, on Wednesday 27 November 2019 at 18:40.

        Of its 29 working days, 29 November is the first, 31 December the 20th and 16 January the last. Sunday 5 January
        is a working day.
        """
        visitor.counter.node.clock.at = WEDNESDAY
        data = await file_and_get_application(await (await visitor.start_draft()).fill_draft())
        assert (data["channel"], data["number"]) == ("portal", "KRG/2019/000001")
        times = [data[name] for name in ("received_at", "registered_at", "total_due")]
        assert times == ["2019-11-27T12:40:00Z", "2019-11-27T12:40:00Z", "2020-01-16T18:30:00+06:00"]
        [event] = [f for f in await visitor.counter.get_events(data["id"]) if f["type"] == "ApplicationRegistered"]
        assert event["data"]["step"]["due"] == "2019-11-28T03:20:00Z"  # Thursday, 09:20
        assert (event["meta"]["role"], event["meta"].get("account")) == ("system", None)

    async def test_filing_a_draft_twice_creates_one_application(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        digest = (await visitor.get_draft())["digest"]
        first, again = [await visitor.post("filing", {"digest": digest, "consent": True}) for _ in range(2)]
        assert first.json()["id"] == again.json()["id"] == visitor.draft
        assert (await visitor.get("")).status_code == 404
        assert (await visitor.get("/drafts")).json() == []

    async def test_filing_without_consent_is_refused_and_keeps_the_draft(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        response = await visitor.file_draft(consent=False)
        assert (response.status_code, response.json()["code"]) == (422, "consent-needed")
        assert (await visitor.get_draft())["complete"]

    async def test_filing_with_another_persons_key_is_refused(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        assert (await visitor.file_draft(signer_iin=OTHER_IIN)).json()["code"] == "other-iin"

    async def test_filing_with_a_malformed_signature_is_refused(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        for signature in ("қол", " ", "0000", "-----BEGIN CMS-----", (await visitor.sign("-"))[:400]):
            assert (await visitor.file_draft(signer_iin=None, signature=signature)).json()["code"] == "signature-broken"

    @pytest.mark.typesets
    async def test_application_filed_without_a_certificate_says_so_in_its_pdf(self, visitor: OnlineApplicant) -> None:
        await (await (await visitor.start_draft()).fill_draft()).file_draft(signer_iin=None)
        assert "без ЭЦП" in extract_pdf_text(
            (await visitor.get(f"/applications/{visitor.draft}/application/paper")).content
        )

    @pytest.mark.typesets
    async def test_application_can_be_filed_without_a_phone(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft(own={"phone": None})
        assert (await file_and_get_application(visitor))["applicant"]["phone"] is None
        text = extract_pdf_text((await visitor.get(f"/applications/{visitor.draft}/application/paper")).content)
        assert ("askar@example.kz" in text, ", askar@example.kz" in text) == (True, False)

    async def test_filing_a_draft_that_changed_since_it_was_read_is_refused(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        response = await visitor.file_draft(digest="0" * 64)
        assert response.json()["code"] == "draft-changed"

    @pytest.mark.parametrize(("signatures", "status"), [("either", 200), ("eds", 409)])
    async def test_signature_policy_decides_if_filing_needs_a_certificate(
        self, visitor: OnlineApplicant, signatures, status: int
    ) -> None:
        await (await visitor.start_draft()).fill_draft()
        trust = replace(visitor.authority.trust_configuration, signatures=signatures)
        visitor.counter.app.state.notary = SignatureVerifier(trust)
        assert (await visitor.file_draft(signer_iin=None)).status_code == status

    async def test_filing_is_available_only_when_the_draft_is_complete(self, visitor: OnlineApplicant) -> None:
        await visitor.start_draft()
        assert "file-application" not in await _available_command_names(visitor)
        await visitor.fill_draft()
        assert "file-application" in await _available_command_names(visitor)


class TestOnlineApplicationDocuments:
    @pytest.mark.typesets
    async def test_filed_pdf_matches_the_preview_and_embeds_a_verifiable_signature(
        self, visitor: OnlineApplicant
    ) -> None:
        await (await visitor.start_draft()).fill_draft()
        preview = await visitor.get("paper")
        filed = await file_and_get_application(visitor)
        [paper, _] = (await visitor.get(f"/applications/{filed['id']}/papers")).json()
        assert (paper["kind"], paper["title"]) == ("application", "application")
        printed = (await visitor.counter.client.get(paper["href"], headers=visitor.headers())).content
        assert printed.startswith(preview.content[: preview.content.index(b"startxref")])
        enclosed = {name: content for name, [content] in PdfReader(BytesIO(printed)).attachments.items()}
        proofs = {name: b64encode(enclosed[f"1.{e}"]) for name, e in EVIDENCE_FILE_EXTENSIONS.items()}
        signed, _ = DigitalSignatureEvidence.model_validate(proofs).verify_at_signing_time(
            enclosed["text.json"].decode()
        )
        assert signed.certificate_holder.iin == IIN
        form = next(d for d in filed["documents"] if d["code"] == "application-form")
        assert form["digest"] in enclosed["text.json"].decode()

    @pytest.mark.typesets
    async def test_application_form_states_the_representatives_powers(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        representative = {"name": "Дана Омарова", "number": OTHER_IIN, "until": "2020-06-01", "signs": True}
        await visitor.post_ok("representative", {"representative": representative})
        scan = (await visitor.upload(make_sample_scan_pdf("power"))).json()["id"]
        await visitor.post_ok("package", {"documents": [{"code": "power-of-attorney", "digest": scan}]})
        assert (await visitor.get_draft())["parts"][-1]["says"][0]["value"] == "Дана Омарова"
        assert "Вправе подписать договор" in extract_pdf_text((await visitor.get("paper")).content)

    @pytest.mark.typesets
    async def test_receipt_of_an_online_application_names_no_clerk(self, visitor: OnlineApplicant) -> None:
        await (await visitor.start_draft()).fill_draft()
        filed = await file_and_get_application(visitor)
        paper = await visitor.get(f"/applications/{filed['id']}/receipt/paper")
        assert "зарегистрированы системой" in extract_pdf_text(paper.content)


async def _available_command_names(visitor: OnlineApplicant) -> list[str]:
    return [command["name"] for command in (await visitor.get("commands")).json()]


@pytest.mark.parametrize(("signatures", "expected"), [("recorded", False), ("either", True), ("eds", True)])
async def test_filing_form_asks_for_a_signature_according_to_the_policy(
    visitor: OnlineApplicant, signatures, expected
) -> None:
    await (await visitor.start_draft()).fill_draft()
    visitor.counter.app.state.notary = SignatureVerifier(
        replace(visitor.authority.trust_configuration, signatures=signatures)
    )
    [filing] = [c for c in (await visitor.get("commands")).json() if c["name"] == "file-application"]
    assert ("signature" in filing["form"]["properties"]) is expected
    assert ("signature" in filing["form"]["required"]) is (signatures == "eds")


class TestFilingWhileOcspIsUnavailable:
    """Uses Shymkent's call for applications, which closes on 15 November 2019 at 18:00."""

    BEFORE_CLOSE = datetime(2019, 11, 15, 11, 59, tzinfo=UTC)
    RETRY_DELAY = timedelta(minutes=21)

    @pytest.fixture
    async def pending_applicant(self, visitor: OnlineApplicant) -> OnlineApplicant:
        visitor.counter.node.clock.at = self.BEFORE_CLOSE
        await (await visitor.start_draft(PROCEDURE_WITH_CALLS)).fill_draft()
        visitor.counter.app.state.notary = SignatureVerifier(
            replace(visitor.authority.trust_configuration, query_ocsp=raise_ocsp_unavailable)
        )
        response = await visitor.file_draft()
        assert (response.status_code, response.json()["after"]) == (200, "")
        return visitor

    async def test_submission_is_accepted_until_the_last_second_of_the_call(self, visitor: OnlineApplicant) -> None:
        clock, closes = visitor.counter.node.clock, self.BEFORE_CLOSE + timedelta(minutes=1)
        clock.at = closes - timedelta(seconds=1)
        await (await visitor.start_draft(PROCEDURE_WITH_CALLS)).fill_draft()
        visitor.counter.app.state.notary = SignatureVerifier(
            replace(visitor.authority.trust_configuration, query_ocsp=raise_ocsp_unavailable)
        )
        body = {"digest": (await visitor.get_draft())["digest"], "consent": True}
        body["signature"] = await visitor.sign(
            (await visitor.post("filing", body, Reglament_Trial="text")).json()["text"]
        )
        clock.at = closes
        assert (await visitor.post("filing", body)).json()["code"] == "no-call-open"
        clock.at = closes - timedelta(seconds=1)
        await visitor.post_ok("filing", body)
        assert (await visitor.get_draft())["handed_in"] == "2019-11-15T17:59:59+06:00"

    async def test_draft_changed_during_the_ocsp_request_is_not_submitted(self, visitor: OnlineApplicant) -> None:
        async def change_draft_then_fail(ocsp_request: bytes) -> bytes:
            await visitor.post_ok("project", {"project": PROJECT | {"title": "Дүкен"}})
            return await raise_ocsp_unavailable(ocsp_request)

        await (await visitor.start_draft()).fill_draft()
        visitor.counter.app.state.notary = SignatureVerifier(
            replace(visitor.authority.trust_configuration, query_ocsp=change_draft_then_fail)
        )
        assert (await visitor.file_draft()).json()["code"] == "draft-changed"

    async def test_pending_submission_is_returned_to_the_applicant_after_a_day(
        self, pending_applicant: OnlineApplicant
    ) -> None:
        silent = replace(pending_applicant.authority.trust_configuration, query_ocsp=raise_ocsp_unavailable)
        await self.retry_pending(pending_applicant, silent, timedelta(hours=24))
        assert (await pending_applicant.get_draft())["handed_in"]
        await self.retry_pending(pending_applicant, silent, timedelta(hours=25))
        assert (await pending_applicant.get_draft())["refused"]["title"] == "The certification authority doesn't answer"

    async def test_pending_submission_shows_its_time_and_cannot_be_edited(
        self, pending_applicant: OnlineApplicant
    ) -> None:
        assert (await pending_applicant.get_draft())["handed_in"] == "2019-11-15T17:59:00+06:00"
        assert (await pending_applicant.get("/drafts")).json()[0]["handed_in"] == "2019-11-15T17:59:00+06:00"
        assert (await pending_applicant.post("project", {"project": PROJECT})).json()["code"] == "draft-handed-in"

    async def test_pending_submission_is_registered_even_after_the_call_closed(
        self, pending_applicant: OnlineApplicant
    ) -> None:
        await self.retry_pending(pending_applicant, pending_applicant.authority.trust_configuration)
        data = await pending_applicant.counter.get(
            f"/applications/{pending_applicant.draft}", provider="shymkent-entrepreneurship"
        )
        assert data.json()["received_at"] == "2019-11-15T11:59:00Z"

    @pytest.mark.typesets
    async def test_pending_submission_keeps_the_edition_and_pdf_that_were_signed(
        self, pending_applicant: OnlineApplicant, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """Announcing a call creates a new edition, and changing the installation's address would change the rendered
        PDF.
        """
        assert await announce_call(pending_applicant.counter) == (200, "")
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        await self.retry_pending(pending_applicant, pending_applicant.authority.trust_configuration)
        paper = await pending_applicant.get(f"/applications/{pending_applicant.draft}/application/paper")
        attachments = verify_embedded_signatures(paper.content)
        assert (attachments.covers_pages, [signed.certificate_holder.iin for signed, _ in attachments.signatures]) == (
            True,
            [IIN],
        )

    @pytest.mark.parametrize("is_large", [pytest.param(False, marks=pytest.mark.exhaustive), True])
    @pytest.mark.typesets
    async def test_revocation_lists_confirm_the_signature_now_and_later(
        self, pending_applicant: OnlineApplicant, tmp_path: Path, is_large: bool
    ) -> None:
        root, node = pending_applicant.authority.root, pending_applicant.counter.node
        term = self.BEFORE_CLOSE.astimezone(UTC), self.BEFORE_CLOSE.astimezone(UTC) + timedelta(days=2)
        base = build_revocation_list(root, term=term, encoded_entries=build_list_entries(2000 if is_large else 1))
        sources = write_list_sources(tmp_path, root, base, build_revocation_list(root, term=term, base_number=14))
        trust = pending_applicant.authority.trust_configuration
        await self.retry_pending(
            pending_applicant, replace(trust, query_ocsp=raise_ocsp_unavailable, revocation_lists=(sources,))
        )
        paper = (await pending_applicant.get(f"/applications/{pending_applicant.draft}/application/paper")).content
        digest = hashlib.sha256(base).hexdigest()
        assert [missing for *_, missing in verify_embedded_signatures(paper).unconfirmed] == [[digest]] * is_large
        archived = await load_archived_revocation_list(node.store.pool, digest)
        assert len(verify_embedded_signatures(paper, [archived] * is_large).signatures) == 1
        (tmp_path / "a.pdf").write_bytes(paper)
        check = ["paper", "check", str(tmp_path / "a.pdf")]
        assert (f"reglament eds crl {digest}" in CliRunner().invoke(cli_app, check).output) == is_large
        assert "not revoked on" in CliRunner().invoke(cli_app, [*check, "--crl", str(tmp_path / "0.crl")]).output
        assert await find_signatures_with_lost_revocation_list(node.store.pool, node.vault, "") == ([], None)
        await delete_all_documents_of_person(node.store.pool, REVOCATION_LIST_ARCHIVE_OWNER_ID)
        assert len((await find_signatures_with_lost_revocation_list(node.store.pool, node.vault, ""))[0]) == is_large

    async def test_pending_submission_is_returned_if_the_certificate_was_revoked(
        self, pending_applicant: OnlineApplicant
    ) -> None:
        authority: CertificateWithKey = pending_applicant.authority.root

        async def answer_revoked(ocsp_request: bytes) -> bytes:
            now = await pending_applicant.counter.node.clock.now()
            return authority.build_ocsp_response(ocsp_request, now, {"revoked": {"revocation_time": now}})

        await self.retry_pending(
            pending_applicant, replace(pending_applicant.authority.trust_configuration, query_ocsp=answer_revoked)
        )
        data = await pending_applicant.get_draft()
        assert (data["handed_in"], data["complete"]) == (None, True)
        assert data["refused"]["title"] == "The certificate was revoked"
        assert (await pending_applicant.get("/drafts")).json()[0]["refused"] == data["refused"]

    async def test_lists_do_not_override_ocsp_after_a_restart(self, visitor: OnlineApplicant, tmp_path: Path) -> None:
        root, now = visitor.authority.root, await visitor.counter.node.clock.now()
        term = now.astimezone(UTC), now.astimezone(UTC) + timedelta(days=1)
        sources = write_list_sources(tmp_path, root, build_revocation_list(root, term=term))
        statuses, verdicts = [OCSP_REVOKED, None, OCSP_GOOD, None], []

        async def answer(request: bytes) -> bytes:
            return root.build_ocsp_response(request, now, status) if (status := statuses.pop(0)) else b""

        trust = replace(visitor.authority.trust_configuration, query_ocsp=answer, revocation_lists=(sources,))
        signed = await SignatureVerifier(trust).verify_signature("text", await visitor.sign("text"), now)
        while statuses:
            try:
                await SignatureVerifier(trust).collect_signature_evidence(signed, now, visitor.counter.node.store.pool)
                verdicts.append("good")
            except CertificateRevoked:
                verdicts.append("revoked")
        assert verdicts == ["revoked", "revoked", "good", "good"]

    async def retry_pending(
        self, visitor: OnlineApplicant, trust: SignatureTrustConfig, later: timedelta = RETRY_DELAY
    ) -> None:
        visitor.counter.node.clock.at = self.BEFORE_CLOSE + later
        await retry_pending_submissions(
            visitor.counter.node, DocumentIssuer(CommandSignatureRecorder(SignatureVerifier(trust), SECRET))
        )
