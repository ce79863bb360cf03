"""Completes and checks the part of a decision document that tells the applicant how to complain."""

import asyncio
from collections.abc import Mapping
from dataclasses import replace
from io import BytesIO

from pypdf import PdfReader

from shared.case.disputes.remedies import add_appeal_authority_to_remedy_texts
from shared.case.money.benefit_texts import TextByLanguage
from shared.documents.compiler_processes import DocumentExceededLimits
from shared.documents.published import LegalActDocumentSettings, load_act_document_settings
from shared.documents.rendering import PdfDocument, render_pdf
from shared.documents.requisites import APPEAL_AUTHORITY_PARTY_CODE, find_party_official_details
from shared.documents.templates import BUILT_IN_TEMPLATES_DIR, find_document_template
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import InvalidRegulation

SENTENCE_PREFIX_LENGTH_TO_MATCH = 40
"""Only this many first characters of a sentence are searched for in a PDF, because a page footer may interrupt the rest."""


def add_appeal_authority_from_document_settings(
    remedies: Mapping[str, TextByLanguage], edition: RegulationEdition, settings: LegalActDocumentSettings
) -> dict[str, TextByLanguage]:
    """Extend the texts on how to complain with the body that hears complaints, if the act's settings name one."""
    details = find_party_official_details(edition, APPEAL_AUTHORITY_PARTY_CODE, settings.requisites)
    return add_appeal_authority_to_remedy_texts(remedies, details.to, details.address)


async def load_and_add_appeal_authority_to_texts(
    work: UnitOfWork, edition: RegulationEdition, remedies: Mapping[str, TextByLanguage]
) -> dict[str, TextByLanguage]:
    """Load the act's current document settings, and add the body that hears complaints to the texts on how to complain.

    Texts without `how` are returned unchanged: no rule on complaints is known for their date.
    """
    if "how" not in remedies:
        return dict(remedies)
    return add_appeal_authority_from_document_settings(
        remedies, edition, await load_act_document_settings(work, edition.act.code)
    )


async def does_document_say_how_to_complain(work: UnitOfWork, document: PdfDocument) -> bool:
    """Return whether the document will say where and by when to complain.

    If it does not, the law gives the applicant more time to complain.

    The built-in templates always say it. An act's own template is rendered, and the result is searched for the
    sentences.
    """
    remedies = document.values.get("remedies") or {}
    if "how" not in remedies:
        return False
    templates = (await load_act_document_settings(work, document.edition.act.code)).templates
    template = find_document_template(document.edition, document.kind, document.issued_on, templates)
    if template.path.parent == BUILT_IN_TEMPLATES_DIR:
        return True
    try:
        text = await asyncio.to_thread(_render_document_and_extract_text, replace(document, templates=templates))
    except InvalidRegulation, DocumentExceededLimits:
        return False
    return any(
        all(
            _remove_spaces(remedies[name][language])[:SENTENCE_PREFIX_LENGTH_TO_MATCH] in text
            for name in ("complaint", "term")
        )
        for language in ("kk", "ru")
    )


def _render_document_and_extract_text(document: PdfDocument) -> str:
    return _remove_spaces("".join(page.extract_text() for page in PdfReader(BytesIO(render_pdf(document))).pages))


def _remove_spaces(text: str) -> str:
    return "".join(text.split())
