"""`reglament import`: move an office in from its own tables."""

from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result
from shared.upload_limits import MAX_TAKEOVER_SPREADSHEET_MEGABYTES

app = typer.Typer()
IMPORT_TIMEOUT_SECONDS = 3600.0
MATCHED_FIELDS = ("kind", "service", "benefit", "step", "settlement")
Json = dict[str, Any]
Texts = list[str] | None


@app.command("import")
def import_office_table(
    file: Annotated[Path, typer.Argument(exists=True, dir_okay=False, help="XLSX or CSV, up to 10,000 rows and 5 MB.")],
    provider: Annotated[str, typer.Option(metavar="CODE", help="The provider whose head you are.")],
    check: Annotated[bool, typer.Option("--check", help="Show the preview, and store nothing.")] = False,
    column: Annotated[
        Texts, typer.Option(metavar="[SHEET!]COLUMN=MEANING", help="Match a column by letter or heading: F=sum.")
    ] = None,
    value: Annotated[
        Texts, typer.Option(metavar="FIELD:TEXT=CODE", help="Match a cell's text. The code - leaves its rows out.")
    ] = None,
    default: Annotated[
        Texts, typer.Option(metavar="[SHEET!]FIELD=CODE", help="Set a field for rows that lack it: kind=help.")
    ] = None,
    skip_sheet: Annotated[Texts, typer.Option(metavar="SHEET", help="Leave a sheet out.")] = None,
    answer: Annotated[
        Texts, typer.Option(metavar="ID=ANSWER", help="Answer a question of the preview, one of its texts, or a row.")
    ] = None,
    page: Annotated[int, typer.Option(min=1, help="The page of the preview's rows to show.")] = 1,
    as_json: JsonOutputOption = False,
) -> None:
    """Import running cases, benefits, contracts, given help and spending from an office's table.

    A FIELD is kind, service, benefit, step or settlement. With any problem, open question or guess, nothing is stored and
    the exit code is 2.
    """
    from reglament.client.moving_in import import_table

    if file.stat().st_size > MAX_TAKEOVER_SPREADSHEET_MEGABYTES * 1_000_000:
        raise typer.BadParameter(
            f"split it into files of at most {MAX_TAKEOVER_SPREADSHEET_MEGABYTES} MB", param_hint="FILE"
        )
    matching = _build_matching(column or [], value or [], default or [], skip_sheet or [])
    if answer:
        matching["answers"] = dict(map(_split_option, answer))
    result = call_api(
        lambda client: import_table(client, provider, file, matching, only_check=check, page=page),
        None,
        IMPORT_TIMEOUT_SECONDS,
    )
    print_result(result, as_json, lambda data: "\n".join([*_format_preview(data), _format_outcome(data)]))
    if (
        result["problems"]
        or (result["new"] and result["unanswered"])
        or (result["import"] and result["import"]["skipped"])
    ):
        raise typer.Exit(2)


def _build_matching(columns: list[str], values: list[str], defaults: list[str], skipped: list[str]) -> Json:
    matching: Json = {"sheets": {name: {"skip": True} for name in skipped}, "values": {}}
    for part, options in (("columns", columns), ("defaults", defaults)):
        for place, code in map(_split_option, options):
            sheet, _, key = place.rpartition("!")
            if part == "defaults":
                _require_matched_field(key, "--default")
            matching["sheets"].setdefault(sheet, {}).setdefault(part, {})[key] = code
    for place, code in map(_split_option, values):
        field, _, text = place.partition(":")
        _require_matched_field(field, "--value")
        if not text:
            raise typer.BadParameter(f"{place}={code} needs the form FIELD:TEXT=CODE", param_hint="--value")
        matching["values"].setdefault(field, {})[text] = code
    return matching


def _require_matched_field(field: str, option: str) -> None:
    if field not in MATCHED_FIELDS:
        raise typer.BadParameter(f"{field!r} is no field; use {', '.join(MATCHED_FIELDS)}", param_hint=option)


def _split_option(option: str) -> tuple[str, str]:
    place, _, code = option.rpartition("=")
    if not place:
        raise typer.BadParameter(f"{option!r} needs the form NAME=CODE")
    return place, code


