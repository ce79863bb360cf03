"""The `ExpertDrafts` aggregate: what one expert has written about one examination and not yet filed."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from typing import Literal, NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

DraftKind = Literal["opinion", "conclusion"]


class Draft(NamedTuple):
    """`content` is the form's values as JSON, encrypted with the applicant's key."""

    content: Personal
    at: datetime


class ExpertDrafts(Aggregate):
    """Only the expert reads these drafts. They are not part of the examination, and are never published."""

    class DraftingBegun(Aggregate.Created):
        application: UUID
        step: str
        expert: UUID

    class DraftKept(Aggregate.Event):
        kind: DraftKind
        content: Personal
        at: datetime

    class DraftDropped(Aggregate.Event):
        kind: DraftKind

    @staticmethod
    def create_id(application: UUID, step: str, expert: UUID) -> str:
        return f"expert-drafts:{application}:{step}:{expert}"

    @event(DraftingBegun)
    def __init__(self, application: UUID, step: str, expert: UUID) -> None:
        self.application = application
        self.drafts: dict[DraftKind, Draft] = {}

    def keep_draft(self, kind: DraftKind, content: Personal, at: datetime) -> None:
        if kind not in self.drafts or self.drafts[kind].content != content:
            self._apply_draft_kept(kind, content, at)

    @event(DraftDropped)
    def drop_draft(self, kind: DraftKind) -> None:
        del self.drafts[kind]

    @event(DraftKept)
    def _apply_draft_kept(self, kind: DraftKind, content: Personal, at: datetime) -> None:
        self.drafts[kind] = Draft(content, at)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "expert-drafts.begun": ExpertDrafts.DraftingBegun,
    "expert-drafts.kept": ExpertDrafts.DraftKept,
    "expert-drafts.dropped": ExpertDrafts.DraftDropped,
}
