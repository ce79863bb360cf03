"""Builds the printable protocol of a sitting and a separate annex for each application."""

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial
from typing import Any
from uuid import UUID

from services.commission.body.domain import DecidingBody, DecidingBodySeat
from services.commission.sitting.access import load_cases
from services.commission.sitting.competition.documents import (
    build_member_points_table_for_annex,
    build_ranking_table_for_protocol,
)
from services.commission.sitting.conclusions import get_latest_expert_conclusion_digest
from services.commission.sitting.grounds import does_commission_make_final_decision
from services.commission.sitting.merits import MeritsResponse, calculate_merits
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import PROTOCOL_FILE_KEY
from services.commission.sitting.model.state import AgendaItem, ProtocolSignatureOrRefusal, SittingProtocol
from services.commission.sitting.tenge import (
    calculate_total_granted_for_item,
    convert_to_tenge,
    describe_calculated_proposal,
    load_monthly_calculation_index_by_act,
)
from shared.case.case import Case
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.money.benefit_texts import describe_benefit_proposal, get_benefit_amount_unit, get_benefit_definition
from shared.contracts.commission import Proposed
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.documents.issuing import DocumentIssuer, DocumentToStore, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import (
    SigningMethod,
    build_applicant_template_values,
    build_signature_line_values,
    format_amount_in_words,
    format_datetime_in_case_time_zone,
    to_bilingual_text,
)
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation_summary import describe_ground
from shared.texts.amounts import format_money
from shared.texts.texts import load_display_names

DECISION_FILE_NAME = "decision.json"
"""The file inside an annex's PDF that holds its row of the list of decisions."""


async def store_protocol_documents(
    work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting, draft: SittingProtocol, body: DecidingBody
) -> dict[str, str]:
    """Render and store the protocol and its annexes, and return their digests (annexes by application id).

    Each annex is encrypted with its applicant's key, so erasing one person destroys no other document.
    """
    cases, version = await load_cases(work, sitting.items.keys()), len(sitting.protocol_drafted_at) + 1
    acts = [case.edition.act.code for case in cases if case.procedure.gives]
    day = sitting.to_local_date(sitting.starts_at)
    index_by_act = await load_monthly_calculation_index_by_act(work, acts, day)
    merits = await calculate_merits(work, cases, "kk")
    documents = {
        PROTOCOL_FILE_KEY: DocumentToStore(
            derive_provider_encryption_key_id(body.provider),
            build_protocol_document(sitting, draft, body, cases, issuer.specimens),
            build_document_location(PROTOCOL_FILE_KEY, sitting.sitting, version=version),
        )
    }
    for case in cases:
        if not (item := sitting.items[case.application]).removal_reason:
            index = index_by_act.get(case.edition.act.code)
            total = await calculate_total_granted_for_item(work, case, item, day)
            annex = build_annex_document(sitting, draft, body, case, issuer.specimens, index, total)
            annex = replace(
                annex, values={**annex.values, "merits": _describe_merits(merits[case.application], case, item)}
            )
            if calculated := await describe_calculated_proposal(work, case, item.proposed, day):
                annex = replace(annex, values={**annex.values, "proposed": calculated})
            documents[case.subject] = DocumentToStore(
                case.person,
                _embed_row_of_list(annex, case, item, total),
                build_document_location(PROTOCOL_FILE_KEY, sitting.sitting, case.application, version=version),
            )
    stored = await issuer.store_documents(work, list(documents.values()))
    return {key: file.digest for key, file in zip(documents, stored, strict=True)}


