"""E-mails that tell officials about new tasks in their work queues, with links to the tasks."""

from collections.abc import AsyncIterator
from datetime import datetime, timedelta
from email.message import EmailMessage
from functools import partial
from uuid import UUID, uuid5

from services.notification.deputies.projections import (
    fetch_absent_officials_covered_by_deputy,
    fetch_officials_newly_covered_by_deputy,
)
from services.notification.mail import contact
from services.notification.mail.pending import PendingMail
from services.notification.mail.smtp import compose_email
from services.notification.new_work.projections import (
    NewTasksEmailRecipient,
    fetch_deadlines_of_new_reviews,
    fetch_officials_with_new_tasks,
)
from services.notification.new_work.rules import load_new_tasks_email_settings
from services.notification.queues.access import (
    build_deputy_task_filter,
    build_work_queue_filter,
)
from services.notification.queues.projections import fetch_new_tasks
from services.notification.queues.schemas import WorkQueueTaskResponse, build_task_responses
from services.notification.queues.sweep import have_other_services_events_arrived
from services.notification.queues.tasks import ALWAYS_OPEN
from services.notification.settings import MailSettings
from shared.address import get_public_base_url
from shared.calendar.reason import format_day
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.case.people.parties import load_ids_that_make_official_a_party
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.texts.languages import Language

LETTER_ID_NAMESPACE = UUID("6c9f2d1e-9a56-5b1f-8f0e-3d7c5a1b2e44")
EVENT_PROPAGATION_DELAY = timedelta(minutes=1)
"""The time after which events recorded by other services are expected to be in the work queues."""


async def iter_pending_mail(node: ServiceNode, now: datetime) -> AsyncIterator[PendingMail]:
    """Yield one e-mail for each official who has new tasks since their last e-mail, at most once a day.

    Yield nothing while events from other services are delayed.
    """
    if not load_new_tasks_email_settings().is_mailing_time(now):
        return
    last, legal_now, is_caught_up = (
        "",
        await node.clock.now(),
        await have_other_services_events_arrived(node, EVENT_PROPAGATION_DELAY),
    )
    while is_caught_up and (
        recipients := await fetch_officials_with_new_tasks(node.store, last, now, EVENT_PROPAGATION_DELAY, legal_now)
    ):
        for recipient in recipients:
            letter = uuid5(LETTER_ID_NAMESPACE, f"{recipient.account}/{recipient.last_mailed_at}")
            compose_mail = partial(
                compose_new_tasks_email, recipient=recipient, letter_id=letter, until=now - EVENT_PROPAGATION_DELAY
            )
            yield PendingMail(letter, str(recipient.account), compose_mail, recipient.account)
        last = str(recipients[-1].account)


async def compose_new_tasks_email(
    work: UnitOfWork, settings: MailSettings, recipient: NewTasksEmailRecipient, letter_id: UUID, until: datetime
) -> EmailMessage | None:
    """Compose the e-mail that tells an official about new tasks, or return None if the official has no address.

    Raise EventDependencyMissing if all new tasks are already done, because there is then nothing to send.
    """
    account_contact = await contact.load_account_contact(work, recipient.account)
    if account_contact is None or not account_contact.email.text:
        return None
    rows = await _fetch_new_tasks(work, recipient, until)
    reviews = await fetch_deadlines_of_new_reviews(work.store, recipient.grants, recipient.since, until)
    if not (rows or reviews):
        raise EventDependencyMissing(str(recipient.account))
    tasks = await build_task_responses(work, rows[: load_new_tasks_email_settings().named], account_contact.language)
    title = load_new_tasks_email_settings().title.render(account_contact.language, {"count": len(rows) + len(reviews)})
    return compose_email(
        settings,
        letter_id,
        account_contact.email.text,
        title,
        _build_email_body(tasks, len(rows), reviews, account_contact.language),
        account_contact.language,
    )


async def _fetch_new_tasks(work: UnitOfWork, recipient: NewTasksEmailRecipient, until: datetime) -> list[EventRow]:
    """Return the official's new tasks, most urgent first.

    For a deputy, all tasks of a newly absent colleague are new.
    """
    party_keys = await load_ids_that_make_official_a_party(work, recipient.account)
    scope = build_work_queue_filter(
        recipient.account,
        recipient.grants,
        await fetch_absent_officials_covered_by_deputy(work.store, recipient.account, work.now),
        party_keys,
    )
    inherited_scope = build_deputy_task_filter(
        recipient.grants,
        await fetch_officials_newly_covered_by_deputy(work.store, recipient.account, work.now, recipient.since, until),
        party_keys,
    )
    lead = work.now - (until + EVENT_PROPAGATION_DELAY)
    rows = await fetch_new_tasks(work.store, scope, recipient.since, until, lead)
    rows += await fetch_new_tasks(work.store, inherited_scope, ALWAYS_OPEN, until, lead)
    by_sort_key = {(row["first"], row["subject"], row["step"], row["part"]): row for row in rows}
    return [by_sort_key[key] for key in sorted(by_sort_key)]


def _build_email_body(
    tasks: list[WorkQueueTaskResponse], count: int, reviews: list[datetime], language: Language
) -> str:
    base_url = get_public_base_url()
    parts = [
        _format_task(task, language) + (f"\n{base_url}/cases/{task.application}" if base_url else "") for task in tasks
    ]
    parts += (
        [load_new_tasks_email_settings().others.render(language, {"count": count - len(tasks)})]
        if count > len(tasks)
        else []
    )
    if reviews:
        earliest = _format_deadline(min(reviews).astimezone(DEFAULT_TIME_ZONE), language)
        line = load_new_tasks_email_settings().reviews.render(language, {"count": len(reviews), "due": earliest})
        parts.append(f"{line}\n{base_url}/benefit-reviews" if base_url else line)
    parts += [load_new_tasks_email_settings().all_work.render(language, {"at": f"{base_url}/"})] if base_url else []
    return "\n\n".join(parts) + "\n"


def _format_deadline(due: datetime, language: Language) -> str:
    return f"{format_day(due.date(), language)}, {due:%H:%M}"


def _format_task(task: WorkQueueTaskResponse, language: Language) -> str:
    texts, schedule = load_new_tasks_email_settings(), task.refusal_schedule or task.revocation_schedule
    parts = [texts.line.render(language, {"title": task.title, "number": task.number})]
    if task.due and not task.held:
        parts.append(texts.due.render(language, {"due": _format_deadline(task.due, language)}))
    notes = (
        (texts.overdue, task.overdue),
        (texts.objected, schedule and schedule.objections),
        (texts.waived, schedule and schedule.waived),
    )
    return " ".join([*parts, *(text.render(language, {}) for text, applies in notes if applies)])
