"""Tests of setting and reading an office's address, hours and telephone."""

from typing import Any
from uuid import uuid4

from httpx import Response

from shared.identity.roles import Role
from tests.intake.intake_client import PREFIX, IntakeClient, count_events

DETAILS = {
    "address": {"kk": "Абай көшесі, 12", "ru": "ул. Абая, 12"},
    "hours": " 09:00–18:30\n",
    "telephone": "8 (725) 464-12-34",
}


async def put_details(
    counter: IntakeClient, office: str, role: Role = Role.HEAD, held_at: str | None = None, **changes: Any
) -> Response:
    headers = counter.auth_headers(role, held_at or office) | {"Idempotency-Key": str(uuid4()), "Accept-Language": "en"}
    return await counter.client.put(f"{PREFIX}/offices/{office}/details", json=DETAILS | changes, headers=headers)


async def read_details(counter: IntakeClient, office: str, language: str = "en") -> Any:
    path = f"{PREFIX}/offices/{office}/details"
    return (await counter.client.get(path, headers={"Accept-Language": language})).json()


async def test_details_are_public_in_each_language_and_belong_to_no_edition(counter: IntakeClient) -> None:
    editions = await count_events(counter, "EditionPublished")
    assert (await read_details(counter, "akim/shu"))["address"] is None
    for _ in range(2):
        assert (await put_details(counter, "akim/shu")).status_code == 200
    english = await read_details(counter, "akim/shu")
    assert [english[n] for n in ("address", "hours", "telephone")] == ["ул. Абая, 12", "09:00–18:30", "+77254641234"]
    assert (await read_details(counter, "akim/shu", "kk"))["address"] == "Абай көшесі, 12"
    assert await count_events(counter, "OfficeDetailsSet") == 1
    assert await count_events(counter, "EditionPublished") == editions
    offices = (await counter.client.get(f"{PREFIX}/offices", params={"provider": "sozak-social"})).json()
    assert len(offices) == 1 + 12 + 12 + 1  # the provider, the akims, the site commissions and the akimat
    assert [office["office"] for office in offices if office["address"]] == ["akim/shu"]

    eligibility = {"sozak-2015/hardship": {"ru": "Жители района\nс низким доходом"}}
    assert (await put_details(counter, "sozak-social", Role.OPERATOR, eligibility=eligibility)).status_code == 200
    assert (await put_details(counter, "sozak-social", hours="10:00–17:00")).status_code == 200
    kept = await read_details(counter, "sozak-social", "kk")
    assert (kept["hours"], kept["eligibility"]["sozak-2015/hardship"]) == (
        "10:00–17:00",
        "Жители района\nс низким доходом",
    )


async def test_wrong_details_are_refused_with_their_cause(counter: IntakeClient) -> None:
    assert (await put_details(counter, "akim/shu", held_at="akim/taukent")).status_code == 403
    assert (await put_details(counter, "nowhere", Role.OPERATOR)).json()["code"] == "unknown-office"
    assert (await read_details(counter, "nowhere"))["code"] == "unknown-office"
    foreign = {"karaganda-2019/infrastructure": {"en": "Anybody"}}
    assert (await put_details(counter, "sozak-social", eligibility=foreign)).json()[
        "code"
    ] == "service-of-another-office"
    errors = (await put_details(counter, "sozak-social", address=" ", hours={}, telephone="12")).json()["errors"]
    assert [error["pointer"] for error in errors] == ["/address", "/hours", "/telephone"]
    assert errors[0]["what"] == "Fill this in at least one language"
    assert await count_events(counter, "OfficeDetailsSet") == 0
