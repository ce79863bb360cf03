"""Answers questions about a case that was taken over from an office's tables, and lists a provider's imports."""

from datetime import datetime, time
from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.officials import load_official_name
from shared.case.progress import TAKEN_OVER_GRANT_TYPES
from shared.contracts.case import WithdrawalDeclined
from shared.contracts.intake import AnyRegistered, WithdrawalRequested
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentHeld
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.takeover import ImportChanged, ImportState, OldGrant
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import NOTIFICATION_SERVICE_NAME


class TakeoverResponse(BaseModel):
    """Says that a case began outside Reglament, and what the office's table stated about it."""

    at: AwareDatetime = Field(description="When the case was taken over")
    file: str | None = Field(description="The imported file's name. Null after an erasure")
    row: int
    old_number: str | None
    is_receipt_stated: bool = Field(description="If false, the day of receipt is unknown")
    decided_on: str | None = Field(description="The day of the old decision or contract, if there was one")
    decision_number: str | None
    paid: str | None = Field(description="What had been paid before, in tenge")
    paid_through: str | None = Field(description="The last month of a benefit that had been paid")


class ImportResponse(BaseModel):
    """An import of an office's old work, with its progress."""

    id: UUID
    state: ImportState
    file: str
    confirmed_at: AwareDatetime
    by: str | None = Field(description="The head who confirmed it")
    second_official: str | None = Field(description="Who approved or rejected it")
    rows: int = Field(description="The new rows. Those that were imported earlier do not count")
    done: int
    skipped: int = Field(description="The rows that something had come to contradict since the confirmation")
    officials: int = Field(description="The rows whose person is an official")
    unusual: int = Field(description="The rows with an unusual sum, arrears or a similar case")
    reversals: int = Field(description="The rows that the head has since asked to reverse")
    waiting_reversals: int = Field(description="The further such requests that wait for a second official")
    paid: str = Field(description="What the rows say was paid, in tenge")
    due: str = Field(description="What the rows say is still to be paid, in tenge")


def has_taken_over_grant(case: Case) -> bool:
    """Return whether the case's benefit or contract was granted before the takeover, and so has no document here."""
    takeover = case.registered.takeover
    return takeover is not None and takeover.reached is None


def get_old_grant(case: Case) -> OldGrant | None:
    """Return None for an ordinary or a running case, and after an erasure."""
    record = case.registered.old_record
    return record.grant if record else None


def find_time_of_old_payment(case: Case) -> datetime | None:
    """Return when the case's benefit was last paid before the takeover, or None if it was not."""
    grant = get_old_grant(case)
    return datetime.combine(grant.paid_on, time.min, case.calendar.zone) if grant and grant.paid_months else None


def was_step_passed_before_takeover(case: Case, kind: str) -> bool:
    takeover = case.registered.takeover
    return takeover is not None and any(step.code in takeover.passed for step in case.get_steps_of_kind(kind))


def was_due_before_takeover(case: Case, due: datetime) -> bool:
    takeover = case.registered.takeover
    return takeover is not None and due < takeover.at


def find_first_act_since_takeover(case: Case) -> CaseEvent | None:
    """Return the first event that a person or an agency has caused in a case that was taken over."""
    acts = (event for event in case.events.values() if not _is_part_of_takeover_or_automatic(event))
    return min(acts, key=get_event_time_sort_key, default=None)


def _is_part_of_takeover_or_automatic(event: CaseEvent) -> bool:
    match event.body:
        case AnyRegistered() | PaymentHeld() | WithdrawalDeclined() | WithdrawalRequested(mistake=True):
            return True
        case ApplicantDetailsGiven(corrected_by=None) | ContractBalanceChanged(cause="taken-over"):
            return True
    is_reminder_or_mail = event.source == NOTIFICATION_SERVICE_NAME and event.step is None
    return is_reminder_or_mail or isinstance(event.body, TAKEN_OVER_GRANT_TYPES)


def describe_takeover(case: Case) -> dict[str, object] | None:
    """Return the fields of a `TakeoverResponse` as JSON data, or None for an ordinary case."""
    takeover, record, grant = case.registered.takeover, case.registered.old_record, get_old_grant(case)
    if takeover is None:
        return None
    return {
        "at": case.format_local_time(takeover.at),
        "file": record and record.file,
        "row": takeover.row,
        "old_number": record and record.number,
        "is_receipt_stated": record is None or record.is_receipt_stated,
        "decided_on": None if takeover.reached else case.calendar.to_local_date(takeover.passed_at).isoformat(),
        "decision_number": grant and grant.decision_number,
        "paid": grant and grant.paid,
        "paid_through": grant.paid_months[-1].isoformat() if grant and grant.paid_months else None,
    }


def get_subject_of_imports(provider: str) -> str:
    return f"imports:{provider}"


async def list_imports(work: UnitOfWork, provider: str, *, only_waiting: bool = False) -> list[ImportResponse]:
    """Return the provider's imports, newest first."""
    rows = sorted(await work.load_events(get_subject_of_imports(provider)), key=lambda row: row.version)
    latest = {event.id: event for event in (work.parse_event(ImportChanged, row) for row in rows)}
    if only_waiting:
        latest = {key: one for key, one in latest.items() if one.state == "awaiting-approval" or one.waiting_reversals}
    editions = await load_regulation_edition_contents(work.store) if latest else []
    zone = next((ZoneInfo(one.act.zone) for one in editions if one.procedure.provider.code == provider), None)
    return [await _describe_import(work, event, zone) for event in reversed(latest.values())]


async def _describe_import(work: UnitOfWork, event: ImportChanged, zone: ZoneInfo | None) -> ImportResponse:
    officials = {
        "by": await load_official_name(work, event.by),
        "second_official": await load_official_name(work, event.second_official),
    }
    return ImportResponse.model_validate(
        dict(event) | officials | {"confirmed_at": event.confirmed_at.astimezone(zone)}
    )
