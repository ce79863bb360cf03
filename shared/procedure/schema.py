"""Generates the JSON Schema of the regulation format, for editors and for programs that write regulations."""

import json
from pathlib import Path
from typing import Any

from shared.contracts.schema_names import apply_pinned_names
from shared.procedure.act import LegalAct
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from shared.procedure.format import Procedure

JSON_SCHEMA_DIALECT_URL = "https://json-schema.org/draft/2020-12/schema"


def render_schema_files() -> dict[Path, str]:
    """Return the path and the expected content of each published schema file."""
    return {
        BUILT_IN_LEGAL_ACTS_DIR / "act.schema.json": _dump_schema(
            apply_pinned_names(LegalAct.model_json_schema(mode="validation"))
        ),
        BUILT_IN_LEGAL_ACTS_DIR / "procedure.schema.json": _dump_schema(
            _make_step_code_optional(apply_pinned_names(Procedure.model_json_schema(mode="validation")))
        ),
    }


def _make_step_code_optional(schema: dict[str, Any]) -> dict[str, Any]:
    """Make a step's `code` optional in the schema, because it defaults to the step's kind."""
    schema["$defs"]["Step"]["required"].remove("code")
    return schema


def _dump_schema(schema: dict[str, Any]) -> str:
    return json.dumps({"$schema": JSON_SCHEMA_DIALECT_URL, **schema}, ensure_ascii=False, indent=2) + "\n"
