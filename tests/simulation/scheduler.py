"""Chooses the moves of one history from a seed."""

from collections import Counter
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass, field, replace
from random import Random
from string import ascii_uppercase

from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.reduction import find_open_reduction_hearing
from shared.case.disputes.revocation import find_open_revocation_hearing
from tests.simulation.evaluation import choose_evaluation_moves
from tests.simulation.exclusions import choose_exclusion_moves
from tests.simulation.forms import MAX_NAMED_EXPERTS, PEOPLE, SUMS
from tests.simulation.life_events import LifeEvents, choose_household
from tests.simulation.model.law import CONTRACT_KINDS, RANKED_KINDS
from tests.simulation.moves import Move
from tests.simulation.office import EXPERTS, Json
from tests.simulation.pay_runs import PayRunStory
from tests.simulation.player import COMMANDS_THAT_CHOOSE_A_BENEFIT, Player, needs_confirmation
from tests.simulation.progress import ACTORS_BY_STEP_KIND, FORWARD_COMMANDS, LAST_RESORT_COMMANDS, OFFICIALS, Progress
from tests.simulation.system import FAILPOINTS
from tests.simulation.takeover import choose_row
from tests.simulation.time_limits import (
    CABINET_CHANCE,
    DEBT_STORIES,
    MAIL_STATES,
    STORIES,
    DebtStory,
    TimeLimitStory,
    choose_email,
)
from tests.simulation.typed_fields import choose_typed_answers
from tests.simulation.undoing import UNDOING_COMMANDS
from tests.simulation.world import HORIZON, LAST_DAY, KnownCase

KIND_WEIGHTS = {"direct": 10, "benefit": 1, "list": 2, "competition": 3, "grant": 1}
MOVE_WEIGHTS = {
    "any": 50,
    "forward": 28,
    "payment": 7,
    "bank": 5,
    "wait": 6,
    "repeat": 4,
    "register": 2,
    "edition": 0.5,
    "calendar": 0.3,
}
WAITS_IN_DAYS = (1, 1, 3, 7, 30)
EMPHASES = (0.3, 1, 1, 3)
PLACES = ("intake", "expertise", "commission", "notification", "sitting", "benefit", "payments", "budgets", "request")
MAX_OPENING_STEPS = 40
MAX_IDLE_MOVES = 4
MOVES_PER_ROUND = 30
MIN_COMMANDS_PER_ROUND = 4
SWITCHED_OFF_SHARE = 0.3
TAKEOVER_CHANCE = 0.3
CALCULATED_CHANCE = 0.5
INNOVATION_CHANCE = 0.5
MARGINAL_CHANCE = 0.15
MARGINAL_INCOME = "114000"
"""One person with it is refused, unless the poverty line is the highest one."""
LIFE_EVENT_CHANCE = 0.2
PROPOSAL_CHANCE = 0.7
FIRST_PROPOSALS = ("150000", "150000", "500000")
LATER_PROPOSALS = ("180000", "180000", "180000", "550000")
UNDO_CHANCE = 0.15
EVALUATION_CHANCE = 0.25
DETOUR_CHANCE = 0.6
DELIVERY_CHANCE = 0.5
HAND_OVER_CHANCE = 0.3
TIME_LIMIT_STORIES = 2
DEBT_STORY_CHANCE = 0.6
PAY_RUN_CHANCE = 0.5
MOVES_THAT_NO_CLIENT_RETRIES = ("wait", "edition", "calendar", "figure", "mci", "cabinet")
SERVICE_BY_EXPERTS_DETOUR = {"ask-applicant": "intake", "answer-expert": "intake", "keep-draft": "expertise"}
WEIGHT_BY_COMMAND = {
    **dict.fromkeys(("write-to-office", "write-to-applicant", "add-note", "request-document", "give-code"), 0.01),
    "recalculate-benefit": 6,
    **dict.fromkeys(("intend-demand", "record-voluntary-return", "extend-obligation", "excuse-obligation"), 0.3),
    **dict.fromkeys(("stop-payments", "tell-circumstance", "send-registry"), 0.3),
    **dict.fromkeys(("ask-applicant", "answer-expert", "keep-draft"), 0.3),
    **dict.fromkeys(("replace-documents", "name-executor", "register-again", "remove-scan", "correct-note"), 0.03),
    "replace-contract-scan": 0.03,
    "correct-phone": 0.01,
    **dict.fromkeys(("withdraw", "annul-registration", "cancel-sitting", "take-off-item", "set-budget"), 0.15),
    **dict.fromkeys(
        ("correct-registration", "reverse-takeover", "take-stop-back", "record-court-decision", "drop-revocation"), 0.3
    ),
}
"""Most of these are nearly always on offer. The first ones touch no step and no money, and the last ones end what was built."""
Choice = tuple[Move, Json | None]


