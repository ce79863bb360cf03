"""Who came with the installation's code: it is good once, also where two come at once."""

from uuid import UUID

from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate


class FirstOperator(Aggregate):
    class Appointed(Aggregate.Created):
        account: UUID

    @staticmethod
    def create_id() -> str:
        return "first-operator:"

    @event(Appointed)
    def __init__(self, account: UUID) -> None:
        self.account = account
