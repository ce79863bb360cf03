"""Generate random bodies in the published facts format, with gaps, contradictions, duplicates and boundary values.

The same seed gives the same bodies. Error rates vary by body, so complete sheets and single missing facts are both
common.
"""

import copy
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from random import Random
from typing import Any

from shared.identity.number import compute_check_digit
from tests.scoring.builders import KIND_BY_PART, PERIOD

Json = dict[str, Any]
FactFactory = Callable[["_BodyGenerator"], Json]

LOSSES = ("-0.01", "-1", "-250000.5", "-99999999999.99")
GAINS = ("0", "-0", "0.00", "0.01", "1", "7000000.10")
PERIOD_BOUNDS = (date(PERIOD, 1, 1), date(PERIOD, 12, 31))
LONG_BEFORE = date(PERIOD - 1, 12, 31)
DUE_BY = date(PERIOD, 6, 30)
LONG_AFTER = date(PERIOD + 1, 2, 1)


@dataclass(frozen=True, slots=True)
class Probabilities:
    """Probabilities used for one body.

    A fact may be bad, absent, contradicted, repeated or assumed. `audited` is the chance of an audit; `young` is the
    chance that an organisation did not exist the year before.
    """

    bad: float
    absent: float
    contradicted: float
    repeated: float
    assumed: float
    audited: float
    young: float

    @classmethod
    def choose(cls, rng: Random) -> Probabilities:
        absent, contradicted = rng.choice([(0, 0), (0, 0), (0, 0), (0.02, 0), (0, 0.02), (0.2, 0.1)])
        return cls(
            rng.choice([0, 0.05, 0.3, 0.9]), absent, contradicted, rng.choice([0, 0.2]),
            rng.choice([0, 0.1]), rng.choice([0, 0, 0.3, 1]), rng.choice([0, 0, 0.3]),
        )  # fmt: skip


def generate_bodies(seed: int, count: int) -> Iterator[tuple[str, Json]]:
    """Yield (part, facts) for random bodies. Some include organisations of other kinds, and a few have none at all."""
    rng = Random(seed)
    for part in rng.choices([*KIND_BY_PART], k=count):
        yield part, _BodyGenerator(rng, Probabilities.choose(rng), KIND_BY_PART[part]).make_facts()


