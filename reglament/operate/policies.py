"""`reglament policy`: list the policies of service providers, and switch them on or off."""

import re
from typing import Annotated, Any, Literal

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, print_result

app = typer.Typer(no_args_is_help=True, help="Switch a provider's stricter rules of work on or off.")


def _require_well_formed_provider_code(code: str) -> str:
    if not re.fullmatch(r"[\w-]+", code):
        raise typer.BadParameter(f"{code!r} is not a provider's code; `reglament policy list` shows the codes")
    return code


@app.command("set")
def switch_policy(
    provider: Annotated[
        str,
        typer.Argument(callback=_require_well_formed_provider_code, help="Provider code, as shown by `policy list`."),
    ],
    name: Annotated[
        Literal[
            "four-eyes",
            "separate-duties",
            "strong-login",
            "complete-contracts",
            "hearing",
            "delivery",
            "budget-by-payment-year",
        ],
        typer.Argument(help="The policy."),
    ],
    state: Annotated[Literal["on", "off"], typer.Argument(help="The new state.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Switch a policy on or off for one service provider. The change applies to running cases too.

    The provider's head and the auditors are told when a policy is switched off.
    """
    path = f"/api/intake/v1/providers/{provider}/policies/{name}"
    result = call_api(lambda client: client.command(path, {"on": state == "on"}, method="PUT"))
    print_result(result, as_json, lambda _: f"{name} is {state} for {provider}.")


@app.command("list")
def list_policies(as_json: JsonOutputOption = False) -> None:
    """List each service provider's policies and whether they are on."""
    print_result(call_api(lambda client: client.get("/api/intake/v1/policies")), as_json, _format_policy_table)


def _format_policy_table(policies: list[dict[str, Any]]) -> str:
    provider_width = max((len(policy["provider"]) for policy in policies), default=0)
    name_width = max((len(policy["name"]) for policy in policies), default=0)
    return "\n".join(
        f"{policy['provider']:{provider_width}}  {policy['name']:{name_width}}  {'on' if policy['on'] else 'off'}"
        for policy in policies
    )
