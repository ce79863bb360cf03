"""`reglament act`: create the data files for a region's legal act from an existing act, and publish them."""

import re
import sys
from collections.abc import Callable
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result
from shared.progress import track_progress

LEGAL_ACTS_API_PATH = "/api/intake/v1/acts"
DATE_FORMATS = ["%Y-%m-%d", "%d.%m.%Y"]
DEFAULT_TIME_ZONE = "Asia/Almaty"
REGISTRATION_DAY_PROMPT = "Registered with the justice authorities on"
REGISTRATION_NUMBER_PROMPT = "Registration number"
NEXT_STEPS_MESSAGE = """Written in {folder}. Run `reglament lint {folder}` to see what you still need to review.
Then publish it: on the page /acts as a ZIP archive, or with `reglament act publish {folder}`."""


def _make_pattern_parser(pattern: str, error_message: str) -> Callable[[str], str]:
    def parse(value: str) -> str:
        if re.fullmatch(pattern, value.strip()) is None:
            raise typer.BadParameter(error_message)
        return value.strip()

    return parse


CASE_NUMBER_PREFIX_PARSER = _make_pattern_parser("[A-Z]{2,6}", "write two to six capital Latin letters, such as ABA")
NON_EMPTY_TEXT_PARSER = _make_pattern_parser(r".*\S.*", "this must not be empty")

app = typer.Typer(no_args_is_help=True, help="Create and publish your region's own act.")
SourceProcedureOption = Annotated[
    str, typer.Option("--from", metavar="ACT/PROCEDURE", help="Procedure to copy; see `procedures list`.")
]
TimeZoneOption = Annotated[
    str | None,
    typer.Option(help=f"Time zone. Prompted in a terminal, otherwise {DEFAULT_TIME_ZONE}.", show_default=False),
]
ExtraProceduresToCopyOption = Annotated[
    list[str] | None, typer.Option(metavar="PROCEDURE", help="Also copy this procedure of the act. Repeatable.")
]
SettlementNamesOption = Annotated[
    list[str] | None, typer.Option(metavar="KK/RU/EN", help="A settlement's name in three languages. Repeatable.")
]


def _prompted_option(text: str, **more: Any) -> Any:
    """Return a Typer option that prompts for its value if it is not given."""
    return typer.Option(prompt=text, help=text, **more)


def _prompted_text_option(prompt: str) -> Any:
    """Return an option that prompts for a non-empty text if it is not given."""
    return _prompted_option(prompt, parser=NON_EMPTY_TEXT_PARSER, metavar="TEXT")


def _prompted_day_option(prompt: str) -> Any:
    return _prompted_option(prompt, parser=_parse_day, metavar="DAY")


def _parse_day(text: str) -> date:
    for date_format in DATE_FORMATS:
        with suppress(ValueError):
            return date.strptime(text.strip(), date_format)
    raise typer.BadParameter("write a day such as 2027-01-10 or 10.01.2027")


def _prompt_for_registration_day(ctx: typer.Context, day: date | None) -> Any:
    """Prompt for the day on which the act was registered, if the option was not given.

    A script that passes `--since` and no registration number is not prompted: its act is taken to need no registration.
    """
    if day or not (sys.stdin.isatty() or "since" not in ctx.params or ctx.params.get("registered_as")):
        return day
    return typer.prompt(
        f"{REGISTRATION_DAY_PROMPT} (leave empty if the act needs no registration)",
        default="",
        show_default=False,
        value_proc=lambda text: _parse_day(text) if text.strip() else None,
    )


def _prompt_for_registration_number(ctx: typer.Context, number: str | None) -> Any:
    if number or not ctx.params.get("registered"):
        return number
    return typer.prompt(REGISTRATION_NUMBER_PROMPT, value_proc=NON_EMPTY_TEXT_PARSER)


def _parse_time_zone(text: str) -> str:
    from zoneinfo import available_timezones

    if text.strip() not in available_timezones():
        raise typer.BadParameter("write a time zone such as Asia/Almaty or Asia/Aqtobe")
    return text.strip()


RegistrationDayOption = Annotated[
    date | None,
    typer.Option(
        help=f"{REGISTRATION_DAY_PROMPT}. Omit it if the act needs no registration.",
        parser=_parse_day,
        metavar="DAY",
        callback=_prompt_for_registration_day,
    ),
]
RegistrationNumberOption = Annotated[
    str | None,
    typer.Option(
        help=REGISTRATION_NUMBER_PROMPT,
        parser=NON_EMPTY_TEXT_PARSER,
        metavar="TEXT",
        callback=_prompt_for_registration_number,
    ),
]


@app.command("new")
def create_legal_act(
    folder: Annotated[Path, typer.Argument(help="New folder. Its name is the act's code, such as abai-2027.")],
    source: SourceProcedureOption,
    name_kk: Annotated[str, _prompted_text_option("Provider's name in Kazakh")],
    name_ru: Annotated[str, _prompted_text_option("Provider's name in Russian")],
    name_en: Annotated[str, _prompted_text_option("Provider's name in English")],
    prefix: Annotated[
        str,
        _prompted_option(
            "Prefix of application numbers, such as ABA", parser=CASE_NUMBER_PREFIX_PARSER, metavar="LETTERS"
        ),
    ],
    number: Annotated[str, _prompted_text_option("Number of the act")],
    adopted: Annotated[date, _prompted_day_option("Adopted on, such as 2027-01-10")],
    *,
    registered: RegistrationDayOption = None,
    registered_as: RegistrationNumberOption = None,
    since: Annotated[date, _prompted_day_option("First day in force")],
    zone: TimeZoneOption = None,
    also: ExtraProceduresToCopyOption = None,
    unit: SettlementNamesOption = None,
) -> None:
    """Create the data files for your region's legal act by copying an existing act.

    Prompts for the service provider and the act's number, dates and time zone. Everything else is copied. Marks in the
    files show what you must compare with your region's legal text.
    """
    if zone is None:
        zone = DEFAULT_TIME_ZONE
        if sys.stdin.isatty():
            zone = typer.prompt("Time zone", zone, value_proc=_parse_time_zone)
    days = {"adopted": adopted, "registered": registered, "since": since}
    name = {"kk": name_kk, "ru": name_ru, "en": name_en}
    more = {"zone": zone, "also": also or (), "units": "\n".join(unit or ())}
    with track_progress("Copying the act"):
        from reglament.law.new_act import create_legal_act_from_existing

        create_legal_act_from_existing(
            folder, source, name=name, prefix=prefix, number=number, registered_as=registered_as, **more, **days
        )
    typer.echo(NEXT_STEPS_MESSAGE.format(folder=folder))


@app.command("publish")
@track_progress("Packing the act")
def publish_legal_act(
    act: Annotated[Path, typer.Argument(exists=True, help="The act's folder, or a ZIP archive of it.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Publish an act to the running installation.

    If the act has errors, nothing is published and each error is printed with its file and line.
    """
    from services.intake.regulations.act.archive import pack_act_archive

    archive = act.read_bytes() if act.is_file() else pack_act_archive(act)
    files = {"file": (f"{act.stem}.zip", archive, "application/zip")}
    result = call_api(lambda client: client.command(LEGAL_ACTS_API_PATH, files=files), "Validating the act")
    print_result(
        result,
        as_json,
        lambda t: "\n".join([f"Published: {t['id']}", *(f"  {note['what']}" for note in t["undecided"])]),
    )
