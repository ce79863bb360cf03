"""Who came with the installation's code: it is good once, also where two come at once."""

from uuid import UUID

from eventsourcing.domain import event

from shared.kernel.events import Aggregate


class FirstOperator(Aggregate):
    class Made(Aggregate.Created):
        account: UUID

    @staticmethod
    def create_id() -> str:
        return "first-operator:"

    @event(Made)
    def __init__(self, account: UUID) -> None:
        self.account = account
