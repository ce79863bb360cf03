"""Builds the canonical JSON text of a sitting's protocol (minutes), which the members sign.

A signed text must stay reproducible for ever, so a format that has been used is never changed. A new format gets its
own number in `PROTOCOL_BUILDERS_BY_FORMAT`, and the event that drafts a protocol records that number.
"""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from services.commission.sitting.model.meeting import SittingMeeting
from services.commission.sitting.model.state import AgendaItem, SittingProtocol
from shared.contracts.canonical import canonical
from shared.contracts.common import instant
from shared.contracts.personal import Personal


def build_protocol_json_to_sign(meeting: SittingMeeting, protocol: SittingProtocol) -> str:
    """Return the sitting's protocol as the canonical JSON that members sign. It has account ids instead of names."""
    return canonical(PROTOCOL_BUILDERS_BY_FORMAT[protocol.form](meeting, protocol))


def build_protocol_content(meeting: SittingMeeting, protocol: SittingProtocol) -> dict[str, Any]:
    """Return the protocol's full content, including the reasons for each decision (Karaganda 2019 act, §5.5).

    Newer formats keep the reasons in annexes instead of the signed text. The result includes the reasons for every
    format.
    """
    return PROTOCOL_BUILDERS_BY_FORMAT[min(protocol.form, 2)](meeting, protocol)


def _build_protocol_content_v1(meeting: SittingMeeting, protocol: SittingProtocol) -> dict[str, Any]:
    roll = meeting.roll_call
    return {
        "number": protocol.number,
        "sitting": str(meeting.sitting),
        "body": str(meeting.body),
        "starts_at": instant(meeting.starts_at),
        "place": meeting.place,
        "roll_called_at": instant(roll.at),
        "members": [str(m) for m in roll.composition.members],
        "present": [str(m) for m in roll.present],
        "presided_by": _serialize_account_id(meeting.get_presiding_member()),
        "secretary": _serialize_account_id(roll.composition.secretary),
        "decided": [_serialize_decision(meeting, item) for item in meeting.active_agenda_items],
        "taken_off": [str(i.application) for i in meeting.items.values() if i.removal_reason],
    }


def _serialize_decision(meeting: SittingMeeting, item: AgendaItem) -> dict[str, Any]:
    voters = meeting.list_voters(item)
    return {
        "application": str(item.application),
        "discussed_at": instant(item.discussed_at) if item.discussed_at else None,
        "note": _unwrap_personal_text(item.note),
        "recused": {str(m): _unwrap_personal_text(reason) for m, reason in item.recused.items()},
        "votes": {str(m): choice.value for m, choice in item.votes.items() if m in voters},
        "count": item.vote_count.model_dump(mode="json") if item.vote_count else None,
        "presided_by": _serialize_account_id(meeting.get_presiding_member(item)),
        "reasons": _unwrap_personal_text(item.reasons),
        "decided_at": instant(item.decided_at) if item.decided_at else None,
        **_serialize_points(meeting, item),
    }


def _serialize_points(meeting: SittingMeeting, item: AgendaItem) -> dict[str, Any]:
    """Return an agenda item's points and place in a competition, for the protocol's signed text.

    The result is empty for a vote, so that the texts of protocols that were signed earlier do not change.
    """
    if item.standing is None:
        return {"excluded": True} if item.is_excluded else {}
    score, scorers = item.standing.score, meeting.list_voters(item)
    return {
        "sheets": {str(member): points for member, points in item.sheets.items() if member in scorers},
        "mean": score.mean,
        "added": score.added,
        "points": score.rounded,
        "place": item.standing.place,
    }


def _serialize_account_id(account: UUID | None) -> str | None:
    return str(account) if account else None


def _unwrap_personal_text(value: Personal | None) -> str | None:
    return value.text if value else None


def _build_protocol_content_v2(meeting: SittingMeeting, protocol: SittingProtocol) -> dict[str, Any]:
    """Build a sitting's protocol in format version 2, which adds to each decision the expert conclusion that the
    members saw.
    """
    decided = [
        {**_serialize_decision(meeting, item), "conclusion": item.conclusion} for item in meeting.active_agenda_items
    ]
    return {**_build_protocol_content_v1(meeting, protocol), "decided": decided}


def _build_protocol_content_v3(meeting: SittingMeeting, protocol: SittingProtocol) -> dict[str, Any]:
    """Build a sitting's protocol in format version 3, which replaces personal texts with document digests.

    The signed text therefore stays unchanged when personal data is erased.
    """
    format_2 = _build_protocol_content_v2(meeting, protocol)
    decided = [
        _replace_personal_texts_with_annex_digest(decision, protocol.files[decision["application"]])
        for decision in format_2["decided"]
    ]
    return {**format_2, "decided": decided, "file": protocol.files[PROTOCOL_FILE_KEY]}


def _replace_personal_texts_with_annex_digest(decision: dict[str, Any], annex: str) -> dict[str, Any]:
    remaining = {name: value for name, value in decision.items() if name not in ("note", "reasons")}
    return {**remaining, "recused": sorted(decision["recused"]), "annex": annex}


PROTOCOL_FILE_KEY = "protocol"
"""The key of the protocol's own document in `SittingProtocol.files`; the other keys are those of its annexes."""
PROTOCOL_BUILDERS_BY_FORMAT: dict[int, Callable[[SittingMeeting, SittingProtocol], dict[str, Any]]] = {
    1: _build_protocol_content_v1,
    2: _build_protocol_content_v2,
    3: _build_protocol_content_v3,
}
LATEST_PROTOCOL_FORMAT_VERSION = max(PROTOCOL_BUILDERS_BY_FORMAT)
