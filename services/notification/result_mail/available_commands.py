"""The commands that ask for the result by e-mail and take that request back."""

from services.notification.result_mail.api import choose_result_by_email
from services.notification.result_mail.rules import get_result_mail_state
from shared.case.case import Case
from shared.web.available_commands.offer import CandidateCommand


def build_result_mail_command(case: Case) -> CandidateCommand:
    path_params = {"application": case.application}
    if get_result_mail_state(case) == "asked":
        return CandidateCommand(
            "stop-mailing-result", choose_result_by_email, path_params, {"wanted": False}, example={"wanted": False}
        )
    return CandidateCommand("mail-result", choose_result_by_email, path_params, {"wanted": True})
