"""Offline commands for regulations: calculate a deadline or a benefit, lint legal acts, show and draw procedures, and score
an evaluation sheet.

They need no running installation. Each command imports its code only when it runs, because the imports take longer than
most commands do.
"""

import sys
from pathlib import Path
from typing import Annotated, Literal

import typer

from reglament.output import JsonOutputOption
from shared.progress import track_progress

FolderArgument = Annotated[Path | None, typer.Argument(help="Folder of one act or of several. Default: all acts.")]
LanguageOption = Annotated[str, typer.Option(help="Output language: kk, ru or en.")]
ProcedureArgument = Annotated[str, typer.Argument(help="Procedure code (act/procedure), or the path of its YAML file.")]

app = typer.Typer(no_args_is_help=True)
procedures_app = typer.Typer(no_args_is_help=True, help="List, show and compare procedures.")


@app.command()
def due(
    moment: Annotated[str | None, typer.Argument(help="Start time with offset: 2019-03-07T11:00+06:00")] = None,
    term: Annotated[
        str | None, typer.Argument(help="Time limit: 20m, 1h, 3wd (working days), 10d (days) or 2mo (months)")
    ] = None,
    zone: Annotated[str | None, typer.Option(help="Time zone of the office. Default: Asia/Almaty.")] = None,
    provider: Annotated[str | None, typer.Option(help="Use this provider's time zone and working hours.")] = None,
    lang: Annotated[Literal["kk", "ru", "en"], typer.Option(help="Language of the explanation.")] = "en",
    as_json: JsonOutputOption = False,
) -> None:
    """Calculate a legal deadline and explain the calculation.

    Without arguments, read one JSON object per line from standard input, with the keys zone, from and term.
    """
    from reglament.law import due as lines

    if moment is None and sys.stdin.isatty():
        typer.echo(
            "Enter JSON lines with zone, from and term. Press Ctrl-D to finish. See `reglament due --help`.", err=True
        )
    questions = (
        lines.parse_arguments(moment, term, zone, provider) if moment is not None else lines.parse_lines(sys.stdin)
    )
    failed = False
    for number, question in enumerate(questions, 1):
        result = lines.calculate_requested_deadline(number, question, lang)
        failed |= "error" in result
        typer.echo(lines.format_deadline_result(result, as_json), err="error" in result and not as_json)
    if failed:
        raise typer.Exit(2)


@app.command()
@track_progress("Checking the acts")
def lint(
    folder: FolderArgument = None,
    covering: Annotated[
        bool, typer.Option("--coverage", help="Map each sub-item of the act to its data, and report gaps.")
    ] = False,
    as_json: JsonOutputOption = False,
) -> None:
    """Check the data files of legal acts for errors, and the legal texts for contradictions.

    Exit code 0: every contradiction found is declared in the data files.

    Exit code 1: a contradiction is not declared, or the data cites a paragraph that does not exist. A plain run also
    fails for data that was copied from another act and not reviewed. A run with --coverage fails instead for a sub-item
    of the legal text that has no data.

    Exit code 2: the data cannot be read. The file and line are printed.
    """
    from reglament.law.lint import run

    raise typer.Exit(run.lint_legal_acts(folder, covering, as_json))


@app.command()
def draw(
    code: ProcedureArgument,
    kind: Annotated[
        Literal["directory", "interaction"],
        typer.Option(help="The directory of business processes, or the interaction of information systems."),
    ] = "directory",
    file_format: Annotated[
        Literal["svg", "bpmn", "pdf"] | None,
        typer.Option("--format", help="Default: the extension of the output file, or svg."),
    ] = None,
    lang: LanguageOption = "en",
    output: Annotated[
        Path | None, typer.Option("--output", "-o", metavar="FILE", help="Default: standard output.")
    ] = None,
    contradictions: Annotated[bool, typer.Option(help="Mark and list the act's contradictions.")] = True,
) -> None:
    """Draw a procedure's diagram from the data that the services run. The PDF is an annex that is ready to print.

    A code that is neither bundled nor in REGLAMENT_REGULATIONS is looked up in the running installation.

    Exit code 2: the procedure cannot be read, or it has no portal steps for an interaction diagram.
    """
    with track_progress("Loading Reglament"):
        from reglament.law.draw import write_diagram
        from reglament.law.input import load_input_or_exit

    load_input_or_exit(lambda: write_diagram(code, kind, file_format, lang, output, contradictions), as_json=False)


@app.command()
@track_progress("Calculating")
def calculate(
    code: ProcedureArgument,
    case: Annotated[Path, typer.Argument(metavar="CASE.json", help='The case: {"received": DATE, "answers": {…}}.')],
    lang: LanguageOption = "en",
    as_json: JsonOutputOption = False,
) -> None:
    """Apply a procedure's rules to a case's answers, and explain the result. Budgets and earlier grants are ignored.

    Exit code 0: the rules advise to grant or to refuse.

    Exit code 2: an answer is invalid, or a rule has no result. Its path or its code is printed.

    Exit code 3: answers are missing. Their paths are printed.
    """
    from reglament.law.calculate import calculate_and_print

    raise typer.Exit(calculate_and_print(code, case, lang, as_json))


@app.command("score")
@track_progress("Calculating the sheet")
def score_evaluation_sheet(
    sheet: Annotated[str, typer.Argument(help="Part of the sheet, such as state-institutions or state-enterprises.")],
    facts: Annotated[Path, typer.Argument(metavar="FACTS.json", help="Reported facts; see facts.schema.json.")],
    change: Annotated[
        Path | None, typer.Option("--if", metavar="CHANGE.json", help='What-if change: {"organisation", "fact"}.')
    ] = None,
    lang: LanguageOption = "en",
    as_json: JsonOutputOption = False,
) -> None:
    """Calculate the scores of an evaluation sheet from a file of reported facts, and explain each score.

    Exit code 0: the sheet is scored.

    Exit code 2: the facts cannot be read. The location of the error is printed.

    Exit code 3: there is not enough data. The missing facts and who can supply them are printed.
    """
    from reglament.law import score

    raise typer.Exit(score.score_and_print_evaluation_sheet(sheet, facts, change, lang, as_json))


@procedures_app.command("list")
@track_progress("Reading the acts")
def list_procedures(as_json: JsonOutputOption = False) -> None:
    """List all available procedures, with the dates on which their acts are in force."""
    from reglament.law.procedures import run

    run.print_procedure_list(as_json)


@procedures_app.command("show")
@track_progress("Reading the acts")
def show_procedure(
    code: ProcedureArgument,
    lang: LanguageOption = "en",
    as_json: JsonOutputOption = False,
) -> None:
    """Show a procedure: its actions, time limits, legal paragraphs and portal steps, and how contradictions in the
    legal text are resolved.
    """
    from reglament.law.procedures import run

    run.print_procedure(code, lang, as_json)


@procedures_app.command("diff")
@track_progress("Reading the acts")
def diff_procedures(old: ProcedureArgument, new: ProcedureArgument, as_json: JsonOutputOption = False) -> None:
    """Describe the changes between two editions of a procedure, and who is affected by each."""
    from reglament.law.procedures import run

    run.print_diff(old, new, as_json)
