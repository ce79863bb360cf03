"""The commission's printable documents: protocols, annexes and contracts."""

from collections.abc import AsyncIterator
from uuid import UUID

import httpx
import pytest

from shared.contracts.intake import ActPapersPublished, OfficialNamed
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.codes import derive_document_lookup_code
from shared.documents.published import build_subject_id_for_legal_act
from tests.commission.office import (
    AGENCY,
    ASEL,
    BOLAT,
    CLERK,
    FARIDA,
    HEAD,
    MEMBERS,
    PREFIX,
    PROCEDURE,
    PROVIDER,
    SECRET,
    CommissionDriver,
)
from tests.documents.pdf_text import extract_pdf_text


class TestProtocolDocument:
    @pytest.mark.typesets
    async def test_protocol_lists_attendance_and_decisions(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting, MEMBERS[:4])
        await office.discuss_item(sitting, application)
        for member, choice in zip(MEMBERS, [*["for"] * 3, "against"], strict=False):
            await office.post_ok(member, f"/sittings/{sitting}/items/{application}/votes", choice=choice)
        await office.post_ok(FARIDA, f"/sittings/{sitting}/items/{application}/decision", reasons="feasible plan")
        await office.draft_protocol(sitting)
        pdf_text = extract_pdf_text((await office.get_ok(FARIDA, f"/sittings/{sitting}/protocol/paper")).content)
        assert "Членов – 5, присутствуют – 4. Кворум имеется." in pdf_text
        assert "4 желтоқсан, 10:05" in pdf_text
        assert "KRG/2019/000001 Берілсін Предоставить 3 1 0" in pdf_text
        assert "feasible plan" not in pdf_text  # details about one applicant are in that applicant's annex

    @pytest.mark.typesets
    async def test_protocol_has_an_annex_for_each_application(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_protocol(sitting)
        pdf_text = extract_pdf_text(
            (await office.get_ok(FARIDA, f"/sittings/{sitting}/items/{application}/paper")).content
        )
        assert "3 000 000 (үш миллион) теңге 00 тиын" in pdf_text
        assert "feasible plan" in pdf_text

    @pytest.mark.typesets
    async def test_protocol_corrected_back_to_its_old_text_shows_no_void_signature(
        self, office: CommissionDriver
    ) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_and_sign_protocol(sitting)
        paper = f"/sittings/{sitting}/protocol/paper"
        assert "без ЭЦП" in extract_pdf_text((await office.get_ok(FARIDA, paper)).content)
        for note in ("heard badly", "heard"):
            corrected = {"note": note, "reason": "slip"}
            await office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/{application}/note", **corrected)
        await office.draft_protocol(sitting)
        assert "без ЭЦП" not in extract_pdf_text((await office.get_ok(FARIDA, paper)).content)

    async def test_protocol_cannot_be_printed_before_it_is_drafted(self, office: CommissionDriver) -> None:
        sitting = await office.convene_sitting(await office.create_admitted_application())
        assert await office.get_refused(FARIDA, f"/sittings/{sitting}/protocol/paper") == "no-protocol"


class TestContractDocument:
    @pytest.mark.typesets
    async def test_contract_shows_both_languages_the_sum_and_the_parties(
        self, office: CommissionDriver, granted: UUID
    ) -> None:
        pdf_text = extract_pdf_text((await office.get_ok(HEAD, f"/contracts/{granted}/paper")).content)
        assert "3 000 000 (три миллиона) тенге 00 тиын" in pdf_text
        assert "Осы шартты мына тараптар жасасты" in pdf_text
        assert "Настоящий договор заключили" in pdf_text
        assert pdf_text.count("Финансовое агентство") >= 2

    @pytest.mark.typesets
    async def test_applicant_can_print_only_their_own_contract(self, office: CommissionDriver, granted: UUID) -> None:
        other = await office.create_registered_application()
        path = f"/contracts/{granted}/paper"
        assert (await office.get_ok(granted, path)).headers["content-type"] == "application/pdf"
        assert await office.get_refused(other, path) == "unknown-application"
        assert await office.get_refused(ASEL, path) == "wrong-role"
        assert (await office.get_ok(CLERK, path)).content == (await office.get_ok(HEAD, path)).content

    @pytest.mark.typesets
    async def test_contract_names_its_signers(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        await office.vault.create_key(HEAD)
        named = OfficialNamed(happened_at=office.clock.at, called=Personal(person=HEAD, text="Гүлнар Омарова"))
        await office.deliver_event("intake", str(HEAD), named)
        path = f"/contracts/{application}"
        assert "Гүлнар Омарова" not in extract_pdf_text((await office.get_ok(HEAD, f"{path}/paper")).content)
        digest = await office.complete_contract(application)
        await office.post_ok(HEAD, f"{path}/signatures", party="provider", digest=digest)
        assert "Гүлнар Омарова" in extract_pdf_text((await office.get_ok(HEAD, f"{path}/paper")).content)


class TestActWithOwnTemplates:
    @pytest.fixture
    async def act(self, office: CommissionDriver) -> AsyncIterator[str]:
        """The subject of the act's events. Other tests share the act, so it gets the built-in templates back."""
        subject = build_subject_id_for_legal_act(PROCEDURE.partition("/")[0])
        yield subject
        await office.deliver_event(
            "intake", subject, ActPapersPublished(happened_at=office.clock.at, templates={}, requisites={})
        )

    @pytest.mark.typesets
    async def test_contract_is_rendered_with_the_acts_own_template(self, office: CommissionDriver, act: str) -> None:
        template = '#import "house.typ": *\n#show: paper.with("Шарт")\n= ӨЗ ШАРТЫМЫЗ\n#said.parties.at(0).signs.name'
        signing = Personal(
            person=derive_provider_encryption_key_id(PROVIDER), text='{"provider": {"signatory": "Гүлнар Омарова"}}'
        )
        own = ActPapersPublished(
            happened_at=office.clock.at,
            templates={"papers/contract.typ": template},
            requisites={PROVIDER: signing},
        )
        await office.deliver_event("intake", act, own)
        application = await office.create_granted_application()
        pdf_text = extract_pdf_text((await office.get_ok(HEAD, f"/contracts/{application}/paper")).content)
        assert "ӨЗ ШАРТЫМЫЗ Гүлнар Омарова" in pdf_text


class TestVerificationCode:
    """The holder of a printed document can open its current version by its code, without an account."""

    async def open_by_code(self, office: CommissionDriver, place: str, print_path: str) -> httpx.Response:
        """Print a document as an official, then request it anonymously by its verification code."""
        await office.get_ok(HEAD, print_path)
        return await office.client.post(
            f"{PREFIX}/papers/codes/downloads", json={"code": derive_document_lookup_code(SECRET, place)}
        )

    @pytest.mark.typesets
    async def test_a_contract_opens_once_all_parties_have_signed(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        digest = await office.complete_contract(application)
        path, place = f"/contracts/{application}", f"contract/{application}#2"
        assert (await self.open_by_code(office, place, f"{path}/paper")).json()["code"] == "not-complete-yet"
        for account, party in ((application, "applicant"), (HEAD, "provider"), (AGENCY, "financial-agency")):
            await office.post_ok(account, f"{path}/signatures", party=party, digest=digest)
        response = await self.open_by_code(office, place, f"{path}/paper")
        assert extract_pdf_text(response.content).count("под своей учётной записью, без ЭЦП") == 3
        assert response.content == (await office.get_ok(HEAD, f"{path}/paper")).content

    async def test_a_contract_that_was_declined_never_opens(self, office: CommissionDriver) -> None:
        application = await office.create_granted_application()
        await office.post_ok(application, f"/contracts/{application}/decline")
        response = await self.open_by_code(office, f"contract/{application}", f"/contracts/{application}/paper")
        assert response.json()["code"] == "never-completed"

    @pytest.mark.typesets
    async def test_a_protocol_opens_once_it_is_approved_and_an_annex_until_its_applicant_is_erased(
        self, office: CommissionDriver
    ) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        whole = f"protocol/{sitting}", f"/sittings/{sitting}/protocol/paper"
        annex = f"protocol/{sitting}/{application}", f"/sittings/{sitting}/items/{application}/paper"
        await office.draft_protocol(sitting)
        assert (await self.open_by_code(office, *whole)).json()["code"] == "not-complete-yet"
        await office.sign_and_approve_protocol(sitting)
        signed = extract_pdf_text((await self.open_by_code(office, *whole)).content)
        assert signed.count("под своей учётной записью, без ЭЦП") == 5  # four members, and the chair who approves
        for paper in (whole, annex):
            assert (await self.open_by_code(office, *paper)).headers["content-type"] == "application/pdf"
        await office.vault.delete_key(application)
        for (place, _), status in ((whole, 200), (annex, 404)):
            assert (
                await office.client.post(
                    f"{PREFIX}/papers/codes/downloads", json={"code": derive_document_lookup_code(SECRET, place)}
                )
            ).status_code == status


class TestDocumentsToSign:
    @pytest.mark.usefixtures("own_body")
    @pytest.mark.typesets
    async def test_sign_command_links_to_the_documents_being_signed(self, office: CommissionDriver) -> None:
        application = await office.create_admitted_application()
        sitting = await office.convene_sitting(application)
        await office.begin_sitting(sitting)
        await office.decide_item(sitting, application)
        await office.draft_protocol(sitting)
        commands = await office.get_json(BOLAT, f"/sittings/{sitting}/commands")
        [signing] = [command for command in commands if command["name"] == "sign-protocol"]
        assert [paper["kind"] for paper in signing["papers"]] == ["protocol", "protocol-annex"]
        for paper in signing["papers"]:
            pdf_text = extract_pdf_text((await office.get_ok(BOLAT, paper["href"].removeprefix(PREFIX))).content)
            assert "1/2019" in pdf_text
