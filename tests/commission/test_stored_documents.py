"""A signed text refers to its documents by SHA-256. Each is stored as rendered, under the key of the person
concerned.
"""

import io
import json
from hashlib import sha256

import pytest
from pypdf import PdfReader

from shared.documents import issuing
from shared.documents.codes import derive_document_lookup_code
from shared.web.documents import verify_document
from tests.commission.office import FARIDA, HEAD, MEMBERS, PREFIX, SECRET, CommissionDriver
from tests.documents.pdf_text import extract_pdf_text
from tests.support.missing_files import list_missing_files

PDF_END_MARKER = b"%%EOF"


def hash_unsigned_part(pdf: bytes) -> str:
    """Return the SHA-256 of a PDF without its signature sheet and digital seal."""
    return sha256(pdf[: pdf.index(PDF_END_MARKER) + len(PDF_END_MARKER)]).hexdigest()


def read_attached_text(pdf: bytes) -> str:
    [text] = PdfReader(io.BytesIO(pdf)).attachments["text.json"]
    return text.decode()


class DecidedSitting:
    """A sitting that has granted two applications."""

    def __init__(self, office: CommissionDriver) -> None:
        self.office = office

    async def set_up(self) -> DecidedSitting:
        self.first, self.second = (
            await self.office.create_admitted_application(),
            await self.office.create_admitted_application(),
        )
        self.id = await self.office.convene_sitting(self.first, self.second)
        self.path = f"/sittings/{self.id}"
        await self.office.begin_sitting(self.id)
        for application in (self.first, self.second):
            await self.office.decide_item(self.id, application)
        return self

    async def get_protocol(self) -> dict:
        return await self.office.get_json(FARIDA, f"{self.path}/protocol")

    async def get_pdf(self, path: str) -> bytes:
        return (await self.office.get_ok(HEAD, path)).content


@pytest.fixture
async def sitting(office: CommissionDriver) -> DecidedSitting:
    return await DecidedSitting(office).set_up()


@pytest.mark.typesets
async def test_the_signed_text_names_the_protocol_and_each_annex(office, sitting):
    await office.draft_and_sign_protocol(sitting.id)
    protocol, paper = await sitting.get_protocol(), await sitting.get_pdf(f"{sitting.path}/protocol/paper")
    content = json.loads(protocol["text"])
    assert content["file"] == hash_unsigned_part(paper)
    assert read_attached_text(paper) == protocol["text"]
    for decision in content["decided"]:
        assert decision["annex"] == hash_unsigned_part(
            await sitting.get_pdf(f"{sitting.path}/items/{decision['application']}/paper")
        )
    assert "feasible plan" not in protocol["text"]


@pytest.mark.typesets
async def test_signing_a_contract_only_appends_a_signature_sheet(office, sitting):
    await office.sign_and_approve_protocol(sitting.id)
    await office.notify_applicant(sitting.first, "granted")
    await office.complete_contract(sitting.first)
    path = f"/contracts/{sitting.first}"
    contract, unsigned = await office.get_json(HEAD, path), await sitting.get_pdf(f"{path}/paper")
    assert json.loads(contract["text"])["file"] == hash_unsigned_part(unsigned)
    await office.post_ok(HEAD, f"{path}/signatures", party="provider", digest=contract["digest"])
    signed = await sitting.get_pdf(f"{path}/paper")
    assert hash_unsigned_part(signed) == hash_unsigned_part(unsigned)
    assert read_attached_text(signed) == contract["text"]
    assert "Лист подписей" in extract_pdf_text(signed)


async def test_erasing_an_applicant_keeps_other_peoples_documents(office, sitting):
    await office.sign_and_approve_protocol(sitting.id)
    erased, stays = f"{sitting.path}/items/{sitting.first}/paper", f"{sitting.path}/items/{sitting.second}/paper"
    kept = [stays, f"/contracts/{sitting.second}/paper", f"{sitting.path}/protocol/paper"]
    before = [await sitting.get_pdf(path) for path in kept]
    await office.vault.delete_key(sitting.first)
    assert await office.get_refused(HEAD, erased) == "not-found"
    assert [await sitting.get_pdf(path) for path in kept] == before
    assert (await sitting.get_protocol())["intact"]


