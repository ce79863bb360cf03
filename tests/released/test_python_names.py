"""Programs that import `reglament.client` or `shared.contracts` keep working.

A release's `python.json` lists its public names by module. It gives each parameter as [name, kind, is required].
d7efafa had no `reglament.client` yet.
"""

import json
from importlib import import_module
from inspect import iscoroutinefunction, signature
from types import SimpleNamespace

import pytest

from tests.released.releases import RELEASES


def accepts_released_calls(function, released):
    if not released:
        return True
    current = signature(function).parameters
    order, kinds = list(current), {parameter.kind.name for parameter in current.values()}
    for position, (name, kind, _) in enumerate(released):
        if kind.startswith("VAR"):
            is_kept = kind in kinds
        else:
            is_kept = name in current and current[name].kind.name in (kind, "POSITIONAL_OR_KEYWORD")
            is_kept = is_kept and (kind == "KEYWORD_ONLY" or order.index(name) == position)
        if not is_kept:
            return False
    return True


def list_required_parameters(function):
    try:
        parameters = signature(function).parameters.values()
    except ValueError:  # an exception without its own constructor
        return set()
    return {one.name for one in parameters if one.default is one.empty and not one.kind.name.startswith("VAR")}


def find_breaks(owner, released):
    fields = {*getattr(owner, "model_fields", ()), *getattr(owner, "__dataclass_fields__", ())}
    for name in sorted(released.keys() - fields):
        if not hasattr(owner, name):
            yield f"{name} is gone"
            continue
        was, now = released[name], getattr(owner, name)
        if "takes" in was and not hasattr(now, "__members__"):
            required = {parameter for parameter, _, is_required in was["takes"] if is_required}
            if not accepts_released_calls(now, was["takes"]) or list_required_parameters(now) - required:
                yield f"{name} takes other arguments"
        if "awaited" in was and was["awaited"] != iscoroutinefunction(now):
            yield f"{name} changed between sync and async"
        if "value" in was and was["value"] != now.value:
            yield f"{name} has another value"
        if "members" in was:
            yield from (f"{name}.{found}" for found in find_breaks(now, was["members"]))


@pytest.mark.parametrize("release", RELEASES, ids=lambda release: release.name)
def test_released_names_keep_their_signatures(release):
    modules = json.loads((release / "python.json").read_text()).items()
    assert [
        f"{module}.{found}" for module, names in modules for found in find_breaks(import_module(module), names)
    ] == []


@pytest.mark.parametrize(
    ("names", "expected"),
    [
        ({"get": lambda url, timeout=1: None}, []),
        ({}, ["get is gone"]),
        ({"get": lambda address: None}, ["get takes other arguments"]),
        ({"get": lambda url, timeout: None}, ["get takes other arguments"]),
        ({"get": lambda timeout=1, url="": None}, ["get takes other arguments"]),
    ],
)
def test_function_may_only_gain_optional_parameters(names, expected):
    released = {"get": {"takes": [["url", "POSITIONAL_OR_KEYWORD", True]]}}
    assert list(find_breaks(SimpleNamespace(**names), released)) == expected
