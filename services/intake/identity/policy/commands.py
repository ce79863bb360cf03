"""The request body of the command that switches a policy on or off."""

from pydantic import Field, StrictBool

from shared.web.commands import Command


class SwitchPolicy(Command):
    """Request to switch one policy of a service provider on or off."""

    on: StrictBool = Field(examples=[True])
