"""The commands available for starting and editing a draft application."""

from collections.abc import Iterator, Mapping
from typing import Any

from services.intake.access import PREFIX
from services.intake.account.api import give_first_code
from services.intake.application.available_commands import (
    HOUSEHOLD_SCHEMA,
    POWER_OF_ATTORNEY,
    build_documents_schema,
    build_project_schema,
    settlement_titles,
)
from services.intake.application.household import needs_household
from services.intake.application.submission import PORTAL_CHANNEL
from services.intake.draft import api
from services.intake.draft.content import documents_to_upload
from services.intake.draft.handlers import Draft
from shared.procedure.act import Edition
from shared.procedure.display_names import get_display_names
from shared.texts.commands import choice_titles
from shared.texts.languages import Language
from shared.web.available_commands.form import get_body_schema
from shared.web.available_commands.offer import Offer


def list_start_commands(edition: Edition) -> Iterator[Offer]:
    """Yield the commands that start an online application.

    The applicant starts a draft. The clerk issues a code to an applicant who has no digital signature; that dry run
    touches no real account.
    """
    if PORTAL_CHANNEL in edition.procedure.channels:
        yield Offer("begin-application", api.begin, {}, {"procedure": edition.code})
        yield Offer("give-first-code", give_first_code, {}, example={"identity_seen": False})


def list_available_commands(draft: Draft, language: Language) -> Iterator[Offer]:
    """Yield a command for each section of the draft, prefilled with its answers, then the commands to file or discard
    it.
    """
    path_params, content, edition = {"draft": draft.id}, draft.content, draft.edition
    yield _applicant_details_command(draft, language)
    project = _with_defaults(build_project_schema(edition, language), content.project)
    yield Offer(
        "give-project",
        api.give_project,
        path_params,
        {"digest": content.digest("project")},
        schema={"project": project},
    )
    yield _documents_command(draft, language)
    if POWER_OF_ATTORNEY in [document.code for document in edition.procedure.documents]:
        preset = {"digest": content.digest("representative"), "power_of_attorney": POWER_OF_ATTORNEY}
        field_schemas = get_body_schema(api.give_representative)["properties"]["representative"]
        representative_schema = {**_with_defaults(field_schemas, content.representative), "required": []}
        yield Offer(
            "give-draft-representative",
            api.give_representative,
            path_params,
            preset,
            schema={"representative": representative_schema},
        )
    if not content.missing_parts(edition.procedure):
        preset, previews = {"digest": content.digest()}, [("application", f"{PREFIX}/drafts/{draft.id}/paper")]
        yield Offer(
            "file-application",
            api.sign_and_file,
            path_params,
            preset,
            example={"consent": True},
            documents_to_sign=previews,
            explain_any_refusal=True,
        )
    yield Offer("discard-draft", api.discard, path_params)


def _applicant_details_command(draft: Draft, language: Language) -> Offer:
    edition, entered = draft.edition, draft.content.applicant
    account = draft.account
    defaults = {
        "name": account.name and account.name.text,
        "email": account.email and account.email.text,
        "language": language,
    }
    field_schemas = get_body_schema(api.give_own_data)["properties"]
    schema = {
        name: _with_defaults(field_schemas[name], (entered or defaults).get(name))
        for name in ("kind", "name", "phone", "email", "language")
    }
    units, household = settlement_titles(edition, language), needs_household(edition.procedure)
    if units:
        schema["unit"] = _with_defaults({"type": "string"}, (entered or {}).get("unit"))
    if household:
        schema["household"] = _with_defaults(HOUSEHOLD_SCHEMA, (entered or {}).get("household"))
    return Offer(
        "give-own-data",
        api.give_own_data,
        {"draft": draft.id},
        {
            "digest": draft.content.digest("applicant"),
            **({} if units else {"unit": None}),
            **({} if household else {"household": []}),
        },
        choices={"kind": choice_titles(edition.procedure.applicants, language), "unit": units},
        schema=schema,
        example={"unit": next(iter(units))} if units else {},
    )


def _documents_command(draft: Draft, language: Language) -> Offer:
    """Build the command that attaches documents. Documents already attached need not be sent again."""
    edition, attached = draft.edition, draft.content.documents
    codes = [document.code for document in documents_to_upload(edition.procedure)]
    missing = draft.content.missing_parts(edition.procedure).get("documents", [])
    field_schemas = build_documents_schema(edition, language, codes, missing)
    options = [{**item, "there": item["const"] in attached} for item in field_schemas["items"]["oneOf"]]
    form = field_schemas | {
        "items": {"oneOf": options},
        "paper": False,
        "upload": f"{PREFIX}/drafts/{draft.id}/documents",
    }
    titles = get_display_names(edition).documents
    removable = {code: getattr(titles[code].title, language) for code in attached}
    preset: dict[str, Any] = {} if removable else {"removed": []}
    path_params, choices = {"draft": draft.id}, {"removed": removable}
    return Offer(
        "give-documents",
        api.give_documents,
        path_params,
        preset,
        choices,
        schema={"documents": form},
        example={"documents": []},
    )


def _with_defaults(schema: Mapping[str, Any], entered: Any) -> dict[str, Any]:
    """Return the schema with previously entered values as its defaults."""
    if "properties" in schema:
        defaults = entered or {}
        return {
            **schema,
            "properties": {
                name: _with_defaults(item, defaults.get(name)) for name, item in schema["properties"].items()
            },
        }
    return {**schema, **({} if entered is None else {"default": entered})}
