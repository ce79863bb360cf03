"""Applies the user's answers to a row."""

from datetime import date
from decimal import Decimal
from hashlib import sha256

from services.intake.cases.takeover.table.matching import Answer, ReadRow

ID_LENGTH = 12
ROW_ID_SEPARATOR = "-"
ANSWERS_ABOUT_PAYMENT: frozenset[Answer | None] = frozenset(("paid", "unpaid"))


def compute_id(*parts: object) -> str:
    """An id rests on content and not on a position, so that an answer still fits after rows were inserted."""
    return sha256(repr(parts).encode()).hexdigest()[:ID_LENGTH]


def override_answer(wider: Answer | None, own: Answer) -> Answer:
    """Whether help was paid and whether payments go on are two matters. A row's answer settles only its own."""
    if wider is None or "no-bearing" in (wider, own):
        return own
    return own if (wider in ANSWERS_ABOUT_PAYMENT) == (own in ANSWERS_ABOUT_PAYMENT) else wider


def contradicts_row(answer: Answer | None, read: ReadRow) -> bool:
    """`paid` and `unpaid` change only one-time help, so they settle nothing for another row that says otherwise."""
    match answer, read.fields:
        case "unpaid", {"kind": "spending"} | {"paid_through": date()}:
            return True
        case "unpaid", {"kind": "contract", "paid": paid}:
            return bool(paid)
        case "paid", {"kind": "benefit", "paid_through": None}:
            return True
        case "paid", {"kind": "contract", "paid": paid, "sum": whole}:
            return paid != whole
    return False


def apply_answers(read: ReadRow, answers: set[Answer | None]) -> None:
    if read.is_partly_paid and answers & {"unpaid", "ended", "paid-only"}:
        read.fields["sum" if "ended" in answers else "paid"] = read.paid
    elif "unpaid" in answers and read.is_one_time:
        read.fields.pop("paid_on", None)
        read.fields |= {"kind": "benefit", "paid_through": None}
        read.paid = None
    if "leave-out" in answers:
        read.effect = "leave-out"
    elif "paid-only" in answers:
        read.effect = "paid-only"
    elif "ended" in answers and not read.has_errors:
        read.effect = _end_payments(read.fields)


def _end_payments(fields: dict[str, object]) -> Answer:
    """Cut the row down to what was paid. If that is nothing, nothing is left to import."""
    match fields:
        case {"kind": "benefit", "paid_through": date() as through}:
            last = fields.get("last_month")
            fields["last_month"] = min(last, through) if isinstance(last, date) else through
        case {"kind": "contract", "paid": paid, "sum": whole} if paid:
            fields["sum"] = min(Decimal(str(paid)), Decimal(str(whole)))
        case {"kind": "benefit" | "contract" | "case"}:
            return "leave-out"
    return "ended"
