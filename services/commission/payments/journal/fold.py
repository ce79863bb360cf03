"""Computes all entries of one subject from its events. It has no side effects."""

from collections.abc import Collection, Iterator
from decimal import Decimal
from typing import Any, NamedTuple
from uuid import UUID, uuid5

from pydantic import TypeAdapter
from pydantic_core import from_json

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.chain import BenefitChain, ChainLink
from services.commission.benefits.entitlement.spending import CountedSpending
from services.commission.payments.journal import lists
from services.commission.payments.journal.benefits import post_entitlement
from services.commission.payments.journal.carried import iter_carried_sums
from services.commission.payments.journal.contracts import post_contract
from services.commission.payments.journal.domain import KeptTotals
from services.commission.payments.journal.entries import ZERO, Entry
from services.commission.payments.journal.findings import iter_findings
from services.commission.payments.journal.posting import Fund, Ledger, build_entry, get_fund_of_budget
from services.commission.payments.journal.projections import JOURNAL_NAME
from services.commission.payments.journal.proposals import is_granted_above_proposal
from services.commission.payments.journal.sources import Sources
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.case.case import Case
from shared.kernel.projections.fold import JsonRows, compute_read_model_rows_from_events
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.kernel.subscriptions.subscription import EventDependencyMissing

ENTRY_ADAPTER = TypeAdapter(Entry)


class Folded(NamedTuple):
    """The new rows of `subjects`: entries, findings (with the key `finding`) and carried sums (with `payment_year`).

    Held subjects keep their old rows. So do the events that a row lists under `kept`.
    """

    subjects: list[str]
    json_rows: JsonRows
    holds: list[EventHoldBackRequest]

    @property
    def json(self) -> str:
        return f"[{','.join(self.json_rows)}]"

    def iter_entries(self) -> Iterator[tuple[str, Entry]]:
        for row in map(from_json, self.json_rows):
            if "kind" in row:
                yield row.pop("subject"), ENTRY_ADAPTER.validate_python(row)


async def fold_subjects(sources: Sources, subjects: Collection[str]) -> Folded:
    folded = Folded([], [], [])
    for subject in sorted(subjects):
        await give_way(len(subjects))
        rows = sources.list_rows(subject) or [
            row for application in sources.applications[subject][1:] for row in sources.case_rows[application]
        ]
        json_rows, hold = (
            compute_read_model_rows_from_events(JOURNAL_NAME, _fold, subject, rows, sources) if rows else ([], None)
        )
        if hold:
            folded.holds.append(hold)
        else:
            folded.subjects.append(subject)
            folded.json_rows.extend(json_rows)
    return folded


def _fold(subject: str, _: list[EventRow], sources: Sources) -> list[dict[str, Any]]:
    """Raises EventDependencyMissing for an erased payee, until their totals are kept."""
    findings: list[dict[str, Any]] = []
    match subject.partition(":")[0]:
        case "budget":
            entries = list(_post_budget(sources, subject))
        case "kept-totals":
            entries = list(_post_kept_totals(sources, subject))
        case "spent":
            entries = list(_post_spending(sources, subject))
        case "granted":
            entries = lists.post_batch(sources, subject, sources.list_cases(subject)[0])
        case "paid-list":
            entries = lists.post_list_payment(sources, subject, sources.list_cases(subject)[0])
        case _ if f"journal-kept:{subject}" in sources.rows:
            entries = []
        case _ if subject in sources.applications[subject]:
            entries, findings = _post_chain(sources, subject)
        case _:
            entries = _post_listed_person(sources, subject)
    return [{"subject": subject, **row} for row in (*(entry._asdict() for entry in entries), *findings)]


def _post_budget(sources: Sources, subject: str) -> Iterator[Entry]:
    steps, fund, before = sources.parse(YearlyBudget, subject), get_fund_of_budget(subject), ZERO
    provider = steps[0].event.provider
    for step in steps:
        day, amount = step.event.at.astimezone(sources.zones.get(provider, DEFAULT_TIME_ZONE)).date(), step.event.amount
        yield build_entry(step, "budget", fund, Decimal(amount) - before, provider=provider, day=day)
        before = Decimal(amount)


def _post_spending(sources: Sources, subject: str) -> Iterator[Entry]:
    """A reversal keeps the day of the spending, so that its month adds up again."""
    steps = sources.parse(CountedSpending, subject)
    spent, fund = steps[0].event.spent, Fund(steps[0].event.spent.on.year, steps[0].event.is_budgeted)
    fields = spent.model_dump(include={"provider", "procedure", "edition", "benefit", "reference"})
    for step, sign in zip(steps, (1, -1), strict=False):
        for kind in ("committed", "sent"):
            yield build_entry(step, kind, fund, sign * Decimal(spent.sum), day=spent.on, **fields)


def _post_kept_totals(sources: Sources, subject: str) -> Iterator[Entry]:
    [(row, kept)] = sources.parse(KeptTotals, subject)
    for place, total in enumerate(kept.totals):
        fields = total._asdict()
        yield Entry(uuid5(row.id, str(place)), row.id, row.position, kept.provider, day=fields.pop("month"), **fields)


def _post_listed_person(sources: Sources, subject: str) -> list[Entry]:
    if entitlement := sources.rows.get(f"entitlement:{subject}"):
        person = UUID(from_json(entitlement[0].data)["share"]["of"]["person"])
        if not sources.context.keys.has_key(person):
            raise EventDependencyMissing(str(person))
    else:
        person = UUID(from_json(sources.rows[f"payment-outcomes:{subject}"][0].data)["person"])
    [case] = sources.list_cases(subject)
    return lists.post_listed_person(sources, subject, case, person)


def _post_chain(sources: Sources, subject: str) -> tuple[list[Entry], list[dict[str, Any]]]:
    cases, entries, links, contracts, earlier = sources.list_cases(subject), [], [], [], None
    if erased := next((case for case in cases if case.is_erased and case.data_owner.is_private), None):
        raise EventDependencyMissing(str(erased.person))
    kept = []
    for case in cases:
        ledger = Ledger(sources, subject, case, case.application, case.person)
        entitlement = post_entitlement(ledger, earlier)
        if entitlement and not entitlement.annulled:
            earlier = entitlement
        if not entitlement and (balance := post_contract(ledger)):
            contracts.append(balance)
        links.append(ChainLink(case, entitlement))
        entries += ledger.entries
        kept += ledger.kept
    kinds = iter_findings(BenefitChain(cases[-1], links), contracts)
    notes = [{"finding": kind, **_describe_case(cases[-1])} for kind in kinds]
    if any(is_granted_above_proposal(sources, case) for case in cases):
        notes.append({"finding": "granted-above-proposal", **_describe_case(cases[-1])})
    if earlier and (years := [entry.year for entry in entries if entry.kind == "committed"]):
        notes += [{**one._asdict(), **_describe_case(cases[-1])} for one in iter_carried_sums(earlier, years[0])]
    if kept:
        notes.append({"kept": kept})
    return entries, notes


def _describe_case(case: Case) -> dict[str, Any]:
    registered = case.registered
    return {
        "provider": registered.provider,
        "application": case.application,
        "number": registered.number,
        "payee": case.person,
    }
