"""What must hold whenever all events have been delivered."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from itertools import combinations
from operator import le, lt

from services.commission.benefits.entitlement.grant_coverage import load_coverage
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.intake.agencies.feed.projections import FEED_NAME
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.case.disputes.complaints import (
    CaseComplaint,
    find_contested_decision_to_stop_benefit,
    is_benefit_resumption_awaited,
    list_complaints,
)
from shared.case.events import CaseEvent
from shared.case.money.payment_status import get_granted_benefit
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined, GrantStopped
from shared.contracts.money import GrantResumed, PaymentReturnCancelled
from shared.contracts.topics import SERVICES
from tests.simulation.office import COMMISSION, EXPERTS, INTAKE, Json
from tests.simulation.player import Player, SentCommand
from tests.simulation.violations import require
from tests.simulation.world import PAYMENTS, KnownCase, World

QUEUES = (
    ("official", "work"),
    ("official", "queues/secretary"),
    *((member, "queues/member") for member in ("chair", "deputy", "member")),
    *((chair, "queues/chair") for chair in ("chair", "deputy")),
    *((worker, "work") for worker in ("colleague", "substitute", "institute", *EXPERTS)),
)
REPORTING_COMMANDS = ("stop-payments", "stop-right", "tell-circumstance", "send-registry")


@dataclass
class AuditedCase:
    """`state` is what the cabinet shows. `benefit` and `contract` are the officials' views of its money, if it has any."""

    known: KnownCase
    case: Case
    state: Json
    benefit: Json | None
    contract: Json | None

    @property
    def owed(self) -> Decimal:
        return Decimal((self.benefit or self.contract or {}).get("owed", 0))

    @property
    def is_stopped(self) -> bool:
        return bool((self.benefit and self.benefit["stopped"]) or (self.contract and self.contract["is_revoked"]))


Chain = list[AuditedCase]


@dataclass
class FamilyBenefit:
    """`paid_for` pairs a person's mark with a month. `events` are those of the benefit's whole chain."""

    name: str
    paid_for: set[tuple[str | None, date]]
    stopped_since: date | None
    events: list[CaseEvent]

    @property
    def decided_at(self) -> datetime:
        """The time of the chain's first decision. An imported benefit has none, and counts from its first event."""
        decisions = [e for e in self.events if isinstance(e.body, ApplicationDecided | ApplicationDetermined)]
        return min(event.at for event in decisions or self.events)

    def became_debt_after(self, month: date, time: datetime) -> bool:
        """Another grant may take a stopped month while its payment counts as returned. Undoing the return makes it a debt."""
        if self.stopped_since is None or month < self.stopped_since:
            return False
        return any(
            isinstance(event.body, PaymentReturnCancelled) and month in event.body.months and event.at >= time
            for event in self.events
        )


async def audit(player: Player) -> list[Chain]:
    """Deliver all events and check the invariants. Return the chains as they were read."""
    await player.settle()
    world = player.world
    await _check_no_dead_letters(world)
    chains = [[await _load(world, known) for known in chain] for chain in world.chains.values()]
    cases = [audited for chain in chains for audited in chain]
    await _check_register(world, chains)
    await _check_work_is_queued(world, cases)
    await _check_due_benefits_are_listed(world, cases)
    await _check_nobody_is_in_two_families(world, chains)
    for audited in cases:
        await _check_sitting_agrees(world, audited)
        _check_cabinet_agrees(audited)
    for chain in chains:
        _check_chain_stops_as_a_whole(chain)
        _check_no_quashed_ground_applies(player, chain)
        _check_bank_agrees(player, chain)
    return chains


async def _load(world: World, known: KnownCase) -> AuditedCase:
    case = await world.load(known)
    has_benefit = known.is_granted and known.kind != "list" and not is_annulled(case)
    benefit = await world.office.find("official", f"{COMMISSION}/entitlements/{known.id}") if has_benefit else None
    is_signed = case.progress.ended and case.progress.ended.outcome == "contract"
    contract = await world.office.find("official", f"{COMMISSION}/contracts/{known.id}/money") if is_signed else None
    return AuditedCase(known, case, await world.fetch_state(known), benefit, contract)


async def _check_no_dead_letters(world: World) -> None:
    for service in SERVICES:
        for held in await world.office.system.nodes[service].store.pool.fetch("select * from held"):
            may_wait = held["reader"] == FEED_NAME and not held["error"]  # It keeps a case's events in causal order.
            require(may_wait, "dead-letter", f"{held['reader']} holds an event: {held['error'] or held['awaits']}")


