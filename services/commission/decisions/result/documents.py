"""Builds an application's printable result documents from the decision of the commission or council."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from services.commission.contract.documents import build_contract_document
from services.commission.contract.requisites import ContractDetailsByParty, ContractPartyDetails
from services.commission.contract.standard_terms.joining import join_standard_terms
from services.commission.decisions.result.domain import ResultDocuments
from services.commission.decisions.result.signed_texts import (
    COVER_LETTER_DOCUMENT_CODE,
    ResultDocumentData,
    build_result_texts_to_sign,
    select_result_document_codes_to_prepare,
)
from shared.case.case import Case
from shared.case.disputes.complaint_period import DOCUMENT_KINDS_THAT_STATE_DECISION
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.disputes.remedies import (
    describe_how_to_complain_in_document,
    describe_remedies_against_refusal,
    find_refusal,
)
from shared.case.people.officials import load_official_name
from shared.documents.hearing import attach_objection_answers
from shared.documents.issuing import DocumentIssuer, StoredDocument, build_document_location
from shared.documents.published import LegalActDocumentSettings, load_act_document_settings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_party_official_details
from shared.documents.values import (
    build_applicant_template_values,
    build_signature_line_values,
    format_amount_in_words,
    format_date_in_case_time_zone,
    format_document_date,
    to_bilingual_text,
)
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.procedure.kinds import APPLICANT_PARTY_CODE
from shared.refusal import NotFound
from shared.texts.standard_reasons import format_reasons_for_document

SERVICE_PROVIDER_PARTY_CODE = "provider"
CONTRACT_PARTIES = (SERVICE_PROVIDER_PARTY_CODE, APPLICANT_PARTY_CODE)


def list_result_document_codes(case: Case, outcome: str) -> tuple[str, ...]:
    procedure = case.procedure
    return select_result_document_codes_to_prepare(
        procedure.given.papers if procedure.given else (procedure.result,), outcome
    )


async def load_contract_party_details(
    work: UnitOfWork, case: Case, entered: ContractDetailsByParty, *, is_specimen: bool
) -> ContractPartyDetails:
    """Return the parties' details (such as bank accounts) for the contract among the case's result documents.

    If the result documents include no contract, the returned object has no parties.
    """
    vote, settings = case.standing_vote, await load_act_document_settings(work, case.edition.act.code)
    has_contract = vote and vote.step and "contract" in list_result_document_codes(case, vote.step.outcome)
    return ContractPartyDetails(case, settings, CONTRACT_PARTIES if has_contract else (), entered, is_specimen)


async def store_result_documents(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    requisites: ContractPartyDetails,
    terms: ResultDocumentData,
    reasons: str | None,
    at: datetime,
    version_number: int,
    signature: str | None,
) -> dict[str, StoredDocument]:
    """Render and store the result documents that are to be signed, and return them by kind."""
    reasons = format_reasons_for_document(reasons)
    case, additions, stored = requisites.case, requisites.build_party_details_not_in_settings(), {}
    for kind in terms.papers:
        document = _build_result_document_of_kind(
            case, requisites.settings, kind, terms, reasons, at, issuer.specimens, additions=additions
        )
        if kind in DOCUMENT_KINDS_THAT_STATE_DECISION and not case.get_steps_of_kind("sign-result"):
            document = await _add_preparer_as_signer(
                work, case, document, issuer.pen.requires_certificate_signature(signature)
            )
        if kind == "contract":
            document = await join_standard_terms(work, document)
        location = build_document_location("result", case.application, kind, version=version_number)
        stored[kind] = await issuer.store_document(work, case.person, document, location)
    return stored


async def _add_preparer_as_signer(
    work: UnitOfWork, case: Case, document: PdfDocument, is_by_certificate: bool
) -> PdfDocument:
    """Name the official who signs the document by preparing it. A certificate's signature gets a page of its own."""
    name, role = await load_official_name(work, work.actor.account), document.values["signers"][0]["role"]
    signed = [] if is_by_certificate else [build_signature_line_values(case, name, role, work.now)]
    return replace(document, values={**document.values, "signers": [{"name": name, "role": role}], "signed": signed})


async def does_result_explain_how_to_complain(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    requisites: ContractPartyDetails,
    terms: ResultDocumentData,
    reasons: str | None,
    at: datetime,
) -> bool:
    """Return whether the result document that states the decision also tells the applicant how to complain."""
    kind = next((kind for kind in terms.papers if kind in DOCUMENT_KINDS_THAT_STATE_DECISION), None)
    return kind is not None and await issuer.explains_complaint(
        work,
        _build_result_document_of_kind(
            requisites.case, requisites.settings, kind, terms, reasons, at, issuer.specimens
        ),
    )


