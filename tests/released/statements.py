"""Reads all yearly statements of a backup through the API, as the lines of a release's `statements.txt`.

Titles and the list of unsettled chains are left out, because a later release may change them.
"""

from collections.abc import AsyncIterator, Iterator
from typing import Any

import httpx

from reglament.client.client import Client
from reglament.service_apps import build_service_apps
from tests.released.backups import FoldedBackup

API = "/api/commission/v1"
STATEMENTS_FILE_NAME = "statements.txt"
YEARS_SQL = """select provider, year from views.journal
  union select provider, payment_year from views.journal_carried order by 1, 2"""
COLUMNS = "earmarked committed sent paid returned due owed repaid"
ENTRY_FIELDS = "month day number kind sum change from_account to_account payee payment order reference chain"
FIGURES_WITH_ENTRIES = ("budget", "earmarked", "committed", "sent", "paid", "returned", "owed", "repaid")
"""The other figures are made of the same entries."""


async def read_statements(backup: FoldedBackup) -> list[str]:
    node = backup.nodes["commission"]
    transport = httpx.ASGITransport(build_service_apps(node, backup.home)[API])
    lines = []
    async with httpx.AsyncClient(transport=transport, base_url="http://commission") as http:
        auditor = Client(http, backup.home.issue_operator_token())
        for provider, year in await node.store.pool.fetch(YEARS_SQL):
            path = f"{API}/payments/{provider}/statement"
            own = list(_format_figures(await auditor.get(path, year=year)))
            own += [line async for line in _read_entries(auditor, path, year, backup.new_event_ids)]
            lines += [f"{provider} {year} {line}" for line in own]
    return lines


def _format_figures(statement: dict[str, Any]) -> Iterator[str]:
    assert not statement["is_behind"]
    yield _format_row("total", statement | statement["total"], f"budget available unbudgeted {COLUMNS}")
    yield from (_format_row("benefit", row, f"procedure benefit {COLUMNS}") for row in statement["benefits"])
    yield from (_format_row("month", row, f"month {COLUMNS}") for row in statement["months"])
    yield from (_format_row("commitment", row, "budget_year payment_year sum") for row in statement["commitments"])


async def _read_entries(auditor: Client, path: str, year: int, new_event_ids: set[str]) -> AsyncIterator[str]:
    """The entries are sorted, because random ids decide the order of some."""
    for figure in FIGURES_WITH_ENTRIES:
        lines = []
        async for page in auditor.pages(f"{path}/entries", year=year, figure=figure):
            for entry in page["items"]:
                fields = ENTRY_FIELDS if entry["source"] in new_event_ids else f"{ENTRY_FIELDS} id source"
                lines.append(_format_row(f"entry of {figure}", entry, fields))
        for line in sorted(lines):
            yield line


def _format_row(label: str, row: dict[str, Any], fields: str) -> str:
    return f"{label}: " + " ".join(f"{field}={row[field]}" for field in fields.split() if row[field] is not None)
