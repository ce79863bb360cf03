"""Commands that inspect one case: `explain`, `watch` and `trace`."""

from typing import Annotated, Any

import typer

from reglament.operate.rest import call_api, run_async_or_exit_on_error
from reglament.output import JsonOutputOption, print_json

app = typer.Typer(no_args_is_help=True)
ApplicationNumberArgument = Annotated[str, typer.Argument(help="Application number, such as KRG/2019/000001.")]


@app.command("explain")
def explain_case(number: ApplicationNumberArgument, as_json: JsonOutputOption = False) -> None:
    """Show a case's history: each event with its legal paragraph, deadline and the events it depends on."""
    from rich.console import Console

    from reglament.client import explain

    result = run_async_or_exit_on_error(explain.history(number))
    if as_json:
        print_json(result)
    else:
        explain.show(result, Console())


@app.command("watch")
def watch_case(number: ApplicationNumberArgument, as_json: JsonOutputOption = False) -> None:
    """Follow a case live, as the applicant sees it, until it ends or you press Ctrl-C."""
    from rich.console import Console

    from reglament.client import watch
    from reglament.client.timeline import Show

    show = Show(Console())

    def on_case_state(state: dict[str, Any]) -> None:
        if as_json:
            print_json(state)
        else:
            show(state)
            show.open_steps(state)

    run_async_or_exit_on_error(watch.watch(number, on_case_state), title=None)


@app.command()
def trace(
    number: ApplicationNumberArgument,
    as_json: JsonOutputOption = False,
    with_spans: Annotated[
        bool,
        typer.Option(
            "--spans",
            help="Show the kept spans, with durations and errors. A trace id or a request's id may replace the number.",
        ),
    ] = False,
) -> None:
    """Show a case's events as a tree of causes, with service, time and trace id."""
    from rich.console import Console

    from reglament.client import spans
    from reglament.client import trace as events
    from services.portal.offices.operator.causes import find_trace_or_request_id

    if not with_spans and find_trace_or_request_id(number):
        raise typer.BadParameter("this is an id; add --spans to see its trace", param_hint="NUMBER")
    fetch, show = (spans.fetch_traces, spans.show) if with_spans else (events.trace, events.show)
    result = call_api(lambda client: fetch(client, number))
    if as_json:
        print_json(result)
    else:
        show(result, Console())
