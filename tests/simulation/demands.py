"""Runs of moves in which a recipient reports on a grant, and loses or returns a part of it."""

from collections.abc import Iterator
from dataclasses import dataclass
from random import Random

from tests.simulation.model.law import CONTRACT_KINDS
from tests.simulation.moves import Move
from tests.simulation.office import Json
from tests.simulation.world import KnownCase

DEMANDED_SUMS = ("1000", "4000.50", "20000")
REPORTS = (
    {"answers.spent": "1000000", "answers.misspent": "0"},
    {"answers.spent": "140000.50", "answers.misspent": "500"},
    {"answers.spent": "0", "answers.misspent": "40000"},
)
CONTRACT_COMMANDS = ("record-voluntary-contract-return", "record-contract-repayment", "write-off-contract-debt")
BENEFIT_COMMANDS = ("record-voluntary-return", "record-return", "write-off-debt")
CONTRACT_REPAYMENTS = ("record-contract-repayment", "record-contract-surplus")
BENEFIT_REPAYMENTS = ("record-return", "record-surplus")
"""The second of each is offered if nothing is owed."""
REPAID_SUMS = ("700", "5000", "25000.50", "700000")


def repay_any_sum(random: Random, commands: tuple[str, ...], place: str, enter: Json) -> Iterator[Move]:
    """Both moves name the same document of the bank, so only one is accepted."""
    document = {"sum": random.choice(REPAID_SUMS), "reference": f"PP-{random.randint(10, 99)}"}
    for command in commands:
        yield Move(command, at=place, enter=enter | document | {"surplus_confirmed": True})


@dataclass
class DemandStory:
    random: Random
    case: KnownCase
    may_wait: bool

    @property
    def has_obligation(self) -> bool:
        return self.case.kind in ("innovation", "calculated")

    def choose_moves(self) -> Iterator[Move]:
        intake = f"intake {self.case.name}"
        is_contract = self.case.kind in CONTRACT_KINDS
        money = f"{'commission' if is_contract else 'benefit'} {self.case.name}"
        give_back, *settlements = CONTRACT_COMMANDS if is_contract else BENEFIT_COMMANDS
        yield Move("record-contract-payment", at=money) if is_contract else Move("draw-pay-list", at="payments")
        if self.has_obligation and self.random.random() < 0.8:
            yield from self._report(intake)
        else:
            yield Move("intend-demand", at=intake, enter={"sum": self.random.choice(DEMANDED_SUMS)})
        if self.random.random() < 0.3:
            yield Move(give_back, at=money, enter={"sum": "300"})
        yield Move("waive-hearing", "applicant", intake)
        yield Move("demand-repayment", at=intake)
        for command in self.random.sample(settlements, self.random.choice((0, 1, 1, 2))):
            yield Move(command, at=money, enter={"sum": "100"})
        if self.may_wait and not is_contract and self.random.random() < 0.5:  # The time to repay is 30 days.
            yield Move("wait", enter={"days": self.random.choice((20, 29, 35))})
            yield Move("draw-pay-list", at="payments")
        if self.random.random() < 0.3:
            yield from repay_any_sum(self.random, CONTRACT_REPAYMENTS if is_contract else BENEFIT_REPAYMENTS, money, {})
        complaint = [
            Move("complain", "applicant", intake, enter={"about": "demand"}),
            Move("satisfy-complaint", at=intake),
        ]
        yield from self.random.choice(([], [], complaint, [Move("withdraw-demand", at=intake)]))

    def _report(self, intake: str) -> Iterator[Move]:
        if self.may_wait and self.random.random() < 0.3:
            yield from [Move("wait", enter={"days": 35})] * 2
            if self.random.random() < 0.3:
                yield Move("extend-obligation", at=intake, enter={"until": "day+30"})
        else:
            yield Move("hand-in-report", "applicant", intake, enter=self.random.choice(REPORTS))
            if self.random.random() < 0.3:
                yield Move("return-report", at=intake)
                yield Move("enter-report", at=intake, enter=self.random.choice(REPORTS))
            if self.random.random() < 0.25:
                yield Move("record-breach", at=intake, enter={"beyond_calculation": True})
            yield Move("accept-report", at=intake)
            yield Move("record-breach", at=intake)
        stop = {"stop_since": "day+0"} if self.random.random() < 0.3 else {}
        yield Move("intend-demand-for-breach", at=intake, enter={"sum": "500"} | stop)
