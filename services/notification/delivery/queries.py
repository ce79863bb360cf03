"""Describes the delivery of each notice of a case, and the notices to hand over."""

from datetime import datetime
from typing import Any

from services.notification.cabinet.turns import list_applicant_turns
from services.notification.delivery.channels import find_channel_outcomes
from services.notification.delivery.papers import find_paper_url
from services.notification.delivery.projections import fetch_undelivered_notices
from services.notification.delivery.schemas import DeliveryState, NoticeDeliveryResponse, NoticeToHandOver
from services.notification.sms.texts import compose_sms_text
from services.notification.tracking.notices import Notice, does_notice_matter, list_notices
from shared.calendar.deadline import compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.early_decisions import find_early_decisions
from shared.case.loading import load_regulation_editions
from shared.case.people.officials import load_official_name
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


async def describe_deliveries(
    node: ServiceNode, work: UnitOfWork, case: Case, language: Language
) -> list[NoticeDeliveryResponse]:
    notices = list_notices(case)
    is_task = {} if all(one.delivery for one in notices) else await fetch_undelivered_notices(node, case.subject)
    turns = {turn.notice: turn for turn in list_applicant_turns(case)} if notices else {}
    early = find_early_decisions(case)
    responses = []
    for notice in notices:
        delivery, state = notice.delivery, _get_state(notice, is_task.get(notice.id))
        record = delivery.record if delivery else None
        turn = turns.get(notice.id) if delivery else None
        kept = early[notice.id].kept if notice.id in early else None
        responses.append(
            NoticeDeliveryResponse(
                id=notice.id,
                kind=notice.kind,
                title=get_display_name_for_code("notices", notice.kind, language),
                sent_at=case.format_local_time(notice.trigger.at),
                outcomes=find_channel_outcomes(case, notice.id),
                paper=find_paper_url(case, notice)
                if (record or not delivery) and does_notice_matter(case, notice)
                else None,
                state=state,
                way=delivery.way if delivery else None,
                delivered_at=case.format_local_time(delivery.at) if delivery else None,
                due=case.format_local_time(turn.due) if turn and turn.due else None,
                recorded_by=await load_official_name(work, record.author) if record else None,
                note=delivery.note if delivery else None,
                is_decided_early=notice.id in early,
                kept_because=kept.reason.text if kept else None,
                sms_text=await compose_sms_text(work, case, notice.message) if node.is_demonstration else None,
            )
        )
    return responses


def _get_state(notice: Notice, is_task: bool | None) -> DeliveryState:
    if notice.delivery:
        return "excused" if notice.delivery.way in ("refused", "not-found") else "delivered"
    return "not-recorded" if is_task is None else "to-hand-over" if is_task else "sending"


async def describe_task(node: ServiceNode, item: dict[str, Any], now: datetime, language: Language) -> NoticeToHandOver:
    """Complete a row of the read model with what depends on the reader and the day."""
    task = NoticeToHandOver(title=get_display_name_for_code("notices", item["kind"], language), **item)
    if task.due and item["term"]:
        [published] = (await load_regulation_editions(node.store, {item["edition"]})).values()
        calendar = published.edition.provider_calendar
        start = now if calendar.to_local_date(now) > task.sent_at.date() else task.sent_at
        counted = compute_applicant_deadline(start, Term.model_validate(item["term"]), calendar).at
        task.due = max(task.due, counted.astimezone(calendar.zone))
    return task
