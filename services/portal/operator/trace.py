"""What led to what: the facts of a case, or of anything else, as a tree by cause, with all that failed or waits."""

import asyncio
import re
from datetime import UTC, datetime, timedelta
from typing import Any

from starlette.responses import Response

from services.portal.interface import ALL_SERVICES, INTAKE, Problem
from services.portal.operator.answering import if_answered
from services.portal.operator.causes import Below, Fact, by_cause, trace_of
from services.portal.visit import Visit

IDS = re.compile(
    r"(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
)
"""A trace, a whole traceparent, or a correlation id."""
UNDER_WAY = timedelta(seconds=5)
"""What is younger needn't have come everywhere."""


async def find(visit: Visit) -> Response:
    """By the number of a case, or by what a log line, an error or a span names."""
    of = visit.request.query_params.get("of", "").strip()
    found, named = [], IDS.fullmatch(of.lower())
    if named:
        asked = (visit.interface.get(f"/api/{service}/v1/facts", of=of.lower()) for service in ALL_SERVICES)
        answers = await asyncio.gather(*map(if_answered, asked))
        found = list(dict.fromkeys(fact["subject"] for facts in answers for fact in facts or ()))
        if not found and None in answers:
            raise Problem(503, {})
    elif of:
        cases = await visit.interface.get(f"{INTAKE}/applications", number=of)
        found = [case["id"] for case in cases["items"]]
    if len(found) == 1:
        return visit.to(f"/traces/{found[0]}", **({"trace": named[1]} if named and named[1] else {}))
    viewer = visit.viewer(named[1]) if named and named[1] else None
    return visit.page("operator/traces.html", 200 if found or not of else 404, of=of, found=found, viewer=viewer)


async def trace(visit: Visit) -> Response:
    subject = visit.request.path_params["subject"]

    async def of(service: str) -> tuple[list[Fact], list[dict[str, Any]]]:
        at = f"/api/{service}/v1"
        known, held = await asyncio.gather(
            visit.interface.get(f"{at}/facts/{subject}"), visit.interface.get(f"{at}/parked", waiting="true")
        )
        return known, [{**one, "service": service} for one in held if one["subject"] == subject]

    answers = await asyncio.gather(*(if_answered(of(service)) for service in ALL_SERVICES))
    found = {service: told for service, told in zip(ALL_SERVICES, answers, strict=True) if told}
    silent = [service for service in ALL_SERVICES if service not in found]
    facts = {fact["id"]: fact for known, _ in found.values() for fact in known}
    if not facts:
        raise Problem(503 if silent else 404, {})
    for fact in facts.values():
        fact["service"], fact["trace"] = fact["stream"].partition(":")[0], trace_of(fact)
        fact["held"] = [one for _, held in found.values() for one in held if one["fact"] == fact["id"]]
        fact["missing"] = [
            r for r in fact["readers"] if r in found and fact["id"] not in {f["id"] for f in found[r][0]}
        ]
        fact["late"] = datetime.now(UTC) - datetime.fromisoformat(fact["recorded_at"]) > UNDER_WAY
    number = next((f["data"]["number"] for f in facts.values() if f["type"] == "ApplicationRegistered"), None)
    below = by_cause(facts)
    lines = [line_from(fact, below) for fact in below[None]]
    wrong = sum(bool(fact["held"] or (fact["missing"] and fact["late"])) for fact in facts.values())
    wanted = visit.request.query_params.get("trace")
    return visit.page(
        "operator/trace.html", number=number, subject=subject, lines=lines, wrong=wrong, silent=silent, wanted=wanted
    )


def line_from(fact: Fact, below: Below, cause: Fact | None = None) -> list[Fact]:
    """The fact, and what followed, one from the other. Of several that it led to the longest line goes on, and the others stand
    `beside` it: so a case of months isn't indented to nothing."""
    followed = [line_from(other, below, fact) for other in below.get(fact["id"], [])]
    longest = max(followed, key=len, default=[])
    by_itself = cause is not None and fact["trace"] and cause["trace"] == fact["trace"]
    told = {
        "beside": [line for line in followed if line is not longest],
        "came_from": cause["service"] if cause and cause["service"] != fact["service"] else None,
        "took": _seconds(cause, fact) if cause and by_itself else None,
    }
    return [{**fact, **told}, *longest]


def _seconds(cause: Fact, fact: Fact) -> float:
    return (datetime.fromisoformat(fact["recorded_at"]) - datetime.fromisoformat(cause["recorded_at"])).total_seconds()
