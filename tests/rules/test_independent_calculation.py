"""Compares the evaluator with calculations that share none of its code: pairs of integers, dateutil and truth tables."""

import random
from datetime import date, timedelta
from fractions import Fraction

from dateutil.relativedelta import relativedelta

from shared.procedure.calculation import calculate_grant
from shared.rules.evaluation import Unknown
from shared.rules.parsing import parse_expression
from tests.rules.acts import build_plain_edition, create_calculator, load_template


class RandomExpressions:
    """Writes random expressions with their values. A number is (numerator, positive denominator), and None is unknown."""

    def __init__(self, seed):
        self.rng, self.answers, self.values = random.Random(seed), {}, {}
        for name in "abpqde":
            written, value = {"a": self.decimal, "b": self.decimal, "p": self.truth, "q": self.truth}.get(
                name, self.day
            )()
            self.values[name] = value if self.rng.random() < 0.8 else None
            self.answers |= {} if self.values[name] is None else {name: written}

    def decimal(self):
        hundredths = self.rng.choice([0, 100, self.rng.randrange(10**7)])
        return f"{hundredths // 100}.{hundredths % 100:02}", (hundredths, 100)

    def truth(self):
        return self.rng.choice([("true", True), ("false", False)])

    def day(self):
        day = date(self.rng.randint(2019, 2028), self.rng.randint(1, 12), 1) + timedelta(self.rng.randint(-3, 1))
        return day.isoformat(), day

    def read(self, names):
        return (name := self.rng.choice(names)), self.values[name]

    def number(self, depth):
        kind = self.rng.choice(["+", "-", "*", "/", "ceil", "floor", "min", "if", "months", "years"]) if depth else None
        if kind is None:
            return self.read("ab") if self.rng.random() < 0.5 else self.decimal()
        if kind in ("months", "years"):
            shift, start, end = self.rng.randint(-14, 14), self.values["d"], self.values["e"]
            text = f"{kind}_between(d, add_months(e, {shift}))"
            if start is None or end is None:
                return text, None
            first, last = sorted([start, end + relativedelta(months=shift)])
            span = relativedelta(last, first)
            return text, (
                (span.years if kind == "years" else span.years * 12 + span.months) * (1 if first == start else -1),
                1,
            )
        (left, x), (right, y) = self.number(depth - 1), self.number(depth - 1)
        if kind == "if":
            condition, holds = self.condition(depth - 1)
            return f"({left} if {condition} else {right})", None if holds is None else x if holds else y
        if kind in ("ceil", "floor"):
            return f"{kind}({left})", x and (x[0] // x[1] + (kind == "ceil" and x[0] % x[1] > 0), 1)
        if kind == "min":
            return f"min({left}, {right})", x and y and (x if x[0] * y[1] <= y[0] * x[1] else y)
        if kind == "/" and y and y[0] == 0:
            right, y = "3", (3, 1)
        return f"({left} {kind} {right})", x and y and combine(kind, x, y)

    def condition(self, depth):
        kind = self.rng.choice(["and", "or", "not", "<", "<=", "=="]) if depth else None
        if kind is None:
            return self.read("pq") if self.rng.random() < 0.7 else self.truth()
        if kind in ("<", "<=", "=="):
            (left, x), (right, y) = self.number(depth - 1), self.number(depth - 1)
            gap = x and y and combine("-", x, y)
            return f"({left} {kind} {right})", gap and {"<": gap[0] < 0, "<=": gap[0] <= 0, "==": gap[0] == 0}[kind]
        (left, x), (right, y) = self.condition(depth - 1), self.condition(depth - 1)
        if kind == "not":
            return f"(not {left})", {True: False, False: True, None: None}[x]
        return f"({left} {kind} {right})", (min if kind == "and" else max)(x, y, key=[False, None, True].index)


def combine(sign, x, y):
    (a, b), (c, d) = x, y
    top, bottom = {"+": (a * d + c * b, b * d), "-": (a * d - c * b, b * d), "*": (a * c, b * d), "/": (a * d, b * c)}[
        sign
    ]
    return (top, bottom) if bottom > 0 else (-top, -bottom)


def test_random_expressions():
    known = 0
    for seed in range(1500):
        source = RandomExpressions(seed)
        text, expected = source.number(3) if seed % 2 else source.condition(3)
        found = create_calculator(build_plain_edition(), source.answers).evaluate("x", parse_expression(text)).value
        if expected is None:
            assert isinstance(found, Unknown), text
            assert set(found.missing) <= source.values.keys() - source.answers.keys(), text
        else:
            assert found == (expected if isinstance(expected, bool) else Fraction(*expected)), (text, source.answers)
            known += 1
    assert 500 < known < 1400


def calculate_assistance_in_whole_tiyn(people, received):
    """Articles 126 and 127, without a division until the end. Return the payments in tenge, or None for a refusal."""
    members = [(born, tiyn) for born, tiyn, away in people if not away]
    thrice_shortfall = 3_706_000 * 3 * len(members) - sum(tiyn for _, tiyn in members)
    if thrice_shortfall < 0:
        return None
    payments = {}
    for month in range(received.month, 4):
        ages = [2026 - born.year - ((born.month, born.day) > (month, 1)) for born, _ in members]
        payments[month] = -(-thrice_shortfall // 300) + 6488 * sum(1 <= age <= 6 for age in ages)
    return {month: tenge for month, tenge in payments.items() if tenge}


def test_random_families():
    rng, outcomes = random.Random(1), set()
    for _ in range(150):
        received, answers = date(2026, rng.randint(1, 3), rng.randint(1, 28)), {}
        people = [
            (
                date(rng.choice([1985, 2018, 2019, 2022, 2025]), rng.randint(1, 4), rng.randint(1, 2)),
                tiyn,
                n and rng.random() < 0.2,
            )
            for n in range(rng.randint(1, 7))
            for tiyn in [rng.choice([0, 11_118_000, rng.randrange(30_000_000)])]
        ]
        for n, (born, tiyn, away) in enumerate(people, 1):
            answers |= {"household": str(n), f"household.{n}.born": born.isoformat()}
            answers |= (
                {f"household.{n}.away": "custody"}
                if away
                else {f"household.{n}.income": f"{tiyn // 100}.{tiyn % 100:02}"}
            )
        found = calculate_grant(create_calculator(load_template(), answers, received))
        expected = calculate_assistance_in_whole_tiyn(people, received)
        assert found.outcome == ("refuse" if expected is None else "grant")
        assert {p.month.month: p.sum for p in found.payments} == {m: f"{t}.00" for m, t in (expected or {}).items()}
        outcomes.add(found.outcome)
    assert outcomes == {"grant", "refuse"}
