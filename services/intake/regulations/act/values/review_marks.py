"""Find and remove review marks in an act's YAML files.

A review mark is a comment on a key that was copied from another act and not yet compared with the region's own text.
"""

from collections.abc import Callable
from pathlib import Path

from services.intake.regulations.act.values.commands import ProcedureValues
from services.intake.regulations.act.values.current import Values
from services.intake.regulations.lint.notes import COPIED_LINE_YAML_COMMENT, COPIED_YAML_LINE_PATTERN

ACTION_YAML_PATH_PREFIX = "actions/"


def list_yaml_keys_with_review_comment(path: Path) -> list[str]:
    """Return the top-level keys of a YAML file that have a comment saying that they were copied and still need review.

    An action with such a comment is returned as `actions/CODE`.
    """
    return [
        part for line in path.read_text("utf-8-sig").splitlines() if (part := _find_yaml_key_with_review_comment(line))
    ]


def remove_confirmed_review_comments(path: Path, is_confirmed: Callable[[str], bool]) -> None:
    lines = (
        line.rpartition(COPIED_LINE_YAML_COMMENT)[0].rstrip()
        if (part := _find_yaml_key_with_review_comment(line)) and is_confirmed(part)
        else line
        for line in path.read_text("utf-8-sig").split("\n")
    )
    path.write_text("\n".join(lines), encoding="utf-8")


def list_yaml_keys_confirmed_by_operator(current: Values, values: ProcedureValues) -> set[str]:
    """Return the copied YAML keys that need no more review, because the operator has submitted values for them.

    A list, such as the benefits, counts only if values were submitted for all of its entries.
    """
    lists = {
        "gives": set(values.gives),
        "rules": set(values.rules),
        "expertise": set(values.expertise),
        "documents": set(values.documents),
        "refusal_grounds": set(values.refusal_grounds),
    }
    unnamed_actions = {key.partition(":")[0] for key in current["terms"].keys() - values.terms.keys()}
    return {
        *(part for part, given in lists.items() if given and given >= set(current.get(part, ()))),
        *(values.model_fields_set & {"title", "asks", "means", "total", "channels"}),
        *(ACTION_YAML_PATH_PREFIX + key for key in values.terms.keys() - unnamed_actions),
    }


def _find_yaml_key_with_review_comment(line: str) -> str | None:
    if match := COPIED_YAML_LINE_PATTERN.fullmatch(line):
        return ACTION_YAML_PATH_PREFIX + match["what"] if line.startswith((" ", "-")) else match["what"]
    return None
