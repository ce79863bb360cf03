"""The common part of the example connectors: access tokens, paging, the cursor and CSV files. It needs only httpx.

A connector passes its event handler to `run_connector`:

    def handle_event(client: AgencyClient, event: Json) -> None:
        print(event["type"], event["data"]["number"])

    if __name__ == "__main__":
        run_connector(handle_event, "Print every event.")

Set REGLAMENT_URL, CLIENT_ID and CLIENT_SECRET. Run on its own, this file prints each event as a line of JSON.
"""

import argparse
import csv
import io
import json
import mimetypes
import os
import re
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from itertools import pairwise
from pathlib import Path
from typing import Any, NoReturn
from uuid import uuid4

import httpx

API_PREFIX = "/api/agencies/v1"
POLL_SECONDS = 2
TOKEN_MARGIN_SECONDS = 30
MAX_ATTEMPTS = 5
VARIABLES = ("REGLAMENT_URL", "CLIENT_ID", "CLIENT_SECRET")
MAX_CURSOR_LENGTH = 1000

Json = dict[str, Any]


class AgencyClient:
    """Calls Reglament as one agency. Every method raises `httpx.HTTPStatusError` if the request is refused."""

    def __init__(self, url: str, client_id: str, client_secret: str) -> None:
        self._http = httpx.Client(base_url=url, headers={"Accept-Language": "en"}, timeout=30)
        self._credentials = (client_id, client_secret)
        self._token, self._token_expiry = "", 0.0

    def close(self) -> None:
        self._http.close()

    def get(self, path: str, **params: Any) -> Any:
        return self._send("GET", path, {}, params=params or None).json()

    def download(self, path: str, folder: Path, name: str) -> None:
        """Save a file under this name, with the extension of its media type."""
        response = self._send("GET", path, {})
        extension = mimetypes.guess_extension(response.headers["Content-Type"]) or ""
        (folder / f"{name}{extension}").write_bytes(response.content)

    def post(self, path: str, body: Json) -> Any:
        """Send a command. Its retries have the same idempotency key, so it takes effect once."""
        return self._send("POST", path, {"Idempotency-Key": str(uuid4())}, json=body).json()

    def iter_items(self, path: str) -> Iterator[Json]:
        """Yield the items of a paginated list, such as the people of a case or the lines of a payment order."""
        page = self.get(path)
        yield from page["items"]
        while page.get("next"):
            page = self.get(path, cursor=page["next"])
            yield from page["items"]

    def read_feed_page(self, cursor: str | None) -> Any:
        """Return the feed's page after the cursor, or its first page if Reglament no longer knows the cursor."""
        try:
            return self.get(f"{API_PREFIX}/events", **({"after": cursor} if cursor else {}))
        except httpx.HTTPStatusError as error:
            if cursor and error.response.status_code == httpx.codes.GONE:
                print("Reglament does not know the saved cursor. Reading the feed from its start.", file=sys.stderr)
                return self.read_feed_page(None)
            raise

    def _send(self, method: str, path: str, headers: dict[str, str], **options: Any) -> httpx.Response:
        """Send a request, and repeat it a few times if the server asks for that with `Retry-After`."""
        for attempt in range(1, MAX_ATTEMPTS + 1):
            authorization = {"Authorization": f"Bearer {self._get_token()}"}
            response = self._http.request(method, path, headers=headers | authorization, **options)
            if response.is_success or "Retry-After" not in response.headers or attempt == MAX_ATTEMPTS:
                break
            time.sleep(int(response.headers["Retry-After"]))
        return response.raise_for_status()

    def _get_token(self) -> str:
        """Return the access token, after requesting a new one if it is about to expire."""
        if time.time() >= self._token_expiry:
            form = {"grant_type": "client_credentials"}
            issued = self._http.post(f"{API_PREFIX}/token", data=form, auth=self._credentials).raise_for_status().json()
            self._token = issued["access_token"]
            self._token_expiry = time.time() + issued["expires_in"] - TOKEN_MARGIN_SECONDS
        return self._token


