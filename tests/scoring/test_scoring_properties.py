"""Property-based tests: invariants that hold for the sheet of any body."""

from collections.abc import Sequence
from typing import Any

from hypothesis import given
from hypothesis import strategies as st

from services.scoring.sheet.compute import assess_organisations, count_verdicts_by_row, score_sheet_part
from services.scoring.sheet.edition import find_scoring_rules_for_period
from services.scoring.sheet.effect import find_sheet_rows_with_changed_score
from services.scoring.sheet.facts import StateBodyReportedData
from services.scoring.sheet.result import ComputedSheetPart
from tests.scoring.builders import KIND_BY_PART, PERIOD, build_organisation_json, parse_facts

EDITION = find_scoring_rules_for_period(2022)
PART_STRATEGY = st.sampled_from(sorted(KIND_BY_PART))
NORMS = ("areas", "cars", "telephones-furniture", "special-vehicles")
SUBMISSIONS = [{"due_by": "2022-06-01", "given_on": day} for day in (None, "2022-05-05", "2022-07-07")]
NO_INDICATORS: dict[str, Any] = {"fact": "indicators", "indicators": []}
"""A plan without indicators, which conflicts with a report of measurable or tied indicators."""

Body = list[dict[str, Any]]


def net_result_strategy(year: int) -> st.SearchStrategy[dict[str, Any]]:
    amounts = st.sampled_from(["-1000.5", "-0.01", "0", "7", *([None] if year < PERIOD else [])])
    return amounts.map(lambda amount: {"fact": "net-result", "year": year, "amount": amount})


def audits_strategy(norm: str) -> st.SearchStrategy[dict[str, Any]]:
    audit_lists = st.lists(st.sampled_from([{"on": "2022-03-03", "violations": n} for n in (0, 0, 1, 4)]), max_size=2)
    return audit_lists.map(lambda result: {"fact": "audits", "norm": norm, "audits": result})


FACT_STRATEGY = st.one_of(
    net_result_strategy(2022),
    net_result_strategy(2021),
    *map(audits_strategy, NORMS),
    st.sampled_from(
        [
            {"fact": "transfer", "due": "0", "due_by": None, "payments": []},
            {"fact": "transfer", "due": "9", "due_by": "2022-06-01", "payments": []},
            {"fact": "objects", "inventory": 1, "passporting": 0, "revaluation": 0},
            {"fact": "objects", "inventory": 0, "passporting": 2, "revaluation": 0},
            *({"fact": kind, "submissions": [given_]} for kind in ("plans", "reports") for given_ in SUBMISSIONS),
            {"fact": "plans", "submissions": []},
            *({"fact": "plan-quality", "measurable": m, "tied": t} for m in (True, False) for t in (True, False)),
            NO_INDICATORS,
            {
                "fact": "indicators",
                "indicators": [{"name": "output", "planned": "9", "reached": "8", "better": "more"}],
            },
            {"fact": "solvency", "solvent": False},
        ]
    ),
)
REMOVABLE_FACT_KEYS = (
    "net-result:2022",
    "net-result:2021",
    "transfer",
    "audits:cars",
    "objects",
    "plans",
    "indicators",
    "solvency",
)
CHANGES_STRATEGY = st.fixed_dictionaries(
    {},
    optional={
        "instead": st.lists(
            FACT_STRATEGY, max_size=6, unique_by=lambda fact: (fact["fact"], fact.get("year"), fact.get("norm"))
        ),
        "without": st.lists(st.sampled_from(REMOVABLE_FACT_KEYS), max_size=2),
        "also": st.lists(FACT_STRATEGY, max_size=1),
    },
)
COMPLETE_CHANGES_STRATEGY = st.fixed_dictionaries(
    {},
    optional={
        "instead": CHANGES_STRATEGY.map(lambda c: [fact for fact in c.get("instead", []) if fact != NO_INDICATORS])
    },
)


@st.composite
def body_strategy(
    draw: st.DrawFn, changes: st.SearchStrategy[dict[str, Any]] = CHANGES_STRATEGY, min_size: int = 0
) -> tuple[str, Body]:
    """Draw a part and up to four organisations of its kind. With `COMPLETE_CHANGES_STRATEGY`, no fact is missing."""
    part = draw(PART_STRATEGY)
    item = draw(st.lists(changes, min_size=min_size, max_size=4))
    return part, [build_organisation_json(i, part, **change) for i, change in enumerate(item)]


def score_body(part: str, body: Sequence[dict[str, Any]]) -> ComputedSheetPart:
    return score_sheet_part(EDITION, part, parse_facts(*body))


def list_fact_positions(body: Body) -> list[tuple[int, int]]:
    """Return the (organisation index, fact index) of every fact in a body."""
    return [(i, j) for i, item in enumerate(body) for j, _ in enumerate(item["facts"])]


