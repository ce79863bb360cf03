"""Turns the successive balances of a benefit or a contract into entries, each in the budget year that pays for it."""

import heapq
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID, uuid5

from pydantic_core import from_json

from services.commission.payments.journal.entries import ZERO, Entry, EntryKind
from services.commission.payments.journal.sources import Sources, Step
from shared.case.case import Case
from shared.case.successors import get_original_application_id
from shared.identity.roles import Role


class Fund(NamedTuple):
    """A year's budget, or the year's money that no budget counts."""

    year: int
    is_budgeted: bool = True


Sums = Mapping[Fund, Decimal]
Position = Mapping[EntryKind, Sums]
"""All that was posted so far. Its `sent` leaves out what was returned, and it has no `returned`."""


class Balance(NamedTuple):
    """What an aggregate says of its money. `sent` leaves out what was returned, and includes what was withheld."""

    due: Decimal
    sent: Decimal
    paid: Decimal
    owed: Decimal
    repaid: Decimal
    written_off: Decimal = ZERO


def get_fund_of_budget(stream: str) -> Fund:
    return Fund(int(stream.rpartition(":")[2]))


def add_sums(left: Sums, right: Sums, sign: int = 1) -> Sums:
    return {fund: left.get(fund, ZERO) + sign * right.get(fund, ZERO) for fund in {*left, *right}}


def split_balance(balance: Balance, reserved: Sums, spread: Callable[[Decimal], Sums]) -> Position:
    """Split a balance over its funds. `spread` fills them in order, and `reserved` is what they hold for it.

    Payments use the first funds. What is due or claimed back belongs to the last.
    """
    whole = balance.due + balance.sent

    def take_last(amount: Decimal) -> Sums:
        return add_sums(spread(whole), spread(whole - amount), -1)

    repaid = take_last(balance.repaid)
    committed = add_sums(reserved, repaid)
    return {
        "committed": committed,
        "sent": add_sums(committed, take_last(balance.due), -1),
        "paid": add_sums(spread(balance.paid), spread(ZERO), -1),
        "claimed": take_last(balance.owed + balance.repaid + balance.written_off),
        "written-off": add_sums(take_last(balance.repaid + balance.written_off), repaid, -1)
        if balance.written_off
        else {},
        "repaid": repaid,
    }


def merge_steps(*streams: Iterable[Step]) -> Iterator[Step]:
    """Merge streams in the order in which their events were made. Within a commit, positions follow the streams' names."""
    return heapq.merge(*streams, key=lambda step: step.row.at)


@dataclass
class Ledger:
    """Collects the entries of one payee in one case, or of a whole list. The `kept` events are not posted again."""

    sources: Sources
    subject: str
    case: Case
    key: UUID | None = None
    payee: UUID | None = None
    position: Position = field(default_factory=dict)
    entries: list[Entry] = field(default_factory=list)
    kept: list[UUID] = field(default_factory=list)

    def post(self, step: Step, position: Position, *, is_return: bool = False, **details: Any) -> None:
        """Add an entry for each sum that differs from the last position. `details` go to `build_entry`."""
        before, self.position = self.position, position
        changes: list[tuple[EntryKind, Fund, Decimal]] = [
            ("returned", fund, -change) if is_return and kind == "sent" else (kind, fund, change)
            for kind in sorted({*before, *position})
            for fund, change in sorted(add_sums(position.get(kind, {}), before.get(kind, {}), -1).items())
            if change
        ]
        if changes:
            fields = self._describe_case(step) | describe_event(step.event) | details
            self.entries += [build_entry(step, kind, fund, change, **fields) for kind, fund, change in changes]

    def _describe_case(self, step: Step) -> dict[str, Any]:
        case = self.case
        return {
            "day": self.sources.find_day(self.subject, step.row, case),
            "provider": case.registered.provider,
            "procedure": case.registered.procedure,
            "edition": case.digest,
            "chain": get_original_application_id(case),
            "application": case.application,
            "key": self.key,
            "payee": self.payee,
        }


def describe_event(event: Any) -> dict[str, Any]:
    fields = vars(event) | (vars(report) if (report := vars(event).get("report")) else {})
    reference, reason, stop = map(fields.get, ("reference", "reason", "stop"))
    return {
        "reference": reference and reference.text,
        "reason": reason and reason.text,
        "ground": stop and stop.ground,
        "line": fields.get("line"),
    }


def build_entry(step: Step, kind: EntryKind, fund: Fund, amount: Decimal, id_suffix: str = "", **fields: Any) -> Entry:
    """The entry's id follows from its event, so it is the same after a rebuild."""
    row, meta = step.row, from_json(step.row.meta)
    author = vars(step.event).get("by") or (UUID(meta["account"]) if meta.get("account") else None)
    return Entry(
        id=uuid5(row.id, f"{kind}:{fund.year}:{fund.is_budgeted}{id_suffix}"),
        source=row.id,
        position=row.position,
        year=fund.year,
        is_budgeted=fund.is_budgeted,
        kind=kind,
        sum=amount,
        author=author,
        is_by_treasury=meta.get("role") == Role.PAYER and str(author) == meta.get("account"),
        **fields,
    )