EventHandler = Callable[[AgencyClient, Json], None]


def follow_feed(client: AgencyClient, handle_event: EventHandler, cursor_file: Path, *, once: bool) -> None:
    """Pass each new event to the handler, in order. With `once`, return at the end of the feed.

    The ids of handled events are kept beside the cursor, because events come again after a crash or a 410. A real
    connector stores the id in the same database transaction as the event's effect.
    """
    cursor = cursor_file.read_text("ascii", "replace")[:MAX_CURSOR_LENGTH] if cursor_file.exists() else None
    with cursor_file.with_name(f"{cursor_file.name}.handled").open("a+", errors="replace") as handled_file:
        handled_file.seek(0)
        handled_ids = set(handled_file.read().split())
        while True:
            page = client.read_feed_page(cursor)
            for event in page["items"]:
                if event["id"] not in handled_ids:
                    handle_event(client, event)
                    handled_ids.add(event["id"])
                    print(event["id"], file=handled_file, flush=True)
            cursor = page["next"]
            cursor_file.write_text(cursor or "")
            if not page["more"]:
                if once:
                    return
                time.sleep(POLL_SECONDS)


def parse_arguments(parser: argparse.ArgumentParser) -> argparse.Namespace:
    """Add the options that all connectors have to a connector's own, and parse the command line."""
    parser.add_argument("--once", action="store_true", help="stop at the end of the feed")
    parser.add_argument("--cursor-file", type=Path, help="where to keep the feed's cursor (default: CLIENT_ID.cursor)")
    arguments = parser.parse_args()
    if missing := [name for name in VARIABLES if not os.environ.get(name, "").strip()]:
        parser.error(f"set {', '.join(missing)} in the environment")
    return arguments


@contextmanager
def connect() -> Iterator[AgencyClient]:
    """Yield the client of the agency that the environment names. Exit with a message if a request or a file fails."""
    url, client_id, client_secret = (os.environ[name].strip() for name in VARIABLES)
    try:
        with closing(AgencyClient(url, client_id, client_secret)) as client:
            yield client
    except httpx.HTTPStatusError as error:
        stop(f"{error.request.url.path} answered {error.response.status_code}: {error.response.text}")
    except (httpx.TransportError, httpx.InvalidURL) as error:
        stop(f"Cannot reach {url}: {error}")
    except OSError as error:
        stop(str(error))


def stop(message: str) -> NoReturn:
    print(message, file=sys.stderr)
    sys.exit(2)


def read_table(path: Path, **patterns: str) -> dict[int, dict[str, str]]:
    """Return these columns of a CSV file, by line number. Exit unless every cell matches its column's pattern.

    Skipping a row that cannot be read would pass for "no such record", and could refuse somebody who has paid.
    """
    try:
        text = path.read_text(encoding="utf-8-sig")
    except UnicodeDecodeError:
        stop(f"{path}: save the file as CSV in UTF-8")
    separator = max(",;\t", key=text.partition("\n")[0].count)
    records, rows = split_records(path, text, separator), {}
    header = read_header(records.get(1, []))
    for line, cells in records.items():
        if any(holds_another_row(cells, place, header, separator, patterns) for place in range(len(cells))):
            stop(f"{path}:{line}: a cell of several lines holds another row; remove the stray quotation mark")
    if missing := [name for name, pattern in patterns.items() if name not in header and not re.fullmatch(pattern, "")]:
        stop(f"{path}: the first line must name the columns; it lacks {', '.join(missing)}")
    if repeated := [name for name in patterns if header.count(name) > 1]:
        stop(f"{path}:1: several columns are named {repeated[0]}")
    for line, cells in records.items():
        if line == 1 or not "".join(cells).strip():
            continue
        if "".join(cells[len(header) :]).strip():
            stop(f"{path}:{line}: there are more cells than columns; put a cell with a comma in quotes")
        if separator == "," and has_split_number(cells, header, patterns):
            stop(f"{path}:{line}: a comma seems to split a number; remove it, or put the number in quotes")
        given, rows[line] = dict(zip(header, cells, strict=False)), {}
        for name, pattern in patterns.items():
            if (value := read_cell(given.get(name, ""), pattern)) is None:
                stop(f"{path}:{line}: {name} must match {pattern}")
            rows[line][name] = value
    return rows


