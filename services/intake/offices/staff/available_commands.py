"""The commands that the operator (system administrator) can run on accounts.

Only the roles that current procedures need can be selected.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from services.intake.identity.account import api as accounts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import grant_role
from services.intake.identity.account.strong_login.api import reset_second_factor
from services.intake.offices.staff import api, handlers
from services.intake.offices.staff.handlers import APPLICANT_AND_REPRESENTATIVE_ROLES
from services.intake.offices.staff.importing import api as importing
from services.intake.offices.staff.posts import list_required_staff_positions
from shared.case.people.providers import build_provider_and_office_titles
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import Option, choice_field, list_field, spreadsheet_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.table_uploads import CONFIRMED_IINS_FIELD_SCHEMA

INSTALLATION_WIDE_ROLE_GRANTS = tuple(
    AccountRoleGrant(role=role) for role in (Role.OPERATOR, Role.AUDITOR, Role.EVALUATOR)
)
"""Roles that are held for the whole installation."""
EVALUATED_STATE_BODIES_URL = "/api/scoring/v1/bodies"
"""The URL at which the scoring service lists the evaluated state bodies and the roles that can be granted for each."""


def build_command_to_create_account(editions: Iterable[RegulationEdition], language: Language) -> CandidateCommand:
    editions = list(editions)
    role = _build_role_choice(
        [*list_required_staff_positions(editions), *INSTALLATION_WIDE_ROLE_GRANTS], editions, language
    )
    preset = {"password": None, "must_be_new": True, "same_person": False}
    return CandidateCommand("open-account", accounts.open_account, {}, preset, schema={"grants": list_field(role)})


def build_import_staff_command() -> CandidateCommand:
    schema = {
        "file": spreadsheet_field(f"{importing.router.prefix}/template.xlsx"),
        "same_people": CONFIRMED_IINS_FIELD_SCHEMA,
    }
    return CandidateCommand("import-staff", importing.import_staff_table, {}, schema=schema)


def list_account_commands(
    account: Account, editions: Iterable[RegulationEdition], language: Language, is_withheld: bool
) -> Iterator[CandidateCommand]:
    path_params, editions = {"account": account.account}, list(editions)
    code_command = CandidateCommand(
        "give-password-code",
        api.issue_account_password_code,
        path_params,
        summary_values={"name": account.name.text if account.name and not is_withheld else "–"},
    )
    if account.credential is None:
        yield code_command  # listed first: without a password the account cannot be used
    yield _build_set_roles_command(account, editions, language)
    reporter = {"role": Role.REPORTER}
    choices = {"body": f"{EVALUATED_STATE_BODIES_URL}/options"}
    yield CandidateCommand(
        "name-reporter",
        grant_role,
        path_params,
        reporter,
        choices,
        example={"provider": "010140000001"},
    )
    if account.credential:
        yield code_command
    yield CandidateCommand(
        "reset-second-factor", reset_second_factor, path_params, summary_values=code_command.summary_values
    )
    yield CandidateCommand("call-otherwise", handlers.rename_account, path_params)
    yield CandidateCommand("give-contact", accounts.set_account_contact_details, path_params)


def _build_set_roles_command(
    account: Account, editions: list[RegulationEdition], language: Language
) -> CandidateCommand:
    path_params = {"account": account.account}
    held = [grant for grant in account.grants if grant.role not in APPLICANT_AND_REPRESENTATIVE_ROLES]
    selectable = list(
        dict.fromkeys(
            [
                *list_required_staff_positions(editions),
                *INSTALLATION_WIDE_ROLE_GRANTS,
                *(g for g in held if g.role is not Role.EVALUATED_BODY),
            ]
        )
    )
    role = _build_role_choice(selectable, editions, language)
    example_grants = next(([*held, grant] for grant in selectable if grant not in held), [])
    return CandidateCommand(
        "hold-roles",
        handlers.replace_roles,
        path_params,
        schema={"grants": list_field(role, default=_serialize_role_grants(held))},
        example={"grants": _serialize_role_grants(example_grants)},
        version=account.version,
    )


def _build_role_choice(
    grants: Iterable[AccountRoleGrant], editions: Iterable[RegulationEdition], language: Language
) -> dict[str, Any]:
    """Return the form schema for choosing roles, grouped by the organisation at which they are held.

    The roles for evaluated state bodies are loaded from the scoring service.
    """
    scope_titles = build_provider_and_office_titles(editions)

    def build_role_option(grant: AccountRoleGrant) -> Option:
        scope_title = scope_titles.get(grant.provider or "")
        group = (
            getattr(scope_title, language)
            if scope_title
            else grant.provider or get_choice_titles(["everywhere"], language)["everywhere"]
        )
        return {
            "const": _serialize_role_grants([grant])[0],
            "title": get_display_name_for_code("roles", grant.role, language),
            "group": group,
        }

    options = map(build_role_option, grants)
    return choice_field(options, value_type="object", more_options_url=f"{EVALUATED_STATE_BODIES_URL}/roles")


def _serialize_role_grants(grants: Iterable[AccountRoleGrant]) -> list[dict[str, Any]]:
    return [grant.model_dump(mode="json", exclude_none=True) for grant in grants]