def build_protocol_document(
    sitting: Sitting, draft: SittingProtocol, body: DecidingBody, cases: Sequence[Case], specimen: bool
) -> PdfDocument:
    """Build the printable protocol from `draft`, before or after signing. `cases` are the cases on the agenda."""
    roll, first = sitting.roll_call, cases[0]
    numbers = {case.application: case.registered.number for case in cases}
    values = {
        "number": draft.number,
        "title": to_bilingual_text(first.procedure.deciding_body.title),
        "place": sitting.place,
        "begun": format_datetime_in_case_time_zone(first, roll.at),
        "members": [
            {**_describe_participant(sitting, body, m), "present": m in roll.present} for m in roll.composition.members
        ],
        "presided": _get_member_name(body, sitting.get_presiding_member()),
        "secretary": _get_member_name(body, roll.composition.secretary),
        "items": [
            {
                "number": numbers[item.application],
                "position": sitting.get_agenda_position(item),
                **_describe_decision(item),
            }
            for item in sitting.active_agenda_items
        ],
        "ranking": build_ranking_table_for_protocol(sitting, cases),
        "taken_off": [
            numbers[i.application] for i in sitting.items.values() if i.removal_reason and i.application in numbers
        ],
        "signers": [_describe_participant(sitting, body, signer) for signer in draft.signers],
        "approver": _describe_participant(sitting, body, draft.approver) if draft.approver else None,
        "signed": _build_signature_blocks(sitting, draft, body, first),
    }
    return PdfDocument("protocol", first.edition, sitting.to_local_date(roll.at), values, specimen)


def build_annex_document(
    sitting: Sitting,
    draft: SittingProtocol,
    body: DecidingBody,
    case: Case,
    specimen: bool,
    index: Decimal | None = None,
    total: str | None = None,
) -> PdfDocument:
    """Build the protocol's annex with the discussion, votes and decision on one application.

    `index` is the monthly calculation index (MCI). If it is given, a benefit stated in MCI is also printed in tenge.
    `total` is the sum of all payments that the vote grants.
    """
    item, project = sitting.get_agenda_item(case.application), case.registered.project
    ground = find_refusal_ground(case.procedure, item.ground)
    values = {
        "number": draft.number,
        "place_in_agenda": str([i.application for i in sitting.active_agenda_items].index(case.application) + 1),
        "application": case.registered.number,
        "applicant": build_applicant_template_values(case),
        "project": case.corrected_fields.get("project.title") or project.title,
        "sum": format_amount_in_words(case.requested_amount) if case.procedure.awards_sum else None,
        "proposed": _describe_proposed_benefit(case, item.proposed, index) if case.procedure.gives else None,
        "proposed_sum": format_amount_in_words(item.sum) if item.sum else None,
        **({"sum_reason": item.sum_reason.text} if item.sum_reason else {}),
        "note": item.note and item.note.text,
        "votes": [
            *({"name": _get_member_name(body, m), "choice": choice.value} for m, choice in item.votes.items()),
            *({"name": _get_member_name(body, m), "choice": "recused"} for m in item.recused),
        ],
        "scoring": build_member_points_table_for_annex(sitting, case, partial(_get_member_name, body)),
        **({"ground": to_bilingual_text(ground.title)} if ground else {}),
        "reasons": item.reasons and item.reasons.text,
        "position": sitting.get_agenda_position(item),
        "total": total and format_money(total),
        **_describe_decision(item),
    }
    return PdfDocument("protocol-annex", case.edition, sitting.to_local_date(sitting.roll_call.at), values, specimen)


def _embed_row_of_list(annex: PdfDocument, case: Case, item: AgendaItem, total: str | None) -> PdfDocument:
    """Add the annex's row in the list of decisions. A citizen's own words stay out of it: they may name an illness."""
    values, is_granted = annex.values, annex.values["decision"] == "granted"
    row = {
        "name": values["applicant"]["name"],
        "project": values["project"] if values["sum"] else None,
        "benefit": _describe_proposed_benefit(case, item.proposed, None) if is_granted and item.proposed else None,
        "decision": values["decision"],
        "total": total,
    }
    return replace(annex, values={**values, "embedded": {DECISION_FILE_NAME: row}})


def _describe_merits(merits: MeritsResponse, case: Case, item: AgendaItem) -> dict[str, Any]:
    return {
        "recommended": merits.recommended,
        "is_later": item.conclusion != get_latest_expert_conclusion_digest(case),
        "grounds": [
            {"kk": title, "ru": describe_ground(case.procedure, code, "ru")} for code, title in merits.grounds.items()
        ],
    }


