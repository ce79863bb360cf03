"""What must hold whenever all events have been delivered."""

from collections import Counter
from dataclasses import dataclass
from decimal import Decimal

from services.intake.agencies.feed.projections import FEED_NAME
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.contracts.commission import GrantStopped
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.money import GrantResumed
from shared.contracts.topics import SERVICES
from tests.simulation.office import COMMISSION, INTAKE, Json
from tests.simulation.player import Player
from tests.simulation.violations import Violation
from tests.simulation.world import KnownCase, World


@dataclass
class AuditedCase:
    """`benefit` is what the API shows of the case's entitlement, if it has one."""

    known: KnownCase
    case: Case
    benefit: Json | None


def require(holds: object, invariant: str, detail: str) -> None:
    if not holds:
        raise Violation(invariant, detail)


async def audit(player: Player) -> None:
    """Deliver all events, and check every invariant."""
    await player.settle()
    world = player.world
    await _check_no_dead_letters(world)
    chains = [[await _load(world, known) for known in chain] for chain in world.chains.values()]
    await _check_register(world, chains)
    for chain in chains:
        _check_chain_stops_as_a_whole(chain)
        _check_no_quashed_ground_applies(player, chain)
        for audited in chain:
            await _check_sitting_agrees(world, audited)


async def _load(world: World, known: KnownCase) -> AuditedCase:
    case = await world.load(known)
    has_benefit = known.is_granted and known.kind != "list" and not is_annulled(case)
    benefit = await world.office.find("official", f"{COMMISSION}/entitlements/{known.id}") if has_benefit else None
    return AuditedCase(known, case, benefit)


async def _check_no_dead_letters(world: World) -> None:
    for service in SERVICES:
        for held in await world.office.system.nodes[service].store.pool.fetch("select * from held"):
            may_wait = (
                held["reader"] == FEED_NAME and not held["error"]
            )  # It publishes a case's events in causal order.
            require(may_wait, "dead-letter", f"{held['reader']} holds an event: {held['error'] or held['awaits']}")


async def _check_register(world: World, chains: list[list[AuditedCase]]) -> None:
    rows = (await world.office.find("official", f"{INTAKE}/register"))["items"]
    counts = Counter(world.find_case(row["id"]).chain for row in rows)
    for first, *_ in chains:
        count, expected = counts[first.known.chain], 0 if is_annulled(first.case) else 1
        require(count == expected, "register", f"the application {first.known.chain} has {count} rows")


async def _check_sitting_agrees(world: World, audited: AuditedCase) -> None:
    known, progress = audited.known, audited.case.progress
    if known.sitting and not progress.ended:
        sitting = await world.office.find("official", f"{COMMISSION}/sittings/{known.sitting}")
        is_decided = any(
            i["application"] == known.id and i["state"] in ("granted", "refused") for i in sitting["items"]
        )
        awaits_decision = any(opened.step.kind == "decide" for opened in progress.open_steps)
        require(not (is_decided and awaits_decision), "sitting-disagrees", f"only the sitting has decided {known.name}")


def _check_chain_stops_as_a_whole(chain: list[AuditedCase]) -> None:
    benefits = {audited.known.name: audited.benefit for audited in chain if audited.benefit}
    for name, stopped in benefits.items():
        for other_name, other in benefits.items():
            is_due = stopped["stopped"] and not other["stopped"] and other["next"] and other["next"] >= stopped["since"]
            owes = Decimal(stopped["owed"])
            require(
                not is_due, "chain-half-stopped", f"{name} is stopped and owes {owes}, but {other_name} is still due"
            )


def _check_no_quashed_ground_applies(player: Player, chain: list[AuditedCase]) -> None:
    """A ground is quashed if a benefit resumed after a won complaint. Only a new report can stop it on that ground."""
    events = sorted((e for audited in chain for e in audited.case.events.values()), key=lambda e: (e.at, e.version))
    stops = [event for event in events if isinstance(event.body, GrantStopped)]
    for won in (e for e in events if isinstance(e.body, ComplaintDecided) and e.body.about == "stop"):
        resumed = next((e for e in events if isinstance(e.body, GrantResumed) and e.at == won.at), None)
        if won.body.outcome == "cancelled" and resumed:
            ground = [stop for stop in stops if stop.at < won.at][-1].body.ground
            reports = [sent.at for sent in player.sent if sent.body.get("ground") == ground and sent.at > won.at]
            again = [stop for stop in stops if stop.body.ground == ground and won.at < stop.at]
            is_back = again and not any(reported <= again[0].at for reported in reports)
            require(not is_back, "quashed-stop-is-back", f"{chain[0].known.chain} is stopped again for {ground}")
