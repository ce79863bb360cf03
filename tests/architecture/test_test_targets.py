"""`make test-all` leaves no test out."""

import re

from tests.architecture.sources import ROOT


def test_make_names_every_folder_with_tests_that_run_alone():
    """The Makefile names these folders, because collecting all tests a second time is slow."""
    [named] = re.findall(r"-m alone (.+)", (ROOT / "Makefile").read_text())
    marked = [file for file in (ROOT / "tests").rglob("test_*.py") if re.search(r"mark\.alone", file.read_text())]
    assert {str(file.parent.relative_to(ROOT)) for file in marked} == set(named.split())
