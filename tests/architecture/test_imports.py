"""Tests of the import rules between packages."""

import re
import sys

import pytest

from tests.architecture.sources import (
    FRONTENDS,
    PRODUCT_FOLDERS,
    Source,
    is_within_packages,
    list_services,
    list_sources,
)

IO_MODULES = ("asyncpg", "asyncio", "httpx", "fastapi", "starlette", "aiokafka", "faststream", "os", "pathlib", "time")
"""Modules that do I/O or read the clock."""
PURE_SHARED_MODULES = (
    "kernel.commands.aggregate",
    "contracts",
    "calendar",
    "procedure",
    "rules",
    "case",
    "identity",
    "refusal",
    "texts.languages",
)
"""The shared modules that a domain module may import."""


def forbidden_imports(source: Source, *forbidden: str, allowed: tuple[str, ...] = ()) -> set[str]:
    return {
        name
        for name in source.imports()
        if is_within_packages(name, *forbidden) and not is_within_packages(name, *allowed)
    }


def domain_modules() -> list[Source]:
    return [s for s in list_sources("services") if s.path.name == "domain.py" or s.path.parent.name == "model"]


@pytest.mark.parametrize("service", list_services())
def test_service_imports_no_other_service(service: str) -> None:
    violations = {
        str(s): forbidden_imports(s, "services", allowed=(f"services.{service}",))
        for s in list_sources(f"services/{service}")
    }
    assert {path: names for path, names in violations.items() if names} == {}


def test_shared_code_imports_no_service_cli_or_test() -> None:
    violations = {str(s): forbidden_imports(s, "services", "reglament", "tests") for s in list_sources("shared")}
    assert {path: names for path, names in violations.items() if names} == {}


def test_services_import_nothing_of_the_command_line_or_the_deployment() -> None:
    violations = {str(s): forbidden_imports(s, "reglament", "deploy", "tests") for s in list_sources("services")}
    assert {path: names for path, names in violations.items() if names} == {}


def test_deployment_imports_only_shared_code() -> None:
    forbidden = ("reglament", "services", "docs", "tests")
    violations = {str(s): forbidden_imports(s, *forbidden) for s in list_sources("deploy")}
    assert {path: names for path, names in violations.items() if names} == {}


@pytest.mark.parametrize("frontend", FRONTENDS)
def test_frontend_imports_only_text_date_digest_and_drawing_helpers_from_shared(frontend: str) -> None:
    """Everything else that a frontend shows must come from the public API."""
    forbidden = ("shared", "services", "asyncpg", "aiokafka", "faststream", "eventsourcing")
    allowed = (
        f"services.{frontend}",
        "shared.texts",
        "shared.calendar.reason",
        *(f"shared.diagrams.{name}" for name in ("model", "marks", "svg", "legend", "outline")),  # They only draw.
        "shared.documents.packets",  # It only joins the PDFs that the API has served.
        "shared.identity.digests",
        "shared.identity.server_token",
        "shared.identity.source_address",
        "shared.upload_memory",
        "shared.telemetry.http_client",
        "shared.http_pool",
        "shared.socket_client",
    )
    violations = {
        str(s): forbidden_imports(s, *forbidden, allowed=allowed) for s in list_sources(f"services/{frontend}")
    }
    assert {path: names for path, names in violations.items() if names} == {}


def test_contracts_import_only_pydantic_and_the_standard_library() -> None:
    allowed_packages = {"pydantic", "pydantic_core", *sys.stdlib_module_names}
    violations = {
        str(s): {
            n
            for n in s.imports()
            if n.split(".")[0] not in allowed_packages and not is_within_packages(n, "shared.contracts")
        }
        for s in list_sources("shared/contracts")
    }
    assert {path: names for path, names in violations.items() if names} == {}


@pytest.mark.parametrize("domain", domain_modules(), ids=str)
class TestDomainModule:
    def test_domain_imports_no_io_module(self, domain: Source) -> None:
        assert forbidden_imports(domain, *IO_MODULES) == set()

    def test_domain_imports_only_pure_shared_modules(self, domain: Source) -> None:
        assert (
            forbidden_imports(domain, "shared", allowed=tuple(f"shared.{name}" for name in PURE_SHARED_MODULES))
            == set()
        )

    def test_domain_uses_no_random_ids_and_no_clock(self, domain: Source) -> None:
        assert [call for call in ("uuid4(", "datetime.now(", "utcnow(", "random.") if call in domain.text] == []


def test_only_one_module_uses_the_internals_of_fastapi() -> None:
    internals = re.compile(
        r"fastapi\.(_compat|dependencies|middleware\.asyncexitstack)"
        r"|\b(dependant|body_field|response_field|middleware_stack|DefaultPlaceholder)\b"
    )
    users = [str(source) for source in list_sources(*PRODUCT_FOLDERS) if internals.search(source.text)]
    assert users == ["shared/web/fastapi_internals.py"]
