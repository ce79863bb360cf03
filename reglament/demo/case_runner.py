"""Run one example case from start to end, report the result and compare it with the expected result."""

import time
from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any

from reglament.client.client import Client
from reglament.client.connection import opened
from reglament.demo.clock_reservation import reserve_demo_clock
from reglament.demo.driver import CaseStateCallback, ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import (
    RUNNING_CASE_OUTCOME,
    ExampleCase,
    ExpectedAction,
    ExpectedCaseResult,
    parse_local_time,
)
from shared.procedure.editions import PublishedEdition

ACTION_FIELDS_IN_JSON_OUTPUT = (
    "code",
    "actor",
    "started_at",
    "due_at",
    "completed_at",
    "paragraph",
    "because",
    "event",
)


async def run_example_case(
    url: str,
    token: str,
    published: PublishedEdition,
    example_case: ExampleCase,
    on_state: CaseStateCallback,
    by_certificate: bool = False,
) -> dict[str, Any]:
    """Run an example case through the API at `url`, using the operator's token to create the demo data.

    Raises Answered if the API returns an error.
    """
    started_at = time.monotonic()
    async with opened(url, 30) as http, reserve_demo_clock(Client(http, token)):
        stage = await DemoEnvironment(http, Client(http, token), published).prepare_for_case(example_case)
        driver = ExampleCaseDriver(stage, example_case, on_state, by_certificate=by_certificate)
        state = await driver.play_all_actions()
    return build_example_case_json_output(state, published, time.monotonic() - started_at)


def build_example_case_json_output(
    state: dict[str, Any], published: PublishedEdition, seconds: float
) -> dict[str, Any]:
    """Build the JSON object that `reglament demo --json` prints."""
    result, script = state["result"] or {}, state.get("script", {})
    chain = [*script.get("predecessors", ()), state]
    return {
        "application": {"id": state["id"], "number": state["number"]},
        "procedure": published.edition.code,
        "edition": published.digest,
        "channel": state["channel"],
        "outcome": result.get("outcome"),
        "given": state["given"] and state["given"]["gives"],
        **_build_actions_and_escalations_json(state),
        "predecessors": [
            {
                "id": c["id"],
                "number": c["number"],
                "outcome": c["result"]["outcome"],
                **_build_actions_and_escalations_json(c),
            }
            for c in chain[:-1]
        ],
        "hearing": next((case["hearing"] for case in reversed(chain) if case["hearing"]), None),
        "complaint": script.get("complaint"),
        "ranking": script.get("ranking"),
        "payments": _list_paid_amounts(chain),
        "pay_by": state["given"] and state["given"]["pay_by"] and state["given"]["pay_by"]["due"],
        "reserved": script.get("reserved"),
        "obligations": script.get("obligations"),
        "refusals": script.get("refusals", []),
        "cabinet": {"status": state["status"]["code"], "timeline": state["timeline"]},
        "seconds": round(seconds, 2),
    }


def _build_actions_and_escalations_json(state: dict[str, Any]) -> dict[str, Any]:
    return {
        "actions": [{key: action[key] for key in ACTION_FIELDS_IN_JSON_OUTPUT} for action in state["actions"]],
        "escalations": [
            {key: escalation[key] for key in ("event", "action", "step", "due")} for escalation in state["escalations"]
        ],
    }


def _list_paid_amounts(chain: list[dict[str, Any]]) -> list[str]:
    """Return the amounts paid in a case and in the cases that it replaced, oldest first.

    A payment is listed once, even if both a cancelled case and its replacement show it.
    """
    if (grant := chain[-1]["grant_payment"]) and grant["outcome"] == "paid":
        return [grant["sum"]]
    payments = (payment for case in chain if case["given"] for payment in case["given"]["payments"])
    return [amount for _, amount in dict.fromkeys((p["at"], p["sum"]) for p in payments if not p["back"])]


def compare_case_with_expected_result(
    result: dict[str, Any], published: PublishedEdition, example_case: ExampleCase
) -> list[str]:
    """Return the differences between an example case's actual result and its expected result, which was calculated by
    hand.

    If a cancelled case was replaced by one that is still running, the cancelled case's outcome is accepted too.
    """
    expect, zone = example_case.expect, published.edition.act.zone
    chain, outcome = [*result["predecessors"], result], result["outcome"] or RUNNING_CASE_OUTCOME
    last_ended = next((case["outcome"] for case in reversed(chain) if case["outcome"]), None)
    differences = [] if expect.outcome in (outcome, last_ended) else [f"outcome {outcome}, expected {expect.outcome}"]
    escalations = [(e.event, e.action, parse_local_time(e.due_at, zone).isoformat()) for e in expect.escalations]
    actual = [escalation for case in chain for escalation in _list_escalations_to_compare(case, published, escalations)]
    if escalations and escalations != actual:
        differences.append(f"escalations {actual}, expected {escalations}")
    return [
        *differences,
        *_compare_actions_with_expected(chain, expect, zone),
        *_compare_optional_expectations(result, expect, zone),
        *_compare_obligations(result, expect, zone),
    ]


