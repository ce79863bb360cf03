"""Short runs of moves that change what a recipient is entitled to. Single random moves would seldom add up to them."""

from collections.abc import AsyncIterator, Callable, Generator, Iterator
from dataclasses import dataclass, replace
from random import Random

from tests.simulation.demands import BENEFIT_REPAYMENTS, CONTRACT_REPAYMENTS, DemandStory, repay_any_sum
from tests.simulation.forms import RELATIVES
from tests.simulation.model.law import CONTRACT_KINDS
from tests.simulation.moves import Move
from tests.simulation.office import CORRECTED_MCIS, POVERTY_LINES, Json
from tests.simulation.progress import Progress
from tests.simulation.typed_fields import choose_typed_answers
from tests.simulation.world import LAST_DAY, KnownCase

MAX_APPLICATIONS = 4
MAX_CASES_PER_CHAIN = 3
DEBT_COMMANDS = ((), ("record-return",), ("record-return",), ("write-off-debt",), ("write-off-debt", "undo-write-off"))
LATE_REPAYMENT_CHANCE = 0.4
NEW_APPLICANT = "person-5"
GROUNDS = ("death", "moved-away", "unreliable-data")


def choose_household(random: Random, applicant: str = "") -> list[str]:
    return [person for person in random.sample(RELATIVES, random.choice((0, 1, 1, 2))) if person != applicant]