class _BodyGenerator:
    def __init__(self, rng: Random, probabilities: Probabilities, kind: str) -> None:
        self.rng, self.probabilities, self.kind = rng, probabilities, kind
        self.has_no_indicators = False

    def happens(self, share: float) -> bool:
        return self.rng.random() < share

    def make_facts(self) -> Json:
        wanted = self.rng.choice([0, 1, 1, 2, 2, 3])
        numbers = {self.make_bin() for _ in range(wanted)}
        organisations = [
            part for number in sorted(numbers) for part in self.split_occasionally(self.make_organisation(number))
        ]
        self.rng.shuffle(organisations)
        return {"period": PERIOD, "organisations": organisations}

    def make_bin(self) -> str:
        eleven = f"{self.rng.randrange(10**11):011}"
        last = compute_check_digit(eleven)
        return self.make_bin() if last is None else f"{eleven}{last}"

    def make_organisation(self, number: str) -> Json:
        """Return an organisation with the facts that its part requires, and occasionally an extra one."""
        kind = self.rng.choice([*KIND_BY_PART.values()]) if self.happens(0.1) else self.kind
        fact_names = [name for name in FACT_FACTORIES if name in REQUIRED_FACTS_BY_KIND[kind] or self.happens(0.05)]
        self.has_no_indicators = self.happens(0.1)
        facts = [fact for name in fact_names for fact in self.make_reports(FACT_FACTORIES[name])]
        self.rng.shuffle(facts)
        return {"bin": number, "name": f"«{number[:4]}» ұйымы", "kind": kind, "region": "KZ-10", "facts": facts}

    def split_occasionally(self, organisation: Json) -> list[Json]:
        """Return the organisation as one entry or, occasionally, as two entries with half of the facts each."""
        facts, half = organisation["facts"], len(organisation["facts"]) // 2
        groups = [facts[:half], facts[half:]] if self.happens(0.05) else [facts]
        return [{**organisation, "facts": group} for group in groups]

    def make_net_result(self, year: int) -> Json:
        amount = None if year < PERIOD and self.happens(self.probabilities.young) else self.choose_amount()
        return {"fact": "net-result", "year": year, "amount": amount}

    def make_objects(self) -> Json:
        passporting = self.rng.randint(1, 3) if self.happens(self.probabilities.bad) else 0
        inventory, revaluation = self.rng.choice([0, 0, 5]), self.rng.choice([0, 0, 1])
        return {"fact": "objects", "inventory": inventory, "passporting": passporting, "revaluation": revaluation}

    def make_plan_quality(self) -> Json:
        """Return a plan quality fact.

        For a plan without indicators it is usually negative, and otherwise may conflict.
        """
        if self.has_no_indicators and self.happens(0.7):
            return {"fact": "plan-quality", "measurable": False, "tied": False}
        measurable, tied = not self.happens(self.probabilities.bad), not self.happens(self.probabilities.bad / 2)
        return {"fact": "plan-quality", "measurable": measurable, "tied": tied}

    def choose_amount(self) -> str:
        return self.rng.choice(LOSSES if self.happens(self.probabilities.bad) else GAINS)

    def make_transfer(self) -> Json:
        """Return a transfer paid in two parts, the last of which may be late or short. Sometimes nothing is due."""
        due = self.rng.choice([0, 300, 300])
        late, short = self.happens(self.probabilities.bad / 2), self.happens(self.probabilities.bad / 2)
        last = DUE_BY + timedelta(days=1 if late else self.rng.choice([0, -1, -30]))
        parts = [(last, "99.99" if short else "100.00"), (DUE_BY - timedelta(days=9), "200")] if due else []
        payments = [{"on": str(on), "amount": amount} for on, amount in parts]
        self.rng.shuffle(payments)
        return {"fact": "transfer", "due": str(due), "due_by": str(DUE_BY) if due else None, "payments": payments}

    def make_audits(self, norm: str) -> Json:
        return {
            "fact": "audits",
            "norm": norm,
            "audits": self.make_audit_list() if self.happens(self.probabilities.audited) else [],
        }

    def make_audit_list(self) -> list[Json]:
        days = self.rng.choices(PERIOD_BOUNDS, k=self.rng.randint(1, 2))
        return [
            {"on": str(on), "violations": self.rng.randint(1, 4) if self.happens(self.probabilities.bad) else 0}
            for on in days
        ]

    def make_submissions(self, fact_name: str) -> Json:
        given = [DUE_BY, LONG_BEFORE, LONG_AFTER]
        days = [
            None if self.happens(self.probabilities.bad) else self.rng.choice(given)
            for _ in range(self.rng.randint(0, 2))
        ]
        result = [{"due_by": str(DUE_BY), "given_on": str(day) if day else None} for day in days]
        return {"fact": fact_name, "submissions": result}

    def make_indicators(self) -> Json:
        count = 0 if self.has_no_indicators else self.rng.choice([1, 1, 3])
        return {"fact": "indicators", "indicators": [self.make_indicator(f"көрсеткіш {n}") for n in range(count)]}

    def make_indicator(self, name: str) -> Json:
        """Return an indicator that barely meets or misses its target, in either direction of "better"."""
        missed, less = self.happens(self.probabilities.bad / 2), self.happens(0.3)
        over, under, just = ["50.001", "51"], ["49.999999", "-1"], ["50", "50.0"]
        reached = self.rng.choice((over if less else under) if missed else (under if less else over) + just)
        return {"name": name, "planned": "50.00", "reached": reached, "better": "less" if less else "more"}

    def make_solvency(self) -> Json:
        return {"fact": "solvency", "solvent": not self.happens(self.probabilities.bad)}

    def make_reports(self, make: FactFactory) -> Iterator[Json]:
        """Yield the reports of one fact: none, one, a duplicate, or a conflicting one."""
        if self.happens(self.probabilities.absent):
            return
        fact = make(self)
        yield self.add_report_metadata(fact, assumed=self.happens(self.probabilities.assumed))
        if self.happens(self.probabilities.repeated):
            yield self.add_report_metadata(self.shuffle_lists(fact), assumed=False)
        if self.happens(self.probabilities.contradicted):
            yield self.add_report_metadata(make(self), assumed=self.happens(0.3))

    def shuffle_lists(self, fact: Json) -> Json:
        again = copy.deepcopy(fact)
        for value in again.values():
            if isinstance(value, list):
                self.rng.shuffle(value)
        return again

    def add_report_metadata(self, fact: Json, *, assumed: bool) -> Json:
        """Add date, reporter and source to a fact. An assumed fact gets a reason and only sometimes a source."""
        number = self.rng.randrange(1000)
        result = {**fact, "date": str(LONG_AFTER + timedelta(days=number % 28)), "reporter": f"орындаушы-{number % 7}"}
        if assumed:
            result["assumed"] = "құжат жоғалған"
        if not assumed or self.happens(0.3):
            result["source"] = {"kind": self.rng.choice(["document", "register", "audit"]), "reference": f"№ {number}"}
        return result


FACT_FACTORIES: dict[str, FactFactory] = {
    "result": lambda body: body.make_net_result(PERIOD),
    "result-before": lambda body: body.make_net_result(PERIOD - 1),
    "areas": lambda body: body.make_audits("areas"),
    "cars": lambda body: body.make_audits("cars"),
    "telephones-furniture": lambda body: body.make_audits("telephones-furniture"),
    "special-vehicles": lambda body: body.make_audits("special-vehicles"),
    "plans": lambda body: body.make_submissions("plans"),
    "reports": lambda body: body.make_submissions("reports"),
    "transfer": _BodyGenerator.make_transfer,
    "objects": _BodyGenerator.make_objects,
    "plan-quality": _BodyGenerator.make_plan_quality,
    "indicators": _BodyGenerator.make_indicators,
    "solvency": _BodyGenerator.make_solvency,
}
NET_RESULT_FACTS = {"result", "result-before"}
COMPANY_FACTS = NET_RESULT_FACTS | {
    "transfer",
    "areas",
    "cars",
    "plans",
    "reports",
    "plan-quality",
    "indicators",
    "solvency",
}
REQUIRED_FACTS_BY_KIND = {
    "state-institution": NET_RESULT_FACTS | {"areas", "cars", "telephones-furniture", "objects"},
    "state-enterprise": COMPANY_FACTS | {"special-vehicles", "objects"},
    "joint-stock-company": COMPANY_FACTS,
    "llp": COMPANY_FACTS,
}
"""The facts that the rows of annex 2 require of each kind of organisation."""
