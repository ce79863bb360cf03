"""`reglament agency`: add the outside agencies that connect to the installation, and change or end their access."""

import json
import re
import textwrap
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from typing import Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result

AGENCIES_PATH = "/api/intake/v1/agencies"
OUTPUT_WIDTH_COLUMNS = 120
MAX_JWKS_FILE_BYTES = 200_000
REMEDY_BY_KAFKA_FAILURE = {
    "no-kafka": "this installation runs without Kafka; start it with `reglament stack` or in Docker, or use --no-kafka",
    "topic-missing": "give the agency an entry with `feed: true` in the agencies file, and run `reglament process topics`",
    "topic-replaced": "the topic was created anew, so all events will be written again",
    "kafka-unavailable": "Kafka does not answer or does not accept records; run `reglament check`",
}

app = typer.Typer(
    no_args_is_help=True, help="Manage the outside agencies and portals that connect to this installation."
)


def _require_valid_agency_name(name: str) -> str:
    if not re.fullmatch(r"[\w-]+", name):
        raise typer.BadParameter(f"{name!r} is not an agency's name; `reglament agency list` shows the names")
    return name


def _parse_other_clients(values: list[str] | None) -> dict[str, list[str]]:
    if not values:
        return {}
    _require_utf8_argument(text := " ".join(values))
    return {"other_clients": text.replace(",", " ").split()}


def _require_utf8_argument(text: str | None) -> str | None:
    """Reject an argument that is not valid UTF-8. Python turns such bytes into surrogates, which a JSON request cannot hold."""
    if text and re.search("[\ud800-\udfff]", text):
        raise typer.BadParameter("the text isn't in UTF-8; switch the terminal or the script to UTF-8")
    return text


def _require_known_permission_or_question_codes(
    option: typer.CallbackParam, codes: list[str] | None
) -> list[str] | None:
    """Raise BadParameter if --right names an unknown permission, or --question an unknown question code.

    The API checks this too, but its error does not say which code is wrong.
    """
    from shared.identity.agencies import AgencyRight, RegisterQuestion

    known = list(map(str, AgencyRight if option.name == "right" else RegisterQuestion))
    for code in codes or ():
        if code not in known:
            raise typer.BadParameter(f"{code!r} is not one of {', '.join(known)}")
    return codes


NameArgument = Annotated[
    str, typer.Argument(callback=_require_valid_agency_name, help="Name, as shown by `agency list`.")
]
TitleOption = Annotated[
    str | None, typer.Option(callback=_require_utf8_argument, help="The agency's full name, which applicants see.")
]
LEGAL_GROUND_OPTION = typer.Option(
    callback=_require_utf8_argument, help="The law or agreement under which it receives data. Applicants see it."
)
AGENCY_PERMISSION_OPTION = typer.Option(
    callback=_require_known_permission_or_question_codes,
    help="cases, terms, money, people, lookup, pay, answers, evaluations, portal, applications or benefits. Repeatable.",
)
ProceduresOption = Annotated[
    list[str] | None, typer.Option(help="A procedure that its rights cover, as shown by `provider list`. Repeatable.")
]
QuestionsOption = Annotated[
    list[str] | None,
    typer.Option(
        callback=_require_known_permission_or_question_codes,
        help="With the right answers: alive, resident, small-business, tax-arrears or fee-paid. Repeatable.",
    ),
]
WebhookUrlOption = Annotated[str | None, typer.Option(metavar="URL", help="Post its events to this https address.")]
KafkaOption = Annotated[
    bool | None, typer.Option("--kafka/--no-kafka", help="Write its events to the topic agency.NAME.")
]
IssuerOption = Annotated[
    str | None, typer.Option(metavar="URL", help="With the right portal: the issuer of its users' ID tokens.")
]
AudienceOption = Annotated[str | None, typer.Option(help="With the right portal: the audience of those tokens.")]
OtherClientsOption = Annotated[
    list[str] | None,
    typer.Option(
        metavar="ID,ID",
        help="With the right portal: its other client ids, which those tokens may name in azp. An empty text removes them.",
    ),
]
IinClaimOption = Annotated[
    str | None,
    typer.Option(
        metavar="CLAIM",
        callback=_require_utf8_argument,
        help="With the right portal: the claim of those tokens that holds the IIN, unless it is iin.",
    ),
]
JwksFileOption = Annotated[
    Path | None,
    typer.Option(metavar="JWKS_FILE", help="With the right portal: the public keys that verify those tokens."),
]