@dataclass
class Scheduler:
    """Each history leaves out a random part of the commands and stresses some places, so that the rest meet more often.

    Unless it `has_deliveries`, every applicant opens a cabinet, and so gets each notice at once.
    """

    player: Player
    seed: int
    commands: int
    tried: Counter[str] = field(default_factory=Counter)

    def __post_init__(self) -> None:
        self.world, self.progress, self.random = self.player.world, Progress(self.player), Random(self.seed)
        self.takeovers = Random(f"{self.seed} takeovers")
        self.kinds = self.random.choices(
            list(KIND_WEIGHTS), list(KIND_WEIGHTS.values()), k=self.random.choice((1, 1, 2))
        )
        self.channels = Random(f"{self.seed} channels")
        self.has_deliveries = self.channels.random() < DELIVERY_CHANCE
        self.formulas = Random(f"{self.seed} formulas")
        if self.formulas.random() < CALCULATED_CHANCE:
            self.kinds[0] = "calculated"
        if Random(f"{self.seed} innovation").random() < INNOVATION_CHANCE:
            self.kinds = ["innovation" if kind == "competition" else kind for kind in self.kinds]
        self.move_weights = [weight * self.random.choice(EMPHASES) for weight in MOVE_WEIGHTS.values()]
        self.emphasis_by_place = {place: self.random.choice(EMPHASES) for place in PLACES}
        self.max_applications = self.random.choice((1, 1, 2, 4))
        self.lag_chance, self.crash_chance = self.random.choice((0, 0, 0.1, 0.4)), self.random.choice((0, 0, 0.1))
        self.hold_chance = self.random.choice((0, 0.2, 0.8))

    async def choose_moves(self) -> AsyncIterator[Choice]:
        """Yield moves until enough commands were accepted. The caller makes each before it asks for the next."""
        async for move, offer in self._choose_history():
            if move.do != "wait" or move.enter["days"] <= (HORIZON - self.world.today).days:
                yield move, offer
            if move.name and not self.has_deliveries:
                yield Move("cabinet", item=move.name), None

    async def _choose_history(self) -> AsyncIterator[Choice]:
        if self.has_deliveries:
            yield Move("mail", enter={"server": self.channels.choice(MAIL_STATES)}), None
        if days := self.random.choice((0, 0, 30, 50)):
            yield Move("wait", enter={"days": days}), None
        if self.takeovers.random() < TAKEOVER_CHANCE:
            spent = {"of": "direct", "sum": self.takeovers.choice(SUMS), "is_reversed": self.takeovers.random() < 0.3}
            yield Move("spend", enter=spent), None
        async for choice in self._open():
            yield choice
        enough = len(self.player.sent) // 2 + self.commands
        while (count := len(self.player.sent)) < enough:
            for _ in range(MOVES_PER_ROUND):
                if len(self.player.sent) < enough:
                    async for move, offer in self._choose_next_moves():
                        yield self._add_faults(move), offer
            if len(self.player.sent) - count < MIN_COMMANDS_PER_ROUND and len(self.player.sent) < enough:
                yield self._register("direct"), None  # Little is left to do in the other cases.
        for story in self.channels.sample(STORIES, TIME_LIMIT_STORIES) if self.has_deliveries else ():
            async for move in TimeLimitStory(self.progress, self.channels, story).choose_moves():
                yield move if move.name else self._add_faults(move), None
        if self.has_deliveries and self.channels.random() < DEBT_STORY_CHANCE:
            async for move in DebtStory(
                self.progress, self.channels, self.channels.choice(DEBT_STORIES)
            ).choose_moves():
                yield move if move.name else self._add_faults(move), None
        if (pay_runs := Random(f"{self.seed} pay runs")).random() < PAY_RUN_CHANCE:
            async for move in self._pay_month_after_month(pay_runs):
                yield move, None
        if self.random.random() < EVALUATION_CHANCE:
            async for move, offer in choose_evaluation_moves(self.progress, self.random):
                yield self._add_faults(move), offer

    async def _pay_month_after_month(self, random: Random) -> AsyncIterator[Move]:
        if self.world.today >= LAST_DAY:
            return
        name, is_calculated = ascii_uppercase[len(self.world.chains)], "calculated" in self.kinds
        enter = {"applicant.number": "person-9", "project.title": name}
        enter |= choose_email(random) if self.has_deliveries else {}
        yield Move("register", at=f"counter {'calculated' if is_calculated else 'direct'}", enter=enter, name=name)
        if name not in self.world.cases:
            return
        if is_calculated:
            yield Move("file-report", at=f"expertise {name}")
        grant = {} if is_calculated else {"what": "four-months", "count": None}
        yield Move("grant-service", at=f"commission {name}", enter=grant)
        yield Move("notify", at=f"notification {name}")
        story = PayRunStory(self.progress, random, lambda: self._choose_any_command(self.world.chains[name][-1]))
        async for move in story.choose_moves():
            yield move if move.name else self._add_faults(move)

    async def _open(self) -> AsyncIterator[Choice]:
        """Register applications and take each to a random depth, so that the history starts in deep states."""
        for kind in self.kinds:
            for _ in range(self.random.choice((2, 3) if kind in RANKED_KINDS else (1, 1, 1, 2))):
                yield self._register(kind), None
        for case in list(self.world.cases.values()):
            if self.has_deliveries and case.kind != "list" and self.channels.random() < CABINET_CHANCE:
                yield Move("cabinet", item=case.name), None
            if case.kind in RANKED_KINDS and (step := await self.progress.find_next_step(case, ("admit",))):
                yield step
        last_commands = self.random.sample(FORWARD_COMMANDS, self.random.choice((0, 3, 6)))
        for case in [case for case in self.world.cases.values() if case.kind == "innovation"]:
            async for choice in self._take_forward(case, [*last_commands, "convene"]):  # A ranking awaits all rivals.
                yield choice
        for case in list(self.world.cases.values()):
            async for choice in self._take_forward(case, last_commands):
                yield choice

    async def _take_forward(self, case: KnownCase, last_commands: Sequence[str] = ()) -> AsyncIterator[Choice]:
        """Give up on a case that only waits or is refused, because each search for its next step is costly."""
        idle_moves = 0
        for _ in range(MAX_OPENING_STEPS):
            if (
                idle_moves > MAX_IDLE_MOVES
                or not (choice := await self._go_forward(case))
                or choice[0].do in last_commands
            ):
                return
            count = len(self.player.sent)
            yield choice
            idle_moves = idle_moves + 1 if len(self.player.sent) == count else 0
            if choice[0].do in ("name-experts", "opine"):
                async for detour in self._choose_experts_detours(case):
                    yield detour
            elif case.kind in RANKED_KINDS:
                competitors = [name for name, one in self.world.cases.items() if one.kind == case.kind]
                for move in choose_exclusion_moves(self.random, choice[0].do, competitors):
                    yield self._add_faults(move), None

    async def _choose_experts_detours(self, case: KnownCase) -> AsyncIterator[Choice]:
        """An examination is short and rare, so the random moves would seldom meet it."""
        for name, service in SERVICE_BY_EXPERTS_DETOUR.items():
            actor = "applicant" if name == "answer-expert" else self.random.choice(EXPERTS[:MAX_NAMED_EXPERTS])
            if self.random.random() < DETOUR_CHANCE and (
                step := await self.progress.find_command(actor, f"{service} {case.name}", (name,))
            ):
                move, offer = await self.progress.vary(*step, self.random)
                yield self._add_faults(move), offer

    def _add_faults(self, move: Move) -> Move:
        lag = self.random.randrange(1, 1000) if self.random.random() < self.lag_chance else 0
        may_crash = move.do not in MOVES_THAT_NO_CLIENT_RETRIES
        crash = self.random.choice(FAILPOINTS) if may_crash and self.random.random() < self.crash_chance else ""
        undo = move.do in UNDOING_COMMANDS and self.random.random() < UNDO_CHANCE
        hold = move.hold or self.random.random() < self.hold_chance
        return replace(move, hold=hold, lag=lag, crash=crash, undo=undo)

    async def _choose_next_moves(self) -> AsyncIterator[Choice]:
        if self.world.cases and self.random.random() < LIFE_EVENT_CHANCE:
            known = len(self.world.cases)
            case = self.world.chains[self._choose_case().chain][-1]
            async for choice in LifeEvents(self.progress, self.random, case, self._register).choose_moves():
                yield choice
                for new in list(self.world.cases.values())[known:]:
                    known += 1
                    async for step in self._take_forward(new):
                        yield step
        elif choice := await self._choose_move():
            yield choice

    async def _choose_move(self) -> Choice | None:
        [what] = self.random.choices(list(MOVE_WEIGHTS), self.move_weights)
        choose = self.random.choice
        if what == "register" or not self.world.cases:
            return (
                (self._register(choose(self.kinds)), None) if len(self.world.chains) < self.max_applications else None
            )
        match what:
            case "any":
                return await self._choose_any_command(self._choose_case())
            case "forward":
                chain = self.world.chains[self._choose_case().chain]
                return await self._go_forward(chain[-1]) or await self._go_forward(choose(chain))
            case "payment":
                return await self.progress.find_payment()
            case "repeat" if names := [s.move.do for s in self.player.sent if not s.move.name]:
                name = choose(names)
                return Move("repeat", nth=self.random.randrange(names.count(name)), enter={"command": name}), None
            case "bank" if count := len(self.player.bank.returnable):
                return Move(
                    "bank", nth=self.random.randrange(count), enter={"outcome": choose(("paid", "returned"))}
                ), None
            case "wait" if self.world.today < LAST_DAY:
                return Move("wait", enter={"days": choose(WAITS_IN_DAYS)}), None
            case "calendar":
                return Move("calendar", enter={"day": f"day+{choose(WAITS_IN_DAYS)}"}), None
            case "edition":
                return Move("edition", enter={"of": choose(self.kinds)}), None
        return None

    def _choose_case(self) -> KnownCase:
        """The newest case of a chain is chosen most often, and a withdrawn application seldom."""
        chains = list(self.world.chains.values())
        [chain] = self.random.choices(chains, [0.1 if chain[-1].is_withdrawn else 1 for chain in chains])
        return chain[-1] if self.random.random() < 0.4 else self.random.choice(chain)

    def _register(self, kind: str) -> Move:
        count, choose = len(self.world.chains), self.random.choice
        enter: Json = {"applicant.number": f"firm-{count + 1}"}
        if kind in ("direct", "benefit"):
            enter = {"applicant.number": choose(PEOPLE[: count + 1]), "project.happened_on": "printed-today"}
        elif kind == "calculated":
            enter = {"applicant.number": choose(PEOPLE[: count + 1])} | choose_typed_answers(self.random, "project")
        elif kind != "list":
            enter |= {"applicant.kind": "legal-entity", "project.amount": choose(SUMS[2:])}
            if kind == "innovation" and enter["project.amount"] == SUMS[-1]:
                del enter["project.amount"]  # The budget's total is the same.
        name = ascii_uppercase[count]
        if kind not in ("list", "innovation") and self.takeovers.random() < TAKEOVER_CHANCE:
            row = choose_row(kind, enter["applicant.number"], self.takeovers)
            rejection = {"is_rejected": True} if self.takeovers.random() < 0.1 else {}
            return Move("take-over", enter=row | rejection, name=name, lag=self.takeovers.choice((0, self.seed + 1)))
        if kind in ("direct", "benefit", "calculated"):
            enter["household"] = choose_household(self.random, enter["applicant.number"])
        if self.has_deliveries:
            enter |= choose_email(self.channels)
        return Move("register", at=f"counter {kind}", enter=enter | {"project.title": name}, name=name)

    async def _go_forward(self, case: KnownCase) -> Choice | None:
        if self.player.sent and needs_confirmation(self.player.sent[-1].offer):
            return await self.progress.find_confirmation()
        if hand_over := await self._choose_hand_over(case):
            return hand_over
        loaded = await self.world.load(case, "intake")
        if any(complaint.is_open for complaint in list_complaints(loaded)):
            return await self.progress.find_command("official", f"intake {case.name}", ("satisfy-complaint",))
        if find_open_revocation_hearing(loaded):
            step = await self.progress.find_command(
                "official", f"intake {case.name}", ("revoke-grant", "demand-repayment")
            )
            return step or (Move("wait", enter={"days": 7}), None)
        if find_open_reduction_hearing(loaded):
            step = await self.progress.find_command("head", f"commission {case.name}", ("recalculate-benefit",))
            return step if step and self.formulas.random() < 0.5 else (Move("wait", enter={"days": 7}), None)
        if proposal := self._propose_sum():
            return proposal
        if step := await self.progress.find_next_step(case):
            return replace(step[0], enter=await self._choose_step_inputs(case, *step)), step[1]
        if any(opened.step.kind == "determine" for opened in loaded.progress.open_steps):
            return await self.progress.find_command("head", f"commission {case.name}", LAST_RESORT_COMMANDS)
        is_waiting = not loaded.progress.ended and self.world.today < LAST_DAY and self.random.random() < 0.9
        return (Move("wait", enter={"days": 7}), None) if is_waiting else None

    async def _choose_hand_over(self, case: KnownCase) -> Choice | None:
        if not self.has_deliveries or self.channels.random() > HAND_OVER_CHANCE:
            return None
        step = await self.progress.find_command("official", f"notification {case.name}", ("record-hand-over",))
        return step and await self.progress.vary(*step, self.channels)

    def _propose_sum(self) -> Choice | None:
        """A sum can be proposed only between the discussion and the first vote, which random moves would seldom meet."""
        last = self.player.sent[-1].move if self.player.sent else Move("")
        if (
            last.do != "discuss"
            or self.world.cases[last.item].kind == "benefit"
            or self.random.random() > PROPOSAL_CHANCE
        ):
            return None
        sums = FIRST_PROPOSALS if last.item in self.world.chains else LATER_PROPOSALS
        return Move("propose-sum", at=last.at, item=last.item, enter={"sum": self.random.choice(sums)}), None

    async def _choose_step_inputs(self, case: KnownCase, move: Move, offer: Json) -> Json:
        """Relatives often ask for the same benefit. It gets no dry run, so that the model judges a refusal."""
        if move.do == "file-report" and case.kind == "calculated":
            is_marginal = (
                not (await self.world.load(case, "intake")).household and self.formulas.random() < MARGINAL_CHANCE
            )
            return {"answers.income": MARGINAL_INCOME} if is_marginal else choose_typed_answers(self.random, "answers")
        if move.do not in COMMANDS_THAT_CHOOSE_A_BENEFIT:
            return {}
        earlier = [sent.move.enter for sent in self.player.sent if sent.move.do == move.do]
        if earlier and self.random.random() < 0.5:
            return self.random.choice(earlier)
        return await self.player.find_accepted_input(move, offer, self.random) or {}

    async def _choose_any_command(self, case: KnownCase) -> Choice | None:
        """A command's weight is the chance that it is a candidate, so that unlikely ones seldom cost a dry run."""
        actor, place = await self._choose_place(case)
        draw = self.random.random()

        def is_candidate(name: str) -> bool:
            return not self._is_switched_off(name) and Random(f"{draw} {name}").random() < self._weigh(name)

        offers = await self.world.fetch_offers(actor, place, is_candidate)
        if not (usable := [offer for offer in offers if not offer["blocked"]]):
            return None
        alike = Counter(offer["name"] for offer in usable)
        weights = [max(self._weigh(offer["name"]), 1) / alike[offer["name"]] for offer in usable]
        [offer] = self.random.choices(usable, weights)
        self.tried[offer["name"]] += 1
        move = self.progress.build_move(actor, place, offers, offer)
        if offer["name"] == "register-again":
            move = replace(move, name=ascii_uppercase[len(self.world.chains)])
        return await self.progress.vary(move, offer, self.random)

    def _weigh(self, command: str) -> float:
        """Prefer the commands that this history has seldom tried."""
        return WEIGHT_BY_COMMAND.get(command, 1) / (1 + self.tried[command])

    def _is_switched_off(self, command: str) -> bool:
        if command == "declare-conflict" and self.tried[command] >= len(EXPERTS) - MAX_NAMED_EXPERTS:
            return True
        return command not in FORWARD_COMMANDS and Random(f"{self.seed} {command}").random() < SWITCHED_OFF_SHARE

    async def _choose_place(self, case: KnownCase) -> tuple[str, str]:
        official, progress = self.random.choice(OFFICIALS[:2]), (await self.world.load(case, "intake")).progress
        weights = {
            (official, f"intake {case.name}"): 3.0,
            ("applicant", f"intake {case.name}"): 0.7,
            (official, "budgets"): 0.2,
        }
        weights[official, f"commission {case.name}"] = (
            1 if case.is_granted and progress.ended and case.kind != "calculated" else 6
        )
        if case.kind not in CONTRACT_KINDS and (case.kind == "calculated" or not progress.ended):
            weights["head", f"commission {case.name}"] = 6
        if not progress.ended:
            weights["official", f"{progress.custodian} {case.name}"] = 2
            weights[official, f"notification {case.name}"] = 0.3
        if self.has_deliveries:
            weights[official, f"notification {case.name}"] = 1
        for opened in progress.open_steps:
            for actor in ACTORS_BY_STEP_KIND.get(opened.step.kind, ()):
                weights.setdefault((actor, f"{progress.custodian} {case.name}"), 1)
        if progress.custodian == "expertise":
            weights[self.random.choice(EXPERTS[:MAX_NAMED_EXPERTS]), f"intake {case.name}"] = 1
        if case.sitting and not progress.ended:
            weights["official", f"sitting {case.name}"] = 6
        if case.is_granted:
            weights[official, "payments"] = 4
            for share in [f" {n + 1}" for n in range(len(case.shares))] if case.kind == "list" else [""]:
                weights[official, f"benefit {case.name}{share}"] = 5
        if any(needs_confirmation(sent.offer) for sent in self.player.sent[-5:]):
            weights[official, "request 1"] = 3
        emphasised = [weight * self.emphasis_by_place[place.split()[0]] for (_, place), weight in weights.items()]
        return self.random.choices(list(weights), emphasised)[0]
