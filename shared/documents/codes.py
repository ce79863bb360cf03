"""The code on a paper, with which whoever holds it finds it for as long as it exists.

It is made of the installation's secret and of where the paper belongs. The log leads from a code to its paper, and
nobody from the log to a code.

Why: docs/decisions/0030-verify-documents-by-a-printed-code.md
"""

from uuid import UUID, uuid5

from eventsourcing.domain import event

from shared.eds import proofs
from shared.identity.digests import derive_one_time_code, keyed_digest, normalize_code
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

LOCATION_NAMESPACE = UUID("596e61dd-48ff-4bd7-82bb-c077d95893a9")


class IssuedDocument(Aggregate):
    """A paper that was given out. `place`: of which kind and of what, as its service finds it again: `contract/<application>`;
    `file`: its digest, where it is kept as it was drawn then; `owner`: under whose key."""

    class Issued(Aggregate.Created):
        digest: str
        place: str
        file: str | None = None
        owner: UUID | None = None

    @staticmethod
    def create_id(digest: str) -> str:
        return f"paper:{digest}"

    @event(Issued)
    def __init__(self, digest: str, place: str, file: str | None = None, owner: UUID | None = None) -> None:
        self.digest, self.place, self.file, self.owner = digest, place, file, owner


STORED: dict[str, type[DomainEvent]] = {"paper.issued": IssuedDocument.Issued, **proofs.STORED}
"""What every service stores that gives out papers."""


def derive_document_code(secret: bytes, location: str) -> str:
    """In other groups than a code that opens an account, which may stand on the same paper: `7K3Q-DM0X-RT9AB`."""
    letters = normalize_code(derive_one_time_code(secret, uuid5(LOCATION_NAMESPACE, location)))
    return f"{letters[:4]}-{letters[4:8]}-{letters[8:]}"


def hash_document_code(secret: bytes, code: str) -> str:
    """What stands in the log for a code, however it is typed."""
    return keyed_digest(secret, "paper", normalize_code(code))
