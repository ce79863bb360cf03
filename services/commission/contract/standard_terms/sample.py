"""A procedure's contract with an invented applicant, for the office to read before its first real one."""

from dataclasses import replace
from decimal import Decimal

from services.commission.contract.documents import describe_organisation
from services.commission.contract.standard_terms.joining import join_standard_terms
from shared.documents.deal import build_deal_values
from shared.documents.issuing import add_act_templates_and_office_details
from shared.documents.published import load_act_document_settings
from shared.documents.rendering import PdfDocument
from shared.documents.sample_answers import build_sample_answers
from shared.documents.samples import build_sample_document
from shared.documents.values import format_amount_in_words, format_date_in_kazakh_and_russian, to_bilingual_text
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.kinds import APPLICANT_PARTY_CODE
from shared.procedure.stated_amounts import find_amount_in_tenge

SAMPLE_GRANT_TENGE = Decimal(1_000_000)


async def build_sample_contract(work: UnitOfWork, edition: RegulationEdition) -> PdfDocument:
    procedure = edition.procedure
    today = edition.act.get_local_date(work.now)
    sample = build_sample_document(edition, "contract")
    settings = await load_act_document_settings(work, edition.act.code)
    answers = build_sample_answers(procedure.form, today)
    amount = f"{find_amount_in_tenge(Calculator(edition, answers, today), procedure.asks) or SAMPLE_GRANT_TENGE:.2f}"
    signers = [part for _, step in procedure.steps.values() if step.kind == "sign-contract" for part in step.parts]
    organisations = [party for party in signers or ["provider"] if party != APPLICANT_PARTY_CODE]
    applicant = sample.values["parties"][-1]
    values = {
        **sample.values,
        **build_deal_values(edition, answers, today, amount),
        "is_sample": True,
        "number": f"{procedure.provider.number_prefix}/{today.year}/000000",
        "protocol": f"0/{today.year}",
        "day": format_date_in_kazakh_and_russian(today),
        "sum": format_amount_in_words(amount) if procedure.asks_for_amount else None,
        "body": to_bilingual_text(procedure.deciding_body.title),
        "parties": [*(describe_organisation(edition, settings, party, None, {}) for party in organisations), applicant],
    }
    contract = await add_act_templates_and_office_details(work, replace(sample, issued_on=today, values=values))
    return await join_standard_terms(work, contract)
