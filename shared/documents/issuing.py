"""Issues documents: renders them, stores the exact PDF that is signed, and gives each one a lookup code."""

import asyncio
import hashlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.case.people.offices import build_subject_id_for_office, load_office_details
from shared.contracts.canonical import canonical
from shared.contracts.canonical import digest_of as digest_of_text
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.documents.complaint_notes import (
    add_appeal_authority_from_document_settings,
    does_document_say_how_to_complain,
)
from shared.documents.pdf_merge import append_pdf_pages
from shared.documents.published import build_subject_id_for_legal_act, load_act_document_settings
from shared.documents.rendering import PdfDocument, render_pdf, render_pdf_in_thread, render_pdfs
from shared.documents.requisites import find_party_official_details
from shared.documents.seal import add_system_signature_to_pdf, choose_seal_secret
from shared.documents.templates import CURRENT_TEMPLATE_VERSION, get_built_in_templates_folder
from shared.documents.values import add_certificates_to_signature_lines
from shared.eds.command_signer import CommandSignatureRecorder
from shared.eds.proofs import load_signature_proofs
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import load_document
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.refusal import DatabaseUnavailable, Refused
from shared.texts.texts import get_display_name_for_code


class DocumentReplacedByNewerVersion(Refused, code="replaced"):
    """The request for this version of a document is rejected, because a corrected version has replaced it."""

    status = 410
    param_names = ("day",)


def build_document_location(*parts: object, version: int = 1) -> str:
    """Build the path that identifies a document, such as `contract/<application>`. Its printed lookup code points
    there.

    Each new version of the document has its own path and code.
    """
    return "/".join(map(str, parts)) + (f"#{version}" if version > 1 else "")


def require_latest_document_version(version: int | None, issue_dates: Sequence[date]) -> None:
    """Raise DocumentReplacedByNewerVersion if a later version of the document exists.

    `issue_dates` holds the date of each version.
    """
    if version and version < len(issue_dates):
        raise DocumentReplacedByNewerVersion(day=issue_dates[version])


class StoredDocument(NamedTuple):
    """The digest of a stored PDF and its lookup code. The code is encrypted, because only its owner may know it."""

    digest: str
    code: Personal


class DocumentToStore(NamedTuple):
    """A document that is about to be stored, with its location and the id of its encryption key (`owner`)."""

    owner: UUID
    document: PdfDocument
    location: str


@dataclass(frozen=True, slots=True)
class DocumentIssuer:
    """Renders, stores and signs the documents that a command issues, before the command writes anything.

    `pen` verifies and records the digital signature sent with the command. `specimens` is true in a demo or a copy,
    where documents are marked as samples.
    """

    pen: CommandSignatureRecorder
    specimens: bool = False

    async def render_document(self, work: UnitOfWork, document: PdfDocument, location: str) -> bytes:
        """Render the PDF exactly as `store_document` would store it now."""
        return await render_pdf_in_thread(await self._add_lookup_code_and_office_details(work, document, location))

    async def _add_lookup_code_and_office_details(
        self, work: UnitOfWork, document: PdfDocument, location: str
    ) -> PdfDocument:
        code = derive_document_lookup_code(self.pen.secret, location)
        return await add_act_templates_and_office_details(work, replace(document, code=code))

    async def explains_complaint(self, work: UnitOfWork, document: PdfDocument) -> bool:
        """Return whether the rendered document will explain how to file a complaint against the decision.

        In a dry run, skip the check and return False.
        """
        return self.pen.use != "trial" and await does_document_say_how_to_complain(work, document)

    async def store_documents(self, work: UnitOfWork, documents: Sequence[DocumentToStore]) -> list[StoredDocument]:
        """Render several documents in parallel, then store each one encrypted and register its lookup code."""
        contents: Sequence[PdfDocument | bytes] = [entry.document for entry in documents]
        if self.pen.use != "trial":
            contents = await render_pdfs(
                [await self._add_lookup_code_and_office_details(work, d.document, d.location) for d in documents]
            )
        return [
            await self.store_document(work, entry.owner, content, entry.location)
            for entry, content in zip(documents, contents, strict=True)
        ]

    async def store_document(
        self, work: UnitOfWork, owner: UUID, document: PdfDocument | bytes, location: str
    ) -> StoredDocument:
        """Store a document encrypted with the key of `owner`, and register its lookup code.

        Pass `document` as bytes if it is already rendered. A dry run renders and stores nothing.
        """
        code = derive_document_lookup_code(self.pen.secret, location)
        if self.pen.use == "trial":
            return StoredDocument("0" * 64, Personal(person=owner, text=code))
        await work.load_person_keys([owner])
        if not work.key_ring.has_key(owner):  # Intake creates a provider's key at startup.
            raise DatabaseUnavailable
        content = document if isinstance(document, bytes) else await self.render_document(work, document, location)
        file_digest = hashlib.sha256(content).hexdigest()
        work.add_document(owner, content)
        work.save_aggregate(
            IssuedDocument(
                hash_document_lookup_code(self.pen.secret, code), location, file_digest, owner, CURRENT_TEMPLATE_VERSION
            )
        )
        return StoredDocument(file_digest, Personal(person=owner, text=code))

    async def store_and_sign_document(
        self, work: UnitOfWork, case: Case, document: PdfDocument, location: str, signature: str | None
    ) -> StoredDocument:
        """Store and sign a document for the applicant that one official issues in a single command.

        If the official signs with a certificate, the PDF omits the signing time. This keeps the file identical between
        two requests: the one that fetches the text to sign, and the one that sends the signature.
        """
        if self.pen.requires_certificate_signature(signature):
            document = replace(document, values={**document.values, "signed": ()})
        stored = await self.store_document(work, case.person, document, location)
        await self.verify_and_record_signature(
            work, case, signature, _build_default_text_to_sign(location, stored.digest)
        )
        return stored

    async def verify_and_record_signature(
        self, work: UnitOfWork, case: Case, signature: str | None, *texts: str
    ) -> None:
        """Verify and record the current user's certificate signature over `texts`. Raise an error if it is not
        acceptable.

        An official's signature is encrypted with the service provider's key, not with the official's own key. It
        therefore stays readable after the official's personal data is erased.

        The provider's head and the financial agency sign for an organisation. That organisation must be the one whose
        business number (BIN) is configured for their side of the contract.
        """
        if not self.pen.requires_certificate_signature(signature):
            return
        provider, organisation = case.registered.provider, None
        party = next((party for party, role in SIGNER_ROLE_BY_CONTRACT_PARTY.items() if role == work.actor.role), None)
        if party and party != APPLICANT_PARTY_CODE and work.actor.provider == provider:
            published = await load_act_document_settings(work, case.edition.act.code)
            organisation = find_party_official_details(case.edition, party, published.requisites).bin
        owner = case.person if party == APPLICANT_PARTY_CODE else derive_provider_encryption_key_id(provider)
        await self.pen.verify_and_store_signature(work, signature, owner, *texts, organisation=organisation)


