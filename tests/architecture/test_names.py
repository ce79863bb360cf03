"""Tests that all services use the same file names for the same kinds of code, and that there are no import cycles."""

import importlib
import inspect
import re
from collections.abc import Iterable, Mapping
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pathlib import Path
from typing import Any

import pytest
from fastapi import APIRouter
from fastapi.routing import iter_route_contexts

from shared.kernel.projections.projection import Projection
from shared.refusal import Refused
from shared.web.command_router import CommandRouter
from shared.web.commands import Command
from tests.architecture.sources import ROOT, Source, list_services, list_sources
from tests.support.service_apps import APPS

FILE_ROLES = {
    "access": "authorisation: roles, their dependencies, what a caller may read",
    "api": "queries, and routes that do more than run one handler",
    "commands": "request models of commands",
    "domain": "rules: aggregates and what they decide",
    "handlers": "commands with their routes: load, decide, save",
    "main": "assembly of the service",
    "wiring": "what an area adds to the service",
    "available_commands": "which commands are available to a caller",
    "publish": "mapping of domain events to integration events",
    "reactions": "reactions to other services' events",
    "refusals": "business errors",
    "schemas": "response schemas and the functions that build them",
    "projections": "a read model's table, projection and queries",
}
"""The standard file names in a service, and what each holds. Rules that need several files use domain names instead."""


@cache
def defined_in(source: Source) -> dict[str, Any]:
    """Return the classes and values that a module defines itself, by name."""
    module = importlib.import_module(source.module.removesuffix(".__init__"))
    assigned = {name for name in vars(module) if f"\n{name} = " in source.text or f"\n{name}: " in source.text}
    return {
        name: value
        for name, value in vars(module).items()
        if "[" not in name and ((inspect.isclass(value) and value.__module__ == module.__name__) or name in assigned)
    }


def find_misplaced(service: str, base_type: type, *file_roles: str) -> list[str]:
    """Return the subclasses and instances of `base_type` that are defined outside the files meant for them."""
    assert set(file_roles) <= set(FILE_ROLES)
    return [
        f"{source}: {name}"
        for source in list_sources(f"services/{service}")
        if source.path.stem.rpartition("_")[2] not in file_roles
        for name, value in defined_in(source).items()
        if isinstance(value, base_type) or (inspect.isclass(value) and issubclass(value, base_type))
    ]


@pytest.mark.parametrize("service", list_services())
class TestServiceFileNames:
    def test_only_command_routers_are_defined_outside_api_modules(self, service: str) -> None:
        assert find_misplaced(service, APIRouter, "api") == find_misplaced(service, CommandRouter, "api")

    def test_every_router_is_included_in_an_app(self, service: str) -> None:
        served = {id(route.original_route) for _, app in APPS for route in iter_route_contexts(app.routes)}
        forgotten = [
            f"{source}: {name}"
            for source in list_sources(f"services/{service}", containing="Router(")
            for name, value in defined_in(source).items()
            if isinstance(value, APIRouter) and not served.intersection(map(id, value.routes))
        ]
        assert forgotten == []

    def test_command_models_are_defined_in_commands_modules(self, service: str) -> None:
        assert find_misplaced(service, Command, "commands") == []

    def test_refusals_are_defined_in_refusals_modules(self, service: str) -> None:
        assert find_misplaced(service, Refused, "refusals") == []

    def test_read_models_are_defined_in_projections_modules(self, service: str) -> None:
        assert find_misplaced(service, Projection, "projections") == []

    def test_read_models_are_queried_only_in_projections_modules(self, service: str) -> None:
        others = [s for s in list_sources(f"services/{service}") if s.path.stem != "projections"]
        violations = [str(s) for s in others if re.search(r"(from|join|into|update) views\.", s.text)]
        assert violations == []

    def test_api_modules_define_no_classes(self, service: str) -> None:
        routes = [s for s in list_sources(f"services/{service}") if s.path.stem.rpartition("_")[2] == "api"]
        assert [f"{s}: {n}" for s in routes for n, value in defined_in(s).items() if inspect.isclass(value)] == []


PRODUCT_MODULES = {
    s.module.removesuffix(".__init__"): s for s in list_sources("services", "shared", "reglament", "deploy")
}


def imported_modules(source: Source) -> set[str]:
    """Return the product's modules that this module imports."""
    modules = set()
    for name in source.imports():
        while name and name not in PRODUCT_MODULES:
            name = name.rpartition(".")[0]
        modules.add(name)
    return modules - {"", source.module.removesuffix(".__init__")}


def find_cycle(imports: Mapping[str, Iterable[str]]) -> list[str]:
    try:
        TopologicalSorter(imports).prepare()
    except CycleError as error:
        return list(error.args[1])
    return []


def test_modules_have_no_import_cycle() -> None:
    assert find_cycle({name: imported_modules(source) for name, source in PRODUCT_MODULES.items()}) == []


def package_folders() -> list[Path]:
    """Return the folders that hold more than one module or subpackage."""
    tops = (ROOT / name for name in ("services", "shared", "reglament", "deploy"))
    all_folders = [folder for top in tops for folder in (top, *top.rglob("*")) if folder.is_dir()]
    return [f for f in all_folders if len({s.path.relative_to(f).parts[0] for s in list_sources(str(f))}) > 1]


@pytest.mark.parametrize("folder", package_folders(), ids=lambda f: str(f.relative_to(ROOT)))
def test_sibling_packages_have_no_import_cycle(folder: Path) -> None:
    prefix = ".".join(folder.relative_to(ROOT).parts) + "."
    folder_imports: dict[str, set[str]] = {p.name: set() for p in folder.iterdir() if p.is_dir()}
    for name, source in PRODUCT_MODULES.items():
        here, below, _ = name.removeprefix(prefix).partition(".")
        if name.startswith(prefix) and below and here in folder_imports:
            imported_folders = {
                other.removeprefix(prefix).partition(".")[0]
                for other in imported_modules(source)
                if other.startswith(prefix)
            }
            folder_imports[here] |= (imported_folders & set(folder_imports)) - {here}
    assert find_cycle(folder_imports) == []