def read_header(cells: list[str]) -> list[str]:
    """Read `As of` as `as_of`."""
    return [re.sub("[ -]+", "_", cell.strip().lower()) for cell in cells]


def split_records(path: Path, text: str, separator: str) -> dict[int, list[str]]:
    """Return each record's cells by its first line. Without `strict`, an open quotation would swallow the later rows."""
    reader, records, line = csv.reader(io.StringIO(text), delimiter=separator, strict=True), {}, 1
    try:
        for cells in reader:
            records[line], line = cells, reader.line_num + 1
    except csv.Error:
        stop(f"{path}:{line}: a quotation is not closed, or a quotation mark inside it is not doubled")
    return records


def has_split_number(cells: list[str], header: list[str], patterns: dict[str, str]) -> bool:
    """Find `5,000` whose zeros have slipped into a column that is not read. The sum would pass for 5."""
    return any(
        name in patterns and after not in patterns and re.fullmatch(r"\d{1,3},\d00(\.\d\d)?", f"{cell},{rest}".strip())
        for (name, cell), (after, rest) in pairwise(zip(header, cells, strict=False))
    )


def read_cell(cell: str, pattern: str) -> str | None:
    """Return the cell on one line if it matches, or else None. A number may have spaces, or a needless `.0`."""
    number = re.sub(r"[.,]00?$", "", "".join(cell.split()))
    return next((form for form in (" ".join(cell.split()), number) if re.fullmatch(pattern, form, re.ASCII)), None)


def holds_another_row(
    cells: list[str], place: int, header: list[str], separator: str, patterns: dict[str, str]
) -> bool:
    """Tell rows between two stray quotation marks from a note of several lines, by their values or their separators."""
    lines = cells[place].split("\n")
    if len(lines) == 1:
        return False
    strict = {name: pattern for name, pattern in patterns.items() if not re.fullmatch(pattern, "any text")}
    rest_of_first_row = [""] * (place + 1) + lines[0].split(separator)[1:]
    for row in (rest_of_first_row, *(line.split(separator) for line in lines[1:])):
        values = [(cell, strict[name]) for name, cell in zip(header, row, strict=False) if name in strict and cell]
        if len(row) > 1 and values and all(read_cell(*value) for value in values):
            return True
    first, *middle, last = (line.count(separator) - line.count(f"{separator} ") for line in lines)
    is_header = read_header(cells) == header  # A swallowed row may have widened it.
    width = max(place + 1 + first if is_header and first + last else len(header), 3)
    return place + 1 + first == last + len(cells) - place >= width or max(*middle, last, 0) + 1 >= width


def run_connector(handle_event: EventHandler, options: argparse.Namespace | str) -> None:
    """Follow the feed of the agency that the environment names.

    `options` is the result of `parse_arguments`, or the text for `--help` if the connector has no options of its own.
    """
    if isinstance(options, str):
        options = parse_arguments(argparse.ArgumentParser(description=options))
    cursor_file = options.cursor_file or Path(f"{os.environ['CLIENT_ID'].strip()}.cursor")
    with connect() as client, suppress(KeyboardInterrupt):
        follow_feed(client, handle_event, cursor_file, once=options.once)


def print_event(_: AgencyClient, event: Json) -> None:
    print(json.dumps(event, ensure_ascii=False), flush=True)


if __name__ == "__main__":
    run_connector(print_event, "Print each event of the agency's feed as a line of JSON.")
