"""Reads the YAML files that an operator writes, and reports each mistake with its file, line and remedy."""

import os
import re
from functools import partial
from pathlib import Path
from typing import NamedTuple

import yaml
from pydantic import TypeAdapter, ValidationError

from shared.paths import is_present
from shared.texts import strict_yaml
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import YamlKeyPath
from shared.validation_messages import ErrorDescriber, describe_validation_errors

_UNUSUAL_SPACE_IN_YAML_PATTERN = re.compile(r"^ *(-|(- )?[\w-]+:)?[\u00a0\u2000-\u200b\u202f]", re.MULTILINE)
"""Matches a no-break or other unusual space in an indent or after a key, which YAML would read as text."""


class RegulationFileFault(NamedTuple):
    """An error in a regulation file: the line (None for the whole file), the key path, and how to fix it."""

    path: Path
    line: int | None
    key_path: str
    message: str

    def __str__(self) -> str:
        parts = (f"{self.path}{f':{self.line}' if self.line else ''}", self.key_path, self.message)
        return ": ".join(filter(None, parts)).replace("\n", " ")


class InvalidRegulation(Exception):
    """An operator's files cannot be loaded. `errors` lists every problem once, with its file and line."""

    def __init__(self, errors: list[RegulationFileFault]) -> None:
        self.errors = list(dict.fromkeys(errors))
        super().__init__("; ".join(map(str, self.errors)))


def load_operator_yaml_file[ContentT](
    path: Path, content_type: type[ContentT], describe: ErrorDescriber | None = None
) -> ContentT:
    """Read a YAML file and validate it as `content_type`. Raise InvalidRegulation."""
    return parse_operator_yaml(path, read_operator_file_as_text(path), content_type, describe)


def read_operator_file_as_text(path: Path) -> str:
    """Return the text of a file. Raise InvalidRegulation if it cannot be read or is not in UTF-8."""
    not_utf8 = translate_message("the text isn't in UTF-8; save it again as UTF-8")
    try:
        text = path.read_text(encoding="utf-8-sig")  # Notepad writes a byte order mark.
    except UnicodeDecodeError:
        raise InvalidRegulation([RegulationFileFault(path, None, "", not_utf8)]) from None
    except OSError as error:
        message = translate_message(
            "this file can't be read ({problem}); check its path and its permissions", problem=error.strerror
        )
        raise InvalidRegulation(
            [RegulationFileFault(path, None, _find_environment_variable_with_path(path), message)]
        ) from None
    if "\0" in text[:2]:  # UTF-16 without a byte order mark
        raise InvalidRegulation([RegulationFileFault(path, None, "", not_utf8)])
    return text


def require_readable_folder(folder: Path) -> None:
    """Raise InvalidRegulation if the folder exists, but it or a folder below it cannot be listed or entered.

    `Path.glob` and `Path.is_file` would silently treat its files as missing.
    """
    try:
        children = folder.iterdir() if is_present(folder) else ()
        visible = (path for path in children if not path.name.startswith("."))
        subfolders = [path for path in visible if is_present(path) and path.is_dir()]
    except NotADirectoryError:
        return
    except OSError as error:
        message = translate_message(
            "this folder can't be read ({problem}); check its permissions", problem=error.strerror
        )
        raise InvalidRegulation([RegulationFileFault(folder, None, "", message)]) from None
    for subfolder in subfolders:
        require_readable_folder(subfolder)


def _find_environment_variable_with_path(path: Path) -> str:
    """Return the name of the `REGLAMENT_` environment variable that holds this path, or "" if there is none.

    An error message uses the name to say where to correct the path.
    """
    settings = (name for name, value in os.environ.items() if name.startswith("REGLAMENT_") and Path(value) == path)
    return next(settings, "")


def parse_operator_yaml[ContentT](
    path: Path, text: str, content_type: type[ContentT], describe: ErrorDescriber | None
) -> ContentT:
    """Parse the text of a YAML file and validate it as `content_type`. Raise InvalidRegulation."""
    try:
        faults = [
            RegulationFileFault(path, line, key, translate_message("this key appears twice; keep one"))
            for line, key in strict_yaml.find_duplicate_keys(text)
        ]
        if not faults:
            if (content := strict_yaml.load_yaml(text)) is None:  # An emptied file must not pass as having no entries.
                message = "the file is empty; restore its content, or write [] for an empty list"
                raise InvalidRegulation([RegulationFileFault(path, None, "", translate_message(message))])
            return TypeAdapter(content_type).validate_python(
                content, context=strict_yaml.HANDWRITTEN_FILE_VALIDATION_CONTEXT
            )
    except ValidationError as error:
        locate = partial(build_regulation_file_fault, path, text)
        faults = [locate(loc, message) for loc, message in describe_validation_errors(error, describe)]
    except yaml.MarkedYAMLError as error:
        faults = [_describe_syntax_error(path, text, error)]
    except yaml.reader.ReaderError as error:
        line = text.partition(chr(error.character))[0].count("\n") + 1
        message = translate_message("this line contains a control character; type the line again")
        faults = [RegulationFileFault(path, line, "", message)]
    raise InvalidRegulation(_find_no_break_space(path, text) or faults)


def _find_no_break_space(path: Path, text: str) -> list[RegulationFileFault]:
    """Return an error for the first YAML line that has a no-break space in its indent or after a key.

    Such a space usually causes the file's other errors, so it is reported instead of them.
    """
    if not (match := _UNUSUAL_SPACE_IN_YAML_PATTERN.search(text)):
        return []
    message = translate_message("this line has a no-break space; type ordinary spaces instead")
    return [RegulationFileFault(path, text.count("\n", 0, match.end()) + 1, "", message)]


def _describe_syntax_error(path: Path, text: str, error: yaml.MarkedYAMLError) -> RegulationFileFault:
    lines = text.splitlines() or [""]
    line = min(error.problem_mark.line + 1, len(lines)) if error.problem_mark else len(lines)
    if isinstance(error, strict_yaml.YamlNestedTooDeeply):
        message = "this is nested more than {levels} levels deep; remove the extra levels"
    elif re.match(r" *\t", lines[line - 1]):
        message = "this isn't YAML: the line is indented with a tab; use spaces instead"
    else:
        message = "this isn't YAML: {problem}; check the indentation, quotes and brackets here and just above"
    return RegulationFileFault(
        path, line, "", translate_message(message, problem=error.problem, levels=strict_yaml.MAX_NESTING_LEVELS)
    )


def build_regulation_file_fault(path: Path, text: str, loc: YamlKeyPath, message: str) -> RegulationFileFault:
    """Build the error record for the YAML key path `loc`, with the line number taken from the file's text."""
    return RegulationFileFault(path, strict_yaml.find_line_of_key_path(text, loc), ".".join(map(str, loc)), message)


def build_fault_with_line_from_file(path: Path, loc: YamlKeyPath, message: str) -> RegulationFileFault:
    """Build the error record for a mistake that was found after parsing. The file is read again to find its line."""
    return build_regulation_file_fault(path, read_operator_file_as_text(path), loc, message)