@pytest.mark.typesets
async def test_packet_lists_the_signed_sums_without_those_of_an_erased_applicant(office, sitting):
    await office.sign_and_approve_protocol(sitting.id)
    packet = await sitting.get_pdf(f"{sitting.path}/protocol/packet")
    assert verify_document(packet, SECRET).found == "genuine"
    text = extract_pdf_text(packet)
    assert "Поддержано – 2, отказано – 0 6 000 000" in text
    for part in ("protocol", f"items/{sitting.first}", f"items/{sitting.second}"):
        assert extract_pdf_text(await sitting.get_pdf(f"{sitting.path}/{part}/paper")) in text
    await office.vault.delete_key(sitting.first)
    text = extract_pdf_text(await sitting.get_pdf(f"{sitting.path}/protocol/packet"))
    assert "KRG/2019/000001 Деректері өшірілген" in text
    assert "Поддержано – 1, отказано – 0 3 000 000" in text
    assert ("Приложение 1 к" in text, "Приложение 2 к" in text) == (False, True)


@pytest.mark.typesets
async def test_packet_has_no_list_if_the_annexes_were_never_stored(office, sitting, monkeypatch):
    """The first release stored no PDFs, so its annexes hold no signed sums."""

    async def store_nothing(_issuer, _work, documents):
        return [issuing.StoredDocument("0" * 64, None) for _ in documents]

    monkeypatch.setattr(issuing.DocumentIssuer, "store_documents", store_nothing)
    await office.draft_protocol(sitting.id)
    text = extract_pdf_text(await sitting.get_pdf(f"{sitting.path}/protocol/packet"))
    assert ("Список решений" in text, "Приложение 2 к" in text) == (False, True)


async def test_correction_replaces_the_document_and_its_old_code_says_so(office, sitting):
    old = await office.draft_protocol(sitting.id)
    lookup = {"code": derive_document_lookup_code(SECRET, f"protocol/{sitting.id}")}
    for member in MEMBERS[1:3]:
        await office.post_ok(member, f"{sitting.path}/protocol/signatures", digest=old)
    corrected = {"member": MEMBERS[4], "choice": "against", "reason": "misheard"}
    await office.post_ok(FARIDA, f"{sitting.path}/corrections/{sitting.first}/vote", **corrected)
    assert await office.draft_protocol(sitting.id) != old
    assert not any(signer["signed"] for signer in (await sitting.get_protocol())["signers"])
    response = await office.client.post(
        f"{PREFIX}/papers/codes/downloads", json=lookup, headers={"Accept-Language": "en"}
    )
    assert (response.status_code, response.json()["code"]) == (410, "replaced")
    assert "4 December" in response.json()["title"]


async def test_lost_document_is_reported_unless_its_applicant_was_erased(office, sitting):
    await office.draft_protocol(sitting.id)
    both = [sitting.first, sitting.second]
    await office.store.pool.execute("delete from documents where person = any($1::uuid[])", both)
    await office.vault.delete_key(sitting.second)
    problems = await list_missing_files(office.store, office.vault)
    lost = [problem.subject for problem in problems if sitting.id in problem.subject]
    assert lost == [f"protocol/{sitting.id}/{sitting.first}"]


async def test_dry_run_renders_no_document(office, sitting, monkeypatch):
    monkeypatch.setattr(issuing, "render_pdf_in_thread", None)
    offered = await office.get_json(FARIDA, f"{sitting.path}/commands")
    assert next(command for command in offered if command["name"] == "draw-protocol")["blocked"] is None
    assert await office.store.pool.fetchval("select count(*) from documents where person = $1", sitting.first) == 0
