"""`reglament provider` and `reglament body`: service providers and their decision-making bodies."""

from typing import Annotated, Any, Literal

import typer

from reglament.operate.rest import call_api
from reglament.output import AsJson, print_result

BODIES_PATH = "/api/commission/v1/bodies"

app = typer.Typer(no_args_is_help=True, help="Manage commissions and councils and their members.")
provider = typer.Typer(no_args_is_help=True, help="List the service providers named in the procedures.")
BodyArgument = Annotated[str, typer.Argument(help="Body id, as shown by `body list`.")]
AccountArgument = Annotated[str, typer.Argument(help="Id of the person's account.")]
SeatArgument = Annotated[
    Literal["member", "chair", "deputy", "secretary"], typer.Argument(help="The person's seat in the body.")
]


@provider.command("list")
def list_providers(as_json: AsJson = False) -> None:
    """List every provider with its procedures. Providers are defined in the procedures' data."""
    rows = call_api(lambda client: client.get("/api/intake/v1/procedures"))
    print_result(rows, as_json, lambda t: "\n".join(f"{p['provider']}  {p['code']}" for p in t))


@app.command("add")
def add_body(
    kind: Annotated[str, typer.Argument(help="Kind, such as competition-commission or regional-coordination-council.")],
    provider_code: Annotated[str, typer.Argument(help="Provider code, as shown by `provider list`.")],
    as_json: AsJson = False,
) -> None:
    """Create a decision-making body for a provider, and print its id."""
    payload = {"kind": kind, "provider": provider_code}
    print_result(call_api(lambda client: client.command(BODIES_PATH, payload)), as_json, lambda t: str(t["id"]))


@app.command("appoint")
def appoint(
    body_id: BodyArgument,
    account_id: AccountArgument,
    seat: SeatArgument,
    since: Annotated[str, typer.Argument(help="First day in the seat, such as 2019-11-01.")],
    name: Annotated[str, typer.Argument(help="Full name, as shown with the protocol.")],
    as_json: AsJson = False,
) -> None:
    """Appoint a person as member, chair, deputy or secretary of a body from a given date."""
    _send_seat_command(body_id, "appointments", as_json, account=account_id, seat=seat, since=since, name=name)


@app.command("relieve")
def relieve(
    body_id: BodyArgument,
    account_id: AccountArgument,
    seat: SeatArgument,
    until: Annotated[str, typer.Argument(help="First day without the seat, such as 2020-01-01.")],
    as_json: AsJson = False,
) -> None:
    """End a person's appointment to a body on a given date."""
    _send_seat_command(body_id, "reliefs", as_json, account=account_id, seat=seat, until=until)


@app.command("list")
def list_bodies(as_json: AsJson = False) -> None:
    """List all bodies with their id, kind and provider."""
    rows = call_api(lambda client: client.get(BODIES_PATH))
    print_result(
        rows,
        as_json,
        lambda t: "\n".join(f"{b['id']}  {b['kind']}  {b['provider']}" for b in t) or "There are no bodies yet.",
    )


@app.command("show")
def show_body(body_id: BodyArgument, as_json: AsJson = False) -> None:
    """Show a body's members, their seats and the dates of their appointments."""
    print_result(
        call_api(lambda client: client.get(f"{BODIES_PATH}/{body_id}")),
        as_json,
        lambda t: "\n".join(map(_format_appointment, t["seats"])),
    )


def _format_appointment(appointment: dict[str, Any]) -> str:
    days = f"{appointment['since']} – {appointment['until'] or ''}"
    return f"{appointment['account']}  {appointment['seat']:9}  {days:23}  {appointment['name'] or ''}".rstrip()


def _send_seat_command(body: str, route: str, as_json: bool, **payload: Any) -> None:
    print_result(
        call_api(lambda client: client.command(f"{BODIES_PATH}/{body}/{route}", payload)), as_json, lambda _: "Done."
    )
