"""Tells a recipient where to return money."""

from shared.case.case import Case
from shared.case.money.benefit_texts import TextByLanguage
from shared.documents.published import load_act_document_settings
from shared.documents.requisites import find_party_official_details
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import LANGUAGES
from shared.texts.texts import load_display_names


async def describe_how_to_repay(work: UnitOfWork, case: Case) -> TextByLanguage:
    """Return the sentences with the provider's current account and the payment's purpose.

    If the provider has published no account, they tell the recipient to ask for it.
    """
    settings = await load_act_document_settings(work, case.edition.act.code)
    details = find_party_official_details(case.edition, "provider", settings.requisites)
    params = {
        "payee": details.name or case.procedure.provider.title,
        "bin": details.bin,
        "account": details.account,
        "number": case.registered.number,
    }
    codes = ["payee-with-bin" if details.bin else "payee", "account"] if details.account else ["ask-for-account"]
    texts = [load_display_names("repayment")[code] for code in (*codes, "purpose")]
    return {language: " ".join(text.render(language, params) for text in texts) for language in LANGUAGES}