def build_result_document(
    case: Case,
    document_settings: LegalActDocumentSettings,
    result: ResultDocuments,
    kind: str,
    signed_by: str | None,
    specimen: bool,
) -> PdfDocument:
    """Build one of an application's result documents.

    `signed_by` is the signer's name, if it is signed. Raises NotFound for an unknown kind of document.
    """
    if kind not in result.digests:
        raise NotFound
    terms, number = result.terms, result.numbers.get(kind)
    role = _describe_official_who_signs_result(case, document_settings, signed_by)["role"]
    signed = [build_signature_line_values(case, signed_by, role, result.signed_at)] if result.signed_at else []
    reasons = result.reasons.text
    document = _build_result_document_of_kind(
        case, document_settings, kind, terms, reasons, result.prepared_at[-1], specimen, number, signed_by, signed
    )
    return replace(document, signed_text=build_result_texts_to_sign(terms, reasons)[kind])


def _build_result_document_of_kind(
    case: Case,
    document_settings: LegalActDocumentSettings,
    kind: str,
    terms: ResultDocumentData,
    reasons: str | None,
    at: datetime,
    specimen: bool,
    number: str | None = None,
    signed_by: str | None = None,
    signed: Sequence[dict[str, Any]] = (),
    additions: ContractDetailsByParty | None = None,
) -> PdfDocument:
    if kind == "contract":
        parties = {SERVICE_PROVIDER_PARTY_CODE: signed_by, APPLICANT_PARTY_CODE: None}
        amount, protocol = terms.amount, terms.protocol_number
        return build_contract_document(
            case, document_settings, parties, amount, protocol, at, signed, specimen, number, additions
        )
    values: dict[str, Any] = {
        "number": number,
        "application": case.registered.number,
        "day": format_date_in_case_time_zone(case, at),
        "applicant": build_applicant_template_values(case),
        "received": format_document_date(case, case.applied_at),
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "protocol": terms.protocol_number,
        "project": terms.title,
        "sum": format_amount_in_words(terms.amount) if terms.amount else None,
        "standing": _describe_competition_points_and_place(case),
        "requested": None if terms.amount == case.requested_amount else format_amount_in_words(case.requested_amount),
        "decision": terms.outcome,
        "reasons": reasons,
        **_describe_refusal_ground_and_remedies(case, at),
        "encloses": [code for code in terms.papers if code != COVER_LETTER_DOCUMENT_CODE],
        "signers": [_describe_official_who_signs_result(case, document_settings, signed_by)],
        "signed": signed,
    }
    document = PdfDocument(kind, case.edition, at.astimezone(case.calendar.zone).date(), values, specimen)
    return attach_objection_answers(document, case) if kind in DOCUMENT_KINDS_THAT_STATE_DECISION else document


def _describe_refusal_ground_and_remedies(case: Case, at: datetime) -> dict[str, Any]:
    refusal, vote = find_refusal(case), case.standing_vote
    ground = refusal and find_refusal_ground(case.procedure, refusal.ground, case.calendar.to_local_date(refusal.at))
    remedies = describe_remedies_against_refusal(case, refusal) if refusal else {}
    return {
        "ground": to_bilingual_text(ground.title) if ground else None,
        "remedies": remedies | describe_how_to_complain_in_document(case, vote.happened_at if vote else at, at) or None,
    }


def _describe_official_who_signs_result(
    case: Case, document_settings: LegalActDocumentSettings, signed_by: str | None
) -> dict[str, Any]:
    """Return the name and role of the official who signs the result or, if there is no signing step, who prepares
    it.
    """
    steps = case.get_steps_of_kind("sign-result") or case.get_steps_of_kind("prepare-result")
    head = (
        find_party_official_details(case.edition, SERVICE_PROVIDER_PARTY_CODE, document_settings.requisites).signatory
        if steps[0].role == Role.HEAD
        else None
    )
    return {
        "name": signed_by or head,
        "role": to_bilingual_text(get_participant_title(case.edition, steps[0].role)),
    }


def _describe_competition_points_and_place(case: Case) -> dict[str, Any] | None:
    vote = case.standing_vote
    return {"points": vote.points.replace(".", ","), "place": vote.place} if vote and vote.points else None
