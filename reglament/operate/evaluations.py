"""`reglament evaluation`: list the evaluations of state bodies, and import spreadsheets of reported data."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result

if TYPE_CHECKING:
    from reglament.client.client import Client

app = typer.Typer(no_args_is_help=True, help="Work with evaluations of state property management.")
EVALUATIONS_PATH = "/api/scoring/v1/evaluations"
IMPORT_TIMEOUT_SECONDS = 3600.0


@app.command("list")
def list_evaluations(as_json: JsonOutputOption = False) -> None:
    """List the evaluations that you may see: id, period, part of the evaluation sheet, stage, and the evaluated state
    body's BIN and name.
    """
    print_result(
        call_api(fetch_all_evaluations),
        as_json,
        lambda data: "\n".join(map(_format_evaluation, data)) or "There are no evaluations yet.",
    )


async def fetch_all_evaluations(client: Client) -> list[dict[str, Any]]:
    """Return the evaluations from all pages of the list."""
    return [data async for page in client.pages(EVALUATIONS_PATH, limit=200) for data in page["items"]]


def _format_evaluation(data: dict[str, Any]) -> str:
    return f"{data['id']}  {data['period']}  {data['part']}  {data['stage']}  {data['bin']} {data['name']['kk']}"


@app.command("import")
def import_evaluation_table(
    evaluation: Annotated[str, typer.Argument(help="Evaluation id, as shown by `evaluation list`.")],
    table: Annotated[Path, typer.Argument(exists=True, dir_okay=False, help="XLSX or CSV in the template's format.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Import a spreadsheet of reported data into an evaluation.

    If any cell is invalid, nothing is imported, the invalid cells are listed and the exit code is 2.
    """
    from reglament.client.importing import imported

    response = call_api(
        lambda client: imported(client, f"{EVALUATIONS_PATH}/{evaluation}/imports", table),
        timeout_seconds=IMPORT_TIMEOUT_SECONDS,
    )
    data: dict[str, Any] = response.json()
    if response.is_error:
        print_result(data, as_json, _format_import_errors)
        raise typer.Exit(2)
    print_result(data, as_json, _format_import_summary)


def _format_import_summary(data: dict[str, Any]) -> str:
    size = f"{data['rows']} rows of {data['organisations']} organisations, {data['facts']} facts"
    if data["again"]:
        return f"{size}; imported before, nothing was changed"
    return f"{size}; new data for {data['new']} organisations"


def _format_import_errors(problem: dict[str, Any]) -> str:
    return "\n".join(
        [f"{problem['title']}. {problem.get('detail', '')}", *map(_format_cell_error, problem.get("errors") or ())]
    )


def _format_cell_error(error: dict[str, Any]) -> str:
    cell = error["pointer"].removeprefix("/file").lstrip("/") or "file"
    return f"{cell}: {error['what']}. {error['how']}"
