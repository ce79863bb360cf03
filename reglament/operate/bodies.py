"""`reglament provider` and `reglament body`: list service providers (government offices) and manage their commissions
and councils.
"""

from typing import Annotated, Any, Literal

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result

COMMISSIONS_AND_COUNCILS_API_PATH = "/api/commission/v1/bodies"

app = typer.Typer(no_args_is_help=True, help="Manage commissions and councils and their members.")
service_provider_cli_app = typer.Typer(no_args_is_help=True, help="List the service providers named in the procedures.")
CommissionOrCouncilIdArgument = Annotated[str, typer.Argument(help="Body id, as shown by `body list`.")]
AccountArgument = Annotated[str, typer.Argument(help="Id of the person's account.")]
CommissionSeatArgument = Annotated[
    Literal["member", "chair", "deputy", "secretary"], typer.Argument(help="The person's seat in the body.")
]


@service_provider_cli_app.command("list")
def list_providers(as_json: JsonOutputOption = False) -> None:
    """List every service provider (government office) with its procedures.

    Providers are defined in the procedures' data files.
    """
    rows = call_api(lambda client: client.get("/api/intake/v1/procedures"))
    print_result(rows, as_json, lambda t: "\n".join(f"{p['provider']}  {p['code']}" for p in t))


@app.command("add")
def add_commission_or_council(
    kind: Annotated[str, typer.Argument(help="Kind, such as competition-commission or regional-coordination-council.")],
    provider_code: Annotated[str, typer.Argument(help="Provider code, as shown by `provider list`.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Create a commission or council for a service provider, and print its id."""
    payload = {"kind": kind, "provider": provider_code}
    print_result(
        call_api(lambda client: client.command(COMMISSIONS_AND_COUNCILS_API_PATH, payload)),
        as_json,
        lambda t: str(t["id"]),
    )


@app.command("appoint")
def appoint_commission_member(
    body_id: CommissionOrCouncilIdArgument,
    account_id: AccountArgument,
    seat: CommissionSeatArgument,
    since: Annotated[str, typer.Argument(help="First day in the seat, such as 2019-11-01.")],
    name: Annotated[str, typer.Argument(help="Full name, as shown with the protocol.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Appoint a person as member, chair, deputy or secretary of a commission or council from a given date."""
    _send_membership_command(body_id, "appointments", as_json, account=account_id, seat=seat, since=since, name=name)


@app.command("relieve")
def end_member_appointment(
    body_id: CommissionOrCouncilIdArgument,
    account_id: AccountArgument,
    seat: CommissionSeatArgument,
    until: Annotated[str, typer.Argument(help="First day without the seat, such as 2020-01-01.")],
    as_json: JsonOutputOption = False,
) -> None:
    """End a person's appointment to a commission or council on a given date."""
    _send_membership_command(body_id, "reliefs", as_json, account=account_id, seat=seat, until=until)


@app.command("list")
def list_commissions_and_councils(as_json: JsonOutputOption = False) -> None:
    """List all commissions and councils with their id, kind and service provider."""
    rows = call_api(lambda client: client.get(COMMISSIONS_AND_COUNCILS_API_PATH))
    print_result(
        rows,
        as_json,
        lambda t: "\n".join(f"{b['id']}  {b['kind']}  {b['provider']}" for b in t) or "There are no bodies yet.",
    )


@app.command("show")
def show_commission_or_council(body_id: CommissionOrCouncilIdArgument, as_json: JsonOutputOption = False) -> None:
    """Show the members of a commission or council, with their positions and the dates of their appointments."""
    print_result(
        call_api(lambda client: client.get(f"{COMMISSIONS_AND_COUNCILS_API_PATH}/{body_id}")),
        as_json,
        lambda t: "\n".join(map(_format_appointment, t["seats"])),
    )


def _format_appointment(appointment: dict[str, Any]) -> str:
    days = f"{appointment['since']} – {appointment['until'] or ''}"
    return f"{appointment['account']}  {appointment['seat']:9}  {days:23}  {appointment['name'] or ''}".rstrip()


def _send_membership_command(body: str, route: str, as_json: bool, **payload: Any) -> None:
    print_result(
        call_api(lambda client: client.command(f"{COMMISSIONS_AND_COUNCILS_API_PATH}/{body}/{route}", payload)),
        as_json,
        lambda _: "Done.",
    )