async def _check_register(world: World, chains: list[Chain]) -> None:
    rows = (await world.office.find("official", f"{INTAKE}/register"))["items"]
    counts = Counter(world.find_case(row["id"]).chain for row in rows)
    for first, *_ in chains:
        count, expected = counts[first.known.chain], 0 if is_annulled(first.case) else 1
        require(count == expected, "register", f"the application {first.known.chain} has {count} rows")


async def _check_work_is_queued(world: World, cases: list[AuditedCase]) -> None:
    missing = {audited.known.id: audited.known.name for audited in cases if _awaits_an_official(audited.case)}
    for worker, queue in QUEUES:
        if not missing:
            return
        for task in (await world.office.find(worker, f"/api/notification/v1/{queue}"))["items"]:
            missing.pop(task["application"], None)
    require(not missing, "nobodys-work", f"no queue has {', '.join(missing.values())}")


def _awaits_an_official(case: Case) -> bool:
    if any(complaint.is_open or is_benefit_resumption_awaited(case, complaint) for complaint in list_complaints(case)):
        return True
    return any(list(opened.missing_parts) != ["applicant"] for opened in case.progress.open_steps)


async def _check_due_benefits_are_listed(world: World, cases: list[AuditedCase]) -> None:
    due = [a.known for a in cases if a.benefit and a.benefit["months"] and a.case.progress.ended]
    listed = set()
    for part in ("due", "goods") if due else ():
        listed |= {
            row["id"] for row in (await world.office.find("official", f"{PAYMENTS}/entitlements", part=part))["items"]
        }
    for known in due:
        require(known.id in listed, "nobodys-payment", f"{known.name} is due, but not on the payments page")


async def _check_nobody_is_in_two_families(world: World, chains: list[Chain]) -> None:
    benefits = [
        await _load_family_benefit(world, chain, audited)
        for chain in chains
        for audited in chain
        if audited.benefit and audited.case.procedure.form.household_rows
    ]
    for one, other in combinations(benefits, 2):
        for _, month in one.paid_for & other.paid_for:
            is_debt = one.became_debt_after(month, other.decided_at) or other.became_debt_after(month, one.decided_at)
            require(is_debt, "paid-for-twice", f"{one.name} and {other.name} pay for one person in {month:%Y-%m}")


async def _load_family_benefit(world: World, chain: Chain, audited: AuditedCase) -> FamilyBenefit:
    work = await world.office.system.nodes["commission"].begin_unit_of_work()
    case, entitlement = await load_entitlement_with_case(work, audited.case.application)
    held = (await load_coverage(work, case, entitlement)).held
    paid_for = {(slot.subject, slot.period) for slot in held if isinstance(slot.period, date)}
    events = [event for link in chain for event in link.case.events.values()]
    return FamilyBenefit(audited.known.name, paid_for, entitlement.benefit_stopped_since, events)


async def _check_sitting_agrees(world: World, audited: AuditedCase) -> None:
    known = audited.known
    if known.sitting and any(opened.step.kind == "decide" for opened in audited.case.progress.open_steps):
        items = (await world.office.find("official", f"{COMMISSION}/sittings/{known.sitting}"))["items"]
        is_decided = any(item["application"] == known.id and item["state"] in ("granted", "refused") for item in items)
        require(not is_decided, "sitting-disagrees", f"only the sitting has decided {known.name}")


def _check_cabinet_agrees(audited: AuditedCase) -> None:
    name, given, benefit = audited.known.name, audited.state["given"], audited.benefit
    open_steps = sorted(opened.step.code for opened in audited.case.progress.open_steps)
    shown = sorted(step["step"] for step in audited.state["open"])
    require(shown == open_steps, "cabinet-disagrees", f"{name} shows the steps {shown} instead of {open_steps}")
    if given and benefit:
        seen = (given["owed"], given["returned"], bool(given["stopped"]))
        true = (benefit["owed"], benefit["returned"], bool(benefit["stopped"]))
        require(seen == true, "cabinet-disagrees", f"{name} shows owed, repaid and stopped as {seen} instead of {true}")


def _check_chain_stops_as_a_whole(chain: Chain) -> None:
    states = {a.known.name: a.is_stopped for a in chain if a.contract or (a.benefit and get_granted_benefit(a.case))}
    require(len(set(states.values())) < 2, "chain-half-stopped", f"whether each is stopped: {states}")


