"""What an application's form must hold together in."""

from collections.abc import Iterator

from shared.procedure.checks import Fault
from shared.procedure.format import Procedure
from shared.texts.sentences import say

PROJECT = ("form", "project")


def of_form(procedure: Procedure) -> Iterator[Fault]:
    """It is a JSON Schema; every application has a title, one that a body decides on an amount too, and what people fill in
    comes as text."""
    from jsonschema import Draft202012Validator, SchemaError  # slow to import, and seldom needed

    asked = procedure.form.project
    try:
        Draft202012Validator.check_schema(asked)
    except SchemaError as error:
        yield Fault((*PROJECT, *error.absolute_path), say("this isn't JSON Schema: {problem}", problem=error.message))
        return
    money = procedure.body and not procedure.gives
    for name in {"title", *(["amount"] if money else [])} - set(asked.get("required", ())):
        what = "every application has its {name}; list it under required"
        yield Fault((*PROJECT, "required"), say(what, name=name))
    for name in asked.get("required", ()) if asked.get("additionalProperties") is False else ():
        if name not in asked.get("properties", {}):
            what = "{name} is required and isn't among the properties, so no application could be filed; correct its spelling"
            yield Fault((*PROJECT, "required"), say(what, name=name))
    for name, field in asked.get("properties", {}).items():
        if "string" not in field.get("type", "string"):
            what = "{name} arrives as text, like all form input; write type: string, and a pattern for digits"
            yield Fault((*PROJECT, "properties", name, "type"), say(what, name=name))
