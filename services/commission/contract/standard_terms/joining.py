"""Joins the standard terms to a contract. They become pages of its stored file, whose digest the parties sign."""

from dataclasses import replace

from services.commission.contract.standard_terms.domain import StandardTerms, TermsFile
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import load_document
from shared.procedure.act import RegulationEdition


async def find_terms_file(work: UnitOfWork, edition: RegulationEdition) -> TermsFile | None:
    terms = await work.find_aggregate(StandardTerms, StandardTerms.create_id(edition.code))
    return terms.file if terms else None


async def find_terms_digest(work: UnitOfWork, edition: RegulationEdition) -> str | None:
    file = await find_terms_file(work, edition)
    return file.digest if file else None


async def join_standard_terms(work: UnitOfWork, contract: PdfDocument) -> PdfDocument:
    if (file := await find_terms_file(work, contract.edition)) is None:
        return contract
    await work.load_person_keys([file.owner])
    stored = await load_document(work.store.pool, work.key_ring, file.owner, file.digest)
    return replace(contract, annex=stored.content, values={**contract.values, "terms_pages": file.pages})
