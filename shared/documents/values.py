"""Formats values for document templates. Each value is prepared in both Kazakh and Russian."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any, Literal
from uuid import UUID

from shared.case.case import Case
from shared.case.people.address import get_applicant_address
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.documents.spelling import (
    format_date_following_document_number,
    format_date_with_month_name,
    write_amount_in_words,
)
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.proofs import SignatureProof
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_signer_title

BilingualText = dict[str, str]
SigningMethod = Literal["account", "dissent", "scan", "refused"]
"""How a person signed a document.

- `account`: in the system.
- `dissent`: in the system, with a dissenting opinion.
- `scan`: on paper.
- `refused`: the person refused to sign and gave a reason.
"""
IIN_OR_BIN_LABEL_BY_APPLICANT_KIND = {
    "legal-entity": {"kk": "БСН", "ru": "БИН"},
    "entrepreneur": {"kk": "ЖСН", "ru": "ИИН"},
}
IIN_OR_BIN_LABEL_BY_APPLICANT_KIND["citizen"] = IIN_OR_BIN_LABEL_BY_APPLICANT_KIND["entrepreneur"]


def to_bilingual_text(names: TrilingualName) -> BilingualText:
    return {"kk": names.kk, "ru": names.ru}


def format_date_in_case_time_zone(case: Case, at: datetime) -> BilingualText:
    return format_date_in_kazakh_and_russian(at.astimezone(case.calendar.zone).date())


def format_date_in_kazakh_and_russian(local: date) -> BilingualText:
    return {"kk": format_date_with_month_name(local, "kk"), "ru": format_date_with_month_name(local, "ru")}


def format_datetime_in_case_time_zone(case: Case, at: datetime) -> BilingualText:
    return format_datetime_in_kazakh_and_russian(at.astimezone(case.calendar.zone))


def format_datetime_in_kazakh_and_russian(local: datetime) -> BilingualText:
    return {
        language: f"{text}, {local:%H:%M}" for language, text in format_date_in_kazakh_and_russian(local.date()).items()
    }


def format_document_date(case: Case, at: datetime) -> BilingualText:
    """Format a date in the form that stands next to a document's number ("dated ...")."""
    local = at.astimezone(case.calendar.zone).date()
    return {
        "kk": format_date_following_document_number(local, "kk"),
        "ru": format_date_following_document_number(local, "ru"),
    }


def format_amount_in_words(amount: str) -> BilingualText:
    return {"kk": write_amount_in_words(amount, "kk"), "ru": write_amount_in_words(amount, "ru")}


def build_signature_line_values(
    case: Case,
    name: str | None,
    role: BilingualText | str,
    at: datetime,
    method: SigningMethod = "account",
    dissent: str | None = None,
    account: UUID | None = None,
) -> dict[str, Any]:
    """Return the template values for one signature line of a document.

    `role` is the signer's role, or the code of their seat in a commission or council. Pass `account` if several people
    sign.
    """
    values = {
        "name": name or UNKNOWN_NAME_PLACEHOLDER,
        "role": role,
        "at": format_datetime_in_case_time_zone(case, at),
        "dissent": dissent,
    }
    return {**values, "way": method, "by": account and str(account)}


def add_certificates_to_signature_lines(
    edition: RegulationEdition, signed: Sequence[dict[str, Any]], proofs: Sequence[SignatureProof]
) -> list[dict[str, Any]]:
    """Return the signature lines, with certificate details added to those signed by certificate.

    A signer without a line gets a new one, with the name from the certificate.
    """
    lines = [dict(line) for line in signed]
    for proof in proofs:
        evidence = proof.signature_evidence
        proof_values = _build_certificate_template_values(evidence) if evidence else None
        line = next(
            (
                candidate
                for candidate in lines
                if candidate["by"] in (None, str(proof.by)) and candidate["way"] != "scan"
            ),
            None,
        )
        if line is None:
            role, at = (
                to_bilingual_text(get_signer_title(edition, proof.role)),
                format_datetime_in_kazakh_and_russian(proof.at.astimezone(edition.provider_calendar.zone)),
            )
            line = {
                "name": proof_values["holder"].title() if proof_values else UNKNOWN_NAME_PLACEHOLDER,
                "role": role,
                "at": at,
                "by": str(proof.by),
                "way": "eds",
            }
            lines.append(line)
        line |= {"way": "eds-dissent" if line["way"] == "dissent" else "eds", "proof": proof_values}
    return lines


def _build_certificate_template_values(evidence: DigitalSignatureEvidence) -> dict[str, Any]:
    """Return the details that identify the certificate, and the files with which anyone can verify the signature."""
    certificate, issuer = evidence.certificates
    holder = certificate.certificate_holder
    return {
        "holder": holder.name,
        "organisation": ", ".join(filter(None, (holder.organisation, holder.bin and f"БСН · БИН {holder.bin}"))),
        "certificate": f"{certificate.serial_number:X}",
        "issuer": issuer.certificate_holder.name,
        "files": {extension: list(content) for extension, content in evidence.as_files()},
    }


def build_applicant_template_values(case: Case) -> dict[str, Any]:
    """Return the template values for the applicant, including corrections made after registration."""
    applicant, corrected = case.registered.applicant, case.corrected_fields
    kind, number = IIN_OR_BIN_LABEL_BY_APPLICANT_KIND[applicant.kind], applicant.number.text or UNKNOWN_NAME_PLACEHOLDER
    return {
        "name": corrected.get("applicant.name", applicant.name.text) or UNKNOWN_NAME_PLACEHOLDER,
        "number": {language: f"{kind[language]} {number}" for language in kind},
        "address": get_applicant_address(case),
        "contact": corrected.get("applicant.email", applicant.email.text) or UNKNOWN_NAME_PLACEHOLDER,
    }
