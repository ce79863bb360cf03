"""A story in which an applicant is given a time limit, and the office tries again and again to use it against them."""

from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, replace
from random import Random
from string import ascii_uppercase

from tests.simulation.demands import BENEFIT_REPAYMENTS, repay_any_sum
from tests.simulation.mail import UNKNOWN_ADDRESS, WORKING_ADDRESS
from tests.simulation.moves import Move
from tests.simulation.office import POVERTY_LINES, Json
from tests.simulation.progress import Progress
from tests.simulation.world import LAST_DAY

STORIES = ("refusal", "protocol", "revocation", "reduction", "corrections", "documents", "contract", "complaint")
DEBT_STORIES = ("reduction", "demand")
KIND_BY_STORY = dict.fromkeys(("refusal", "revocation", "complaint"), "direct") | dict.fromkeys(
    DEBT_STORIES, "calculated"
)
DAYS_BETWEEN_PAY_LISTS = ((20, 28, 30), (3, 25))
WAITS_BY_STORY = {"contract": (1, 7, 14, 15), "complaint": (95,)}
SHORT_WAITS = (1, 1, 2, 3, 5)
MAIL_STATES = ("accepts", "accepts", "away", "away", "refuses")
WAYS = ("in-person", "post", "telephone", "refused", "not-found", "not-found")
CABINET_CHANCE = 0.15
MAX_STEPS = 40
MAX_ATTEMPTS = 8


def choose_email(random: Random) -> Json:
    return random.choice(({}, {"applicant.email": WORKING_ADDRESS}, {"applicant.email": UNKNOWN_ADDRESS}))


@dataclass
class TimeLimitStory:
    """It has an applicant of its own. A move that is blocked is left out of the history."""

    progress: Progress
    random: Random
    story: str

    def __post_init__(self) -> None:
        self.player = self.progress.player
        self.world = self.player.world
        self.name = ascii_uppercase[len(self.world.chains)]

    async def choose_moves(self) -> AsyncIterator[Move]:
        for move in self._register():
            yield move
        if self.name not in self.world.cases:
            return
        async for move in self._go_to_notice():
            yield move
        *notices, loss = self._list_commands()
        for move in notices:
            yield move
        for move in self._choose_news():
            yield move
        for _ in range(MAX_ATTEMPTS):
            if self.world.today < LAST_DAY:
                yield Move("wait", enter={"days": self.random.choice(WAITS_BY_STORY.get(self.story, SHORT_WAITS))})
            for move in self._choose_news():
                yield move
            count = len(self.player.sent)
            yield loss
            if len(self.player.sent) > count:
                break
        if self.story == "corrections":
            yield Move("waive-hearing", "applicant", f"intake {self.name}")
            yield Move("refuse", at=f"intake {self.name}")

    def _register(self) -> Iterator[Move]:
        kind = KIND_BY_STORY.get(self.story, "grant")
        number = len(self.world.chains) + 10
        enter = {"applicant.number": f"person-{number}"} | choose_email(self.random)
        if kind == "grant":
            enter |= {"applicant.number": f"firm-{number}", "applicant.kind": "legal-entity"}
        elif kind == "calculated":
            yield Move("figure", enter={"days": 0, "tenge": POVERTY_LINES[0]})
        yield Move("register", at=f"counter {kind}", enter=enter, name=self.name)
        if self.random.random() < CABINET_CHANCE:
            yield Move("cabinet", item=self.name)

    async def _go_to_notice(self) -> AsyncIterator[Move]:
        for _ in range(0 if self.story in ("refusal", "corrections", "documents") else MAX_STEPS):
            await self.player.settle()
            step = await self.progress.find_next_step(self.world.cases[self.name])
            if step is None:
                return
            move = step[0]
            if self.story == "contract" and move.do == "notify":
                yield Move("wait", enter={"days": self.random.choice((0, 0, 7, 14))})
                yield move
                return
            yield move
            if self.story == "contract" and move.do == "discuss":  # Without votes, the commission refuses.
                for member in ("chair", "deputy", "member"):
                    yield replace(move, do="vote", by=member)
            if move.do == "convene":
                yield Move("wait", enter={"days": 14})

    def _list_commands(self) -> list[Move]:
        """Return the command that sends the notice, if it is still needed, and the one that costs the right."""
        intake = f"intake {self.name}"
        commission = f"commission {self.name}"
        reduction = Move("recalculate-benefit", at=commission, enter={"answers.income": "50000.50"})
        return {
            "refusal": [Move("intend-refusal", at=commission), Move("refuse-service", at=commission)],
            "protocol": [Move("approve-protocol", "chair", commission)],
            "revocation": [Move("intend-revocation", at=intake), Move("revoke-grant", at=intake)],
            "reduction": [replace(reduction, enter=reduction.enter | {"announce": True}), reduction],
            "demand": [Move("intend-demand", at=intake, enter={"sum": "1000"}), Move("demand-repayment", at=intake)],
            "corrections": [Move("ask-for-corrections", at=intake), Move("intend-refusal", at=intake)],
            "documents": [Move("admit", at=intake), Move("record-missed", at=intake)],
            "contract": [Move("close-case", at=commission)],
            "complaint": [
                Move("stop-payments", at=f"benefit {self.name}", enter={"ground": "moved-away"}),
                Move("complain", "applicant", intake, enter={"about": "stop"}),
            ],
        }[self.story]

    def _choose_news(self) -> list[Move]:
        choose = self.random.choice
        enter = {"way": choose(WAYS), "on": choose(("day+0", "day-1")), "note": "Text"}
        record = Move("record-hand-over", at=f"notification {self.name}", enter=enter)
        correction = replace(record, do="correct-hand-over")
        weighted = [
            (4, []),
            (5, [record]),
            (1, [correction]),
            (1, [replace(record, do="correct-delivery")]),
            (2, [record, replace(correction, enter=enter | {"way": "retracted"})]),
            (3, [Move("mail", enter={"server": choose(MAIL_STATES)})]),
            (1, [Move("record-delivery", at=f"{service} {self.name}") for service in ("intake", "commission")]),
            (0.5, [Move("object", "applicant", f"intake {self.name}", enter={"text": "Text"})]),
            (0.5, [Move("waive-hearing", "applicant", f"intake {self.name}")]),
            (0.5, [Move("cabinet", item=self.name)]),
        ]
        weights, news = zip(*weighted, strict=True)
        return self.random.choices(news, weights)[0]


class DebtStory(TimeLimitStory):
    """A paid month is reduced or demanded back, and the office makes pay lists while the notices are on their way."""

    async def choose_moves(self) -> AsyncIterator[Move]:
        for move in self._register():
            yield move
        if self.name not in self.world.cases:
            return
        async for move in self._go_to_notice():
            yield move
        pay = Move("draw-pay-list", at="payments")
        announcement, decision = self._list_commands()
        yield pay
        yield announcement
        yield Move("record-hand-over", at=f"notification {self.name}", nth=1, enter={"way": "in-person", "on": "day+0"})
        yield Move("wait", enter={"days": 7})
        yield decision
        for days in DAYS_BETWEEN_PAY_LISTS if self.world.today < LAST_DAY else ():
            for move in (*self._choose_news(), *self._choose_news()):
                yield replace(move, nth=self.random.choice((0, 0, 1)) if move.at else 0)
            yield Move("wait", enter={"days": self.random.choice(days)})
            yield pay
        if self.random.random() < 0.5:
            for move in repay_any_sum(self.random, BENEFIT_REPAYMENTS, f"benefit {self.name}", {"on": "day-20"}):
                yield move
