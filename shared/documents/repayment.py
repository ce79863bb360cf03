"""Tells a recipient where to return money."""

from dataclasses import replace

from shared.case.case import Case
from shared.case.loading import load_case_with_predecessors
from shared.case.money.benefit_texts import TextByLanguage
from shared.contracts.commission import ContractSigned, ProviderAccount
from shared.documents.published import load_act_document_settings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_party_official_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import LANGUAGES
from shared.texts.texts import load_display_names


async def describe_how_to_repay(work: UnitOfWork, case: Case) -> TextByLanguage:
    """Return the sentences with the provider's current account and the payment's purpose.

    If the provider has published no account, they name that of the contract, or else tell the recipient to ask for it.
    """
    settings = await load_act_document_settings(work, case.edition.act.code)
    details = find_party_official_details(case.edition, "provider", settings.requisites)
    if details.account is None and (typed := await _find_account_in_contract(work, case)):
        details = details.model_copy(update={"account": typed.account, "bin": details.bin or typed.bin})
    params = {
        "payee": details.name or case.procedure.provider.title,
        "bin": details.bin,
        "account": details.account,
        "number": case.registered.number,
    }
    codes = ["payee-with-bin" if details.bin else "payee", "account"] if details.account else ["ask-for-account"]
    texts = [load_display_names("repayment")[code] for code in (*codes, "purpose")]
    return {language: " ".join(text.render(language, params) for text in texts) for language in LANGUAGES}


async def add_how_to_repay(work: UnitOfWork, case: Case, document: PdfDocument) -> PdfDocument:
    return replace(document, values={**document.values, "how_to_repay": await describe_how_to_repay(work, case)})


async def _find_account_in_contract(work: UnitOfWork, case: Case) -> ProviderAccount | None:
    """A successor that ended without a contract leaves the earlier one in force."""
    contracts = (
        one.get_latest_event(ContractSigned) for one in reversed(await load_case_with_predecessors(work, case))
    )
    return next((signed.provider_account for signed in contracts if signed), None)
