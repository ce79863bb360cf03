"""One submission of a command's form. Some forms send further commands with it."""

from dataclasses import dataclass

from services.portal.api_client import ApiError
from services.portal.api_types import AvailableCommandResponse, CommandResult
from services.portal.attachments import encode_command_body
from services.portal.form_types import FormValues, SubmittedForm
from services.portal.visit import PortalRequestContext


@dataclass(frozen=True)
class SentCommand:
    """`only_repeat` and `dry_run` are explained in `ApiClient.send_command`. `version` is the value for If-Match."""

    visit: PortalRequestContext
    offer: AvailableCommandResponse
    submitted: SubmittedForm
    body: FormValues
    dry_run: str | None
    only_repeat: bool
    version: int | None

    @property
    def key(self) -> str:
        return str(self.submitted.get("key", [""])[0])

    async def send(self) -> CommandResult:
        return await self.visit.api.send_command(
            self.offer["method"],
            self.offer["href"],
            self.key,
            self.dry_run,
            only_repeat=self.only_repeat,
            version=self.version,
            **encode_command_body(self.offer["media_type"], self.body),
        )


def describe_refusal(visit: PortalRequestContext, error: ApiError) -> str:
    problem = visit.describe_error(error)
    return " ".join(filter(None, (f"{problem['title']}.", problem.get("detail"), problem.get("fix"))))


def build_half_done_error(visit: PortalRequestContext, word: str, error: ApiError, why: str = "") -> ApiError:
    """Return the error of a form's later command, under a title that says what the earlier ones have done."""
    problem = visit.build_portal_error(word, why or describe_refusal(visit, error))
    return ApiError(error.status, {**problem, "code": error.details.get("code", "")})
