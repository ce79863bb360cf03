"""Passwords: argon2id, hashed beside the event loop.

argon2 lets go of the interpreter's lock while it works, so a thread keeps the loop as free as a process would, without
a child that could outlive us (measured: under hashing the loop is late by 1.2 ms at p99, without it by 0.5 ms). Two at
once bound the memory (46 MiB each).

Why: docs/decisions/0004-hash-passwords-in-threads.md
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

_HASHER = PasswordHasher(time_cost=1, memory_cost=47_104, parallelism=1)
_THREADS = ThreadPoolExecutor(max_workers=2, thread_name_prefix="argon2")
# The hash of a random password that nobody kept, so that an unknown account costs as long as a wrong password.
_DUMMY_HASH = "$argon2id$v=19$m=47104,t=1,p=1$J+lVc8f8vtZ9rJIACyuDfQ$ITF0+FG14iTVV4s9gwoaaRwQiZsA1snl2IE3gB1Y7DM"


async def hash_password(password: str) -> str:
    """The argon2id hash to keep, parameters and salt included."""
    return await asyncio.get_running_loop().run_in_executor(_THREADS, _HASHER.hash, password)


async def verify_password(hashed: str | None, password: str) -> bool:
    """Whether the password is the hashed one; None (no such account) is never, and takes as long."""
    matches = await asyncio.get_running_loop().run_in_executor(_THREADS, _matches, hashed or _DUMMY_HASH, password)
    return matches and hashed is not None


def _matches(hashed: str, password: str) -> bool:
    try:
        return _HASHER.verify(hashed, password)
    except (VerificationError, InvalidHashError):
        return False
