"""`reglament account`: manage officials' accounts and their roles."""

import re
import sys
from collections.abc import Mapping
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.operate.rest import call_api
from reglament.output import JsonOutputOption, format_indented_json, print_result

if TYPE_CHECKING:
    from reglament.client.client import Client

UUID_PATTERN = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
ACCOUNTS_PATH = "/api/intake/v1/accounts"
COMMISSION_AND_STATE_BODY_LIST_PATHS = ("/api/commission/v1/bodies", "/api/scoring/v1/bodies")
REQUIRED_SCOPE_BY_ROLE = {
    "evaluated-body": ("@BODY", re.compile(f"@{UUID_PATTERN.pattern}")),
    "reporter": ("@BIN@BODY", re.compile(f"@[0-9]{{12}}@{UUID_PATTERN.pattern}")),
}
"""Roles that must be granted for a specific evaluated state body.

Each maps to the `--role` suffix shown in help, such as `@BODY`, and the pattern that the suffix must match.
"""
ONE_TIME_CODES_PATH = f"{ACCOUNTS_PATH}/codes"
ACCOUNT_EXISTS_PROMPT = "This person already has an account. Add the roles, and set the name and any password?"

app = typer.Typer(no_args_is_help=True, help="Manage officials' accounts and roles.")
AccountArgument = Annotated[str, typer.Argument(help="Account id, as printed by `account add`.")]
RolesOption = Annotated[
    list[str],
    typer.Option(help="ROLE, ROLE@PROVIDER, ROLE@BODY_ID or ROLE@BIN@BODY_ID. Repeatable. See `account roles`."),
]


@app.command("roles")
def list_roles(as_json: JsonOutputOption = False) -> None:
    """List the roles, and show whether each must be granted for a specific service provider, commission or state
    body.
    """
    from shared.texts.texts import get_display_name_for_code

    suffixes = _get_role_scope_suffixes()
    rows = [
        {"role": f"{role}{suffixes.get(role, '')}", "name": get_display_name_for_code("roles", role, "en")}
        for role in _list_grantable_roles()
    ]
    print_result(rows, as_json, lambda t: "\n".join(f"{row['role']:30}{row['name']}" for row in t))


@app.command("add")
def add_account(
    name: Annotated[str, typer.Argument(help="Full name, as shown next to the official's actions.")],
    role: RolesOption,
    email: Annotated[str | None, typer.Option(help="E-mail address for notices of sittings.")] = None,
    same_person: Annotated[
        bool, typer.Option("--same-person", help="Confirm an IIN that is known under a wholly different name.")
    ] = False,
    as_json: JsonOutputOption = False,
) -> None:
    """Create an official's account, or add roles to an existing one.

    Prompts for the IIN and a password. If the password is left empty, prints a one-time code with which the official
    sets one. A password can be given only on the server, without `reglament login`.
    """
    grants = [_parse_role_grant(r) for r in role]
    _validate_role_scopes(role)
    number = typer.prompt("IIN", err=True)
    password = typer.prompt(
        "Password of the account (empty for a one-time code)",
        default="",
        show_default=False,
        hide_input=True,
        confirmation_prompt=True,
        err=True,
    )
    payload: dict[str, Any] = {
        "number": number,
        "name": name,
        "password": password or None,
        "grants": grants,
        "email": email,
    }
    payload |= {"same_person": same_person}
    print_result(
        call_api(lambda client: _create_account(client, payload), title=None),
        as_json,
        lambda account: "\n".join([account["id"], *([_format_one_time_code(account)] if "code" in account else [])]),
    )


async def _create_account(client: Client, payload: dict[str, Any]) -> dict[str, Any]:
    """Create the account. If no password is given, also issue a one-time code for setting one.

    If the account already exists and the command runs in a terminal, ask before changing it.
    """
    from reglament.client.client import Answered

    await _check_commissions_and_state_bodies_exist(
        client, {grant["body"] for grant in payload["grants"] if "body" in grant}
    )
    try:
        created = await client.command(ACCOUNTS_PATH, {**payload, "must_be_new": sys.stdin.isatty()})
    except Answered as error:
        if error.problem.get("code") != "account-there":
            raise
        typer.confirm(ACCOUNT_EXISTS_PROMPT, abort=True, err=True)
        return await client.command(ACCOUNTS_PATH, payload)
    if payload["password"]:
        return created
    return created | await client.command(ONE_TIME_CODES_PATH, {"number": payload["number"]})


@app.command("code")
def issue_password_reset_code(as_json: JsonOutputOption = False) -> None:
    """Print a one-time code for setting a new or forgotten password. Prompts for the IIN or BIN."""
    number = typer.prompt("IIN or BIN", err=True)
    print_result(
        call_api(lambda client: client.command(ONE_TIME_CODES_PATH, {"number": number})), as_json, _format_one_time_code
    )


