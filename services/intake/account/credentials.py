"""Password hashes: the one thing about accounts that isn't in the log.

Each is kept under an id of its own before the account's fact names it, so that a command that is refused or loses a race
leaves the password as it was.
"""

from uuid import UUID, uuid4

from shared.kernel.postgres.pool import DbPool

SELECT_HASH_SQL = "select hash from credentials where id = $1"
INSERT_HASH_SQL = "insert into credentials(id, account, hash) values($1, $2, $3)"
DELETE_UNUSED_HASHES_SQL = (
    "delete from credentials where account = $1 and id is distinct from $2 and at < now() - interval '1 hour'"
)
DELETE_ACCOUNT_HASHES_SQL = "delete from credentials where account = $1"


async def fetch_password_hash(pool: DbPool, credential: UUID | None) -> str | None:
    password_hash: str | None = await pool.fetchval(SELECT_HASH_SQL, credential)
    return password_hash


async def store_password_hash(pool: DbPool, account: UUID, password_hash: str, current: UUID | None) -> UUID:
    """Keep a hash beside the `current` one; returns its id. Those that no command can be about to name any more go."""
    credential = uuid4()
    await pool.execute(DELETE_UNUSED_HASHES_SQL, account, current)
    await pool.execute(INSERT_HASH_SQL, credential, account, password_hash)
    return credential


async def delete_for_account(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_ACCOUNT_HASHES_SQL, account)