def _check_no_quashed_ground_applies(player: Player, chain: Chain) -> None:
    """After a won complaint, only a report that it could not contest stops the benefit on that ground again.

    That is a later report, or one that had not touched the chain. A revocation is a decision of its own.
    """
    events = sorted((e for audited in chain for e in audited.case.events.values()), key=lambda e: (e.at, e.version))
    stops = [e for e in events if isinstance(e.body, GrantStopped) and not e.body.standing.is_revoked]
    busy_times = {event.at for event in events}
    for audited in chain:
        for complaint, quashed in _iter_quashed_stops(audited.case):
            ruled_at = complaint.ended_at
            for again in stops:
                is_alike = (again.body.ground, again.body.since) == (quashed.ground, quashed.since)
                if is_alike and again.at > ruled_at and not _awaited_resumption(audited.case, complaint, again.at):
                    reports = [s for s in player.sent if _reports(player.world, s, quashed.ground, audited)]
                    reports = [s for s in reports if s.at <= again.at]
                    is_new = any(s.at > ruled_at or s.at not in busy_times for s in reports)
                    is_new |= _stops_earlier_sum_for_later_report(audited.case, again, reports)
                    message = f"{audited.known.chain} is stopped again for {quashed.ground}"
                    require(is_new, "quashed-stop-is-back", message)


def _stops_earlier_sum_for_later_report(contested: Case, again: CaseEvent, reports: list[SentCommand]) -> bool:
    """A predecessor's one-time sum stops from its own month for any later report, so it can look like the quashed stop."""
    alongside = [e.body for e in contested.events.values() if e.at == again.at and isinstance(e.body, GrantStopped)]
    months = {sent.body.get("since", "")[:7] for sent in reports}
    return any(stop.since > again.body.since and f"{stop.since:%Y-%m}" in months for stop in alongside)


def _iter_quashed_stops(case: Case) -> Iterator[tuple[CaseComplaint, GrantStopped]]:
    """Leave out a stop that was taken back before the ruling."""
    resumptions = [event.at for event in case.events.values() if isinstance(event.body, GrantResumed)]
    for complaint in list_complaints(case):
        stop = find_contested_decision_to_stop_benefit(case, complaint) if complaint.outcome == "cancelled" else None
        if stop and not any(stop.happened_at < at < complaint.ended_at for at in resumptions):
            yield complaint, stop


def _awaited_resumption(case: Case, complaint: CaseComplaint, at: datetime) -> bool:
    """Return whether undoing the quashed stop was an official's open task when that time's command began or ended."""
    before, after = ([e for e in case.events.values() if is_seen(e.at, at)] for is_seen in (lt, le))
    return any(is_benefit_resumption_awaited(case.copy_with_events(events), complaint) for events in (before, after))


def _reports(world: World, sent: SentCommand, ground: str, about: AuditedCase) -> bool:
    if sent.body.get("ground") != ground or sent.move.do not in REPORTING_COMMANDS:
        return False
    if number := sent.body.get("number"):
        return number == about.case.registered.applicant.number.text
    named = world.cases.get(sent.move.at.partition(" ")[2].partition(" ")[0])
    return named is None or named.kind == "list" or named.applicant == about.known.applicant


def _check_bank_agrees(player: Player, chain: Chain) -> None:
    """By the bank's record, a chain has received at most its grant, apart from its debt and withheld orders."""
    name = chain[0].known.chain
    received = player.bank.received[name]
    require(received >= 0, "more-returned-than-sent", f"{name} has received {received}")
    if (granted := find_granted_sum(chain)) is not None:
        orders = [order for audited in chain if audited.contract for order in audited.contract["orders"]]
        owed = sum(audited.owed for audited in chain) + sum(Decimal(o["sum"]) for o in orders if o["is_withheld"])
        require(received - owed <= granted, "overpaid", f"{name} got {received} of {granted}, and owes only {owed}")


def find_granted_sum(chain: Chain) -> Decimal | None:
    """Return the sum of the chain's latest benefit or signed contract. A list's depends on other lists, so it is None."""
    if chain[0].known.kind == "list":
        return None
    for audited in reversed(chain):
        if benefit := get_granted_benefit(audited.case):
            return Decimal(benefit.total)
        if audited.case.progress.ended and audited.case.progress.ended.outcome == "contract":
            return Decimal(audited.case.awarded)
    return Decimal(0)