def _format_one_time_code(code: Mapping[str, Any]) -> str:
    return f"{code['code']}\nValid once, for {code['days']} days, at /password. Give it only to the account's owner."


@app.command("reset-second-factor")
def reset_second_factor(account: AccountArgument, as_json: JsonOutputOption = False) -> None:
    """Remove the second factor of an official who has lost their phone and recovery codes, and end their sessions."""
    print_result(
        call_api(lambda client: client.command(f"{ACCOUNTS_PATH}/{account}/second-factor/reset")),
        as_json,
        lambda _: "Done. The official can set up a new second factor with their password within 7 days.",
    )


@app.command("revoke")
def revoke_roles(account: AccountArgument, role: RolesOption, as_json: JsonOutputOption = False) -> None:
    """Revoke roles from an account. They stop working within five seconds, even if the user is logged in."""
    grants = [_parse_role_grant(r) for r in role]

    async def send_revoke_requests(client: Client) -> dict[str, Any]:
        held = {_format_role_grant(grant) for grant in (await client.get(f"{ACCOUNTS_PATH}/{account}"))["grants"]}
        if unknown := [text for text in map(_format_role_grant, grants) if text not in held]:
            raise typer.BadParameter(
                f"the account does not have {', '.join(unknown)}; it has: {', '.join(sorted(held)) or '–'}"
            )
        for grant in grants:
            await client.command(f"{ACCOUNTS_PATH}/{account}/revocations", grant)
        return {}

    print_result(call_api(send_revoke_requests), as_json, lambda _: "Done.")


@app.command("show")
def show_account(account: AccountArgument, as_json: JsonOutputOption = False) -> None:
    """Show an account's name, language, e-mail address and roles."""
    print_result(call_api(lambda client: client.get(f"{ACCOUNTS_PATH}/{account}")), as_json, format_indented_json)


def _parse_role_grant(text: str) -> dict[str, str]:
    """Parse a `--role` value such as `ROLE@SCOPE`.

    A scope that is a UUID names a commission or state body. Any other scope names a service provider or a reporting
    organisation.
    """
    role, *scopes = text.split("@")
    if role not in (known := _list_grantable_roles()):
        raise typer.BadParameter(f"there is no role {role}; there are: {', '.join(known)}", param_hint="--role")
    return {"role": role, **{"body" if UUID_PATTERN.fullmatch(scope) else "provider": scope for scope in scopes}}


def _format_role_grant(grant: Mapping[str, str | None]) -> str:
    return "@".join(filter(None, (grant["role"], grant.get("provider"), grant.get("body"))))


def _list_grantable_roles() -> list[str]:
    """Return the roles that can be granted to an account: all except the role reserved for the system itself."""
    from shared.identity.roles import ACCOUNT_ROLES, Role

    return [role.value for role in ACCOUNT_ROLES if role is not Role.SYSTEM]


def _get_role_scope_suffixes() -> dict[str, str]:
    """Return the suffix, such as `@PROVIDER`, of each scoped role. Installation-wide roles are not included."""
    from services.intake.identity.account.grants import COMMISSION_OR_COUNCIL_ROLES, ROLES_REQUIRING_PROVIDER

    return {
        **dict.fromkeys(ROLES_REQUIRING_PROVIDER | COMMISSION_OR_COUNCIL_ROLES, "@PROVIDER"),
        **{role: form for role, (form, _) in REQUIRED_SCOPE_BY_ROLE.items()},
    }


def _validate_role_scopes(roles: list[str]) -> None:
    for text in roles:
        role, at, scopes = text.partition("@")
        if at and role not in _get_role_scope_suffixes():
            raise typer.BadParameter(f"{role} applies to the whole installation; write {role}", param_hint="--role")
        form, pattern = REQUIRED_SCOPE_BY_ROLE.get(role, ("", None))
        if pattern and not pattern.fullmatch(at + scopes):
            message = f"{text} lacks a valid scope; write {role}{form}, where BODY is the id of the evaluated body"
            raise typer.BadParameter(message, param_hint="--role")


async def _check_commissions_and_state_bodies_exist(client: Client, bodies: set[str]) -> None:
    known = {
        body["id"]: body for path in COMMISSION_AND_STATE_BODY_LIST_PATHS if bodies for body in await client.get(path)
    }
    if unknown := bodies - known.keys():
        choices = "; there are: " + ", ".join(known) if known else "; there is none yet"
        raise typer.BadParameter(f"there is no body {', '.join(unknown)}{choices}", param_hint="--role")
