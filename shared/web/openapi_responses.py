"""Relaxes the response schemas of an OpenAPI description, so that later releases can add fields and enum values.

The request schemas stay strict.
"""

import json
import re
from typing import Any

from shared.contracts.open_schemas import Schema, map_schema, open_schema

SCHEMA_REF_PREFIX = "#/components/schemas/"
SCHEMA_REF_PATTERN = re.compile(rf'"{SCHEMA_REF_PREFIX}([^"]+)"')
RESPONSE_SCHEMA_NAME_SUFFIX = "-Output"
"""The suffix of a schema's relaxed copy for responses. Pydantic uses the same suffix for its own output schemas."""


def allow_unknown_values_in_response_schemas(description: dict[str, Any]) -> None:
    """Change every schema that a response uses, so that it allows unknown fields and enum values.

    If a request uses the same named schema, the request keeps the strict one, and the responses get a relaxed copy.
    """
    schemas: dict[str, Schema] = description["components"]["schemas"]
    operations = [operation for methods in description["paths"].values() for operation in methods.values()]
    responses = [response for operation in operations for response in operation["responses"].values()]
    contents = [content for response in responses for content in response.get("content", {}).values()]
    references = {name: _find_schema_references(schema) for name, schema in schemas.items()}
    sent = _collect_referenced_schema_names(_find_schema_references(contents), references)
    requests = [(operation.get("parameters"), operation.get("requestBody")) for operation in operations]
    received = _collect_referenced_schema_names(_find_schema_references(requests) | (schemas.keys() - sent), references)

    tags = _collect_discriminator_values(
        [*(schemas[name] for name in sent), *(content.get("schema", {}) for content in contents)]
    )
    opened = {name: open_schema(schemas[name], tags) for name in sorted(sent)}
    changed = {name for name in sent if opened[name] != schemas[name]}
    copied = {name for name in sent & received if changed & _collect_referenced_schema_names({name}, references)}
    for name, schema in opened.items():
        schemas[name + RESPONSE_SCHEMA_NAME_SUFFIX if name in copied else name] = _redirect_refs_to_response_schemas(
            schema, copied
        )
    for content in contents:
        content["schema"] = _redirect_refs_to_response_schemas(open_schema(content.get("schema", {}), tags), copied)
    description["components"]["schemas"] = dict(sorted(schemas.items()))


def _find_schema_references(part: object) -> set[str]:
    return set(SCHEMA_REF_PATTERN.findall(json.dumps(part)))


def _collect_referenced_schema_names(names: set[str], references: dict[str, set[str]]) -> set[str]:
    """Return these schema names and the names of all schemas that they use, directly or not."""
    found: set[str] = set()
    while names:
        found |= names
        names = {used for name in names for used in references[name]} - found
    return found


def _collect_discriminator_values(schemas: list[Schema]) -> frozenset[str]:
    tags: set[str] = set()

    def collect_tags(node: Schema) -> Schema:
        tags.update(node.get("discriminator", {}).get("mapping", ()))
        return node

    for schema in schemas:
        map_schema(schema, collect_tags)
    return frozenset(tags)


def _redirect_refs_to_response_schemas(schema: Schema, copied: set[str]) -> Schema:
    def redirect_ref(match: re.Match[str]) -> str:
        return f'"{SCHEMA_REF_PREFIX}{match[1]}{RESPONSE_SCHEMA_NAME_SUFFIX}"' if match[1] in copied else match[0]

    renamed: Schema = json.loads(SCHEMA_REF_PATTERN.sub(redirect_ref, json.dumps(schema)))
    return renamed
