"""Loads the payments of a paid list of benefit recipients, as rows of the spreadsheet for the bank."""

from collections.abc import AsyncIterator, Collection
from uuid import UUID

from asyncpg.pgproto import pgproto
from pydantic_core import from_json

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.recipient_list.bank_table import (
    BankSpreadsheetRow,
    ReasonNotToPay,
    find_reason_not_to_pay,
)
from services.commission.benefits.recipient_list.domain import RecipientListPayment
from services.commission.benefits.recipient_list.refusals import RecipientListNotPaidYet
from services.commission.benefits.recipient_list.shares import CHANGED_SHARES_SQL, load_recipient_list_payment
from services.commission.benefits.recipient_list.takers import has_treasury_taken_lines
from shared.case.case import Case
from shared.contracts.payment_orders import build_recipient_list_order_path
from shared.contracts.people import PeopleGranted, PeopleListed, PeopleProposed, part_of
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork

RECIPIENT_BATCH_EVENTS_SQL = (
    "select subject, type, data from events where subject = any($1::text[])"
    " and type in ('PeopleListed', 'PeopleGranted')"
)
RECIPIENT_BATCHES_PER_QUERY = 5
"""How many batches of listed people are loaded at once. A larger number would block other requests for longer."""
ENCRYPTED_RECIPIENT_FIELDS = ("number", "name", "account", "address")


async def load_payments_of_recipient_list(work: UnitOfWork, case: Case) -> AsyncIterator[list[BankSpreadsheetRow]]:
    """Return an iterator over the payments of a paid list of recipients, in chunks and in list order.

    Raises RecipientListNotPaidYet at once, not during the iteration.
    """
    listed, payment = case.get_latest_event(PeopleProposed), await load_recipient_list_payment(work, case)
    if listed is None or payment.paid_at is None:
        raise RecipientListNotPaidYet
    each = payment.get_benefit(case).sum
    subjects = [part_of(case.application, part) for part in range(1, listed.parts + 1)]
    is_taken = await has_treasury_taken_lines(
        work, build_recipient_list_order_path(case.application), case.registered.procedure
    )
    return (
        await _load_bank_rows_of_recipient_batches(
            work, subjects[start : start + RECIPIENT_BATCHES_PER_QUERY], payment, each, is_taken=is_taken
        )
        for start in range(0, len(subjects), RECIPIENT_BATCHES_PER_QUERY)
    )


async def _load_bank_rows_of_recipient_batches(
    work: UnitOfWork, subjects: list[str], payment: RecipientListPayment, each: str, *, is_taken: bool
) -> list[BankSpreadsheetRow]:
    """Return the rows of the bank's payment spreadsheet for these batches of recipients, read directly from the events' JSON.

    Loading the events through the unit of work would validate every field and cache every key and event, which is too
    slow for 200,000 people.
    """
    rows = await work.store.pool.fetch(RECIPIENT_BATCH_EVENTS_SQL, subjects)
    data = {(row["subject"], row["type"]): from_json(row["data"]) for row in rows}
    paid = {person for subject in subjects for person in data[subject, PeopleGranted.name()]["granted"]}
    # asyncpg's kind of UUID is parsed, hashed and compared in C.
    people = [
        (person, listed)
        for subject in subjects
        for listed in data[subject, PeopleListed.name()]["people"]
        if listed["person"] in paid and (person := pgproto.UUID(listed["person"])) not in payment.withheld
    ]
    if payment.unbanked == "stay-due":
        people = [(person, listed) for person, listed in people if listed.get("account") is not None]
    keys, lines = await work.vault.load_keys(person for person, _ in people), []
    warnings = await _find_reasons_not_to_pay(work, subjects, {listed["person"] for _, listed in people})
    for person, listed in people:
        sealed = [value["sealed"] if (value := listed.get(field)) else None for field in ENCRYPTED_RECIPIENT_FIELDS]
        number, name, account, address = [text or "" for text in keys.decrypt_texts(person, sealed)]
        is_cash = listed.get("account") is None and payment.unbanked == "cash"
        lines.append(BankSpreadsheetRow(number, name, account, is_cash, each, address, warnings.get(listed["person"])))
    return [line.leave_to_treasury() for line in lines] if is_taken else lines


async def _find_reasons_not_to_pay(
    work: UnitOfWork, subjects: list[str], people: Collection[str]
) -> dict[str, ReasonNotToPay | None]:
    """Only people whose share has changed have a stored entitlement. The list's own payment has the ordinal 0."""
    rows = await work.store.pool.fetch(CHANGED_SHARES_SQL, subjects)
    streams = {row["person"]: Entitlement.create_id(UUID(row["key"])) for row in rows if row["person"] in people}
    reasons = {}
    async for chunk in iter_releasing_chunks(work, list(streams.items())):
        await work.prefetch_events((), [stream for _, stream in chunk])
        for person, stream in chunk:
            reasons[person] = await find_reason_not_to_pay(work, await work.load_aggregate(Entitlement, stream), 0)
    return reasons
