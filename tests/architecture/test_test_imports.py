"""Tests share code through helper modules, so that a test file can be moved or deleted alone."""

import re

from tests.architecture.sources import list_sources

TEST_MODULE_IMPORT_PATTERN = re.compile(r"^ *(?:from|import) tests\b.*[. ](?:test_\w+|conftest)\b", re.MULTILINE)


def test_nothing_imports_a_test_module_or_a_conftest():
    assert [str(source) for source in list_sources("tests") if TEST_MODULE_IMPORT_PATTERN.search(source.text)] == []
