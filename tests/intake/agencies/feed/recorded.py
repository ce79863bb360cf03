"""The cases in the releases' backups, as rows of intake's event store. Reading them needs no server."""

import re
import subprocess
import tarfile
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any, cast
from uuid import UUID, uuid4

from pydantic_core import from_json

from deploy.postgres.binaries import find_postgres_binary
from services.intake.agencies.feed.fold import FeedRowsComputationInput, FeedRowsResult, compute_subject_feed_rows
from shared.case.projections import ProjectionContext
from shared.contracts.common import PublicFact
from shared.contracts.sensitive import DataOwner, EncryptionContext
from shared.kernel.projections.fold import PicklableEventRow
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStorePosition, NewEventRow
from shared.kernel.store.vault import KeyRing
from shared.procedure.editions import parse_edition

GRANT, HARDSHIP, LIST = "KRG/2019/000002", "SZK/2015/000006", "SZK/2016/000001"
"""Ended cases of the release dd443b40: a contract for 3,000,000 tenge, 3,964 tenge of help and a paid list."""
COPY_ESCAPES = {"n": "\n", "t": "\t", "r": "\r"}


@dataclass(frozen=True)
class RecordedStore:
    """A release's integration events by subject, in the order of their arrival, and its keys."""

    rows_by_subject: dict[str, list[NewEventRow]]
    keys: dict[UUID, bytes]
    context: ProjectionContext

    @property
    def cases(self) -> dict[str, list[NewEventRow]]:
        """A new list of the events of each case, by its number."""
        registered = (rows for rows in self.rows_by_subject.values() if rows[0].type == "ApplicationRegistered")
        return {from_json(rows[0].data)["number"]: list(rows) for rows in registered}

    def append(self, rows: list[NewEventRow], source: str, event: PublicFact, subject: str = "") -> NewEventRow:
        """Add the next event of `source` to the rows. Its sensitive fields get the key of the first row's applicant."""
        subject = subject or rows[0].subject or ""
        stream, keys = f"{source}:{subject}", self.context.keys
        owner = DataOwner(UUID(from_json(rows[0].data)["applicant"]["person"])) if rows else None
        data = event.model_dump_json(context=EncryptionContext(keys, owner))
        version = 1 + sum(row.stream == stream for row in rows)
        rows.append(NewEventRow(uuid4(), stream, version, subject, event.name(), data, "{}", event.happened_at, source))
        return rows[-1]

    def fold(self, rows: Sequence[NewEventRow], folded_until: EventStorePosition = START_POSITION) -> FeedRowsResult:
        """Fold a subject as if its events had arrived in this order. The subject is the case, or its list's batch."""
        stored = [PicklableEventRow._make((1, position, *row)) for position, row in enumerate(rows, 1)]
        task = FeedRowsComputationInput(
            max(row.subject or "" for row in rows), cast("list[EventRow]", stored), folded_until
        )
        return compute_subject_feed_rows(task, self.context)

    def list_entries(self, result: FeedRowsResult) -> list[dict[str, Any]]:
        """Return a fold's rows, with the decrypted sum in place of the encrypted one."""
        entries = [from_json(row) for row in result.json_rows]
        for entry in entries:
            owner, encrypted = entry.pop("key_owner", None), entry.pop("encrypted_sum", None)
            entry["sum"] = owner and self.context.keys.open(UUID(owner), encrypted)
        return entries


@cache
def load_recorded_store(release: Path) -> RecordedStore:
    rows_by_subject: dict[str, list[NewEventRow]] = {}
    for row in sorted(_read_table(release, "services/intake.dump", "events"), key=lambda row: int(row["position"])):
        if row["subject"]:
            row |= {"id": UUID(row["id"]), "version": int(row["version"]), "at": datetime.fromisoformat(row["at"])}
            rows_by_subject.setdefault(row["subject"], []).append(NewEventRow(*map(row.get, NewEventRow._fields)))  # type: ignore[arg-type]
    keys = {
        UUID(row["person"]): bytes.fromhex(row["key"][2:]) for row in _read_table(release, "vault/vault.dump", "keys")
    }
    editions = {
        subject: parse_edition(from_json(rows[0].data)["edition"])
        for subject, rows in rows_by_subject.items()
        if rows[0].type == "EditionPublished"
    }
    return RecordedStore(rows_by_subject, keys, ProjectionContext(KeyRing(keys), editions))


def _read_table(release: Path, dump_name: str, table: str) -> Iterable[dict[str, Any]]:
    with tarfile.open(release / "backup.tar") as backup:
        dump = backup.extractfile(next(member for member in backup if member.name.endswith(dump_name)))
        assert dump
        command = [str(find_postgres_binary("pg_restore")), "--data-only", f"--table={table}", "--file=-"]
        script = subprocess.run(command, input=dump.read(), capture_output=True, check=True).stdout.decode()
    copy = re.search(r"^COPY \S+ \((.*?)\) FROM stdin;\n(.*?)\n\\\.$", script, re.MULTILINE | re.DOTALL)
    assert copy
    columns = copy[1].replace('"', "").split(", ")
    return (dict(zip(columns, map(_unescape, line.split("\t")), strict=True)) for line in copy[2].split("\n"))


def _unescape(value: str) -> str | None:
    return None if value == "\\N" else re.sub(r"\\(.)", lambda match: COPY_ESCAPES.get(match[1], match[1]), value)
