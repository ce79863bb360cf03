"""Ends a history: offered commands must finish every case and pay everybody, and then the sums must agree."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from shared.case.money.recalculations import get_current_benefit
from shared.contracts.commission import ApplicationDecided
from tests.simulation.acts import PROVIDER
from tests.simulation.hand_overs import fetch_hand_overs
from tests.simulation.invariants import audit
from tests.simulation.moves import Move
from tests.simulation.office import BUDGET_YEARS, COMMISSION, POVERTY_LINES
from tests.simulation.player import Player
from tests.simulation.progress import FORWARD_COMMANDS, LAST_RESORT_COMMANDS, OFFICIALS, Progress, Step
from tests.simulation.violations import Violation, require
from tests.simulation.world import PAYMENTS, KnownCase

AMPLE_BUDGET = {"amount": "900000000"}
LAST_PAYDAY = date(2027, 12, 20)
MAX_STEPS_PER_CASE = 120
MAX_WAITS_PER_CASE = 14
WAITS_BEFORE_CONVENING_AGAIN = 4
MAX_PAYMENT_COMMANDS = 40
COMMANDS_BY_CONTRACT_TASK = {
    "conflict": ("record-contract-return", "record-contract-payment"),
    "withheld": ("record-contract-return",),
    "due": ("set-contract-account",),
}
CORRECTIONS = ("refuse-instead", "refuse-departing")
"""These end a hearing about correcting a grant, which blocks the notice."""
COMMANDS_BEFORE_SITTING = ("admit", "send-materials", "conclude", "opine", "name-experts", "replace-expert")
UNBLOCKING_COMMANDS = ("confirm-sent-back", "hand-over", "name-account")


@dataclass
class Ending:
    player: Player

    def __post_init__(self) -> None:
        self.world, self.progress = self.player.world, Progress(self.player)
        self.benefit_to_propose: dict[str, str] = {}

    async def finish(self) -> None:
        await self.player.settle()
        for year in BUDGET_YEARS:
            await self.world.office.command("official", f"{COMMISSION}/budgets/{PROVIDER}/{year}", AMPLE_BUDGET, "PUT")
        if any(case.kind == "calculated" for case in self.world.cases.values()):
            for month in range(1, 13, 3):
                await self.player.enter_poverty_line(date(LAST_PAYDAY.year, month, 1), POVERTY_LINES[0])
            await self.player.settle()
        while unfinished := [case async for case in self._iter_unfinished_cases()]:
            await self._finish_case(unfinished[0])
        await self.player.play(Move("wait", enter={"days": max((LAST_PAYDAY - self.world.today).days, 0)}))
        await self._pay_everybody()
        await audit(self.player, is_final=True)
        await self._check_sums()

    async def _iter_unfinished_cases(self) -> AsyncIterator[KnownCase]:
        for case in self.world.cases.values():
            if not (await self.world.load(case)).progress.ended:
                yield case

    async def _finish_case(self, case: KnownCase) -> None:
        waits = 0
        for _ in range(MAX_STEPS_PER_CASE):
            if (progress := (await self.world.load(case)).progress).ended:
                return
            if await self._settle_request() or await self._do_next_step(case) or await self._hand_over_notice():
                continue
            if (waits := waits + 1) > MAX_WAITS_PER_CASE:
                if await self._move_another_item_of_sitting(case):
                    waits = MAX_WAITS_PER_CASE - 1  # That step may have begun a hearing, which needs one more wait.
                    continue
                break
            if waits % WAITS_BEFORE_CONVENING_AGAIN == 0:
                await self._send_back_other_benefit(case)
                await self._clear_agendas(case.kind)
            elif waits > WAITS_BEFORE_CONVENING_AGAIN:
                await self._name_executor(case.kind, OFFICIALS[waits % len(OFFICIALS)])
            await self.player.play(Move("wait", enter={"days": 10}))
        steps = ", ".join(opened.step.code for opened in progress.open_steps)
        raise Violation(f"stuck {steps}", f"no offered command takes {case.name} further")

    async def _do_next_step(self, case: KnownCase) -> bool:
        """A sitting waits for all its applications, so the steps of the other unfinished cases count too."""
        others = [other async for other in self._iter_unfinished_cases() if other is not case]
        for names in (FORWARD_COMMANDS, LAST_RESORT_COMMANDS):
            if await self._do(await self.progress.find_next_step(case, names)):
                return True
        if await self._do(await self.progress.find_command("head", f"commission {case.name}", CORRECTIONS)):
            return True
        for other in others:
            if await self._do(await self.progress.find_next_step(other, COMMANDS_BEFORE_SITTING)):
                return True
        return False

    async def _move_another_item_of_sitting(self, case: KnownCase) -> bool:
        """One applicant's objection holds up the protocol of all, until the body has answered it."""
        for other in [other async for other in self._iter_unfinished_cases() if other is not case]:
            if (
                case.sitting
                and other.sitting == case.sitting
                and await self._do(await self.progress.find_next_step(other))
            ):
                return True
        return False

    async def _hand_over_notice(self) -> bool:
        """The clerk knows only the list, so a case that waits for an unlisted notice is stuck."""
        if not (rows := await fetch_hand_overs(self.world)):
            return False
        place = f"notification {self.world.find_case(rows[0]['application']).name}"
        step = await self.progress.find_command("official", place, ("record-hand-over",), [rows[0]["id"]])
        require(await self._do(step), "stuck hand-over", f"no command at {place} records the {rows[0]['kind']}")
        return True

    async def _name_executor(self, kind: str, official: str) -> None:
        """The present executor may be barred, and a call's applications must reach one sitting together."""
        enter = {"executor": self.world.office.accounts[official]}
        for case in [case async for case in self._iter_unfinished_cases() if case.kind == kind]:
            await self.player.play(Move("name-executor", at=f"intake {case.name}", enter=enter))

    async def _send_back_other_benefit(self, case: KnownCase) -> None:
        """A successor cannot be refused, so the body must propose the cancelled benefit if its choice was given already."""
        earlier = [await self.world.load(one) for one in self.world.chains[case.name[0]] if one is not case]
        held = next(filter(None, map(get_current_benefit, reversed(earlier))), None)
        vote = (await self.world.load(case)).get_latest_event(ApplicationDecided)
        if held and vote and vote.gives and vote.gives.what != held.what:
            self.benefit_to_propose[case.name] = held.what
            await self._do(await self.progress.find_command("head", f"commission {case.name}", ("send-back",)))

    async def _clear_agendas(self, kind: str) -> None:
        """Start again at one new sitting. The old one may lack a quorum, or have only a part of a call's applications.

        Only its executor may move an application that has one, so those who took an item off convene.
        """
        convenings = {}
        for case in [case async for case in self._iter_unfinished_cases() if case.kind == kind]:
            place = f"commission {case.name}"
            for official in OFFICIALS:
                if await self._do(await self.progress.find_command(official, place, ("take-off-item",), [case.id])):
                    convenings[official] = place
        for official in reversed(OFFICIALS):
            if official in convenings:
                await self._do(await self.progress.find_command(official, convenings[official], ("convene",)))

    async def _do(self, step: Step | None) -> bool:
        """Run the command with plain inputs, or else with any that it accepts."""
        if step and step[0].do == "propose-help" and (what := self.benefit_to_propose.get(step[0].item)):
            step = replace(step[0], enter={"what": what}), step[1]
        if step is None or await self.player.play(*step):
            return step is not None
        enter = await self.player.find_accepted_input(*step)
        return enter is not None and await self.player.play(replace(step[0], enter=enter), step[1])

    async def _settle_request(self) -> bool:
        """Confirm the oldest waiting request, or reject it if it can no longer be confirmed."""
        if not await self.world.list_waiting_requests():
            return False
        if await self._do(await self.progress.find_confirmation()):
            return True
        is_rejected = await self._do(await self.progress.find_command("official", "request 1", ("reject-request",)))
        require(is_rejected, "stuck request", "a waiting request can be neither confirmed nor rejected")
        return True

    async def _pay_everybody(self) -> None:
        for _ in range(MAX_PAYMENT_COMMANDS):
            if not (await self._settle_request() or await self._make_next_payment()):
                return
        raise Violation("stuck payment", "paying never ends")

    async def _make_next_payment(self) -> bool:
        overview = await self.world.office.find("official", PAYMENTS)
        if overview["contracts"] and await self._settle_contract():
            return True
        blocked = [row["entitlement"] for row in overview["contradicted"]]
        for part in ("goods", "returned", "unbanked"):
            if overview["counts"][part]:
                rows = await self.world.office.find("official", f"{PAYMENTS}/entitlements", part=part)
                blocked += [row["id"] for row in rows["items"]]
        if not (blocked or overview["counts"]["due"]):
            return False
        place = self.world.name_benefit_place(blocked[0]) if blocked else "payments"
        self.progress.entered.clear()
        for official in OFFICIALS:
            if await self._do(
                await self.progress.find_command(official, place, (*UNBLOCKING_COMMANDS, "draw-pay-list"))
            ):
                return True
        raise Violation("stuck payment", f"no offered command at {place} pays what is due")

    async def _settle_contract(self) -> bool:
        for contract in (await self.world.office.find("official", f"{PAYMENTS}/contracts"))["items"]:
            if commands := COMMANDS_BY_CONTRACT_TASK.get(contract["task"]):
                place = f"commission {self.world.find_case(contract['application']).name}"
                orders = [str(o["number"]) for o in contract["orders"] if o["is_withheld"] or o["is_in_conflict"]]
                for official in OFFICIALS:
                    self.progress.entered.clear()
                    if await self._do(await self.progress.find_command(official, place, commands, orders)):
                        return True
                raise Violation("stuck payment", f"no offered command at {place} settles its task {contract['task']}")
        return False

    async def _check_sums(self) -> None:
        received = self.player.bank.received
        budgets = [
            await self.world.office.find("official", f"{COMMISSION}/budgets/{PROVIDER}/{y}") for y in BUDGET_YEARS
        ]
        taken = sum(Decimal(budget["reserved"]) + Decimal(budget["earmarked"]) for budget in budgets)
        total = sum(received.values())
        statements = [await self.world.office.find("official", f"{PAYMENTS}/statement", year=y) for y in BUDGET_YEARS]
        figures = [{name: Decimal(value) for name, value in one["total"].items()} for one in statements]
        stated = sum(year["sent"] - year["returned"] - year["repaid"] for year in figures)
        require(stated == total, "statement-disagrees", f"it states {stated}, and the bank {received}")
        require(taken == total, "budget-disagrees", f"the budgets hold {taken}, and the bank has paid {total}")