@dataclass
class LifeEvents:
    """`case` is the newest of its chain. A move that is not offered is simply left out of the history."""

    progress: Progress
    random: Random
    case: KnownCase
    register: Callable[[str], Move]

    async def choose_moves(self) -> AsyncIterator[tuple[Move, Json | None]]:
        self.world = self.progress.player.world
        if not (await self.world.load(self.case, "intake")).progress.ended:
            return
        events = [self._win_complaint]
        if self.case.is_granted and self.case.kind != "list":
            events += [self._pay, self._stop, self._let_relative_apply]
        if self.case.is_granted and self.case.kind == "calculated":
            events += [self._recalculate] * 10 + [self._report_death, self._enter_figure, self._move_members] * 2
        if self.case.is_granted and self.case.kind in ("calculated", "list", "direct") and self._uses_mci_of_2027():
            events += [self._correct_mci] * (3 if self.case.kind == "list" else 1)
        if not (self.case.is_granted or self.case.is_withdrawn) and self.case.kind == "calculated":
            events.append(self._review_refusal)
        if self.case.kind in CONTRACT_KINDS:
            events += [self._win_complaint, self._revoke_contract]
        if self.case.kind in CONTRACT_KINDS or (self.case.is_granted and self.case.kind != "list"):
            story = DemandStory(self.random, self.case, may_wait=self.world.today < LAST_DAY)
            events += [story.choose_moves] * (4 if story.has_obligation else 1)
        for move in self.random.choice(events)():
            yield move, None

    def _uses_mci_of_2027(self) -> bool:
        return self.case.kind != "direct" or self.world.today.year == 2027

    def _win_complaint(self) -> Iterator[Move]:
        if len(self.world.chains[self.case.chain]) < MAX_CASES_PER_CHAIN:
            yield Move("complain", "applicant", f"intake {self.case.name}")
            yield Move("satisfy-complaint", at=f"intake {self.case.name}")

    def _revoke_contract(self) -> Iterator[Move]:
        yield Move("record-contract-payment", at=f"commission {self.case.name}")
        yield Move("intend-revocation", at=f"intake {self.case.name}")
        yield Move("waive-hearing", "applicant", f"intake {self.case.name}")
        yield Move("revoke-grant", at=f"intake {self.case.name}")
        place = f"commission {self.case.name}"
        yield Move(self.random.choice(("record-contract-repayment", "write-off-contract-debt")), at=place)
        if self.random.random() < LATE_REPAYMENT_CHANCE:
            yield from repay_any_sum(self.random, CONTRACT_REPAYMENTS, place, {})

    def _pay(self) -> Iterator[Move]:
        yield Move("draw-pay-list", at="payments")

    def _stop(self) -> Iterator[Move]:
        if self.random.random() < 0.5:
            yield from self._pay()
        enter = {"ground": self.random.choice(GROUNDS), "since": self.random.choice(("day+0", "day-1"))}
        yield Move("stop-payments", at=f"benefit {self.case.name}", enter=enter)
        yield from self._settle_debt()
        yield from self.random.choice((self._win_complaint, self._let_relative_apply, self._resume))()

    def _resume(self) -> Iterator[Move]:
        yield Move("take-stop-back", at=f"benefit {self.case.name}")

    def _settle_debt(self) -> Iterator[Move]:
        if self.random.random() < LATE_REPAYMENT_CHANCE:
            yield from self._repay_late()
            return
        for command in self.random.choice(DEBT_COMMANDS):
            yield Move(command, at=f"benefit {self.case.name}")

    def _repay_late(self) -> Iterator[Move]:
        """The money comes today, but its statement comes only after the next pay list has withheld the debt."""
        came_on = self.world.today
        yield from self._pay_next_month()
        late = {"on": f"day{(came_on - self.world.today).days:+d}"}
        yield from repay_any_sum(self.random, BENEFIT_REPAYMENTS, f"benefit {self.case.name}", late)

    def _let_relative_apply(self) -> Iterator[Move]:
        if len(self.world.chains) < MAX_APPLICATIONS:
            yield self.register(self.case.kind)

    def _recalculate(self) -> Iterator[Move]:
        if self.random.random() < 0.5:
            yield from self._pay()
        enter = choose_typed_answers(self.random, "answers")
        if self.random.random() < 0.6:
            enter |= self._choose_month()
        if self.random.random() < 0.5:
            enter["household"] = choose_household(self.random)
        if (yield from self._decide_recalculation(self.case.name, enter)):
            yield from self._settle_debt()
            stories = (self._contest_reduction, self._contest_reduction, self._pay_next_month, self._raise_unconfirmed)
            yield from self.random.choice(stories)()

    def _choose_month(self) -> Json:
        return {"since": f"day{self.random.choice((-30, 0, 0, 30, 60)):+d}"}

    def _decide_recalculation(self, name: str, enter: Json) -> Generator[Move, None, bool]:
        """Return whether it was a reduction."""
        published = self.world.office.system.network.published
        count = len(published)
        yield (move := Move("recalculate-benefit", at=f"commission {name}", enter=enter | {"announce": True}))
        if is_reduction := any(row.type == "ReductionIntended" for row in published[count:]):
            yield Move("waive-hearing", "applicant", f"intake {name}")
            yield replace(move, enter=enter | {"announce": False})
        return is_reduction

    def _raise_unconfirmed(self) -> Iterator[Move]:
        """The raise takes back a reduction's debt, which would have been withheld."""
        recalculations = [sent.move for sent in self.progress.player.sent if sent.move.do == "recalculate-benefit"]
        for move in self._decide_recalculation(self.case.name, recalculations[-1].enter | {"answers.income": "0"}):
            yield replace(move, hold=True)
        yield from self._pay_next_month()
        yield Move("confirm-request", "colleague", "request 1")

    def _move_members(self) -> Iterator[Move]:
        """The members leave for a new family, which applies before or after that."""
        if len(self.world.chains) >= MAX_APPLICATIONS:
            return
        registration = self.register(self.case.kind)
        members = {"household": self.random.sample(RELATIVES, 2)}
        registration = replace(registration, enter=registration.enter | members | {"applicant.number": NEW_APPLICANT})
        month = self._choose_month()
        if applies_first := self.random.random() < 0.5:
            yield registration
        is_reduced = yield from self._decide_recalculation(self.case.name, month | {"household": []})
        if not applies_first:
            yield registration
        elif self.random.random() < 0.5:
            yield from self._decide_recalculation(registration.name, month | members)
        if is_reduced:
            yield from self._contest_reduction()

    def _contest_reduction(self) -> Iterator[Move]:
        yield Move("complain", "applicant", f"intake {self.case.name}", enter={"about": "reduction"})
        if self.random.random() < 0.5:
            yield from self._pay_next_month()
        yield Move("satisfy-complaint", at=f"intake {self.case.name}")
        yield Move("undo-reduction", at=f"commission {self.case.name}")

    def _pay_next_month(self) -> Iterator[Move]:
        if self.world.today < LAST_DAY:
            yield Move("wait", enter={"days": 30})
        yield from self._pay()

    def _report_death(self) -> Iterator[Move]:
        enter = {"number": self.random.choice(RELATIVES), "ground": "death"}
        yield Move("tell-circumstance", at="payments", enter=enter)
        if self.random.random() < 0.5:
            yield Move("keep-benefit", at=f"commission {self.case.name}")

    def _correct_mci(self) -> Iterator[Move]:
        yield Move("mci", enter={"of": self.case.kind, "tenge": self.random.choice(CORRECTED_MCIS)})
        if self.case.kind != "list" and self.random.random() < 0.7:
            yield Move("apply-corrected-figures", at="reviews")
            if (yield from self._decide_recalculation(self.case.name, {})):
                yield from self._contest_reduction()
        elif self.case.kind == "list" and self.random.random() < 0.8:
            yield Move("recalculate-list", at=f"commission {self.case.name}")
            yield from self._pay()
        else:
            yield Move("keep-benefit", at=f"commission {self.case.name}")

    def _review_refusal(self) -> Iterator[Move]:
        yield Move("figure", enter={"days": 0, "tenge": max(POVERTY_LINES)})
        yield Move("keep-refusal", at=f"commission {self.case.name}")

    def _enter_figure(self) -> Iterator[Move]:
        enter = {"days": self.random.choice((0, 0, 60, 90)), "tenge": self.random.choice(POVERTY_LINES)}
        yield Move("figure", enter=enter)
        if self.random.random() < 0.5:
            yield Move("apply-corrected-figures", at="reviews")
