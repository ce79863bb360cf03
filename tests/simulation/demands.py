"""Runs of moves in which a recipient reports on a grant, and loses or returns a part of it."""

from collections.abc import Iterator
from dataclasses import dataclass
from random import Random

from tests.simulation.model.law import CONTRACT_KINDS
from tests.simulation.moves import Move
from tests.simulation.world import KnownCase

DEMANDED_SUMS = ("1000", "4000.50", "20000")
REPORTS = (
    {"answers.spent": "1000000", "answers.misspent": "0"},
    {"answers.spent": "140000.50", "answers.misspent": "500"},
    {"answers.spent": "0", "answers.misspent": "40000"},
)
CONTRACT_COMMANDS = ("record-voluntary-contract-return", "record-contract-repayment", "write-off-contract-debt")
BENEFIT_COMMANDS = ("record-voluntary-return", "record-return", "write-off-debt")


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
            yield Move("accept-report", at=intake)
            yield Move("record-breach", at=intake)
        stop = {"stop_since": "day+0"} if self.random.random() < 0.3 else {}
        yield Move("intend-demand-for-breach", at=intake, enter={"sum": "500"} | stop)
