"""Extract an earlier release from git, to compare it with the current code."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.benchmarks.framework import Goal
from tests.benchmarks.postgres import temporary_folder

CHECKOUT = Path(__file__).parents[2]
PRODUCT_PACKAGES = ("reglament", "services", "shared", "deploy")
GOALS_RELEASE_COMMIT = "dd443b40"
"""The release against which the goals for protocols and lists were set."""
SPEED_GOALS_RELEASE_COMMIT = "6d8ba1e1"
"""The release against which the goals for pages were set."""
GROWTH_GOALS_RELEASE_COMMIT = "64a31c42"
"""The release against which the goals for years of data were set."""


def build_release_goal(beside: str, at_most: float, aim: float) -> Goal:
    """Return the goal for a cost's ratio to the release `beside`. It is empty for any other release than the goals' own."""
    return Goal(at_most, aim, lower_is_better=True) if beside == GOALS_RELEASE_COMMIT else Goal()


def build_speed_goal(beside: str, goal: Goal) -> Goal:
    """Return a page's goal, or an empty one if `beside` is not the release against which it was set."""
    return goal if beside == SPEED_GOALS_RELEASE_COMMIT else Goal()


def build_growth_goal(beside: str, at_most: float, aim: float) -> Goal:
    return Goal(at_most, aim, lower_is_better=True) if beside == GROWTH_GOALS_RELEASE_COMMIT else Goal()


@contextmanager
def extract_release(commit: str) -> Iterator[Path]:
    """Yield a temporary folder with the files of this commit."""
    packed = subprocess.run(["git", "archive", commit], cwd=CHECKOUT, check=True, capture_output=True).stdout
    with temporary_folder() as folder:
        subprocess.run(["tar", "x", "-C", folder], input=packed, check=True)
        for package in PRODUCT_PACKAGES:  # As namespace packages, they would be merged with those of the checkout.
            (folder / package / "__init__.py").touch()
        yield folder
