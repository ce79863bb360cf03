"""The commands available for an application's list of benefit recipients while the application is being checked."""

from collections.abc import Iterator

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.recipient_list import api, handlers
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit
from shared.texts.languages import Language
from shared.web import table_uploads
from shared.web.available_commands.fields import spreadsheet_field
from shared.web.available_commands.offer import CandidateCommand

EXAMPLE_IIN = "900101300017"
"""A valid IIN that belongs to no real person."""


def list_commands_for_benefit_recipients(case: Case, language: Language) -> Iterator[CandidateCommand]:
    if case.procedure.people is None or case.procedure.gives is None:
        return
    path_params = {"application": case.application}
    if case.registered.anew_of:
        yield CandidateCommand("copy-people", api.copy_recipient_list, path_params)
    template_url = f"{INTAKE_API_PREFIX}/applications/{case.application}/people/template.xlsx?lang={language}"
    yield CandidateCommand(
        "propose-people",
        api.upload_recipient_list,
        path_params,
        schema={
            "table": spreadsheet_field(template_url),
            "same_people": table_uploads.CONFIRMED_IINS_FIELD_SCHEMA,
        },
    )
    grounds = {"ground": get_titles_of_reasons_to_stop_benefit(case, language)}
    yield CandidateCommand(
        "strike-person",
        handlers.exclude_recipient,
        path_params,
        choices=grounds,
        example={"number": EXAMPLE_IIN},
    )
