"""The request body with which an applicant asks for the result by e-mail."""

from pydantic import Field

from shared.web.commands import Command


class ChooseResultByEmail(Command):
    wanted: bool = Field(True, description="False takes the request back while the case is running")
