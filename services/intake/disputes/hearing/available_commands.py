"""Lists the available commands of a hearing, in which the applicant can object before being refused.

An official announces the planned refusal. The applicant then objects or waives the hearing.
"""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from services.intake.disputes.hearing import handlers
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import upload_field
from shared.web.available_commands.hearing import RefusalAnnouncementCommands
from shared.web.available_commands.offer import CandidateCommand


def list_hearing_reply_commands(
    case: Case, caller: Caller, now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    hearing = find_open_hearing_on_grant(case) or find_latest_hearing(case)
    if hearing is None or not hearing.is_open:
        return
    path_params, announcement = {"application": case.application}, {"announcement": str(hearing.announcement.id)}
    can_waive = hearing.heard_from is None or now < hearing.heard_from
    if can_act_for_applicant(case, caller, now):
        scans = _build_scan_upload_field_schema(case, language, is_required=False)
        yield CandidateCommand("object", handlers.object_to_refusal, path_params, {"at": None}, schema=scans)
        if can_waive:
            presets: dict[str, Any] = {**announcement, "at": None, "scans": []}
            title = get_display_name_for_code("hearing", "nothing-to-add", language) if hearing.objections else None
            yield CandidateCommand("waive-hearing", handlers.waive_hearing, path_params, presets, title=title)
    else:
        scans = _build_scan_upload_field_schema(case, language, is_required=True)
        yield CandidateCommand("record-objection", handlers.object_to_refusal, path_params, schema=scans)
        if can_waive:
            yield CandidateCommand("record-waiver", handlers.waive_hearing, path_params, announcement, schema=scans)


def build_announce_refusal_commands(case: Case) -> RefusalAnnouncementCommands:
    path_params = {"application": case.application}
    return RefusalAnnouncementCommands(
        "check",
        CandidateCommand("intend-refusal", handlers.announce_refusal, path_params),
        CandidateCommand("intend-refusal-again", handlers.announce_refusal, path_params),
    )


def _build_scan_upload_field_schema(case: Case, language: Language, *, is_required: bool) -> dict[str, Any]:
    title = get_display_name_for_code("hearing", "signed-paper" if is_required else "files", language)
    return {"scans": upload_field(case, "files", title, is_needed=is_required, is_optional=not is_required)}
