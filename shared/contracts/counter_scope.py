"""Limits the cases that an applicant can open with a password that was set using a code from an office clerk.

The clerk saw the code and could have used it. So such a password opens only the cases that the clerk's office may read
anyway, and the applications that were started with this password.
"""

import hashlib
from collections.abc import Iterable
from uuid import UUID, uuid4

from shared.contracts.common import Contract

RANDOM_ID_PREFIX_BYTES = 10


class CounterScope(Contract):
    """Says which applications a password can open, if the applicant set it using a code from an office clerk.

    - `offices`: the providers and other offices whose clerks have identified the holder.
    - `key`: identifies the password. It stays the same when the holder changes the password or an office is added.
    - `applications`: those filed online with a password from before 1.0, whose ids have no mark of it.
    """

    offices: tuple[str, ...]
    key: UUID
    applications: tuple[UUID, ...] = ()

    def covers_application(self, application: UUID, offices: Iterable[str]) -> bool:
        """Return whether a user with this limited password may open an application that the given offices may read."""
        return (
            any(office in self.offices for office in offices)
            or application in self.applications
            or application == self._embed_password_digest_in_id(application)
        )

    def create_application_id(self) -> UUID:
        """Return a new application id that is marked as created by a user with this limited password.

        The id ends in a digest of its random beginning and `key`. Every service can therefore recognise the application
        from the access token alone, even if the token is older than the application.
        """
        return self._embed_password_digest_in_id(uuid4())

    def _embed_password_digest_in_id(self, application: UUID) -> UUID:
        """Return the id with its last bytes replaced by a digest of its first bytes and this password's `key`."""
        prefix = application.bytes[:RANDOM_ID_PREFIX_BYTES]
        return UUID(bytes=prefix + hashlib.blake2b(prefix, key=self.key.bytes, digest_size=16 - len(prefix)).digest())
