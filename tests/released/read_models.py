"""Records each read model's fingerprint with a digest of the rows that it builds from a backup.

An installation rebuilds a read model only if its fingerprint has changed. Other rows under the same fingerprint would
therefore never reach an installation that upgrades in place.
"""

import hashlib
import json
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID

from shared.kernel.node import ServiceNode
from tests.released.backups import FoldedBackup

RECORD_COMMAND = "python -m tests.released.record"
READ_MODELS_FILE_NAME = "read_models.json"
DIGEST_LENGTH = 16
TABLES_SQL = "select tablename::text from pg_tables where schemaname = 'views' order by 1"
ROWS_SQL = "select (to_jsonb(stored) - 'tx')::text from views.{table} stored"
"""A restore assigns `tx` anew."""
RANDOM_COLUMNS_OF_NEW_ENTRIES = ("subject", "id", "source", "position")


class BuiltReadModel(NamedTuple):
    fingerprint: str
    row_count: int
    digest: str


ReadModels = dict[str, BuiltReadModel]
"""By service and name, such as `notification cabinet`."""


async def digest_read_models(backup: FoldedBackup) -> ReadModels:
    built = {}
    for service, node in backup.nodes.items():
        fingerprints = dict(map(tuple, await node.store.pool.fetch("select name, form from views")))
        rows = {name: list[str]() for name in fingerprints}
        for (table,) in await node.store.pool.fetch(TABLES_SQL):
            owner = max((name for name in fingerprints if table.startswith(name)), key=len)
            rows[owner] += await _read_table(node, table, backup.new_event_ids)
        for name, own in rows.items():
            digest = hashlib.sha256("\n".join(own).encode()).hexdigest()[:DIGEST_LENGTH]
            built[f"{service} {name}"] = BuiltReadModel(fingerprints[name][:DIGEST_LENGTH], len(own), digest)
    return built


async def _read_table(node: ServiceNode, table: str, new_event_ids: set[str]) -> list[str]:
    async with node.store.pool.acquire() as connection, connection.transaction():
        await connection.execute("set local time zone 'UTC'")
        texts = await connection.fetch(ROWS_SQL.format(table=table))
    rows = [await _remove_randomness(node, json.loads(text), new_event_ids) for (text,) in texts]
    return sorted(json.dumps(row, sort_keys=True) for row in rows)


async def _remove_randomness(node: ServiceNode, row: dict[str, Any], new_event_ids: set[str]) -> dict[str, Any]:
    """Only the feed encrypts with a new nonce. The other read models copy their encrypted values from the events."""
    if row.get("encrypted_sum"):
        owner = UUID(row["key_owner"])
        keys = await node.vault.load_keys([owner])
        return row | {"encrypted_sum": keys.open(owner, row["encrypted_sum"])}
    if str(row.get("source")) in new_event_ids:
        return row | dict.fromkeys(RANDOM_COLUMNS_OF_NEW_ENTRIES)
    return row


def find_forgotten_versions(recorded: ReadModels, built: ReadModels) -> list[str]:
    return [
        f"{name} builds other rows under the same fingerprint. Raise its `fold_version` or its tables' version."
        for name in sorted(recorded.keys() & built.keys())
        if built[name].fingerprint == recorded[name].fingerprint and built[name].digest != recorded[name].digest
    ]


def load_read_models(release: Path) -> ReadModels:
    path = release / READ_MODELS_FILE_NAME
    recorded = json.loads(path.read_text()) if path.exists() else {}
    return {name: BuiltReadModel(**fields) for name, fields in recorded.items()}


def save_read_models(built_by_release: dict[Path, ReadModels]) -> None:
    """Exit without writing anything if a version was forgotten."""
    forgotten = {
        message
        for release, built in built_by_release.items()
        for message in find_forgotten_versions(load_read_models(release), built)
    }
    if forgotten:
        raise SystemExit("\n".join(sorted(forgotten)))
    for release, built in built_by_release.items():
        lines = (f' "{name}": {json.dumps(model._asdict())}' for name, model in sorted(built.items()))
        (release / READ_MODELS_FILE_NAME).write_text("{\n" + ",\n".join(lines) + "\n}\n")