VIOLATION_BY_FACT: dict[str, dict[str, Any]] = {
    "transfer": {"due": "9", "due_by": "2022-06-01", "payments": []},
    "audits": {"audits": [{"on": "2022-03-03", "violations": 3}]},
    "objects": {"inventory": 1, "passporting": 1, "revaluation": 1},
    "plans": {"submissions": [{"due_by": "2022-06-01", "given_on": None}]},
    "reports": {"submissions": [{"due_by": "2022-06-01", "given_on": None}]},
    "plan-quality": {"measurable": False, "tied": False},
    "indicators": {"indicators": [{"name": "output", "planned": "9", "reached": "8", "better": "more"}]},
    "solvency": {"solvent": False},
}


def add_violation(fact: dict[str, Any]) -> dict[str, Any]:
    """Return the fact changed into a violation.

    Last year's result is left alone, since it is not this year's violation.
    """
    if fact["fact"] == "net-result":
        return fact | ({"amount": "-1"} if fact["year"] == 2022 else {})
    return fact | VIOLATION_BY_FACT[fact["fact"]]


@given(body_strategy())
def test_points_come_from_the_scale_and_the_total_is_their_sum(body: tuple[str, Body]) -> None:
    result = score_body(*body)
    scale = {row.number: {o.code: o.points for o in row.criterion.outcomes} for row in EDITION.get_scored_rows(body[0])}
    scored = [row for row in result.rows if row.outcome is not None]
    assert all(row.points == scale[row.number][str(row.outcome)] <= row.max for row in scored)
    if len(scored) == len(result.rows):
        assert result.total == sum(row.points or 0 for row in scored) <= result.max
    else:
        assert result.total is None


@given(body_strategy())
def test_row_is_either_scored_or_lists_missing_facts(body: tuple[str, Body]) -> None:
    result = score_body(*body)
    assert {m.row for m in result.missing} == {row.number for row in result.rows if row.outcome is None}


@given(body_strategy())
def test_a_row_that_lacks_one_organisations_fact_is_never_scored(body: tuple[str, Body]) -> None:
    part, organisations = body
    verdicts = assess_organisations(EDITION, part, parse_facts(*organisations))
    blocked_rows = {
        number for number, result in verdicts.items() if any(v.standing == "missing" for v in result.values())
    }
    assert not any(
        row.number in blocked_rows for row in score_body(part, organisations).rows if row.outcome is not None
    )


@given(body_strategy(COMPLETE_CHANGES_STRATEGY, min_size=1), st.data())
def test_more_violations_never_give_more_points(body: tuple[str, Body], data: st.DataObject) -> None:
    part, organisations = body
    before = score_body(part, organisations)
    i, j = data.draw(st.sampled_from(list_fact_positions(organisations)))
    reports = [add_violation(fact) if n == j else fact for n, fact in enumerate(organisations[i]["facts"])]
    after = score_body(part, [item | {"facts": reports} if n == i else item for n, item in enumerate(organisations)])
    assert before.total is not None
    assert after.total is not None
    for old, new in zip(before.rows, after.rows, strict=True):
        assert (new.points or 0) <= (old.points or 0)


@given(body_strategy(), st.randoms(use_true_random=False))
def test_order_and_repetition_of_reports_change_nothing(body: tuple[str, Body], shuffled: Any) -> None:
    part, organisations = body
    again = [dict(item, facts=list(item["facts"])) for item in [*organisations, *organisations]]
    for item in again:
        shuffled.shuffle(item["facts"])
    shuffled.shuffle(again)
    assert score_body(part, again) == score_body(part, organisations)


@given(body_strategy())
def test_organisations_of_another_kind_change_nothing(body: tuple[str, Body]) -> None:
    part, organisations = body
    others = [
        build_organisation_json(10 + i, other, without=["solvency"])
        for i, other in enumerate(sorted({*KIND_BY_PART} - {part}))
    ]
    assert score_body(part, [*organisations, *others]) == score_body(part, organisations)


@given(body_strategy(), body_strategy())
def test_what_if_prediction_matches_a_full_recount(body: tuple[str, Body], other: tuple[str, Body]) -> None:
    """Moving one organisation in the tallies must give the same result as counting all of them again."""
    part, organisations = body
    old = parse_facts(*organisations)
    new: StateBodyReportedData = parse_facts(
        *(build_organisation_json(i, part) | {"facts": o["facts"]} for i, o in enumerate(other[1]))
    )
    if not old.organisations or not new.organisations:
        return
    tallies = count_verdicts_by_row(assess_organisations(EDITION, part, old))
    predicted = find_sheet_rows_with_changed_score(
        EDITION, part, 2022, tallies, old.organisations[0], new.organisations[0]
    )
    after = score_sheet_part(
        EDITION, part, old.model_copy(update={"organisations": (new.organisations[0], *old.organisations[1:])})
    )
    before = score_sheet_part(EDITION, part, old)
    recounted = [
        (a.number, (a.outcome, a.points), (b.outcome, b.points)) for a, b in zip(before.rows, after.rows, strict=True)
    ]
    assert [(c.row, c.before, c.after) for c in predicted] == [item for item in recounted if item[1] != item[2]]
