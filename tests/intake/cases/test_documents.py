"""Tests of the PDF documents that intake issues: receipts and refusals."""

import re
from uuid import UUID, uuid4

import pytest

from shared.documents import issuing
from shared.documents.codes import derive_document_lookup_code
from shared.documents.seal import verify_pdf_system_signature
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.cases.sample_requests import REFUSAL_BODY
from tests.intake.intake_client import OTHER_IIN, PREFIX, PROVIDER, SAMPLE_PDF, SECRET, IntakeClient


class TestReceiptDocument:
    @pytest.mark.typesets
    async def test_receipt_shows_number_applicant_time_documents_clerk_and_code(self, counter: IntakeClient) -> None:
        clerk = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.CHANCELLERY, provider=PROVIDER))
        counter.accounts[Role.CHANCELLERY] = clerk
        application = await counter.register_application()
        response = await counter.get(f"/applications/{application}/receipt/paper")
        assert response.headers["content-type"] == "application/pdf"
        pdf_text = extract_pdf_text(response.content)
        for expected in (
            "KRG/2019/000001",
            "Асқар Бейсенов, ЖСН 900101300017",
            "2019 жылғы 25 қараша, 10:05",
            "20 парақ",
            "Official",
        ):
            assert expected in pdf_text
        code = (await counter.get(f"/applications/{application}/receipt")).json()["code"]
        assert code in pdf_text

    @pytest.mark.typesets
    async def test_receipt_is_signed_with_the_installations_public_key(self, counter: IntakeClient) -> None:
        response = await counter.get(f"/applications/{await counter.register_application()}/receipt/paper")
        key = (await counter.client.get(f"{PREFIX}/papers/key")).json()["key"]
        assert verify_pdf_system_signature(response.content) == key

    @pytest.mark.parametrize(
        ("header", "expected"), [(b"%PDF-1.7", "genuine"), (b"%PDF-1.6", "changed"), (b"", "changed")]
    )
    @pytest.mark.typesets
    async def test_check_tells_a_genuine_receipt_from_an_altered_one(
        self, counter: IntakeClient, header: bytes, expected: str
    ) -> None:
        content = (await counter.get(f"/applications/{await counter.register_application()}/receipt/paper")).content
        files = {"file": ("receipt.pdf", content.replace(b"%PDF-1.7", header))}
        response = await counter.client.post(f"{PREFIX}/papers/checks", files=files)
        assert response.json() == {"found": expected}

    async def test_check_says_that_a_scan_has_no_seal(self, counter: IntakeClient) -> None:
        response = await counter.client.post(f"{PREFIX}/papers/checks", files={"file": ("a.pdf", SAMPLE_PDF)})
        assert response.json() == {"found": "without-seal"}

    @pytest.mark.typesets
    async def test_receipt_found_by_verification_code_omits_the_cabinet_code(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz")
        application = await counter.register_application()
        cabinet_code = (await counter.get(f"/applications/{application}/receipt")).json()["code"]
        pdf_text = extract_pdf_text((await counter.get(f"/applications/{application}/receipt/paper")).content)
        [code] = re.findall(r"grants\.example\.kz/papers#([0-9A-Z-]{15})", pdf_text)
        lookup = await counter.client.post(
            f"{PREFIX}/papers/codes/searches", json={"code": code.lower()}, headers={"Accept-Language": "ru"}
        )
        assert lookup.json() == {
            "cancelled": None,
            "is_revoked": False,
            "is_quashed": False,
            "kind": "receipt",
            "title": "расписка",
            "number": "KRG/2019/000001",
            "provider": "Местный исполнительный орган Карагандинской области",
            "drawn": "2019-11-25",
            "signed": [],
        }
        again = extract_pdf_text(
            (await counter.client.post(f"{PREFIX}/papers/codes/downloads", json={"code": code})).content
        )
        assert code in again
        assert cabinet_code not in again

    async def test_unknown_or_unissued_verification_code_returns_404(self, counter: IntakeClient) -> None:
        unissued_code = derive_document_lookup_code(SECRET, f"receipt/{await counter.register_application()}")
        for code in (unissued_code, "00000-00000-000", " "):
            assert (
                await counter.client.post(f"{PREFIX}/papers/codes/searches", json={"code": code})
            ).status_code == 404

    @pytest.mark.typesets
    async def test_receipt_shows_the_cabinet_and_verification_urls(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("ADDRESS", "https://grants.example.kz/")
        pdf_text = extract_pdf_text(
            (await counter.get(f"/applications/{await counter.register_application()}/receipt/paper")).content
        )
        assert "https://grants.example.kz/cabinet" in pdf_text
        assert "https://grants.example.kz/papers" in pdf_text

    @pytest.mark.typesets
    async def test_receipt_pdf_is_identical_on_each_request(self, counter: IntakeClient) -> None:
        path = f"/applications/{await counter.register_application()}/receipt/paper"
        assert (await counter.get(path)).content == (await counter.get(path)).content

    @pytest.mark.typesets
    async def test_receipt_shows_the_cabinet_code_only_to_the_counter_clerk(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        path = f"/applications/{application}/receipt"
        code = (await counter.get(path)).json()["code"]
        assert code in extract_pdf_text((await counter.get(f"{path}/paper")).content)
        assert code not in extract_pdf_text((await counter.get(f"{path}/paper", Role.EXECUTOR)).content)


class TestRefusalDocument:
    @pytest.mark.typesets
    async def test_refusal_document_has_its_title_the_ground_and_the_officials_reasons(
        self, counter: IntakeClient
    ) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR)
        pdf_text = extract_pdf_text(
            (await counter.get(f"/applications/{application}/refusal/paper", Role.EXECUTOR)).content
        )
        assert "Представлен неполный пакет документов" in pdf_text
        assert REFUSAL_BODY["reasons"] in pdf_text
        assert "Мотивированный ответ об отказе" in pdf_text

    @pytest.mark.typesets
    async def test_refusal_document_is_rendered_once_and_stored(
        self, counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR)
        rendered_kinds, render_pdf = [], issuing.render_pdf_in_thread
        monkeypatch.setattr(
            issuing, "render_pdf_in_thread", lambda one: rendered_kinds.append(one.kind) or render_pdf(one)
        )
        response = await counter.get(f"/applications/{application}/refusal/paper", Role.EXECUTOR)
        assert set(rendered_kinds) <= {"signatures"}
        assert "под своей учётной записью, без ЭЦП" in extract_pdf_text(response.content)

    async def test_access_by_verification_code_is_logged_as_anonymous(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        await counter.post(f"/applications/{application}/refusal", REFUSAL_BODY, Role.EXECUTOR)
        await counter.get(f"/applications/{application}/refusal/paper", Role.EXECUTOR)
        code = derive_document_lookup_code(SECRET, f"refusal/{application}")
        assert (await counter.client.post(f"{PREFIX}/papers/codes/downloads", json={"code": code})).status_code == 200
        last = (await counter.get("/openings", Role.AUDITOR, provider=None)).json()["items"][-1]
        assert (last["subject"], last["account"]) == (application, str(UUID(int=0)))

    async def test_refusal_document_returns_404_before_a_refusal(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        for application_id in (application, uuid4()):
            response = await counter.get(f"/applications/{application_id}/refusal/paper", Role.EXECUTOR)
            assert response.status_code == 404
