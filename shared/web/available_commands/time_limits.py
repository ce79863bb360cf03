"""Available commands that change a case's time limits. Every service that can be responsible for a case lists them."""

from collections.abc import Iterator

from shared.case.case import Case
from shared.texts.languages import Language
from shared.web import time_limit_routes
from shared.web.available_commands.fields import group_field, integer_field
from shared.web.available_commands.offer import CandidateCommand

FAR_FUTURE_TIMESTAMP = "2098-01-01T10:00:00+05:00"


def list_suspend_resume_extend_commands(case: Case, language: Language) -> Iterator[CandidateCommand]:
    """Yield the suspend, resume and extend commands that the case's procedure allows."""
    path_params, procedure = {"application": case.application}, case.procedure
    if procedure.suspension:
        yield CandidateCommand(
            "suspend-case", time_limit_routes.suspend, path_params, example={"until": FAR_FUTURE_TIMESTAMP}
        )
        yield CandidateCommand("resume-case", time_limit_routes.resume, path_params)
    for code, max_time_limit in procedure.extension.actions.items() if procedure.extension else ():
        action = next(a for a in procedure.actions if a.code == code)
        count = {str(max_time_limit.unit): integer_field(1, max_time_limit.count)}
        yield CandidateCommand(
            "extend-term",
            time_limit_routes.extend,
            path_params,
            choices={"action": {code: getattr(action.title, language)}},
            schema={"term": group_field(count, required=list(count))},
            example={"term": {max_time_limit.unit: max_time_limit.count}},
        )
