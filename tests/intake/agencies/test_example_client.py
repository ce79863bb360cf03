"""The example connectors' common client, against a scripted feed."""

import json
import runpy
from pathlib import Path

import httpx
import pytest

from tests.support.examples import EXAMPLES_FOLDER, run_example


async def print_feed(pages: dict[str | None, dict[str, object]], folder: Path, secret: str = "right") -> list[str]:
    """Run the client against a feed with these pages by cursor, and return the ids that it printed."""

    def respond(request: httpx.Request) -> httpx.Response:
        if request.url.path.endswith("/token"):
            if request.headers["authorization"] != "Basic dGF4OnJpZ2h0":  # tax:right
                return httpx.Response(401, json={"error": "invalid_client"})
            return httpx.Response(200, json={"access_token": "token", "expires_in": 300})
        page = pages.get(request.url.params.get("after"))
        return httpx.Response(200, json=page) if page else httpx.Response(410)

    async with httpx.AsyncClient(transport=httpx.MockTransport(respond), base_url="http://feed.test") as http:
        printed = await run_example("agency_client.py", http=http, client_id="tax", client_secret=secret, folder=folder)
    return [json.loads(line)["id"] for line in printed.splitlines()]


def make_page(ids: str, cursor: str, *, more: bool = False) -> dict[str, object]:
    return {"items": [{"id": event_id} for event_id in ids], "next": cursor, "more": more}


async def test_resumes_from_its_cursor_and_drops_duplicates_after_410(tmp_path: Path) -> None:
    pages = {None: make_page("a", "1", more=True), "1": make_page("", "2", more=True), "2": make_page("b", "3")}
    assert await print_feed(pages, tmp_path) == ["a", "b"]
    assert await print_feed({"3": make_page("c", "4")}, tmp_path) == ["c"]
    assert await print_feed({None: make_page("abcd", "5")}, tmp_path) == ["d"]


async def test_exits_with_the_servers_reason(tmp_path: Path) -> None:
    with pytest.raises(AssertionError, match=r"401.*invalid_client"):
        await print_feed({}, tmp_path, secret="wrong")


async def test_damaged_cursor_file_repeats_no_event(tmp_path: Path) -> None:
    assert await print_feed({None: make_page("a", "1")}, tmp_path) == ["a"]
    (tmp_path / "tax.cursor").write_bytes(b"\xff\x00" * 50_000)
    assert await print_feed({None: make_page("ab", "2")}, tmp_path) == ["b"]


def read_payments(folder: Path, text: str) -> object:
    (path := folder / "payments.csv").write_text(text, encoding="utf-8")
    return runpy.run_path(str(EXAMPLES_FOLDER / "agency_client.py"))["read_table"](path, number=r"\d{12}", sum=r"\d+")


def test_table_may_come_from_a_spreadsheet(tmp_path: Path) -> None:
    rows = read_payments(tmp_path, "\ufeffNumber; Sum;note\r\n;;\r\n050514500217 ;5000\r\n")
    assert rows == {3: {"number": "050514500217", "sum": "5000"}}


def test_heading_may_have_spaces_for_underscores(tmp_path: Path) -> None:
    (path := tmp_path / "records.csv").write_text("As of\n2016-01-05")
    read_table = runpy.run_path(str(EXAMPLES_FOLDER / "agency_client.py"))["read_table"]
    assert read_table(path, as_of=".*") == {2: {"as_of": "2016-01-05"}}


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("", "lacks number, sum"),
        ("number,sum\n50514500217,5000", ":2: number must match"),
        ("number,sum\n050514500217,5,000", ":2: there are more cells"),
        ("number,sum,note\n050514500217,5,000", ":2: a comma seems to split a number"),
    ],
)
def test_unreadable_table_does_not_pass_for_one_without_the_payment(
    text: str, said: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit, match="2"):
        read_payments(tmp_path, text)
    assert said in capsys.readouterr().err
