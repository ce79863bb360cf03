"""The request body of the command that lifts a demand."""

from uuid import UUID

from shared.web.commands import Command


class LiftDemand(Command):
    """Takes a withdrawn or quashed demand out of the balance, if that could not be done automatically."""

    demand: UUID
