"""An act that is changed here: published in an archive, or given another call for applications.

Its editions are public facts of their own; what stands here keeps two changes at once from losing one, and the archive, so that
whoever amends the act next year finds its files.
"""

from base64 import b64decode, b64encode
from collections.abc import Iterable
from uuid import UUID

from eventsourcing.domain import event

from services.intake.act.remark import Remark
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class Act(Aggregate):
    """`archive`: as it came last, in base 64; sealed, since it may name who signs. `undecided`: what lint said of it then.
    `calls`: by procedure, the codes of those that were announced or moved here, and so stand in no file."""

    class Started(Aggregate.Created):
        code: str

    class Published(Aggregate.Event):
        archive: Personal
        undecided: tuple[Remark, ...]

    class CallAnnounced(Aggregate.Event):
        procedure: str
        call: str

    @staticmethod
    def create_id(code: str) -> str:
        return f"act:{code}"

    @event(Started)
    def __init__(self, code: str) -> None:
        self.code = code
        self.archive: Personal | None = None
        self.undecided: tuple[Remark, ...] = ()
        self.calls: dict[str, set[str]] = {}

    @property
    def archive_bytes(self) -> bytes | None:
        """The archive, where it was published in one."""
        return b64decode(self.archive.text) if self.archive and self.archive.text else None

    def publish(self, office: UUID, archive: bytes, undecided: Iterable[Remark]) -> None:
        """`office`: under whose key it is kept. The same again changes nothing."""
        if self.archive_bytes != archive:
            self._published(Personal(person=office, text=b64encode(archive).decode()), tuple(undecided))

    @event(Published)
    def _published(self, archive: Personal, undecided: tuple[Remark, ...]) -> None:
        self.archive, self.undecided = archive, undecided

    @event(CallAnnounced)
    def record_call(self, procedure: str, call: str) -> None:
        """The call itself stands in the procedure's editions."""
        self.calls.setdefault(procedure, set()).add(call)


STORED: dict[str, type[DomainEvent]] = {
    "act.begun": Act.Started,
    "act.published": Act.Published,
    "act.call-announced": Act.CallAnnounced,
}
