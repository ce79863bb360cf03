"""Splits the parameters of a test between CI and `make test-all`."""

from collections.abc import Collection, Iterable
from typing import Any

import pytest


def variations(cases: Iterable[Any], *, always: Collection[Any]) -> list[Any]:
    """Return `cases` for `pytest.mark.parametrize`, with all but those in `always` marked `exhaustive`.

    A tuple holds the values of several parameters.
    """
    cases = list(cases)
    unknown = [case for case in always if case not in cases]
    assert not unknown, f"not among the cases: {unknown}"
    return [case if case in always else exhaustive_case(*case if isinstance(case, tuple) else [case]) for case in cases]


def exhaustive_case(*values: Any) -> Any:
    """Return one set of parameters that only `make test-all` runs."""
    return pytest.param(*values, marks=pytest.mark.exhaustive)
