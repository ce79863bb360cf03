"""Generate the minimal request body that fits a form, for a command's dry run."""

import json
from collections.abc import Mapping
from typing import Any

from shared.documents.sample_scan import make_sample_scan_pdf

EXAMPLE_VALUE_BY_SCHEMA_FORMAT = {
    "uuid": "00000000-0000-4000-8000-000000000000",
    "date-time": "2019-12-01T10:00:00+05:00",
    "date": "2019-12-01",
    "file": make_sample_scan_pdf("").decode(),
}
MULTIPART_BOUNDARY = "trial"


def build_example_from_schema(schema: Mapping[str, Any]) -> Any:
    if "const" in schema:
        return schema["const"]
    if "oneOf" in schema:
        return build_example_from_schema(schema["oneOf"][0]) if schema["oneOf"] else ""
    match schema.get("type"):
        case "object":
            properties = schema.get("properties", {})
            return {
                name: build_example_from_schema(properties[name])
                for name in schema.get("required", ())
                if name in properties
            }
        case "array":
            return [build_example_from_schema(schema["items"])] * schema.get("minItems", 0)
        case "boolean":
            return True
        case "integer":
            return schema.get("minimum", 0)
    return EXAMPLE_VALUE_BY_SCHEMA_FORMAT.get(schema.get("format", ""), (schema.get("examples") or ["–"])[0])


def encode_request_body(values: Mapping[str, Any], form: Mapping[str, Any], media_type: str) -> tuple[bytes, str]:
    """Encode the values as JSON or as a multipart form. Return the body and its Content-Type."""
    if media_type == "application/json":
        return json.dumps(values).encode(), media_type
    parts = [
        _encode_multipart_field(name, part, form["properties"][name])
        for name, value in values.items()
        for part in (value if isinstance(value, list) else [value])
    ]
    return b"".join(parts) + f"--{MULTIPART_BOUNDARY}--\r\n".encode(), f"{media_type}; boundary={MULTIPART_BOUNDARY}"


def _encode_multipart_field(name: str, value: Any, schema: Mapping[str, Any]) -> bytes:
    file = '; filename="a.pdf"' if schema.get("format") == "file" else ""
    return f'--{MULTIPART_BOUNDARY}\r\nContent-Disposition: form-data; name="{name}"{file}\r\n\r\n{value}\r\n'.encode()