async def add_act_templates_and_office_details(work: UnitOfWork, document: PdfDocument) -> PdfDocument:
    """Return a copy of the document with its act's templates, its office's contacts and the appeal body added."""
    act, office = document.edition.act.code, document.office or document.edition.procedure.provider.code
    await work.prefetch_events([build_subject_id_for_legal_act(act), build_subject_id_for_office(office)])
    settings = await load_act_document_settings(work, act)
    if "how" in (remedies := document.values.get("remedies") or {}):
        remedies = add_appeal_authority_from_document_settings(remedies, document.edition, settings)
        document = replace(document, values={**document.values, "remedies": remedies})
    return replace(document, templates=settings.templates, office_details=await load_office_details(work, office))


def pin_original_template_version(document: PdfDocument, issued: IssuedDocument | None) -> PdfDocument:
    """Make a stored or signed document keep its original template version, and ignore office details entered later.

    A signed document must never change its look. The first release stored no PDFs, so its signed documents are rendered
    on each download with version 1 of the templates, if that version has their kind.
    """
    if issued and issued.file:
        return replace(document, template_version=issued.template_version, office_details=None)
    is_signed = document.signed_text or document.values.get("signed")
    is_in_first_version = (get_built_in_templates_folder(1) / f"{document.kind}.typ").exists()
    return replace(document, template_version=1, office_details=None) if is_signed and is_in_first_version else document


def _build_default_text_to_sign(location: str, file_digest: str) -> str:
    """Return the default text to sign for a document: JSON with the document's location and the digest of its file."""
    return canonical({"paper": location, "file": file_digest})


async def add_stored_signatures_to_document(
    work: UnitOfWork, document: PdfDocument, issued: IssuedDocument | None
) -> PdfDocument:
    """Return the document with its stored certificate signatures added to the template values."""
    text = document.signed_text or (
        _build_default_text_to_sign(issued.place, issued.file) if issued and issued.file else None
    )
    if text and (proofs := await load_signature_proofs(work, digest_of_text(text))):
        signed = add_certificates_to_signature_lines(document.edition, document.values.get("signed", ()), proofs)
        return replace(document, values={**document.values, "signed": signed}, signed_text=text)
    return document


def copy_without_signatures(document: PdfDocument) -> PdfDocument:
    """Return a copy of the document without its signature lines, as it looks before signing.

    Only a document with `signed_text` (the text that people sign for it) is changed. Any other document is returned as
    it is.
    """
    return replace(document, values={**document.values, "signed": ()}) if document.signed_text else document


def append_signature_page_to_pdf(file: bytes, document: PdfDocument) -> bytes:
    """Append a page that lists the signers to the PDF, and embed the text that they signed.

    Return the PDF unchanged if nobody has signed. The signed text normally contains the PDF's digest, but that of an
    older document does not.
    """
    if not (document.signed_text and document.values["signed"]):
        return file
    values = {
        "number": document.number,
        "about": {language: get_display_name_for_code("papers", document.kind, language) for language in ("kk", "ru")},
        "text": list(document.signed_text.encode()),
        "digest": digest_of_text(document.signed_text),
        "names_file": hashlib.sha256(file).hexdigest() in document.signed_text,
        "signed": document.values["signed"],
    }
    return append_pdf_pages(file, render_pdf(replace(document, kind="signatures", values=values)))


async def build_signed_pdf_for_download(
    work: UnitOfWork, secret: bytes, document: PdfDocument, issued: IssuedDocument | None
) -> bytes:
    """Return the final PDF for download: the document, a page that lists its signers, and the system's digital signature.

    Raise NotFound if the stored file belongs to a person whose data was erased.
    """
    document = pin_original_template_version(await add_act_templates_and_office_details(work, document), issued)
    if issued and issued.file and issued.owner:
        await work.load_person_keys([issued.owner])
        _, file = await load_document(work.store.pool, work.key_ring, issued.owner, issued.file)
    else:
        file = await render_pdf_in_thread(copy_without_signatures(document))
    signed = await add_stored_signatures_to_document(work, document, issued)
    seal = choose_seal_secret(secret, is_copy=work.vault.restoration.is_copy)
    return add_system_signature_to_pdf(await asyncio.to_thread(append_signature_page_to_pdf, file, signed), seal)


def build_pdf_file_name(kind: str, number: str) -> str:
    return f"{kind}-{number}.pdf".replace("/", "-")