def build_protocol_extract_for_application(
    sitting: Sitting, body: DecidingBody, case: Case, specimen: bool
) -> PdfDocument:
    """Build the part of a sitting's protocol that concerns one application. This works even before the protocol is
    drafted.

    The agenda and the dissenting opinions are left out, because they may concern other applicants.
    """
    roll, item, protocol = sitting.roll_call, sitting.get_agenda_item(case.application), sitting.protocol
    ground = find_refusal_ground(case.procedure, item.ground)
    values = {
        "number": case.registered.number,
        "application": case.registered.number,
        "applicant": build_applicant_template_values(case),
        "protocol": protocol and protocol.number,
        "is_final": bool(protocol and protocol.is_final),
        "entered_by": [
            _get_member_name(body, secretary) for secretary in _list_secretaries_who_entered_signatures(protocol)
        ],
        "is_advice": not does_commission_make_final_decision(case),
        "title": to_bilingual_text(case.procedure.deciding_body.title),
        "place": sitting.place,
        "begun": format_datetime_in_case_time_zone(case, roll.at),
        "members": len(roll.composition.members),
        "present": [_describe_participant(sitting, body, m) for m in roll.composition.members if m in roll.present],
        "ground": ground and to_bilingual_text(ground.title),
        "reasons": item.reasons and item.reasons.text,
        **_describe_decision(item),
    }
    return PdfDocument("protocol-part", case.edition, sitting.to_local_date(roll.at), values, specimen)


def _list_secretaries_who_entered_signatures(protocol: SittingProtocol | None) -> list[UUID]:
    answers = protocol.answers_with_approval.values() if protocol else ()
    return list(dict.fromkeys(answer.entered_by for answer in answers if answer.entered_by))


def _describe_proposed_benefit(case: Case, proposed_benefit: Proposed | None, index: Decimal | None) -> dict[str, str]:
    if proposed_benefit is None:
        return load_display_names("sitting-record")["nothing-proposed"].model_dump(include={"kk", "ru"})
    definition = get_benefit_definition(case.procedure, proposed_benefit)
    texts = describe_benefit_proposal(
        definition.title.text_by_language, get_benefit_amount_unit(definition), proposed_benefit.count
    )
    tenge = convert_to_tenge(proposed_benefit.count, "mci", index) if definition.mci else None
    wording = load_display_names("sitting-record")["in-tenge"].model_dump()
    return {
        language: wording[language].format(what=texts[language], sum=format_money(tenge)) if tenge else texts[language]
        for language in ("kk", "ru")
    }


def _build_signature_blocks(
    sitting: Sitting, draft: SittingProtocol, body: DecidingBody, case: Case
) -> list[dict[str, Any]]:
    """Return the protocol's signature blocks in the order in which people signed or refused to sign.

    The approval comes last.
    """
    answers = draft.answers_with_approval
    seated = [_describe_participant(sitting, body, account) for account in answers]
    return [
        build_signature_line_values(
            case,
            signer["name"],
            signer["seat"],
            answer.at,
            _get_protocol_signing_method(answer),
            answer.dissent.text if answer.dissent else None,
            account,
        )
        | ({"entered_by": _get_member_name(body, answer.entered_by)} if answer.entered_by else {})
        for (account, answer), signer in zip(answers.items(), seated, strict=True)
    ]


def _get_protocol_signing_method(answer: ProtocolSignatureOrRefusal) -> SigningMethod:
    if not answer.signed:
        return "refused"
    if answer.scans:
        return "scan"
    return "dissent" if answer.dissent else "account"


def _describe_decision(item: AgendaItem) -> dict[str, Any]:
    count = item.vote_count
    assert count  # a protocol is drafted only after every vote is closed
    return {"decision": count.outcome, "count": [count.in_favour, count.against, count.abstained]}


def _describe_participant(sitting: Sitting, body: DecidingBody, account: UUID) -> dict[str, str]:
    composition = sitting.roll_call.composition
    seats = {
        composition.secretary: DecidingBodySeat.SECRETARY,
        composition.deputy: DecidingBodySeat.DEPUTY,
        composition.chair: DecidingBodySeat.CHAIR,
    }
    return {"name": _get_member_name(body, account), "seat": seats.get(account, DecidingBodySeat.MEMBER)}


def _get_member_name(body: DecidingBody, account: UUID | None) -> str:
    name = body.names.get(account) if account else None
    return (name and name.text) or "–"
