"""The aggregate that stops the same documents from being filed in two open applications.

A package is one applicant's set of documents for one procedure. The rule involves several applications, so each package
has its own event stream. If two applications use a package at the same time, both append to that stream and only the
first succeeds.
"""

# ruff: noqa: ARG002 (the event needs an argument that the aggregate does not keep)

from collections.abc import Iterable
from uuid import UUID

from eventsourcing.domain import event

from services.intake.cases.application.commands import SubmittedDocumentInput
from services.intake.cases.application.refusals import SameDocumentsAlreadyFiled
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


def compute_document_package_digest(
    secret: bytes,
    number: str,
    procedure: str,
    documents: Iterable[SubmittedDocumentInput],
    benefit_code: str | None = None,
) -> str:
    """Return a keyed digest of the applicant's IIN or BIN, the procedure and the set of documents.

    A paper document is represented by its code and number of sheets. `benefit_code` is set for a list of benefit
    recipients, because an organisation files one list per category.
    """
    contents = {part for d in documents for part in d.digests or [f"{d.code}:{d.sheets}"]}
    return compute_keyed_digest(secret, "package", number, procedure, *sorted(contents), *filter(None, [benefit_code]))


class DocumentPackage(Aggregate):
    """A set of documents filed for a procedure, and the application that used it most recently."""

    class DocumentPackageFirstUsed(Aggregate.Created):
        package: str
        application: UUID
        number: str

    class DocumentPackageReused(Aggregate.Event):
        application: UUID
        number: str

    @staticmethod
    def create_id(package: str) -> str:
        return f"package:{package}"

    @event(DocumentPackageFirstUsed)
    def __init__(self, package: str, application: UUID, number: str) -> None:
        self.application, self.number = application, number

    def require_previous_case_ended(self, *, ended: bool) -> None:
        """Raise SameDocumentsAlreadyFiled if the case that last used this set of documents is still open."""
        if not ended:
            raise SameDocumentsAlreadyFiled(number=self.number)

    @event(DocumentPackageReused)
    def assign_to_application(self, application: UUID, number: str) -> None:
        """Assign this set of documents to another application. Call `require_previous_case_ended` first."""
        self.application, self.number = application, number


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "package.taken": DocumentPackage.DocumentPackageFirstUsed,
    "package.taken-again": DocumentPackage.DocumentPackageReused,
}
