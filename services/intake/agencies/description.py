"""Add OAuth, the type of each event and the webhook to the OpenAPI description of the agencies' API."""

from functools import cache

from fastapi import FastAPI

from shared.contracts.agency_events import CLOUD_EVENT_MEDIA_TYPE, EVENT_DATA_CLASSES
from shared.contracts.agency_events_asyncapi import WEBHOOK_DESCRIPTION, build_event_schema
from shared.contracts.open_schemas import Schema
from shared.identity.agencies import TOKEN_PATH
from shared.web.openapi_responses import SCHEMA_REF_PREFIX

OAUTH_SCHEME = {
    "type": "oauth2",
    "description": "The client id is the agency's name. There are no scopes, because the operator sets the rights",
    "flows": {"clientCredentials": {"tokenUrl": TOKEN_PATH, "scopes": {}}},
}
WEBHOOK_HEADER_DESCRIPTIONS = {
    "webhook-id": "The event's `id`",
    "webhook-timestamp": "The time of this attempt, in Unix seconds",
    "webhook-signature": "`v1,` and the signature. For a day after a renewal there are two, separated by a space",
}
WEBHOOK_RESPONSES = {
    "2XX": {"description": "The event is confirmed"},
    "410": {"description": "Pauses the webhook until the operator resumes it"},
    "default": {
        "description": "The event is sent again",
        "headers": {
            "Retry-After": {"description": "When to retry, in seconds or as a date", "schema": {"type": "string"}}
        },
    },
}


def extend_agencies_openapi(app: FastAPI) -> None:
    describe_routes = app.openapi

    @cache
    def describe() -> Schema:
        description = describe_routes()
        _add_oauth(description)
        _add_event_types(description["components"]["schemas"])
        return description | {"webhooks": {"event": {"post": _describe_webhook()}}}

    app.openapi = describe  # type: ignore[method-assign]


def _add_oauth(description: Schema) -> None:
    """Offer OAuth beside the bearer scheme, which generated clients already name."""
    schemes = description["components"]["securitySchemes"]
    schemes["HTTPBearer"]["description"] = "An access token from `POST /token`"
    schemes["OAuth2"] = OAUTH_SCHEME
    for operations in description["paths"].values():
        for operation in operations.values():
            if operation["security"]:
                operation["security"] = [{"HTTPBearer": []}, {"OAuth2": []}]


def _add_event_types(schemas: dict[str, Schema]) -> None:
    """Make `AgencyEvent` a union of the known types and of any other, so that a later release can add types."""
    references = {}
    for data in EVENT_DATA_CLASSES:
        name, event = f"{data.__name__.removesuffix('Data')}Event", build_event_schema(data)
        schemas[name] = event | {"title": name}
        references[data.get_type()] = SCHEMA_REF_PREFIX + name
    schemas["KnownAgencyEvent"] = {
        "oneOf": [{"$ref": reference} for reference in references.values()],
        "discriminator": {"propertyName": "type", "mapping": references},
    }
    envelope = schemas["AgencyEvent"]
    other_type = {
        "type": "string",
        "not": {"pattern": f"^({'|'.join(name.replace('.', '[.]') for name in references)})$"},
    }
    schemas["UnknownAgencyEvent"] = envelope | {
        "title": "UnknownAgencyEvent",
        "description": "An event of a type that a later release has added. Ignore it.",
        "properties": envelope["properties"] | {"type": other_type, "data": {"type": "object"}},
    }
    envelope["oneOf"] = [{"$ref": SCHEMA_REF_PREFIX + name} for name in ("KnownAgencyEvent", "UnknownAgencyEvent")]


def _describe_webhook() -> Schema:
    return {
        "operationId": "receive_event",
        "summary": "Receive an event at the agency's webhook",
        "description": WEBHOOK_DESCRIPTION,
        "security": [],
        "parameters": [
            {"name": name, "in": "header", "required": True, "description": text, "schema": {"type": "string"}}
            for name, text in WEBHOOK_HEADER_DESCRIPTIONS.items()
        ],
        "requestBody": {
            "required": True,
            "content": {CLOUD_EVENT_MEDIA_TYPE: {"schema": {"$ref": f"{SCHEMA_REF_PREFIX}AgencyEvent"}}},
        },
        "responses": WEBHOOK_RESPONSES,
    }
