"""The aggregate that records changes made to a legal act through the API: uploaded archives and calls for applications.

Editions of the regulation are separate integration events. This aggregate prevents concurrent changes from overwriting
each other. It also keeps the archive, so that the act can be amended later.
"""

from base64 import b64decode, b64encode
from collections.abc import Iterable
from uuid import UUID

from eventsourcing.domain import event

from services.intake.regulations.act.remark import LegalActFileProblem
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class LegalActAggregate(Aggregate):
    """The aggregate that records the changes made to one legal act through the API.

    - `archive`: the last uploaded ZIP archive of the act's files, in base64. It is encrypted because it may name
      signatories.
    - `undecided`: the linter's warnings about that archive.
    - `calls`: for each procedure, the codes of the calls for applications that were announced or rescheduled through
      the API. These calls are not in the act's files.
    """

    class LegalActHistoryStarted(Aggregate.Created):
        code: str

    class ActArchivePublished(Aggregate.Event):
        archive: Personal
        undecided: tuple[LegalActFileProblem, ...]

    class CallForApplicationsAnnounced(Aggregate.Event):
        procedure: str
        call: str

    @staticmethod
    def create_id(code: str) -> str:
        return f"act:{code}"

    @event(LegalActHistoryStarted)
    def __init__(self, code: str) -> None:
        self.code = code
        self.archive: Personal | None = None
        self.undecided: tuple[LegalActFileProblem, ...] = ()
        self.calls: dict[str, set[str]] = {}

    @property
    def archive_bytes(self) -> bytes | None:
        """The uploaded ZIP archive, or None if the act was not published from one."""
        return b64decode(self.archive.text) if self.archive and self.archive.text else None

    def store_published_archive(self, office: UUID, archive: bytes, undecided: Iterable[LegalActFileProblem]) -> None:
        """Store the legal act's uploaded ZIP archive and its lint warnings, unless the archive is unchanged.

        `office` is the id of the key that encrypts the archive.
        """
        if self.archive_bytes != archive:
            self._apply_archive_published(Personal(person=office, text=b64encode(archive).decode()), tuple(undecided))

    @event(ActArchivePublished)
    def _apply_archive_published(self, archive: Personal, undecided: tuple[LegalActFileProblem, ...]) -> None:
        self.archive, self.undecided = archive, undecided

    @event(CallForApplicationsAnnounced)
    def record_call_for_applications(self, procedure: str, call: str) -> None:
        """Record that a call for applications was announced through the API. Its dates are stored in the procedure's
        editions.
        """
        self.calls.setdefault(procedure, set()).add(call)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "act.begun": LegalActAggregate.LegalActHistoryStarted,
    "act.published": LegalActAggregate.ActArchivePublished,
    "act.call-announced": LegalActAggregate.CallForApplicationsAnnounced,
}
