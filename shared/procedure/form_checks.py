"""Checks of the JSON Schema that defines a procedure's application form."""

from collections.abc import Iterator

from shared.procedure.checks import RegulationFault
from shared.procedure.format import Procedure
from shared.texts.sentences import translate_message

FORM_SCHEMA_KEY_PATH = ("form", "project")


def check_application_form_schema(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that the application form is valid JSON Schema, has the required fields, and has only string fields.

    A form with `project` must require a title. If it asks for an amount on which a commission or council decides, it must
    require that too.
    """
    from jsonschema import Draft202012Validator, SchemaError  # Slow to import and rarely needed.

    form, schema = procedure.form, procedure.form.project
    try:
        Draft202012Validator.check_schema(schema)
    except SchemaError as error:
        yield RegulationFault(
            (*FORM_SCHEMA_KEY_PATH, *error.absolute_path),
            translate_message("this isn't JSON Schema: {problem}", problem=error.message),
        )
        return
    if procedure.asks and "amount" not in (*schema.get("properties", {}), *form.fields_by_code):
        message = "asks limits the sum requested: let the form ask for {field}"
        yield RegulationFault(("asks",), translate_message(message, field="amount"))
    is_sum_decided = procedure.body and not procedure.gives and form.has_field("amount")
    is_needed = {"title": "project" in form.model_fields_set, "amount": is_sum_decided}
    for name in (name for name in is_needed if is_needed[name] and not form.requires_field(name)):
        message = "every application has its {name}; list it under required"
        yield RegulationFault((*FORM_SCHEMA_KEY_PATH, "required"), translate_message(message, name=name))
    for name in schema.get("required", ()) if schema.get("additionalProperties") is False else ():
        if name not in schema.get("properties", {}):
            message = "{name} is required and isn't among the properties, so no application could be filed; correct its spelling"
            yield RegulationFault((*FORM_SCHEMA_KEY_PATH, "required"), translate_message(message, name=name))
    for name, field in schema.get("properties", {}).items():
        if "string" not in field.get("type", "string"):
            message = "{name} arrives as text, like all form input; write type: string, and a pattern for digits"
            yield RegulationFault(
                (*FORM_SCHEMA_KEY_PATH, "properties", name, "type"), translate_message(message, name=name)
            )
