"""Builds the printable grant contract."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.commission.contract.domain import Contract
from shared.case.case import Case
from shared.case.representation import get_representative_name, list_representatives
from shared.documents.published import ActDocumentSettings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_requisites
from shared.documents.values import (
    BilingualText,
    applicant_values,
    bilingual,
    build_signature_line,
    format_amount_in_words,
)
from shared.identity.roles import Role
from shared.procedure.display_names import get_display_names, participant_title
from shared.procedure.kinds import APPLICANT, PARTY_ROLES


def build_contract_document(
    case: Case,
    document_settings: ActDocumentSettings,
    parties: Mapping[str, str | None],
    amount: str,
    protocol_number: str,
    at: datetime,
    signatures: Sequence[dict[str, Any]],
    specimen: bool,
    number: str | None = None,
) -> PdfDocument:
    """Build the printable contract.

    `parties` maps each party to the name of its signer. `at` is when the contract was drafted. `number` is the
    contract's own number, if it differs from the application's.
    """
    values = {
        "number": number or case.registered.number,
        "service": bilingual(get_display_names(case.edition).service),
        "project": case.corrected_fields.get("project.title") or case.registered.project.title,
        "sum": format_amount_in_words(amount),
        "protocol": protocol_number,
        "body": bilingual(case.procedure.sitting_body.title),
        "parties": [_build_party_details(case, document_settings, party, name) for party, name in parties.items()],
        "signed": signatures,
    }
    return PdfDocument("contract", case.edition, at.astimezone(case.calendar.zone).date(), values, specimen)


def build_signature_blocks(case: Case, contract: Contract, parties: Mapping[str, str | None]) -> list[dict[str, Any]]:
    """Return the contract's signature blocks in signing order. A representative appears under their own name."""
    names, roles = (
        {**parties, APPLICANT: applicant_values(case)["name"]},
        {p: _get_role_title(case, p) for p in parties},
    )
    applicant_signature = contract.signatures.get(APPLICANT)
    for representative in list_representatives(case):
        if representative and applicant_signature and applicant_signature.by == representative.account:
            names[APPLICANT], roles[APPLICANT] = (
                get_representative_name(case, representative),
                bilingual(participant_title(case.edition, Role.REPRESENTATIVE)),
            )
    return [
        build_signature_line(
            case,
            names[party],
            roles[party],
            contract.signed_at[party],
            "scan" if party_signature.scan else "account",
            account=party_signature.by,
        )
        for party, party_signature in contract.signatures.items()
    ]


def _get_role_title(case: Case, party: str) -> BilingualText:
    return bilingual(participant_title(case.edition, PARTY_ROLES[party]))


def _build_party_details(
    case: Case, document_settings: ActDocumentSettings, party: str, signed_by: str | None
) -> dict[str, Any]:
    role = _get_role_title(case, party)
    if party == APPLICANT:
        applicant = applicant_values(case)
        signs = {"name": applicant["name"], "role": role}
        return {"party": party, **applicant, "address": None, "account": None, "signs": signs}
    requisites = find_requisites(case.edition, party, document_settings.requisites)
    name = requisites.name or (case.procedure.provider.title if party == "provider" else None)
    return {
        "party": party,
        "name": name and bilingual(name),
        "number": requisites.bin and {"kk": f"БСН {requisites.bin}", "ru": f"БИН {requisites.bin}"},
        "contact": None,
        "address": requisites.address,
        "account": requisites.account,
        "signs": {"name": signed_by or requisites.signatory, "role": role},
    }
