"""Tests that every command is discoverable as an available command, or has a documented reason not to be."""

import ast
import importlib
import re
from collections.abc import Callable, Iterator
from itertools import product
from typing import Any

import pytest
from fastapi.routing import iter_route_contexts
from jsonschema import Draft202012Validator
from jsonschema_rs import meta
from pydantic import ValidationError

from shared.contracts.open_schemas import map_schema
from shared.procedure.editions import load_all_editions
from shared.texts.commands import load_command_texts
from shared.texts.languages import LANGUAGES
from shared.texts.texts import TrilingualText
from shared.web.available_commands.body_schema import build_body_schema
from shared.web.available_commands.form import build_command_form_schema, get_request_body_schema
from shared.web.available_commands.offer import CandidateCommand
from shared.web.command_router import get_declared_function
from shared.web.fastapi_internals import find_request_body
from tests.architecture.sources import list_sources
from tests.support.api_description import compile_schema
from tests.support.service_apps import APPS

UNLISTED_COMMANDS = {
    r"\w+/v1/(parked|records|views)/.*": "the operator's page lists them with the service's state",
    r"intake/v1/(sessions.*|second-factor/.*|accounts/claims)": "logging in or out is not part of a case",
    r"intake/v1/(accounts/(me|passwords|codes).*|accounts/{account}/(revocations|password)|persons.*)": "no page lists them",
    r"intake/v1/installation/operator": "it is the start page of a new installation",
    r"intake/v1/procedures/.*/estimates": "it changes nothing, and its form is in the service's guide",
    r"intake/v1/(accounts|applicants)/searches": "it is a search and changes nothing",
    r"intake/v1/agencies.*": "agencies have their own pages",
    r"(agencies/v1|commission/v1/orders)/.*": "an agency's program sends them",
    r"intake/v1/offices/.*": "an office's details have their own page",
    r"intake/v1/executors/.*": "the head records absences, which are not part of a case",
    r"intake/v1/((applications/{application}|drafts/{draft})/)?documents": "forms name this URL for uploading scans",
    r"scoring/v1/evaluations/{evaluation}/documents": "the form of an objection names this URL for uploading scans",
    r"intake/v1/(applications|register.*|incomplete-packages)/searches": "it is a POST only to keep the search text out of URLs",
    r"intake/v1/acts(/checks)?": "an act is uploaded as an archive, on its own page",
    r"intake/v1/procedures/.*/(amendments|values/checks)": "a procedure's values are checked and amended on their own page",
    r"commission/v1/procedures/.*/standard-terms.*": "a contract's standard terms have their own page",
    r"intake/v1/calendars/{name}/amendments": "the calendar has its own page, with a preview",
    r"intake/v1/providers/{provider}/(imports|spendings).*": "an import of old work has its own page",
    r"commission/v1/calls/.*/orders-to-pay": "it answers with a file, and the table of a call's grants has its button",
    r"commission/v1/sittings/{sitting}/results.*": "the sitting's page has a table for it",
    r"commission/v1/sittings/{sitting}/points": "the ranking's page has a table for points from paper",
    r"\w+/v1/papers/(checks|codes/\w+)": "documents are verified on their own public page",
    r"scoring/v1/evaluations(/{evaluation}/organisations/{bin})?": "pages open a whole year, and report by a row of the table",
    r"scoring/v1/.*/effects": "it is a what-if query and changes nothing",
}
"""Path patterns of commands that are never listed as available, each with the reason."""
PREFILLED_FIELDS = {
    "is_correction",
    "procedure",
    "digest",
    "party",
    "papers",
    "role",
    "password",
    "must_be_new",
    "seat",
    "request",
}
PREFILLED_FIELDS |= {"announcement", "wanted", "with_expert", "of"}
PREFILLED_FIELDS |= {"replaces", "version_seen", "files_seen", "must_differ"}
PREFILLED_FIELDS |= {"only_own_units", "estimated", "obligation", "demand", "voluntary"}
"""Fields that the user never fills in, because the available command supplies them."""
FIELDS_WITH_OWN_PAGE = {"values", "also_values"}
"""Fields that a command's form leaves to a page that has its own texts."""
NamedEndpoint = tuple[str, Callable[..., Any]]


def find_offers() -> Iterator[NamedEndpoint]:
    """Yield the name and the route function of each `CandidateCommand(…)` call in the sources."""
    for source in list_sources("services", "shared", containing="CandidateCommand("):
        for node in ast.walk(source.tree):
            if isinstance(node, ast.Call) and ast.unparse(node.func) == "CandidateCommand":
                module_globals = vars(importlib.import_module(source.module))
                yield ast.literal_eval(node.args[0]), eval(ast.unparse(node.args[1]), module_globals)


OFFERS = sorted(set(find_offers()), key=lambda offer: offer[0])


def command_routes() -> Iterator[tuple[str, Any]]:
    for _, app in APPS:
        for route in iter_route_contexts(app.routes):
            if set(route.methods or ()) - {"GET", "HEAD"}:
                yield str(route.path).removeprefix("/api/"), get_declared_function(route.endpoint)


