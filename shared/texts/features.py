"""Merge the features' text files, such as `disputes/hearing.yaml`. A file may have these sections:

- `commands`: each command's button, description and confirmation.
- `fields`: labels of input fields, shared by all commands.
- `values`: labels of options, such as "In favour" for the vote `for`.
- `problems`: the texts of each error code.
"""

from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

from shared.texts.bundled_yaml import load_bundled_yaml

SECTIONS = ("commands", "fields", "values", "problems")
FEATURE_TEXT_FILES = sorted(file for file in Path(__file__).parent.glob("*/*.yaml") if file.parent.name != "names")


@cache
def load_feature_texts() -> dict[str, dict[str, Any]]:
    return merge_text_files(FEATURE_TEXT_FILES)


def merge_text_files(files: Iterable[Path]) -> dict[str, dict[str, Any]]:
    """Return the entries of each section. Raise ValueError for an unknown section, or a key that two files define."""
    merged: dict[str, dict[str, Any]] = {section: {} for section in SECTIONS}
    for file in files:
        for section, entries in load_bundled_yaml(file).items():
            if section not in merged:
                raise ValueError(f"{file} has the unknown section `{section}`")
            if duplicates := merged[section].keys() & entries.keys():
                raise ValueError(f"{file} defines these {section} again: {', '.join(sorted(duplicates))}")
            merged[section] |= entries
    return merged
