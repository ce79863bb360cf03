"""Hash passwords with argon2id, in threads outside the event loop.

argon2 releases the GIL, so a thread keeps the loop as free as a process would, with no child that could outlive the
service. (Measured at p99: the loop lags 1.2 ms during hashing and 0.5 ms otherwise.) At most two hashes run at once,
which bounds memory at 46 MiB each.

Why: docs/decisions/0004-hash-passwords-in-threads.md
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

_HASHER = PasswordHasher(time_cost=1, memory_cost=47_104, parallelism=1)
_HASHING_THREAD_POOL = ThreadPoolExecutor(max_workers=2, thread_name_prefix="argon2")
# The hash of a discarded random password. Checking it makes an unknown account take as long as a wrong password.
_DUMMY_ARGON2_HASH = "$argon2id$v=19$m=47104,t=1,p=1$J+lVc8f8vtZ9rJIACyuDfQ$ITF0+FG14iTVV4s9gwoaaRwQiZsA1snl2IE3gB1Y7DM"


async def hash_password(password: str) -> str:
    """Return the argon2id hash to store, including its parameters and salt."""
    return await asyncio.get_running_loop().run_in_executor(_HASHING_THREAD_POOL, _HASHER.hash, password)


async def verify_password(hashed: str | None, password: str) -> bool:
    """Return True if the password matches the hash.

    For None (an unknown account), return False after the same delay.
    """
    matches = await asyncio.get_running_loop().run_in_executor(
        _HASHING_THREAD_POOL, _password_matches_hash, hashed or _DUMMY_ARGON2_HASH, password
    )
    return matches and hashed is not None


def _password_matches_hash(hashed: str, password: str) -> bool:
    try:
        return _HASHER.verify(hashed, password)
    except VerificationError, InvalidHashError:
        return False