def _compare_actions_with_expected(chain: list[dict[str, Any]], expect: ExpectedCaseResult, zone: str) -> Iterator[str]:
    """Yield the differences between the actions that an example case has completed and those that it expects.

    `chain` holds the case and the cancelled cases that it replaced. An expected action may belong to any of them.
    """
    if expect.actions is None:
        return
    actions = [action for case in chain for action in case["actions"]]
    codes, expected_codes = [action["code"] for action in actions], [action.code for action in expect.actions]
    if not (set(expected_codes) <= set(codes) if chain[1:] else expected_codes == codes):
        yield f"actions {codes}, expected {expected_codes}"
        return
    for expected in expect.actions:
        namesakes = (action for action in reversed(actions) if action["code"] == expected.code)
        yield from min((_compare_action_times(action, expected, zone) for action in namesakes), key=len)


def _compare_action_times(action: dict[str, Any], expected: ExpectedAction, zone: str) -> list[str]:
    keys = ("started_at", "due_at", "completed_at")
    times = ((key, action[key][:16], _format_time_to_the_minute(getattr(expected, key), zone)) for key in keys)
    return [f"{expected.code}: {key} {actual}, expected {wanted}" for key, actual, wanted in times if actual != wanted]


def _compare_optional_expectations(result: dict[str, Any], expect: ExpectedCaseResult, zone: str) -> Iterator[str]:
    """Yield the differences from the expected hearing, complaint, ranking and amounts, where the example states them."""
    pairs: list[tuple[str, object, object]] = []
    for part, model in (("hearing", expect.hearing), ("complaint", expect.complaint)):
        for key, wanted in model.model_dump(exclude_none=True).items() if model else ():
            actual = (result[part] or {}).get(key)
            if isinstance(wanted, str):
                actual, wanted = actual and actual[:16], _format_time_to_the_minute(wanted, zone)
            pairs.append((f"{part}: {key}", str(actual), str(wanted)))
    if expect.pay_by:
        pairs.append(("pay_by", (result["pay_by"] or "")[:16] or None, _format_time_to_the_minute(expect.pay_by, zone)))
    if expect.payments is not None:
        pairs.append(("payments", result["payments"], [f"{amount:.2f}" for amount in expect.payments]))
    if expect.reserved is not None:
        pairs.append(("reserved", result["reserved"], f"{expect.reserved:.2f}"))
    if expect.ranking is not None:
        rows = result["ranking"]["rows"] if result["ranking"] else ()
        places = [(row["name"], row["points"], row["outcome"]) for row in rows]
        wanted_places = [(p.name, None if p.points is None else f"{p.points:.2f}", p.outcome) for p in expect.ranking]
        pairs.append(("ranking", places, wanted_places))
    if expect.left is not None:
        pairs.append(("left", result["ranking"] and result["ranking"]["left"], f"{expect.left:.2f}"))
    yield from (f"{name} {actual}, expected {wanted}" for name, actual, wanted in pairs if actual != wanted)


def _compare_obligations(result: dict[str, Any], expect: ExpectedCaseResult, zone: str) -> Iterator[str]:
    for key, wanted in expect.obligations.model_dump(exclude_none=True).items() if expect.obligations else ():
        actual = result["obligations"][key]
        if isinstance(wanted, Decimal):
            wanted = f"{wanted:.2f}"
        elif key != "state":
            actual, wanted = actual and actual[:16], _format_time_to_the_minute(wanted, zone)
        if actual != wanted:
            yield f"obligations: {key} {actual}, expected {wanted}"


def _format_time_to_the_minute(local_time: str, zone: str) -> str:
    return parse_local_time(local_time, zone).isoformat()[:16]


def _list_escalations_to_compare(
    case: dict[str, Any], published: PublishedEdition, expected: Sequence[tuple[str, str, str]]
) -> list[tuple[str, str, str]]:
    """Return the case's escalations (reports of missed deadlines) that are compared with the expected result.

    An escalation of an action that had not started yet is left out, unless the example expects it. The script does not
    wait for such an escalation, so whether it happens depends on timing. The same holds for a deadline that belongs to
    no step, such as the deadline for answering a complaint.
    """
    actions = {code: action.code for code, (action, _) in published.edition.procedure.steps.items()}
    found = [((e["event"], e["action"], e["due"]), actions.get(e["step"])) for e in case["escalations"]]
    return [escalation for escalation, open_action in found if escalation in expected or escalation[1] == open_action]
