"""Lookup codes printed on documents. Anyone who has the code can retrieve the document for as long as it exists.

A code is derived from the installation's secret and the document's location. The event store maps a code to its
document, but a code cannot be recovered from the event store.

See docs/decisions/0030-verify-documents-by-a-printed-code.md.
"""

from uuid import UUID, uuid5

from eventsourcing.domain import event

from shared.eds import proofs
from shared.identity.digests import compute_keyed_digest, derive_one_time_code, normalize_one_time_code
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

ISSUED_DOCUMENT_UUID_NAMESPACE = UUID("596e61dd-48ff-4bd7-82bb-c077d95893a9")


class IssuedDocument(Aggregate):
    """A document that was issued with a printed code for looking it up online.

    - `place`: the path by which the issuing service finds the document, such as `contract/<application>`.
    - `file`: the digest of the PDF, if the PDF was stored.
    - `owner`: the person whose key encrypts that PDF.
    - `template_version`: the version of the built-in templates with which that PDF was rendered.
    """

    class Issued(Aggregate.Created):
        digest: str
        place: str
        file: str | None = None
        owner: UUID | None = None
        template_version: int = 1

    @staticmethod
    def create_id(digest: str) -> str:
        return f"paper:{digest}"

    @event(Issued)
    def __init__(
        self, digest: str, place: str, file: str | None = None, owner: UUID | None = None, template_version: int = 1
    ) -> None:
        self.digest, self.place, self.file, self.owner = digest, place, file, owner
        self.template_version = template_version


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "paper.issued": IssuedDocument.Issued,
    **proofs.EVENT_CLASSES_BY_STORED_NAME,
}
"""The event types that every service that issues documents must register."""


def derive_document_lookup_code(secret: bytes, location: str) -> str:
    """Derive the code, such as `7K3Q-DM0X-RT9AB`, that is printed on a document so that anyone can verify it online.

    Its characters are grouped differently from an account activation code, which may be printed on the same document.
    """
    letters = normalize_one_time_code(derive_one_time_code(secret, uuid5(ISSUED_DOCUMENT_UUID_NAMESPACE, location)))
    return f"{letters[:4]}-{letters[4:8]}-{letters[8:]}"


def hash_document_lookup_code(secret: bytes, code: str) -> str:
    """Return the keyed digest under which a lookup code is stored. The code is normalised first."""
    return compute_keyed_digest(secret, "paper", normalize_one_time_code(code))
