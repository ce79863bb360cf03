"""`reglament clock`: show and set the demo's simulated clock, which is used for legal deadlines."""

from typing import Annotated

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result

CLOCK_PATH = "/api/demonstration/v1/clock"

app = typer.Typer(no_args_is_help=True, help="Show or set the demo's legal clock, used for deadlines.")


@app.command("show")
def show_clock(as_json: JsonOutputOption = False) -> None:
    """Show the current time of the demo's simulated clock, which is used for legal deadlines."""
    print_result(call_api(lambda client: client.get(CLOCK_PATH)), as_json, lambda t: str(t["now"]))


@app.command("set")
def set_clock(
    to: Annotated[str, typer.Argument(help="New time with UTC offset, such as 2019-11-27T10:00+06:00.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Set the demo's simulated clock, which is used for legal deadlines. It can move forwards or backwards."""
    print_result(call_api(lambda client: client.put(CLOCK_PATH, {"now": to})), as_json, lambda t: str(t["now"]))
