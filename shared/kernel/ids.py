"""Ids of new facts."""

import os
from uuid import UUID

from asyncpg.pgproto import pgproto


def new_id() -> UUID:
    """As `uuid4`, but of the kind that the log's rows have, which is made, written and compared in C."""
    raw = bytearray(os.urandom(16))
    raw[6], raw[8] = raw[6] & 0x0F | 0x40, raw[8] & 0x3F | 0x80  # version and variant
    return pgproto.UUID(bytes(raw))
