"""What must hold whenever all events have been delivered."""

from collections import Counter
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from operator import eq

from services.intake.agencies.feed.projections import FEED_NAME
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.case.disputes.complaints import (
    is_benefit_resumption_awaited,
    list_complaints,
)
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.disputes.stops import find_active_decision_to_stop_benefit
from shared.case.money.payment_status import get_granted_benefit
from shared.case.money.revocable_sum import calculate_revocable_sum
from shared.contracts.topics import SERVICES
from tests.simulation.facts import FACT_BY_COMMAND
from tests.simulation.hand_overs import check_deliveries
from tests.simulation.model.ledger import Fact
from tests.simulation.office import COMMISSION, EXPERTS, INTAKE, Json
from tests.simulation.player import Player
from tests.simulation.skipped_work import check_skipped_work
from tests.simulation.violations import require
from tests.simulation.world import PAYMENTS, KnownCase, World

QUEUES = (
    ("official", "work"),
    ("official", "queues/secretary"),
    *((member, "queues/member") for member in ("chair", "deputy", "member")),
    *((chair, "queues/chair") for chair in ("chair", "deputy")),
    *((worker, "work") for worker in ("colleague", "substitute", "head", "institute", *EXPERTS)),
)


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


async def audit(player: Player, is_final: bool = False) -> list[Chain]:
    """Deliver all events and check the invariants. Return the chains as they were read.

    `is_final` says that everybody should have been paid by now.
    """
    await player.settle()
    world = player.world
    await _check_no_dead_letters(world)
    await check_skipped_work(world)
    chains = [[await _load(world, known) for known in chain] for chain in world.chains.values()]
    cases = [audited for chain in chains for audited in chain]
    await _check_register(world, chains)
    await _check_work_is_queued(world, cases)
    await _check_due_benefits_are_listed(world, cases)
    for audited in cases:
        await _check_sitting_agrees(world, audited)
        _check_cabinet_agrees(audited)
        _check_due_under_contract(audited, is_final)
        if player.mail.state or is_final:
            await check_deliveries(player.notices, audited.known)
    for chain in chains:
        _check_chain_stops_as_a_whole(chain)
        await _compare_with_model(player, chain, is_final)
        await _check_revocable_sum(world, chain)
    return chains


async def check_offers(player: Player) -> None:
    """Let the model say whether a grant, a recalculation or a resumption is missing from the officials' commands."""
    world = player.world
    for known in world.cases.values():
        progress = (await world.load(known)).progress
        is_at_decision = any(opened.step.kind == "determine" for opened in progress.open_steps)
        has_chain_ended = (await world.load(world.chains[known.chain][-1])).progress.ended
        is_running = known.is_granted and has_chain_ended
        for command, place, is_possible in (
            ("grant-service", "commission", is_at_decision and known.kind in ("direct", "calculated")),
            ("recalculate-benefit", "commission", is_running and known.kind == "calculated"),
            ("take-stop-back", "benefit", is_running and known.kind != "list"),
        ):
            if is_possible and not player.reporter.is_budget_cut:
                actor = "head" if place == "commission" else "substitute"
                offers = await world.fetch_offers(actor, f"{place} {known.name}", partial(eq, command))
                if all(offer["name"] != command for offer in offers):
                    player.reporter.oracle.miss(Fact(FACT_BY_COMMAND[command], world.today, known.name, {}))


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


def _check_due_under_contract(audited: AuditedCase, is_final: bool) -> None:
    """The model checks what is owed less what is due, so the two must not be able to hide each other."""
    if audited.contract and (due := Decimal(audited.contract["due"])):
        require(not (audited.owed or is_final), "wrong-due", f"{audited.known.name} has {due} due")


def _check_chain_stops_as_a_whole(chain: Chain) -> None:
    """Once a revocation is quashed, a successor's contract does not wait for the earlier one's restoration."""
    granted = [a for a in chain if a.contract or (a.benefit and get_granted_benefit(a.case))]
    states = {a.known.name: a.is_stopped for a in granted if not (a.contract and a.contract["awaits_restoration"])}
    require(len(set(states.values())) < 2, "chain-half-stopped", f"whether each is stopped: {states}")


async def _check_revocable_sum(world: World, chain: Chain) -> None:
    """What an announcement would state must be what a revoked chain owes, once its open orders are paid."""
    if not (find_standing_revocation(chain[-1].case) and any(audited.is_stopped for audited in chain)):
        return
    stated = calculate_revocable_sum([await world.load(audited.known, "intake") for audited in chain])
    owed = sum(audited.owed for audited in chain)
    orders = [order for audited in chain if audited.contract for order in audited.contract["orders"]]
    on_its_way = sum(Decimal(order["sum"]) for order in orders if not order["outcome"])
    require(owed <= stated <= owed + on_its_way, "revocable-sum", f"{stated} is stated, and {owed} is owed")


async def _compare_with_model(player: Player, chain: Chain, is_final: bool) -> None:
    first = chain[0].known
    office = player.world.office
    received = player.bank.received[first.chain]
    orders = [order for audited in chain if audited.contract for order in audited.contract["orders"]]
    write_offs = [audited.contract["written_off"] for audited in chain if audited.contract]
    shares = [await office.find("official", f"{COMMISSION}/entitlements/{s}") for a in chain for s in a.known.shares]
    benefits = [audited.benefit for audited in chain if audited.benefit]
    is_payable = chain[-1].case.progress.ended and not any(benefit["held"] for benefit in benefits)
    has_figures = first.kind == "calculated" or player.has_corrected_mci
    reviews = await office.find("official", f"{COMMISSION}/benefit-reviews") if has_figures else None
    stopped = [a for a in chain if a.benefit and a.is_stopped and get_granted_benefit(a.case)]
    stops = {a.known.name: find_active_decision_to_stop_benefit(a.case) for a in stopped}
    shown = {
        "granted": _find_granted_sum(chain) if chain[-1].case.progress.ended else None,
        "signed": _find_granted_sum(chain),
        "stops": [(name, stop.body.ground, stop.body.since) for name, stop in stops.items() if stop],
        "written_off": sum(map(Decimal, [*write_offs, *(share["written_off"] for share in shares)])),
        "received": received,
        "owed": sum(audited.owed for audited in chain) + sum(Decimal(share["owed"]) for share in shares),
        "due": sum(Decimal(benefit["due"]) for benefit in benefits) if is_payable else None,
        "due_again": sum(Decimal(audited.contract["due"]) for audited in chain if audited.contract),
        "withheld": sum(Decimal(order["sum"]) for order in orders if order["is_withheld"]),
        "is_under_review": any(audited.known.id in str(reviews) for audited in chain),
        "is_provisional": any(_has_provisional_month(audited) for audited in chain),
        "is_final": is_final,
        "may_wait": await player.reporter.may_undoing_wait(),
    }
    player.reporter.oracle.compare(Fact(first.kind, player.world.today, first.chain, shown))


def _has_provisional_month(audited: AuditedCase) -> bool:
    benefit = None if (audited.benefit or {}).get("replaced_by") else get_granted_benefit(audited.case)
    return bool(benefit) and any(payment.provisional for payment in benefit.schedule or ())


def _find_granted_sum(chain: Chain) -> Decimal:
    """Return the sum of the chain's latest benefit or signed contract."""
    for audited in reversed(chain):
        if benefit := get_granted_benefit(audited.case):
            return Decimal(benefit.total)
        if audited.case.progress.ended and audited.case.progress.ended.outcome == "contract":
            return Decimal(audited.case.awarded)
    return Decimal(0)