def _format_preview(preview: Json) -> Iterator[str]:
    for sheet in (sheet for sheet in preview["sheets"] if sheet["rows"] or preview["problems"]):
        yield f"{sheet['name'] or 'Table'}: rows {sheet['rows']}, column of sums {sheet['sum']}"
        yield from (
            f"  {one['letter']:>2} {one['heading']} = {one['meaning'] or '(not read)'}" for one in sheet["columns"]
        )
    for one in preview["values"]:
        code = "(not matched)" if one["code"] is None else one["code"] + " (a guess)" * one["is_guess"]
        yield f"{one['field']}:{one['text']} = {code}, rows {one['rows']}"
    yield from preview["remarks"]
    yield from _format_rows(preview)
    for label in ("warning", "problem"):
        yield from _format_findings(label, preview[f"{label}s"])
    yield from _format_questions(preview["questions"])
    yield from _format_needed_codes(preview)
    for one in preview["totals"]:
        yield "Total of {kind}: rows {rows} ({repeated} imported earlier), paid {paid}, due {due}".format_map(one)
    yield from map(_format_budget, preview["budgets"])


def _format_rows(preview: Json) -> Iterator[str]:
    for one in preview["rows"]:
        place = " ".join(filter(None, (one["id"], one["sheet"], f"row {one['row']}", one["name"])))
        yield f"{place}: {one['state']}, paid {one['paid'] or '?'}, due {one['due'] or '?'}"
    if preview["pages"] > 1:
        yield "Page {page} of {pages}. --check --page shows the others.".format_map(preview)


def _format_findings(label: str, findings: list[Json]) -> Iterator[str]:
    """Print a repeated finding once, with all its rows."""
    from shared.tables.remarks import SkippedRows

    groups: dict[tuple[str, ...], list[int]] = {}
    for one in findings:
        texts = " ".join(filter(None, (f"{one['title']}.", one["detail"], one["fix"])))
        groups.setdefault((one["sheet"], one["column"], one["heading"], texts), []).append(one["row"])
    for (sheet, column, heading, texts), numbers in groups.items():
        rows = SkippedRows.from_numbers(sheet, sorted(set(filter(None, numbers)))).numbers
        place = (sheet, rows and f"row {rows}", column and f"column {column}", heading)
        yield f"{label}: {', '.join(filter(None, place)) or 'file'}: {texts}"


def _format_questions(questions: list[Json]) -> Iterator[str]:
    for one in (one for one in questions if one["is_open"]):
        about = ", ".join(filter(None, (one["sheet"], one["topic"], one["heading"] or one["column"], *one["lines"])))
        yield f"question: {about}: --answer {one['id']}={'|'.join(one['options'])}"
        yield from ("  {id} row {rows}: {text}".format_map(text) for text in one["texts"] if text["is_open"])


def _format_budget(charge: Json) -> str:
    taken = f"the new rows take {charge['sum']} from the budget for {charge['year']}"
    if charge["available"] is None:
        return f"warning: {taken}, which is not entered and is opened with zero tenge."
    if (left := Decimal(charge["available"]) - Decimal(charge["sum"])) < 0:
        return f"warning: {taken}, which is then overdrawn by {-left}."
    return f"Budget: {taken}, and {left} remains."


def _format_needed_codes(preview: Json) -> Iterator[str]:
    codes = {problem["code"] for problem in preview["problems"]}
    if codes & {"column-not-matched", "column-matched-twice", "matching-names-unknown-part"}:
        yield f"Meanings for --column: {', '.join(preview['choices']['column'])}"
    if codes & {"value-not-matched", "value-not-chosen", "matching-names-unknown-code"}:
        for field, titles in preview["choices"].items():
            if field != "column" and titles:
                yield f"Codes of {field} for --value and --default:"
                yield from (f"  {code}  {title}" for code, title in titles.items())


def _format_outcome(result: Json) -> str:
    if result["problems"]:
        return f"Problems: {len(result['problems'])}. Nothing was stored."
    if result["new"] and result["unanswered"]:
        how = "Use --answer for a question, and --column or --value to confirm a guess."
        return f"Open questions and guesses: {result['unanswered']}. Nothing was stored. {how}"
    if (started := result["import"]) is None:
        return f"New rows: {result['new']}. Nothing was stored."
    if started["state"] == "awaiting-approval":
        return f"New rows: {started['rows']}. A second official must approve import {started['id']} in the portal."
    skipped = f" Skipped: {started['skipped']}; --check says why." if started["skipped"] else ""
    return f"Imported rows: {started['rows'] - started['skipped']}.{skipped}"
