"""Validates the data files that the operator supplies, such as the calendar and the bank directory, at startup.

A mistake in one of them then stops startup, instead of failing a request later.
"""

import typer

from deploy.kafka.agencies import load_agencies
from shared.calendar.rules import load_all_calendar_rules
from shared.case.money.banks import load_bank_directory
from shared.documents.requisites import read_party_details_from_operator_file
from shared.operator_files import RegulationFileFault
from shared.procedure.editions import load_all_editions, run_loaders_and_collect_errors
from shared.procedure.expression_places import list_figure_codes
from shared.procedure.figures import find_unknown_reference_amounts, load_reference_amounts

OPERATOR_FILE_LOADERS = (
    load_all_calendar_rules,
    load_reference_amounts,
    read_party_details_from_operator_file,
    load_bank_directory,
    load_agencies,
)


def validate_operator_files() -> None:
    """Raise InvalidRegulation for mistakes in the operator's files: calendar, reference amounts, party details, banks,
    agencies.
    """
    run_loaders_and_collect_errors(OPERATOR_FILE_LOADERS)


def find_unused_reference_amounts() -> list[RegulationFileFault]:
    """Return a warning for each reference amount in the operator's file that no installed act uses. Raises InvalidRegulation."""
    if not find_unknown_reference_amounts(()):  # The usual case, which needs no acts to be loaded.
        return []
    procedures = (published.edition.procedure for published in load_all_editions().values())
    return find_unknown_reference_amounts({code for procedure in procedures for code in list_figure_codes(procedure)})


def validate_operator_files_and_warn() -> None:
    """Validate the operator's data files, and warn on standard error about reference amounts that no act uses."""
    validate_operator_files()
    for warning in find_unused_reference_amounts():
        typer.echo(f"warning: {warning}", err=True)
