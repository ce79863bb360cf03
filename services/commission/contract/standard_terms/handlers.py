"""Command handlers that upload and remove a procedure's standard terms."""

import hashlib

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.contract.standard_terms.commands import RemoveStandardTerms
from services.commission.contract.standard_terms.domain import StandardTerms, TermsFile
from shared.case.loading import load_regulation_edition_contents
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.documents.annexes import Annex
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/procedures/{act}/{procedure}", tags=["contracts"])


async def load_edition_with_contract(work: UnitOfWork, code: str, *, or_bundled: bool = False) -> RegulationEdition:
    """Return the latest published edition. `or_bundled` also finds an example, which a real installation does not publish."""
    editions = [published.edition for published in load_all_editions().values()] if or_bundled else []
    editions += await load_regulation_edition_contents(work.store)
    latest = next((edition for edition in reversed(editions) if edition.code == code), None)
    if latest is None or latest.procedure.result != "contract":
        raise NotFound
    return latest


async def upload_standard_terms(work: UnitOfWork, acting: ActorContext, code: str, annex: Annex) -> str:
    edition = await load_edition_with_contract(work, code)
    terms = await work.find_aggregate(StandardTerms, StandardTerms.create_id(code)) or StandardTerms(code)
    acting.require_current_version(terms)
    owner = derive_provider_encryption_key_id(edition.procedure.provider.code)
    await work.load_person_keys([owner])
    terms.replace_file(TermsFile(hashlib.sha256(annex.content).hexdigest(), owner, annex.pages, work.now))
    work.add_document(owner, annex.content)
    work.save_aggregate(terms)
    return code


@router.command("/standard-terms/removal", "Stop joining the standard terms to new contracts", roles=[Role.OPERATOR])
async def remove_standard_terms(
    work: UnitOfWork,
    acting: ActorContext,
    act: str,
    procedure: str,
    command: RemoveStandardTerms,  # noqa: ARG001
) -> str:
    code = (await load_edition_with_contract(work, f"{act}/{procedure}")).code
    if terms := await work.find_aggregate(StandardTerms, StandardTerms.create_id(code)):
        acting.require_current_version(terms)
        terms.remove_file()
        work.save_aggregate(terms)
    return code