@app.command("add")
def add_agency(
    name: Annotated[str, typer.Argument(help="Its client id: lowercase Latin letters, digits and hyphens.")],
    ground: Annotated[str, LEGAL_GROUND_OPTION],
    right: Annotated[list[str], AGENCY_PERMISSION_OPTION],
    title: TitleOption = None,
    procedure: ProceduresOption = None,
    question: QuestionsOption = None,
    hook: WebhookUrlOption = None,
    kafka: KafkaOption = None,
    issuer: IssuerOption = None,
    audience: AudienceOption = None,
    keys: JwksFileOption = None,
    iin_claim: IinClaimOption = None,
    other_clients: OtherClientsOption = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Add an agency and print its secrets, which are shown only this once. Without --title, its name is its title."""
    body = _omit_unset_options(name=name, title=name if title is None else title, ground=ground, rights=right)
    body |= _omit_unset_options(procedures=procedure, questions=question, hook=hook, kafka=kafka, iin_claim=iin_claim)
    body |= _omit_unset_options(issuer=issuer, audience=audience, keys=_read_json_web_key_set(keys))
    body |= _parse_other_clients(other_clients)
    secrets = call_api(lambda client: client.command(AGENCIES_PATH, body))
    print_result(secrets, as_json, lambda _: _format_secrets(f"Added {name}.", secrets))
    if kafka:
        _print_kafka_setup_steps(name)


@app.command("list")
def list_agencies(
    include_ended: Annotated[bool, typer.Option("--all", help="Also list the ended agencies.")] = False,
    as_json: JsonOutputOption = False,
) -> None:
    """List the agencies with their ground, rights, procedures and webhook. Secrets are never shown."""
    agencies = call_api(lambda client: client.get(AGENCIES_PATH))
    print_result(
        [agency for agency in agencies if include_ended or not agency["ended_at"]],
        as_json,
        lambda shown: (
            "\n\n".join(map(_format_agency, shown)) or "No agency is connected. See `reglament agency add --help`."
        ),
    )


@app.command("change")
def change_agency(
    name: NameArgument,
    title: TitleOption = None,
    ground: Annotated[str | None, LEGAL_GROUND_OPTION] = None,
    right: Annotated[list[str] | None, AGENCY_PERMISSION_OPTION] = None,
    procedure: ProceduresOption = None,
    question: QuestionsOption = None,
    hook: WebhookUrlOption = None,
    no_hook: Annotated[bool, typer.Option("--no-hook", help="Remove its webhook.")] = False,
    kafka: KafkaOption = None,
    issuer: IssuerOption = None,
    audience: AudienceOption = None,
    keys: JwksFileOption = None,
    iin_claim: IinClaimOption = None,
    other_clients: OtherClientsOption = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Change what the options name, and keep the rest. --right, --procedure and --question replace the whole list."""
    if hook is not None and no_hook:
        raise typer.BadParameter("give either --hook or --no-hook")
    body = _omit_unset_options(
        title=title,
        ground=ground,
        rights=right,
        procedures=procedure,
        questions=question,
        hook=hook,
        iin_claim=iin_claim,
    )
    body |= _omit_unset_options(kafka=kafka, issuer=issuer, audience=audience, keys=_read_json_web_key_set(keys))
    body |= _parse_other_clients(other_clients)
    body |= {"hook": None} if no_hook else {}
    if not body:
        raise typer.BadParameter("name at least one thing to change, such as --right or --hook")
    call_api(lambda client: client.command(f"{AGENCIES_PATH}/{name}", body, method="PATCH"))
    print_result(_fetch_agency(name), as_json, _format_agency)
    if kafka:
        _print_kafka_setup_steps(name)


@app.command("renew")
def renew_secrets(name: NameArgument, as_json: JsonOutputOption = False) -> None:
    """Print new secrets for an agency. The former ones work for another day, or until the next renewal."""
    secrets = call_api(lambda client: client.command(f"{AGENCIES_PATH}/{name}/renewals"))
    heading = f"Renewed {name}. Its former secrets work for another day; if they have leaked, renew once more."
    print_result(secrets, as_json, lambda _: _format_secrets(heading, secrets))


@app.command("resume")
def resume_hook(name: NameArgument, as_json: JsonOutputOption = False) -> None:
    """Resume a webhook that its receiver paused by answering 410, or retry a failing delivery now. Nothing is missed."""
    before = _fetch_agency(name)
    call_api(lambda client: client.command(f"{AGENCIES_PATH}/{name}/resumption"))
    message = f"{name} has no paused or failing delivery."
    if before["hook_paused_at"]:
        message = f"Resumed the webhook of {name}."
    elif any(delivery["failing_since"] for delivery in before["deliveries"]):
        message = f"The delivery to {name} is tried again now. `reglament agency list` shows the result."
    print_result(_fetch_agency(name), as_json, lambda _: message)


@app.command("end")
def end_agency_access(name: NameArgument, as_json: JsonOutputOption = False) -> None:
    """End an agency's access. This cannot be undone, and its name cannot be used again."""
    call_api(lambda client: client.command(f"{AGENCIES_PATH}/{name}/end"))
    print_result(_fetch_agency(name), as_json, _format_agency_ended_message)


def _fetch_agency(name: str) -> dict[str, Any]:
    return dict(call_api(lambda client: client.get(f"{AGENCIES_PATH}/{name}")))


def _omit_unset_options(**options: object) -> dict[str, object]:
    return {name: value for name, value in options.items() if value is not None}


def _read_json_web_key_set(path: Path | None) -> dict[str, Any] | None:
    if path is None:
        return None
    if path.parts[:1] in (("https:",), ("http:",)):
        raise typer.BadParameter("save the key set at this address in a file, and give that", param_hint="--keys")
    try:
        with path.open("rb") as file:
            key_set = json.loads(file.read(MAX_JWKS_FILE_BYTES))
        json.dumps(key_set, allow_nan=False, ensure_ascii=False).encode()  # Python reads more than a request can carry.
    except OSError as error:
        raise typer.BadParameter(f"{path}: {error.strerror}", param_hint="--keys") from None
    except ValueError, RecursionError:
        key_set = None
    if not isinstance(key_set, dict):
        raise typer.BadParameter(f'{path} is not a JSON Web Key Set, such as {{"keys": […]}}', param_hint="--keys")
    return key_set


def _format_secrets(heading: str, secrets: dict[str, str]) -> str:
    from reglament.client.connection import known
    from shared.address import get_public_base_url

    url = get_public_base_url() or known()[0]
    return f"""{heading}
Give these lines to the agency's developer over a safe channel. The secrets are shown only this once.

  REGLAMENT_URL={url}
  CLIENT_ID={secrets["client_id"]}
  CLIENT_SECRET={secrets["client_secret"]}
  HOOK_SECRET={secrets["hook_secret"]}

With these variables set, the developer can read the first events:

  API="$REGLAMENT_URL/api/agencies/v1"
  TOKEN=$(curl -sS -u "$CLIENT_ID:$CLIENT_SECRET" -d grant_type=client_credentials "$API/token" | cut -d'"' -f4)
  curl -H "Authorization: Bearer $TOKEN" "$API/events"

The API is described at {url}/api/agencies/v1/docs"""


def _print_kafka_setup_steps(name: str) -> None:
    """Print the remaining steps for setting up an agency's Kafka topic. They go to stderr, to keep --json output valid."""
    steps = f"""
The Kafka topic agency.{name} needs an installation with Kafka (`reglament stack` or Docker), and these steps:

  1. Write a password for the agency into the file {name}.password, beside the agencies file (REGLAMENT_AGENCIES).
  2. Add this line to the agencies file, and delete any `[]` there. An existing entry needs only `feed: true`.
       - {{name: {name}, feed: true, password: {name}.password}}
  3. Run `reglament process topics`. Within a minute, `reglament agency list` shows that the topic is written.

Other machines reach Kafka only if KAFKA_AGENCIES and KAFKA_AGENCIES_PEM are set. See docs/operations/kafka.md."""
    typer.echo(steps, err=True)


def _format_agency_ended_message(agency: dict[str, Any]) -> str:
    notes = [f"Ended {agency['name']}. Its secrets no longer work, and it gets no more events."]
    if "pay" in agency["rights"]:
        notes.append("Tokens that it already has for payment orders expire within five minutes.")
    if agency["kafka"]:
        notes.append(
            "To close its Kafka topic too, remove it from the agencies file and run `reglament process topics`."
        )
    return "\n".join(notes)


def _format_agency(agency: dict[str, Any]) -> str:
    lines = (_format_agency_detail_line(label, text) for label, text in _list_agency_details(agency) if text)
    return "\n".join([f"{agency['name']}: {agency['title']}", *lines])


def _format_agency_detail_line(label: str, text: str) -> str:
    """Format one labelled line of an agency's description, wrapping the text without splitting codes or URLs."""
    head = f"  {label:12}"
    lines = textwrap.wrap(text, OUTPUT_WIDTH_COLUMNS - len(head), break_long_words=False, break_on_hyphens=False)
    return head + f"\n{' ' * len(head)}".join(lines)


def _list_agency_details(agency: dict[str, Any]) -> Iterator[tuple[str, str | None]]:
    """Yield (label, text) for each line of an agency's description. The caller omits lines without text."""
    yield "ended", _format_time(agency["ended_at"])
    yield "ground", agency["ground"]
    for name in ("rights", "procedures", "questions"):
        yield name, ", ".join(agency[name])
    yield "hook", agency["hook"]
    if paused_at := _format_time(agency["hook_paused_at"]):
        yield "", f"paused since {paused_at}: the receiver answered 410; run `reglament agency resume {agency['name']}`"
    else:
        yield from _iter_event_delivery_status_lines(agency, "hook")
    yield "kafka", f"agency.{agency['name']}" if agency["kafka"] else None
    yield from _iter_event_delivery_status_lines(agency, "kafka")
    yield "issuer", agency["issuer"]
    yield "audience", agency["audience"]
    yield "IIN claim", agency["iin_claim"]
    yield "clients", ", ".join(agency["other_clients"] or ())
    yield "keys", agency["keys"] and ", ".join(key.get("kid", key["kty"]) for key in agency["keys"]["keys"])
    if expires_at := _format_time(agency["former_secrets_expire_at"]):
        yield "secrets", f"the former ones work until {expires_at}"


def _iter_event_delivery_status_lines(agency: dict[str, Any], transport: str) -> Iterator[tuple[str, str]]:
    delivery = next((delivery for delivery in agency["deliveries"] if delivery["transport"] == transport), None)
    if delivery is None:
        return
    if since := _format_time(delivery["failing_since"]):
        reason, retry_at = delivery["reason"], _format_time(delivery["retry_at"]) or "now"
        yield "", f"failing since {since}: {reason}; next attempt {retry_at}"
        retry = f"no event is lost; once the cause is gone, `reglament agency resume {agency['name']}` retries at once"
        yield "", REMEDY_BY_KAFKA_FAILURE.get(reason, retry)
    else:
        yield "", f"last delivered {at}" if (at := _format_time(delivery["delivered_at"])) else "nothing delivered yet"


def _format_time(text: str | None) -> str | None:
    return text and f"{datetime.fromisoformat(text).astimezone():%Y-%m-%d %H:%M %Z}"
