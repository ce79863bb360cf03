"""Builds the printable grant contract."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.commission.contract.domain import GrantContract
from shared.case.answers import collect_form_answers
from shared.case.case import Case
from shared.case.competition import find_competition_lot
from shared.case.people.representation import get_representative_name, list_representatives
from shared.documents.deal import build_deal_values
from shared.documents.published import LegalActDocumentSettings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_party_official_details
from shared.documents.values import (
    BilingualText,
    build_applicant_template_values,
    build_signature_line_values,
    format_amount_in_words,
    format_date_in_case_time_zone,
    to_bilingual_text,
)
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_signer_title
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.texts.amounts import format_money


def build_contract_document(
    case: Case,
    document_settings: LegalActDocumentSettings,
    parties: Mapping[str, str | None],
    amount: str,
    protocol_number: str,
    at: datetime,
    signatures: Sequence[dict[str, Any]],
    specimen: bool,
    number: str | None = None,
    additions: Mapping[str, Mapping[str, str]] | None = None,
) -> PdfDocument:
    """Build the printable contract.

    `parties` maps each party to the name of its signer. `at` is when the contract was drafted. `number` is the
    contract's own number, if it differs from the application's. `additions` holds each party's details, such as a bank
    account, that the operator's settings lack.
    """
    values = {
        "number": number or case.registered.number,
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "project": case.corrected_fields.get("project.title") or case.registered.project.title,
        "sum": format_amount_in_words(amount) if case.procedure.asks_for_amount else None,
        "lot": find_competition_lot(case),
        "protocol": protocol_number,
        "body": to_bilingual_text(case.procedure.deciding_body.title),
        "parties": [
            _build_contract_party_details(case, document_settings, party, name, (additions or {}).get(party, {}))
            for party, name in parties.items()
        ],
        "signed": signatures,
        "day": format_date_in_case_time_zone(case, at),
        **build_deal_values(
            case.edition, collect_form_answers(case), case.calendar.to_local_date(case.applied_at), amount
        ),
    }
    if (held := case.registered.held) and held.contracted:
        earlier = ", ".join(predecessor.number for predecessor in case.registered.predecessors)
        values["adds_to"] = {
            "cases": earlier,
            "sum": format_money(held.contracted),
            "total": format_money(case.awarded),
        }
    return PdfDocument("contract", case.edition, at.astimezone(case.calendar.zone).date(), values, specimen)


def build_signature_blocks(
    case: Case, contract: GrantContract, parties: Mapping[str, str | None]
) -> list[dict[str, Any]]:
    """Return the contract's signature blocks in signing order. A representative appears under their own name."""
    names, roles = (
        {**parties, APPLICANT_PARTY_CODE: build_applicant_template_values(case)["name"]},
        {p: _get_signer_role_title(case.edition, p) for p in parties},
    )
    applicant_signature = contract.signatures.get(APPLICANT_PARTY_CODE)
    for representative in list_representatives(case):
        if representative and applicant_signature and applicant_signature.by == representative.account:
            names[APPLICANT_PARTY_CODE], roles[APPLICANT_PARTY_CODE] = (
                get_representative_name(case, representative),
                to_bilingual_text(get_signer_title(case.edition, Role.REPRESENTATIVE)),
            )
    return [
        build_signature_line_values(
            case,
            names[party],
            roles[party],
            contract.signed_at[party],
            "scan" if party_signature.scan else "account",
            account=party_signature.by,
        )
        for party, party_signature in contract.signatures.items()
    ]


def _get_signer_role_title(edition: RegulationEdition, party: str) -> BilingualText:
    return to_bilingual_text(get_signer_title(edition, SIGNER_ROLE_BY_CONTRACT_PARTY[party]))


def _build_contract_party_details(
    case: Case, document_settings: LegalActDocumentSettings, party: str, signed_by: str | None, added: Mapping[str, str]
) -> dict[str, Any]:
    if party == APPLICANT_PARTY_CODE:
        role = _get_signer_role_title(case.edition, party)
        applicant = build_applicant_template_values(case)
        signs = {"name": added.get("signatory") or applicant["name"], "role": role}
        return {
            "party": party,
            **applicant,
            "address": added.get("address"),
            "account": added.get("account"),
            "signs": signs,
        }
    return describe_organisation(case.edition, document_settings, party, signed_by, added)


def describe_organisation(
    edition: RegulationEdition,
    settings: LegalActDocumentSettings,
    party: str,
    signed_by: str | None,
    added: Mapping[str, str],
) -> dict[str, Any]:
    """Return the template values of a party other than the applicant."""
    role = _get_signer_role_title(edition, party)
    requisites = find_party_official_details(edition, party, settings.requisites)
    name = requisites.name or (edition.procedure.provider.title if party == "provider" else None)
    number, added_name = requisites.bin or added.get("bin"), added.get("name")
    return {
        "party": party,
        "name": to_bilingual_text(name) if name else added_name,
        "number": number and {"kk": f"БСН {number}", "ru": f"БИН {number}"},
        "contact": None,
        "address": requisites.address or added.get("address"),
        "account": requisites.account or added.get("account"),
        "signs": {"name": signed_by or requisites.signatory, "role": role},
    }
