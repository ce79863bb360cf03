"""Fuzz expressions from the parser to the explanation: `make fuzz-rules`.

Every input must get a value or a clear error within a second. The first that does not is printed, and ends the run.
"""

import argparse
import random
import time
import warnings
from collections import Counter

from shared.procedure.calculation import calculate_grant
from shared.procedure.explanation import render_explanation
from shared.procedure.explanation_lines import build_explanation_lines
from shared.rules.evaluation import CalculationFailed
from shared.rules.expression import ExpressionFault
from shared.rules.functions import AGGREGATES, FUNCTIONS
from shared.rules.parsing import parse_expression
from shared.rules.type_checking import TypeChecker
from shared.texts.sentences import TranslatedMessage
from tests.rules.acts import build_edition, create_calculator

MAX_SECONDS_PER_INPUT = 1
EDITION = build_edition(rules="[{code: shown, value: '1'}]")
BLANK_CALCULATION = calculate_grant(create_calculator(EDITION, {}))
ANSWERS = {"a": "0", "b": "-7.25", "p": "true", "q": "false", "d": "2024-02-29", "e": "2199-12-31", "note": "{x}"}
ANSWERS |= {"colour": "red", "cows": "2", "cows.1.price": "5", "cows.2.price": "0", "cows.1.sold": "true"}
GRAMMAR = {
    "N": [
        *("a", "b", "mci", "0", "3", "0.001", "9" * 55, "(N + N)", "N - N", "N * N", "N / N", "-N", "(N if B else N)"),
        *(
            "ceil(N)",
            "floor(N)",
            "min(N, N, N)",
            "year_of(D)",
            "sum(cows.price)",
            "count(cows.sold)",
            "min(cows.price)",
        ),
        *("years_between(D, D)", "months_between(D, D)", "days_between(D, D)"),
    ],
    "B": [
        *("p", "q", "true", "(B and B)", "(B or B)", "(not B)", "N < N <= N", "D >= D", "N in [N, N]", "(B) == (B)"),
        *("any(cows.sold)", "all(cows.sold)", "C == C", 'C not in ["red"]', 'note != "x"', "(B if B else B)"),
    ],
    "D": [
        *("d", "e", "received", "month", "date(N, N, N)", "date(2026, 3, 7)", "add_months(D, N)", "max(D, D)"),
        *('end_of(D, "quarter")', 'end_of(D, "year" if B else "month")', "working_day_from(D)", "(D if B else D)"),
    ],
    "C": ["colour", '"red"', "(C if B else C)"],
}
FRAGMENTS = [
    *"()[]{},.:;=<>!+-*/%@&|^~#\\'\" \t\n\0\r\x0c",
    *("**", "//", ":=", "lambda ", " for x in ", " is ", " if ", " else ", "not ", "await ", "yield ", "None", "True"),
    *("1e9", "0x1f", "1_0", "1j", "007", "1.", ".5", 'f"{a}"', 'b"a"', '"""', "...", "*a", "x=1", "__class__", "cows."),
    *("а", "ａ", "²", "٣", "≤", "\u200b", "\ud800", "(" * 30, "-" * 200, "not " * 100, "a." * 100, "[" * 19),
    *(f"{name}(" for name in (*FUNCTIONS, *AGGREGATES)),
]


def generate(rng, symbol, depth):
    choices = GRAMMAR[symbol] if depth else [text for text in GRAMMAR[symbol] if not set(text) & GRAMMAR.keys()]
    return "".join(generate(rng, c, depth - 1) if c in GRAMMAR else c for c in rng.choice(choices))


def build_input(rng):
    text = generate(rng, rng.choice("NBDC"), rng.randint(1, 6))
    for _ in range(rng.choice([0, 0, 1, 1, 2, 6])):
        start = rng.randint(0, len(text))
        inserted = rng.choice(["", rng.choice(FRAGMENTS), generate(rng, rng.choice("NBDC"), 1), text[start:][:20] * 9])
        text = text[:start] + inserted + text[start + rng.choice([0, 0, 1, 5]) :]
    return text


def try_input(text, answers):
    """Return how the input ended. Any other exception is a finding."""
    try:
        expression = parse_expression(text)
        TypeChecker(EDITION.procedure.rule_set, ["mci"]).infer_type(expression, None)
        outcome = create_calculator(EDITION, answers).evaluate("shown", expression)
    except ExpressionFault as fault:
        message = fault.args[0]
    except CalculationFailed:
        return "no result"
    else:
        lines, _ = build_explanation_lines(EDITION.procedure, {"rule": [outcome]}, is_indexed=False)
        render_explanation(EDITION.procedure, BLANK_CALCULATION.model_copy(update={"lines": lines}), "kk")
        return "value" if lines else "unknown"
    assert isinstance(message, TranslatedMessage)
    assert message.encode()
    return "refused"


def fuzz(seed, should_continue):
    """Return the number of inputs by how they ended, and the most processor seconds that one took."""
    rng, endings, slowest = random.Random(seed), Counter(), 0.0
    with warnings.catch_warnings(action="error"):
        while should_continue(endings.total()):
            text, answers = build_input(rng), {path: value for path, value in ANSWERS.items() if rng.random() < 0.9}
            started = time.process_time()
            try:
                endings[try_input(text, answers)] += 1
            except Exception as error:
                raise AssertionError(f"{text!a} with {answers}") from error
            slowest = max(slowest, time.process_time() - started)
    return endings, slowest


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.rules.fuzz", description=__doc__)
    parser.add_argument("--minutes", type=float, default=30)
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    arguments = parser.parse_args()
    end = time.monotonic() + arguments.minutes * 60
    endings, slowest = fuzz(arguments.seed, lambda _: time.monotonic() < end)
    print(
        f"seed {arguments.seed}: {dict(endings)} in {time.process_time():.0f} s of processor time, slowest {slowest:.2f} s"
    )
    return int(slowest > MAX_SECONDS_PER_INPUT)


if __name__ == "__main__":
    raise SystemExit(main())
