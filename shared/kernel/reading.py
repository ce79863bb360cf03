"""The one statement by which commands read: facts about subjects, streams from a version on, and earlier answers.

Answers come as if they were facts without an id, so that one reading brings both.
"""

from collections.abc import Collection, Mapping
from functools import cache
from itertools import chain

from shared.kernel.appending import COLUMNS, Values

KEPT = f"select tx, position, {COLUMNS} from events"
ANSWERS = "select null, null, null, scope, status, null, key, result, body, null, null from answers"
# An array comes by a select of its own: where the server sees how short it is, it plans the statement anew each time.
SUBJECTS = f"{KEPT} where subject = any((select $1::text[])::text[])"
MANY = f"""{SUBJECTS}
  union all select e.* from (select unnest((select $2::text[])), unnest((select $3::int[]))) s(name, since),
    lateral ({KEPT} where stream = name and version >= since offset 0) e
  union all {ANSWERS} where scope = any((select $4::text[])::text[]) and key = any((select $5::text[])::text[])
  limit $6"""
"""The limit is always null: a plan for any limit seems cheaper to the server than one for none, so it keeps that plan as the
log grows."""
FEW = 2
"""So many subjects, and streams, go as plain values. Arrays cost both sides more, but are one statement for any number."""


def reading(subjects: Collection[str], since: Mapping[str, int], keys: Collection[tuple[str, str]]) -> Values:
    """The statement and its arguments; no subject is named twice."""
    if (subjects or since) and len(subjects) <= FEW and len(since) <= FEW and len(keys) <= 1:
        return _of_few(len(subjects), len(since), len(keys)), *subjects, *chain(*since.items(), *keys), None
    return MANY, [*subjects], [*since], [*since.values()], [scope for scope, _ in keys], [key for _, key in keys], None


@cache
def _of_few(subjects: int, streams: int, keys: int) -> str:
    parts = [f"{KEPT} where subject = ?"] * subjects + [f"{KEPT} where stream = ? and version >= ?"] * streams
    *pieces, _ = (" union all ".join(parts + [f"{ANSWERS} where scope = ? and key = ?"] * keys) + " limit ?").split("?")
    return "".join(f"{piece}${number}" for number, piece in enumerate(pieces, 1))
