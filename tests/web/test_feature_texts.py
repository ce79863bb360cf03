"""No text silently replaces another."""

import pytest

from shared.texts.features import FEATURE_TEXT_FILES, merge_text_files
from shared.texts.strict_yaml import find_duplicate_keys


def merge(folder, *contents):
    for number, content in enumerate(contents):
        (folder / f"{number}.yaml").write_text(content)
    return merge_text_files(sorted(folder.iterdir()))


def test_key_in_two_files_is_refused(tmp_path):
    with pytest.raises(ValueError, match=r"1\.yaml defines these commands again: vote"):
        merge(tmp_path, "commands: {vote: 1}", "commands: {sign: 2, vote: 3}")


def test_misspelt_section_is_refused(tmp_path):
    with pytest.raises(ValueError, match="unknown section `problem`"):
        merge(tmp_path, "problem: {late: 1}")


def test_no_bundled_file_repeats_a_key():
    assert FEATURE_TEXT_FILES
    assert [(file, key) for file in FEATURE_TEXT_FILES for key in find_duplicate_keys(file.read_text("utf-8"))] == []
