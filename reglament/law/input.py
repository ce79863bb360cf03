"""Input validation for the offline commands. Each error is reported with its location and a suggested fix."""

import json
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import typer
import yaml
from pydantic import BaseModel, ValidationError
from pydantic_core import ErrorDetails

from reglament.output import print_json
from shared.procedure.checks import RegulationFault
from shared.procedure.editions import InvalidRegulation, RegulationFileFault
from shared.refusal import Refused
from shared.texts import strict_yaml
from shared.texts.languages import LANGUAGES, Language
from shared.texts.texts import render_problem_text

EXIT_INVALID_INPUT = 2
EXIT_NOT_ENOUGH_DATA = 3
MAX_JSON_LENGTH_FOR_LINE_NUMBERS = 100_000
HINT_BY_ERROR_TYPE = {
    "extra_forbidden": ": unknown field; correct its spelling or remove it",
    "missing": ": add it here",
    "union_tag_not_found": ": say which fact it is, in the field fact",
    "json_invalid": ": write a JSON object",
}


class InvalidArgument(Exception):
    """A command's argument is unusable, for example because no file, procedure or language has that name."""


def load_input_or_exit[ResultT](load: Callable[[], ResultT], as_json: bool) -> ResultT:
    """Return the result of `load`.

    If the input is invalid, print each error with file and line, and exit with code 2.
    """
    try:
        return load()
    except InvalidRegulation as invalid:
        errors = [validation_error_to_json(error) for error in invalid.errors]
        messages = [str(e) for e in invalid.errors]
    except InvalidArgument as error:
        errors, messages = [{"file": None, "line": None, "where": "", "what": str(error)}], [str(error)]
    if as_json:
        print_json({"errors": errors})
    else:
        typer.echo("\n".join(messages), err=True)
    raise typer.Exit(EXIT_INVALID_INPUT)


def validation_error_to_json(fault: RegulationFileFault) -> dict[str, Any]:

    return {"file": str(fault.path), "line": fault.line, "where": fault.key_path, "what": fault.message}


def parse_language(code: str) -> Language:
    """Return the language with this code. Raises InvalidArgument."""
    language = next((known for known in LANGUAGES if known == code), None)
    if language is None:
        raise InvalidArgument(f"there is no language {code}; there are: {', '.join(LANGUAGES)}")
    return language


def read_json[ModelT: BaseModel](path: Path, model: type[ModelT]) -> ModelT:
    """Parse a JSON file into the model. Raises InvalidRegulation if it is unreadable or invalid."""
    text = _read_json_text(path)
    try:
        json.loads(text, object_pairs_hook=partial(_require_unique_keys, path, text))
        return model.model_validate_json(text)
    except ValidationError as error:
        faults = [
            RegulationFileFault(
                path,
                _find_line_of_json_key(text, e["loc"]),
                ".".join(map(str, e["loc"])),
                _describe_validation_error(e),
            )
            for e in error.errors()
        ]
    except (ValueError, RecursionError) as error:
        message = (
            f"this isn't JSON ({getattr(error, 'msg', error)}): write a JSON object, and check its commas and quotes"
        )
        faults = [RegulationFileFault(path, getattr(error, "lineno", None), "", message)]
    raise InvalidRegulation(faults)


def _read_json_text(path: Path) -> str:
    """Return the text of a JSON file in UTF-8, or in UTF-16 as PowerShell writes it. Raises InvalidRegulation."""
    try:
        content = path.read_bytes()
        return content.decode(json.detect_encoding(content))
    except OSError as error:
        message = f"{error.strerror}: give the path of a file"
    except UnicodeDecodeError:
        message = "the text isn't in UTF-8; save it again as UTF-8"
    raise InvalidRegulation([RegulationFileFault(path, None, "", message)])


def _require_unique_keys(path: Path, text: str, pairs: list[tuple[str, object]]) -> None:
    """Raise InvalidRegulation if an object repeats a key. A JSON parser would silently keep the last value."""
    if len(dict(pairs)) < len(pairs):
        line, key = None, Counter(key for key, _ in pairs).most_common(1)[0][0]
        with suppress(yaml.YAMLError, StopIteration):
            line, key = next(strict_yaml.find_duplicate_keys(text))
        raise InvalidRegulation([RegulationFileFault(path, line, key, "this key appears twice; keep one")])


def _find_line_of_json_key(text: str, loc: strict_yaml.YamlKeyPath) -> int | None:
    """Return the line number of a key in a JSON file, or None if the file is long. The YAML parser finds the line."""
    with suppress(yaml.YAMLError):
        return (
            strict_yaml.find_line_of_key_path(text, loc)
            if loc and len(text) <= MAX_JSON_LENGTH_FOR_LINE_NUMBERS
            else None
        )
    return None


def raise_on_validation_errors(path: Path, found_faults: Iterable[RegulationFault]) -> None:
    """Raise InvalidRegulation if `found_faults` is not empty.

    These are errors found in a file's content after its format was validated.
    """
    faults = [RegulationFileFault(path, None, ".".join(map(str, fault.loc)), fault.message) for fault in found_faults]
    if faults:
        raise InvalidRegulation(faults)


def _describe_validation_error(error: ErrorDetails) -> str:
    cause = error.get("ctx", {}).get("error")
    if isinstance(cause, Refused):
        text = render_problem_text(cause.code(), "en", cause.params)
        return f"{text.title}. {text.fix}"
    return error["msg"].removeprefix("Value error, ") + HINT_BY_ERROR_TYPE.get(error["type"], "")
