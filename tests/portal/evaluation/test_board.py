"""The board of many state bodies, and its batches when the API fails."""

from uuid import UUID

import pytest

from tests.browser.plain_page import PlainPage
from tests.portal.stubs import fake_token, portal_browser, stub_api

NAME = "Қарағанды облысының мәдениет, архивтер және құжаттама басқармасы"
PARTS = [{"const": part, "short": "Кәсіпорындар"} for part in "abcd"]
SHEET = {"stage": "sent", "since": "2023-04-03T05:00:00Z", "version": 5, "points": 14, "max": 20, "digest": "0" * 64}


def make_body(number: int, parts: str = "abcd") -> dict[str, object]:
    sheet = {**SHEET, "awaits": "approval", "turn": "evaluator"}
    sheets = {part: {**sheet, "id": str(UUID(int=4 * number + index))} for index, part in enumerate(parts)}
    return {"id": str(number), "bin": f"{number:012}", "name": {"kk": f"{NAME} {number:03}"}, "sheets": sheets}


def open_portal(bodies: list[dict[str, object]], role: str = "evaluator", **responses: object):
    board = {"period": 2022, "periods": [2022], "bodies": bodies}
    api, requests = stub_api(board=board, commands=[], parts=PARTS, **responses)
    return PlainPage(portal_browser(api, session=fake_token(role=role))), requests


@pytest.mark.parametrize(
    ("query", "bodies", "to_approve"),
    [
        ("from=x", 20, 803),
        (f"year={'9' * 50}&from=200", 1, 803),
        ("awaits=not-begun", 1, 0),
        ("named=мадениет+117", 1, 4),
    ],
)
async def test_board_is_paginated_but_counts_every_sheet(query: str, bodies: int, to_approve: int) -> None:
    page, _ = open_portal([*map(make_body, range(200)), make_body(200, "abc")])
    await page.goto(f"/evaluations?{query}")
    assert (len(page.select("#board tbody tr")), len(page.select("[data-awaits]"))) == (bodies, 4 * bodies)
    offered = [link.text for link in page.select("#batches a")]
    assert offered == ([f"Парақтарды бекіту ({to_approve})"] if to_approve else [])
    assert len(page.response.content) < 50_000


async def test_auditor_is_offered_no_batch() -> None:
    page, _ = open_portal([make_body(1)], "auditor")
    await page.goto("/evaluations")
    assert not page.select("#batches")


async def test_batch_stops_at_an_outage_and_repeats_with_the_same_key() -> None:
    page, requests = open_portal([make_body(1)], approval=503)
    await page.goto("/evaluations/batches/approve-sheet")
    await page.submit({"sheet": []}, status=422)
    await page.submit({"sheet": [str(UUID(int=5)), str(UUID(int=6))]})
    assert len(page.select("#failures tr")) == 2
    await page.submit()
    first, second = [(path, headers["idempotency-key"]) for method, path, headers in requests if method == "POST"]
    assert first == second


async def test_refused_day_of_delivery_can_be_corrected() -> None:
    body = make_body(1)
    body["sheets"] = {
        part: sheet | {"awaits": "delivery", "first_day": "2023-04-03"} for part, sheet in body["sheets"].items()
    }
    page, _ = open_portal([body], delivery=422)
    await page.goto("/evaluations/batches/record-sheet-delivery")
    await page.submit({f"on.{body['id']}": "2023-04-02"}, status=422)
    assert (len(page.select("#errors li")), page.find("[type=date]").get("value")) == (4, "2023-04-02")


async def test_choice_of_sheets_survives_an_ended_session() -> None:
    page, _ = open_portal([make_body(1)], approval=401)
    await page.goto("/evaluations/batches/approve-sheet")
    await page.submit({"sheet": str(UUID(int=5))}, status=401)
    kept = {field.attrib["name"]: field.attrib["value"] for field in page.select("main [type=hidden][value]")}
    page.show(await page.http.post("/login/resume", data=kept | {"step": "continue"}))
    assert [box.get("value") for box in page.select("[checked]")] == [str(UUID(int=5))]
