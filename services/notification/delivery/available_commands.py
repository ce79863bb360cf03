"""Offers an official the commands that record and correct the hand-over of a case's notices."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import get_args

from services.notification.delivery.handlers import keep_early_decision, record_hand_over
from services.notification.tracking.notices import does_notice_matter, list_notices
from shared.case.case import Case
from shared.case.delivery.record import find_hand_over
from shared.case.early_decisions import find_early_decisions, iter_lost_rights
from shared.contracts.delivery import HandOverWay
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand


def list_hand_over_commands(case: Case, now: datetime, language: Language) -> Iterator[CandidateCommand]:
    notices = [] if case.registered.channel == "portal" else list_notices(case)
    relied_on = {lost.notice for lost in iter_lost_rights(case)} if notices else set()
    early = find_early_decisions(case) if relied_on else {}
    for notice in notices:
        path = {"application": case.application, "notice": notice.id}
        if notice.id in early and early[notice.id].kept is None:
            yield CandidateCommand(
                "keep-early-decision", keep_early_decision, path, item=str(notice.id), version=len(case.events)
            )
        delivery, record = notice.delivery, find_hand_over(case, notice.id)
        is_wanted = notice.id in (relied_on if delivery else early) or does_notice_matter(case, notice)
        if not is_wanted or (delivery and delivery.way in ("cabinet", "reply")):
            continue
        if record:
            offer = CandidateCommand("correct-hand-over", record_hand_over, path)
        elif delivery:
            offer = CandidateCommand("correct-delivery", record_hand_over, path)
        else:
            offer = CandidateCommand("record-hand-over", record_hand_over, path)
        ways = (way for way in get_args(HandOverWay) if delivery or way != "retracted")
        yield replace(
            offer,
            preset_fields={"is_correction": delivery is not None},
            required_fields=("on", "note") if delivery else ("on",),
            version=len(case.events) if delivery else None,
            item=str(notice.id),
            choices={"way": {way: get_display_name_for_code("notice-ways", way, language) for way in ways}},
            present_values={
                "on": case.calendar.to_local_date(record.at if record else now).isoformat(),
                **({"way": record.way} if record else {}),
            },
            example={"way": "in-person", "on": None, "note": "Example", "is_correction": True},
            summary_values={"notice": get_display_name_for_code("notices", notice.kind, language)},
        )
