"""The clerk's form for a full page of notices loses nothing that was typed."""

from uuid import UUID

from tests.browser.plain_page import PlainPage
from tests.portal.stubs import fake_token, portal_browser, stub_api

ROW = {"application": str(UUID(int=1)), "sent_at": "2026-03-05T15:00:00+05:00", "outcomes": {}, "language": "kk"}


async def test_thirty_long_notes_survive_an_ended_session():
    rows = [ROW | {"id": str(UUID(int=number))} for number in range(30)]
    api, _ = stub_api(**{"hand-overs": {"items": rows, "next": None}, "hand-over": 401})
    page = PlainPage(portal_browser(api, session=fake_token(role="chancellery")))
    await page.goto("/hand-overs")
    answers = {"way": "refused", "on": "2026-03-06", "note": "Ә" * 200}
    await page.submit({f"{name}-{row['id']}": text for row in rows for name, text in answers.items()}, status=401)
    kept = {field.attrib["name"]: field.attrib["value"] for field in page.select("main [type=hidden][value]")}
    page.show(await page.http.post("/login/resume", data=kept | {"step": "continue"}))
    assert [field.get("value") for field in page.select("[name*=note-]")] == [answers["note"]] * 30