def test_every_command_is_listed_as_available_or_exempt() -> None:
    offered = {endpoint for _, endpoint in OFFERS}
    unlisted = [
        p
        for p, e in command_routes()
        if e not in offered and not any(re.fullmatch(pattern, p) for pattern in UNLISTED_COMMANDS)
    ]
    assert unlisted == []


@pytest.mark.parametrize("pattern", UNLISTED_COMMANDS)
def test_exemption_matches_a_real_command_that_is_not_listed(pattern: str) -> None:
    offered = {endpoint for _, endpoint in OFFERS}
    endpoints = [endpoint for path, endpoint in command_routes() if re.fullmatch(pattern, path)]
    assert endpoints
    assert not offered & set(endpoints)


MODULES_THAT_WRITE_SCHEMAS = {
    *(f"shared.web.available_commands.{name}" for name in ("fields", "form", "body_schema", "schemas")),
    "services.intake.cases.application.body_rules",
}


def test_form_fields_come_from_the_builders() -> None:
    """Use shared/web/available_commands/fields.py, because mypy cannot check the keywords of a dictionary."""
    literals = [
        f"{source}:{number}"
        for source in list_sources("services", "shared", containing="shared.web.available_commands")
        if source.module not in MODULES_THAT_WRITE_SCHEMAS
        for number, line in enumerate(source.text.splitlines(), 1)
        if re.search(r'"type": "\w+"', line)
    ]
    assert literals == []


def field_names(schema: dict[str, Any]) -> Iterator[str]:
    for name, inner in schema.get("properties", {}).items():
        if name in FIELDS_WITH_OWN_PAGE:
            continue
        yield name
        yield from field_names(inner)


FIELDS_THAT_DECIDE_NOTHING = {
    "a statement, without which the command is refused": "consent identity_seen compared replace_stated",
    "it overrides a refusal that the user has just read": "same_person difference_confirmed change_confirmed",
    "it answers a refusal that has just told the user the new sum": "announce total_confirmed surplus_confirmed",
    "a detail of the request, which can be changed later": "cash signs representative new_codes channel",
    "a fact on paper, which another command records if it is missed here": "approved",
}
"""The fields that may be a checkbox or have a preselected value, by reason."""


def build_form_without_a_case(name: str, endpoint: Callable[..., Any]) -> dict[str, Any]:
    presets = dict.fromkeys(PREFILLED_FIELDS | FIELDS_WITH_OWN_PAGE)
    fields = get_request_body_schema(endpoint)["properties"]
    choices = {field: dict.fromkeys(schema["enum"], "-") for field, schema in fields.items() if "enum" in schema}
    nested = {"source": {"type": "object"}} if "source" in fields else {}
    return build_command_form_schema(CandidateCommand(name, endpoint, {}, presets, choices, schema=nested), "en")


def find_preanswered_fields(form: dict[str, Any]) -> Iterator[str]:
    """Yield the checkboxes, and the choices that have a default."""
    for name, inner in form.get("properties", {}).items():
        is_choice = "oneOf" in inner or "enum" in inner
        if (is_choice and "default" in inner) or (inner.get("type") == "boolean" and not is_choice):
            yield name
        yield from find_preanswered_fields(inner)


def test_no_form_answers_a_verdict_for_its_user() -> None:
    """Mark a new field that decides something as a `verdict` in its texts, or else list it above."""
    forms = {name: build_form_without_a_case(name, endpoint) for name, endpoint in OFFERS}
    allowed = {name for names in FIELDS_THAT_DECIDE_NOTHING.values() for name in names.split()}
    found = {(command, name) for command, form in forms.items() for name in find_preanswered_fields(form)}
    assert {(command, name) for command, name in found if name not in allowed} - {
        ("keep-draft", "recommended")
    } == set()
    assert "decided_by" in forms["record-complaint-decision"]["required"]
    assert [option["const"] for option in forms["conclude"]["properties"]["recommended"]["oneOf"]] == [True, False]


STANDARD_KEYWORDS = {*Draft202012Validator.VALIDATORS, "$schema", "examples", "contentMediaType"} - {"$ref"}
MISSHAPEN_VALUES = (None, [[]], {"Unknown key": [[]]})
MISSHAPEN_ERROR_TYPE_PATTERN = re.compile(r"\w+_type|missing|extra_forbidden")


def index_routes() -> dict[Callable[..., Any], Any]:
    return {get_declared_function(r.endpoint): r for _, app in APPS for r in iter_route_contexts(app.routes)}


@pytest.fixture(scope="module")
def body_schemas() -> list[tuple[Any, dict[str, Any]]]:
    """Each offered route's body model, if it has one, and its schema."""
    routes = index_routes()
    bodies = {endpoint: find_request_body(routes[endpoint]) for _, endpoint in OFFERS}
    return [
        (body and body.annotation, build_body_schema(CandidateCommand("", endpoint, {}), routes[endpoint], {}))
        for endpoint, body in bodies.items()
    ]


