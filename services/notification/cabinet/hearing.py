"""Builds what the applicant sees about the hearing before a refusal: its current state, and the messages about it."""

from collections.abc import Mapping
from datetime import date, datetime
from typing import Any, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.notification.cabinet.placeholders import build_benefit_placeholder, build_display_name_placeholder
from services.notification.cabinet.titles import get_refusal_ground_title
from shared.case.case import Case
from shared.case.corrections import list_digests_of_removed_files
from shared.case.delivery.record import NoticeWay
from shared.case.disputes.hearing import HearingState, Objection, find_latest_hearing
from shared.case.disputes.reduction import find_hearing_on_grant
from shared.case.disputes.remedies import describe_how_to_complain_in_document
from shared.case.disputes.revocation import RevocationHearing, find_standing_revocation
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.demands import find_first_stopped_day
from shared.contracts.common import CaseFact
from shared.contracts.demands import DemandIntended
from shared.contracts.hearing import AnnouncementDelivered, ApplicantObjected, HearingWaived, RefusalIntended
from shared.contracts.recalculations import ReductionIntended
from shared.contracts.revocations import GrantRevoked, RevocationDropped, RevocationIntended, RevocationNoticeDelivered
from shared.procedure.general_law import find_revocation_rule
from shared.texts.amounts import format_money
from shared.texts.languages import LANGUAGES
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.standard_reasons import translate_standard_reasons


class ObjectionResponse(BaseModel):
    """An objection to an announced refusal."""

    id: UUID = Field(description="The key of its answer in the refusal's `answers`")
    at: AwareDatetime
    through: Literal["cabinet", "chancellery"]
    text: str | None = Field(
        description="Null if the objection is only in its scans, was erased, or is withheld from the caller"
    )
    scans: list[str] = Field(description="The digests of its files")
    answer: str | None = Field(description="The refusal's answer, once the applicant has been told of the refusal")
    crossed: bool = Field(description="The refusal was made before the objection reached the official")


class HearingResponse(BaseModel):
    """A hearing: the latest announcement that the office intends to refuse, with the applicant's objections or waiver.

    If `about` is `revocation`, the head intends to cancel a grant, and the state `refused` means that it was cancelled.
    If it is `reduction`, a payment is going to fall, and `refused` means that the benefit was recalculated.
    If it is `demand`, the head intends to demand `debt` back, or to stop the benefit from `stop_since`.
    """

    about: Literal["refusal", "revocation", "reduction", "demand"] = "refusal"
    is_quashed: bool = Field(False, description="A satisfied complaint has undone the revocation")
    reduced_to: dict[str, str] | None = Field(None, description="The texts that describe the benefit after a reduction")
    added_debt: str | None = Field(None, description="What the reduction would claim back of the payments so far")
    debt: str | None = Field(
        None, description="The most that a revocation would claim of what was sent before it was announced"
    )
    stop_since: date | None = None
    announcement: UUID
    state: HearingState = Field(description="`lapsed` means that the case went on or ended without this decision")
    announced_at: AwareDatetime
    ground: str | None
    reasons: str | None
    delivered_at: AwareDatetime | None = Field(description="When it reached the applicant, if an official stated that")
    object_until: AwareDatetime = Field(description="A later objection is still taken while the hearing is open")
    refuse_from: AwareDatetime = Field(description="When the refusal is possible without a waiver")
    heard_from: AwareDatetime | None = Field(
        None, description="From when the time has run from the delivery; null without one"
    )
    delivered_by: NoticeWay | None = Field(
        None, description="How the announcement reached the applicant, or why it did not"
    )
    waived_at: AwareDatetime | None
    waiver_scans: list[str]
    objections: list[ObjectionResponse]


def describe_hearing(case: Case) -> dict[str, Any] | None:
    """Return the case's hearing as JSON data for the read model, or None if no refusal was announced."""
    if (hearing := find_hearing_on_grant(case) or find_latest_hearing(case)) is None:
        return None
    intent, waiver, removed = hearing.intent, hearing.waiver, list_digests_of_removed_files(case)
    ground = None if isinstance(intent, ReductionIntended | DemandIntended) else intent.ground
    return {
        "announcement": str(hearing.announcement.id),
        "state": hearing.state,
        "announced_at": case.format_local_time(intent.happened_at),
        "ground": build_display_name_placeholder("ground", ground) if ground else None,
        "reasons": intent.reasons.text,
        "delivered_at": case.format_local_time(hearing.told_at) if hearing.is_delivery_stated else None,
        "object_until": case.format_local_time(hearing.object_until),
        "refuse_from": case.format_local_time(hearing.refuse_from),
        "heard_from": hearing.heard_from and case.format_local_time(hearing.heard_from),
        "delivered_by": hearing.delivery.way if hearing.delivery else None,
        "waived_at": case.format_local_time(waiver.happened_at) if waiver else None,
        "waiver_scans": [digest for digest in (waiver.scans if waiver else ()) if digest not in removed],
        "objections": [_describe_objection(case, o, hearing.state, removed) for o in hearing.objections],
        **(_describe_revocation(case, hearing) if isinstance(hearing, RevocationHearing) else {}),
        **(_describe_reduction(intent) if isinstance(intent, ReductionIntended) else {}),
    }


