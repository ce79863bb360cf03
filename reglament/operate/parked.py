"""`reglament parked`: list, show, retry and discard dead letters (parked events and Kafka records)."""

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, format_indented_json, print_result
from shared.contracts.services import SERVICES, Service

if TYPE_CHECKING:
    from reglament.client.client import Client

ServiceArgument = Annotated[Service, typer.Argument(help="Service name, the first column of `parked list`.")]
DeadLetterLocationArgument = Annotated[
    str, typer.Argument(help="For an event: the subscriber (READER). For a Kafka record: its id.")
]
EventSubjectIdArgument = Annotated[
    str | None, typer.Argument(help="For an event: its subject, such as the application id.")
]
EventIdArgument = Annotated[str | None, typer.Argument(help="For an event: its id, as shown by `parked show`.")]
app = typer.Typer(no_args_is_help=True, help="Manage dead letters: events and Kafka records that failed.")


@app.command("list")
def list_dead_letters(
    waiting: Annotated[bool, typer.Option(help="Include events that only wait for other events.")] = False,
    as_json: JsonOutputOption = False,
) -> None:
    """List the dead letters (parked events and Kafka records) of all services."""

    async def fetch_dead_letters(client: Client) -> list[dict[str, Any]]:
        dead_letters = []
        for service in SERVICES:
            deferred = await client.get(f"/api/{service}/v1/parked", waiting=waiting)
            records = await client.get(f"/api/{service}/v1/records/parked")
            dead_letters += [{"service": service, "kind": "fact", **h} for h in deferred]
            dead_letters += [{"service": service, "kind": "record", **r} for r in records]
        return dead_letters

    print_result(
        call_api(fetch_dead_letters),
        as_json,
        lambda t: "\n".join(_format_dead_letter(p) for p in t) or "Nothing is parked.",
    )


@app.command("show")
def show_dead_letter(
    service: ServiceArgument,
    what: DeadLetterLocationArgument,
    subject: EventSubjectIdArgument = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Show the details of a dead letter: an event or Kafka record whose processing failed.

    For an event: `show SERVICE READER SUBJECT`. READER is the subscriber that failed. SUBJECT is the id of what the
    event is about, such as an application.

    For a Kafka record, printed in base64: `show SERVICE RECORD`.
    """

    async def fetch_details(client: Client) -> Any:
        if subject is None:
            return await client.get(f"/api/{service}/v1/records/parked/{what}")
        deferred = await client.get(f"/api/{service}/v1/parked", waiting=True)
        events = {event["id"]: event for event in await client.get(f"/api/{service}/v1/facts/{subject}")}
        matching = [h for h in deferred if (h["reader"], h["subject"]) == (what, subject)]
        return [{**h, "fact": events.get(h["fact"], h["fact"])} for h in matching]

    print_result(
        _call_dead_letter_route(fetch_details),
        as_json,
        lambda details: format_indented_json(details) if details else "Nothing is parked for this reader and subject.",
    )


@app.command("retry")
def retry_dead_letter(
    service: ServiceArgument,
    what: DeadLetterLocationArgument,
    subject: EventSubjectIdArgument = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Process a dead letter (a failed event or Kafka record) again.

    For an event: `retry SERVICE READER SUBJECT`. READER is the subscriber that failed. SUBJECT is the id of what the
    event is about, such as an application.

    For a Kafka record: `retry SERVICE RECORD`.
    """
    path = f"parked/{what}/{subject}/retry" if subject else f"records/parked/{what}/retry"
    print_result(
        _call_dead_letter_route(lambda client: client.command(f"/api/{service}/v1/{path}")), as_json, lambda _: "Done."
    )


@app.command("discard")
def discard_dead_letter(
    service: ServiceArgument,
    what: DeadLetterLocationArgument,
    subject: EventSubjectIdArgument = None,
    fact: EventIdArgument = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Discard a dead letter (a failed event or Kafka record) without processing it. What a case needs is refused.

    For an event: `discard SERVICE READER SUBJECT FACT`. READER is the subscriber that failed, SUBJECT is the id of what
    the event is about, and FACT is the event's id. The event stays in the event store.

    For a Kafka record: `discard SERVICE RECORD`. The record is deleted permanently.
    """
    if subject and not fact:
        raise typer.BadParameter("to discard an event, also give its id, which `parked show` prints")
    path = f"parked/{what}/{subject}/{fact}" if fact else f"records/parked/{what}"
    print_result(
        _call_dead_letter_route(lambda client: client.command(f"/api/{service}/v1/{path}", method="DELETE")),
        as_json,
        lambda _: "Done.",
    )


def _call_dead_letter_route(request: Callable[[Client], Awaitable[Any]]) -> Any:
    """Run `request`, and explain an invalid record id.

    A record's id is encoded like a page cursor, so the API's own message would speak of pages.
    """
    from reglament.client.client import Answered

    async def send_request(client: Client) -> Any:
        try:
            return await request(client)
        except Answered as error:
            if error.problem.get("code") != "bad-cursor":
                raise
            raise typer.BadParameter("give a record's id, or a reader and a subject, from `parked list`") from None

    return call_api(send_request)


def _format_dead_letter(entry: dict[str, Any]) -> str:
    if entry["kind"] == "record":
        location = f"{entry['topic']}/{entry['partition']}@{entry['offset']}"
        return f"{entry['service']}  record {entry['record']}  {location}  {entry['reason']}"
    reason = entry["error"] or (
        f"awaits {', '.join(entry['awaits'])}" if entry["awaits"] else "queued behind another event"
    )
    return f"{entry['service']}  {entry['reader']}  {entry['subject']}  {reason}  since {entry['since']}"
