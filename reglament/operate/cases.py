"""One case: its history, its live cabinet, how its facts led to one another."""

from typing import Annotated, Any

import typer

from reglament.operate.rest import call_api, run_or_exit
from reglament.output import AsJson, print_json

app = typer.Typer(no_args_is_help=True)
NumberArgument = Annotated[str, typer.Argument(help="The application's: KRG/2019/000001")]


@app.command("explain")
def explain_case(number: NumberArgument, as_json: AsJson = False) -> None:
    """A case's history: each fact with its paragraph, deadline, and what it rests on."""
    from rich.console import Console

    from reglament.client import explain

    result = run_or_exit(explain.history(number))
    if as_json:
        print_json(result)
    else:
        explain.show(result, Console())


@app.command("watch")
def watch_case(number: NumberArgument, as_json: AsJson = False) -> None:
    """The live cabinet of a case, until it ends or Ctrl-C."""
    from rich.console import Console

    from reglament.client import watch
    from reglament.client.timeline import Show

    show = Show(Console())

    def on_state(state: dict[str, Any]) -> None:
        if as_json:
            print_json(state)
        else:
            show(state)
            show.open_steps(state)

    run_or_exit(watch.watch(number, on_state))


@app.command()
def trace(number: NumberArgument, as_json: AsJson = False) -> None:
    """A case's facts as a tree by cause, with service, recorded time and trace ids."""
    from rich.console import Console

    from reglament.client import trace as traces

    result = call_api(lambda client: traces.trace(client, number))
    if as_json:
        print_json(result)
    else:
        traces.show(result, Console())
