"""The aggregate that records the first operator.

Its single stream ensures that the installation code works only once, even for concurrent requests.
"""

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
