"""Who was given what in a year, so that nobody is given it twice."""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from uuid import UUID

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate


class Claim(Aggregate):
    """One person is given one thing once a year: whoever appends first has the claim. `mark`: stands for the person."""

    class Taken(Aggregate.Created):
        procedure: str
        what: str
        year: int
        mark: str
        application: UUID
        number: str

    class Released(Aggregate.Event):
        """The determination was a slip."""

    class TakenAgain(Aggregate.Event):
        application: UUID
        number: str

    @staticmethod
    def create_id(procedure: str, what: str, year: int, mark: str) -> str:
        return f"claim:{procedure}:{what}:{year}:{mark}"

    @event(Taken)
    def __init__(self, procedure: str, what: str, year: int, mark: str, application: UUID, number: str) -> None:
        self.application, self.number, self.is_held = application, number, True

    @event(Released)
    def release(self) -> None:
        self.is_held = False

    @event(TakenAgain)
    def take(self, application: UUID, number: str) -> None:
        self.application, self.number, self.is_held = application, number, True