def find_misshapen_fields(model: Any, body: dict[str, Any]) -> set[str]:
    try:
        model.model_validate(body)
    except ValidationError as error:
        return {str(e["loc"][0]) for e in error.errors() if MISSHAPEN_ERROR_TYPE_PATTERN.fullmatch(e["type"])}
    return set()


class TestBodySchemas:
    def test_schemas_use_only_standard_keywords(self, body_schemas: list[tuple[Any, dict[str, Any]]]) -> None:
        keywords: set[str] = set()
        for _, schema in body_schemas:
            meta.validate(schema)
            map_schema(schema, lambda node: keywords.update(node) or node)
        assert keywords - STANDARD_KEYWORDS == set()

    def test_schemas_use_only_formats_that_ajv_knows(self, body_schemas: list[tuple[Any, dict[str, Any]]]) -> None:
        formats: set[str | None] = set()
        for _, schema in body_schemas:
            map_schema(schema, lambda node: formats.add(node.get("format")) or node)
        assert formats <= {None, "binary", "date", "date-time", "time", "uuid", "email", "password"}

    def test_schema_refuses_a_shape_that_the_model_refuses(
        self, body_schemas: list[tuple[Any, dict[str, Any]]]
    ) -> None:
        refused = 0
        for model, schema in (pair for pair in body_schemas if pair[0]):
            assert set(schema.get("required", ())) == find_misshapen_fields(model, {})
            validator = compile_schema({**schema, "required": []})
            for name, value in product([*schema["properties"], "unknown"], MISSHAPEN_VALUES):
                if name in find_misshapen_fields(model, {name: value}):
                    assert not validator.is_valid({name: value}), (model, name, value)
                    refused += 1
        assert refused > 500

    def test_number_may_be_the_text_that_its_form_offers(self) -> None:
        name, endpoint = next(offer for offer in OFFERS if offer[0] == "confirm-sent-back")
        offer = CandidateCommand(name, endpoint, {}, choices={"payment": {"2": "The second payment"}})
        schema = build_body_schema(offer, index_routes()[endpoint], build_command_form_schema(offer, "en"))
        validator = compile_schema(schema["properties"]["payment"])
        assert [validator.is_valid(value) for value in (2, "2", "second")] == [True, True, False]

    def test_names_of_documents_are_no_examples_of_their_digests(self) -> None:
        name, endpoint = next(offer for offer in OFFERS if offer[0] == "complain")
        form = {"properties": {"scans": {"format": "documents", "items": {"oneOf": [{"const": "scan"}]}}}}
        schema = build_body_schema(CandidateCommand(name, endpoint, {}), index_routes()[endpoint], form)
        assert "scan" not in schema["properties"]["scans"]["items"].get("examples", ())


class TestCommandTexts:
    def test_command_texts_match_the_available_commands_exactly(self) -> None:
        assert {name for name, _ in OFFERS} == set(load_command_texts().commands)

    @pytest.mark.parametrize(("name", "endpoint"), OFFERS, ids=lambda v: v if isinstance(v, str) else "")
    def test_every_input_field_has_a_title(self, name: str, endpoint: Callable[..., Any]) -> None:
        titled = {*load_command_texts().commands[name].fields, *load_command_texts().fields, *PREFILLED_FIELDS}
        assert set(field_names(get_request_body_schema(endpoint))) - titled == set()

    def test_every_field_of_a_procedures_form_has_a_title(self) -> None:
        form_fields = {
            name for p in load_all_editions().values() for name in p.edition.procedure.form.project["properties"]
        }
        assert form_fields - set(load_command_texts().fields) == set()

    def test_command_texts_contain_no_technical_jargon(self) -> None:
        """Texts must not contain field names, and only English may use Latin letters, except for file formats and
        examples.
        """
        allowed_latin_words = {
            "PDF",
            "JPEG",
            "PNG",
            "XLSX",
            "CSV",
            "aliya",
            "example",
            "kz",
            "abai",
            "ABA",
            "Asia",
            "Almaty",
        }
        for text in all_command_texts():
            assert not re.search(r"_|\bJSON\b|\bid\b", text.en), text
            for translation in (text.kk, text.ru):
                assert set(re.findall(r"[A-Za-z]+", translation)) <= allowed_latin_words, text


def all_command_texts() -> Iterator[TrilingualText]:
    command_texts = load_command_texts()
    field_entries = [
        *command_texts.fields.values(),
        *(f for c in command_texts.commands.values() for f in c.fields.values()),
    ]
    all_texts = [
        *command_texts.values.values(),
        *(t for c in command_texts.commands.values() for t in (c.title, c.effect, c.done)),
    ]
    all_texts += [text for f in field_entries for text in (f.title, f.hint, f.wrong) if text]
    assert all(getattr(text, language).strip() for text in all_texts for language in LANGUAGES)
    yield from all_texts
