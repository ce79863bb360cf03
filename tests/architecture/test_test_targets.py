"""The targets of the Makefile leave no test out, and `make test` needs only Python."""

import re

import pytest

from tests.architecture.sources import ROOT
from tests.markers import fail_on_forbidden_start
from tests.suites import OPERATIONS_PATHS, SYSTEM_PATHS, WHOLE_CASES_PATH, find_suite, may_have_tests


def test_make_names_every_folder_with_tests_that_run_alone():
    """The Makefile names these folders, because collecting all tests a second time is slow."""
    [named] = re.findall(r"-m alone (.+)", (ROOT / "Makefile").read_text())
    marked = [file for file in (ROOT / "tests").rglob("test_*.py") if re.search(r"mark\.alone", file.read_text())]
    assert {str(file.parent.relative_to(ROOT)) for file in marked} == set(named.split())


def test_ci_runs_both_suites():
    assert {"make test", "make test-system"} <= set((ROOT / ".ci/run").read_text().splitlines())


def test_suites_name_only_existing_paths():
    assert [path for path in (*SYSTEM_PATHS, *OPERATIONS_PATHS, WHOLE_CASES_PATH) if not (ROOT / path).exists()] == []


@pytest.mark.parametrize(
    ("path", "without_server", "with_server"),
    [
        ("tests/commission/test_documents.py", "packages", "packages"),
        ("tests/journeys/regulations/test_example_cases.py", "packages", "packages"),
        ("tests/journeys/cases/test_overdue.py", "system", "system"),
        ("tests/reglament/test_home.py", "packages", "system"),
    ],
)
def test_file_is_collected_only_by_the_suites_of_its_tests(path, without_server, with_server):
    assert [find_suite(path, needs_server=needs) for needs in (False, True)] == [without_server, with_server]
    assert {suite for suite in ("packages", "system") if may_have_tests(path, suite)} == {without_server, with_server}


def test_make_test_starts_no_program_of_the_system():
    with pytest.raises(pytest.fail.Exception, match="needs `git`"):
        fail_on_forbidden_start(["/usr/bin/git", "status"])
