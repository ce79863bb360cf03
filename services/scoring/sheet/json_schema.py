"""Generate facts.schema.json, the JSON Schema for programs that write files of facts."""

import json
from pathlib import Path

from services.scoring.sheet.facts import StateBodyReportedData
from shared.contracts.schema_names import apply_pinned_names
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from shared.procedure.schema import JSON_SCHEMA_DIALECT_URL

SCHEMA_PATH = BUILT_IN_LEGAL_ACTS_DIR / "evaluation-2022" / "facts.schema.json"


def generate_schema_files() -> dict[Path, str]:
    """Return the expected content of the published schema file, by path."""
    schema = {
        "$schema": JSON_SCHEMA_DIALECT_URL,
        **apply_pinned_names(StateBodyReportedData.model_json_schema(mode="validation")),
    }
    return {SCHEMA_PATH: json.dumps(schema, ensure_ascii=False, indent=2) + "\n"}
