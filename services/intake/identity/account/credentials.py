"""Storage of password hashes, which are kept outside the event store.

Each hash is stored under its own id before an account event refers to it. A command that is refused or hits a version
conflict therefore leaves the password unchanged.
"""

from uuid import UUID, uuid4

from shared.kernel.postgres.pool import DbPool

SELECT_CREDENTIAL_SQL = "select hash from credentials where id = $1"
INSERT_CREDENTIAL_SQL = "insert into credentials(id, account, hash) values($1, $2, $3)"
DELETE_UNUSED_CREDENTIALS_SQL = (
    "delete from credentials where account = $1 and id is distinct from $2 and at < now() - interval '1 hour'"
)
DELETE_ACCOUNT_CREDENTIALS_SQL = "delete from credentials where account = $1"


async def fetch_password_hash(pool: DbPool, credential: UUID | None) -> str | None:
    password_hash: str | None = await pool.fetchval(SELECT_CREDENTIAL_SQL, credential)
    return password_hash


async def store_password_hash(pool: DbPool, account: UUID, password_hash: str, current: UUID | None) -> UUID:
    """Store a new password hash for the account and return the hash's id.

    This also deletes the account's unused hashes that are too old for any running command to need. `current` is the id
    of the hash in use now, which is never deleted here.
    """
    credential = uuid4()
    await pool.execute(DELETE_UNUSED_CREDENTIALS_SQL, account, current)
    await pool.execute(INSERT_CREDENTIAL_SQL, credential, account, password_hash)
    return credential


async def delete_account_password_hashes(pool: DbPool, account: UUID) -> None:
    await pool.execute(DELETE_ACCOUNT_CREDENTIALS_SQL, account)
