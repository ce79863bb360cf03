"""Sample data for each kind of document, used to test templates before a real case needs them."""

from collections.abc import Iterable, Iterator
from datetime import date
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

from shared.case.money.benefit_texts import describe_benefit
from shared.contracts.commission import Giving
from shared.documents.deal import build_deal_values
from shared.documents.rendering import PdfDocument, render_sample_pdf
from shared.documents.requisites import (
    LEGAL_ACT_PARTY_DETAILS_FILE,
    read_party_details_from_act_folder,
    read_party_details_from_operator_file,
)
from shared.documents.sample_answers import build_sample_answers
from shared.documents.templates import DOCUMENT_KINDS, list_legal_act_templates
from shared.documents.values import format_date_in_kazakh_and_russian, to_bilingual_text
from shared.procedure.act import RegulationEdition
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE, BenefitDefinition
from shared.procedure.checks import RegulationFault
from shared.procedure.display_names import get_display_names, get_form_field_title, get_participant_title
from shared.procedure.editions import (
    InvalidRegulation,
    RegulationFileFault,
    add_line_number_to_fault,
    find_all_legal_act_folders,
    read_legal_act_code,
)
from shared.procedure.figures import get_reference_amount
from shared.procedure.shorthands import calculate_payment_of_count
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.sentences import translate_message

SAMPLE_CALCULATED_TENGE = Decimal(17668)
SAMPLE_DATE = date(2019, 12, 19)
SAMPLE_NUMBER_PREFIX = "KRG"
"""The prefix of the registration numbers in sample documents. It is replaced with the service provider's own prefix."""
STEP_KIND_BY_REPORT_DOCUMENT = {"report": "report", "income": "compute-income"}
"""Maps each kind of report document to the kind of step that produces it."""


def build_sample_document(edition: RegulationEdition, kind: str) -> PdfDocument:
    """Build a sample document of this kind, adapted to the procedure in this edition of the regulation."""
    values, overrides = _load_sample_values()[kind], _build_sample_values_from_procedure(edition, kind)
    if kind == "contract":
        answers = build_sample_answers(edition.procedure.form, SAMPLE_DATE)
        values = values | build_deal_values(edition, answers, SAMPLE_DATE, "")
        values["day"] = format_date_in_kazakh_and_russian(SAMPLE_DATE)
    prefix = edition.procedure.provider.number_prefix
    numbers = {
        name: values[name].replace(SAMPLE_NUMBER_PREFIX, prefix)
        for name in ("number", "application")
        if values.get(name)
    }
    return PdfDocument(
        kind,
        edition,
        SAMPLE_DATE,
        values | numbers | {name: overrides[name] for name in overrides if name in values},
        specimen=True,
    )


def _build_sample_values_from_procedure(edition: RegulationEdition, kind: str) -> dict[str, Any]:
    """Return the procedure's own values that replace sample values, so that a template is tested with realistic
    data.
    """
    procedure, words = edition.procedure, get_display_names(edition)
    documents = [to_bilingual_text(word.title) for word in words.documents.values()]
    received = [{"title": title, "sheets": 2, "files": 0, "compared": bool(procedure.originals)} for title in documents]
    values: dict[str, Any] = {
        "service": to_bilingual_text(words.service),
        "procedure": to_bilingual_text(words.short),
        "documents": received if kind == "receipt" else documents,
    }
    if procedure.refusal_grounds:
        values["ground"] = to_bilingual_text(procedure.refusal_grounds[0].title)
    if kind == "decision":
        field_names = sorted(procedure.form.project.get("properties", {}).keys() - {"title", "amount"})
        values["answers"] = [
            {"title": to_bilingual_text(get_form_field_title(edition, name)), "text": "…"} for name in field_names
        ]
        values["gives"] = procedure.gives and describe_benefit(
            procedure, _build_sample_benefit_grant(procedure.gives.what[0])
        )
    if kind == "notice" and not (procedure.gives and any(not benefit.valid for benefit in procedure.gives.what)):
        values["given"] = []
    if procedure.body is None or procedure.gives:
        values["project"] = words.short.kk
    for action, step in reversed(procedure.steps.values()):
        if step.kind == STEP_KIND_BY_REPORT_DOCUMENT.get(kind):
            author = get_participant_title(edition, step.fixed_office_code or "provider")
            values |= {"about": to_bilingual_text(action.title), "provider": to_bilingual_text(author)}
    return values


def _build_sample_benefit_grant(benefit: BenefitDefinition) -> Giving:
    """Build a sample grant of the benefit's maximum amount. A non-monetary benefit gets arbitrary validity dates."""
    mci_value = get_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, SAMPLE_DATE).tenge if benefit.mci else None
    count = benefit.max_amount if benefit.amount is None else SAMPLE_CALCULATED_TENGE
    payment, payments = calculate_payment_of_count(count, mci_value), benefit.times or 1
    return Giving(
        what=benefit.code,
        count=str(count),
        figure=str(mci_value) if mci_value else None,
        sum=f"{payment:.2f}",
        total=f"{payment * payments:.2f}",
        payments=payments,
        every=benefit.every,
        first=SAMPLE_DATE,
        last=date(2020, 12, 18) if benefit.valid else None,
        renew=date(2020, 11, 19) if benefit.renew else None,
    )


def check_templates_render(editions: Iterable[RegulationEdition]) -> None:
    """Render a sample document with every custom template.

    Raise InvalidRegulation if a template or a file of official details (address, bank) is invalid.
    """
    all_editions = list(editions)
    read_party_details_from_operator_file()
    faults = [
        fault
        for act in find_all_legal_act_folders()
        for fault in check_act_document_settings(
            act, [e for e in all_editions if e.act.code == read_legal_act_code(act)]
        )
    ]
    if faults:
        raise InvalidRegulation(faults)


def check_act_document_settings(act: Path, editions: Iterable[RegulationEdition]) -> Iterator[RegulationFileFault]:
    """Yield the errors in the document templates and official details (address, bank) in a legal act's folder.

    Each template is rendered with sample data.
    """
    all_editions = list(editions)
    yield from _check_party_details_file(act, {edition.procedure.provider.code for edition in all_editions})
    for edition in all_editions:
        for kind, template in list_legal_act_templates(act, edition.procedure.code):
            if kind not in DOCUMENT_KINDS:
                message = "there is no document {kind}; available: {known}"
                yield RegulationFileFault(
                    template.path, None, "", translate_message(message, kind=kind, known=DOCUMENT_KINDS)
                )
                continue
            try:
                render_sample_pdf(build_sample_document(edition, kind), template)
            except InvalidRegulation as error:
                yield from error.errors


def _check_party_details_file(act: Path, providers: set[str]) -> Iterator[RegulationFileFault]:
    try:
        unknown = read_party_details_from_act_folder(act).providers.keys() - providers
    except InvalidRegulation as error:
        yield from error.errors
        return
    for code in sorted(unknown) if providers else ():
        message = translate_message(
            "no procedure of the act has this provider; there are: {known}", known=sorted(providers)
        )
        yield add_line_number_to_fault(
            act / LEGAL_ACT_PARTY_DETAILS_FILE, RegulationFault(("providers", code), message)
        )


@cache
def _load_sample_values() -> dict[str, Any]:
    return dict(load_bundled_yaml(Path(__file__).with_suffix(".yaml")))