def _describe_reduction(intent: ReductionIntended) -> dict[str, Any]:
    debt = {"added_debt": intent.added_debt} if intent.added_debt else {}
    return {"about": "reduction", "reduced_to": intent.gives and build_benefit_placeholder(intent.gives), **debt}


def _describe_revocation(case: Case, hearing: RevocationHearing) -> dict[str, Any]:
    if isinstance(hearing.intent, DemandIntended):
        since = find_first_stopped_day(case, hearing.intent)
        return {"about": "demand", "debt": hearing.intent.debt, "stop_since": since and since.isoformat()}
    revoked = case.get_latest_event(GrantRevoked) if hearing.state == "refused" else None
    outcome = {"reasons": revoked.reasons.text, "is_quashed": not find_standing_revocation(case)} if revoked else {}
    debt = {"debt": hearing.intent.debt} if hearing.intent.debt else {}
    return {"about": "revocation", **outcome, **debt}


def _describe_objection(case: Case, objection: Objection, state: HearingState, removed: set[str]) -> dict[str, Any]:
    """Return an applicant's objection as JSON data.

    The office's answer is hidden until the case ends, because the refusal can be corrected until the applicant is
    notified.
    """
    body = objection.body
    return {
        "id": str(objection.id),
        "at": case.format_local_time(body.happened_at),
        "through": body.handed_in_through,
        "text": body.text and body.text.text,
        "scans": [digest for digest in body.scans if digest not in removed],
        "answer": objection.answer_text if case.progress.ended else None,
        "crossed": state == "refused" and objection.answer is None,
    }


def select_hearing_message(case: Case, body: CaseFact) -> tuple[str, Mapping[str, Any]] | None:
    match body:
        case RefusalIntended():
            return "refusal-intended", {
                "number": case.registered.number,
                "until": case.format_local_time(body.object_until),
                "ground": get_refusal_ground_title(case.procedure, body.ground) if body.ground else None,
                "reasons": translate_standard_reasons(body.reasons.text) or body.reasons.text,
            }
        case RevocationIntended():
            until = case.format_local_time(body.object_until)
            return "revocation-intended", {
                "number": case.registered.number,
                "until": until,
                **({"debt": format_money(body.debt)} if body.debt else {}),
                "reasons": body.reasons.text,
            }
        case ReductionIntended():
            return "reduction-intended", {
                "number": case.registered.number,
                "sum": describe_benefit(case.procedure, body.gives)["sum"] if body.gives else None,
                **({"debt": format_money(body.added_debt)} if body.added_debt else {}),
                "until": case.format_local_time(body.object_until),
                "reasons": body.reasons.text,
            }
        case RevocationDropped() if (
            body.announcement in case.events and case.events[body.announcement].source != "intake"
        ):
            return "reduction-dropped", {}
        case RevocationDropped():
            return "revocation-dropped", {}
        case GrantRevoked():
            return "grant-revoked", _build_revocation_params(case, body)
        case AnnouncementDelivered() | RevocationNoticeDelivered():
            told_at, until = case.format_local_time(body.told_at), case.format_local_time(body.object_until)
            return "announcement-delivered", {"told_at": told_at, "until": until}
        case ApplicantObjected():
            return "objection-received", {}
        case HearingWaived():
            return "hearing-waived", {}
    return None


def _build_revocation_params(case: Case, body: GrantRevoked) -> dict[str, Any]:
    rule = find_revocation_rule(case.calendar.to_local_date(body.happened_at))
    assert rule, "a grant is revoked only under a known law"
    return {
        "number": case.registered.number,
        "reasons": body.reasons.text,
        "law": {language: format_paragraph_reference(rule.paragraph, language) for language in LANGUAGES},
        "complaint_note": build_complaint_note(case, body.happened_at),
    }


def build_complaint_note(case: Case, decided_at: datetime) -> dict[str, str]:
    texts = describe_how_to_complain_in_document(case, decided_at, decided_at).values()
    return {language: " ".join(text[language] for text in texts) for language in LANGUAGES}
