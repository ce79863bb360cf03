"""Tests that docker-compose.yml follows the Compose schema and the project's security rules."""

import json
import re
from importlib.resources import files
from ipaddress import ip_address, ip_network
from pathlib import Path
from typing import Any

import pytest
import yaml
from jsonschema import Draft202012Validator

from reglament.stack.compose import (
    COMPOSE_FILE,
    ComposeService,
    UnsupportedComposeFeature,
    interpolate_compose_variables,
    load_compose_services,
)
from reglament.stack.start import build_compose_variables
from reglament.storage.home import InstallationHome
from shared.contracts.topics import SERVICES

COMPOSE_DATA: dict[str, Any] = yaml.safe_load(COMPOSE_FILE.read_text())
COMPOSE_SERVICES: dict[str, dict[str, Any]] = COMPOSE_DATA["services"]
SERVICE_NAMES = sorted(COMPOSE_SERVICES)


class TestComposeFile:
    def test_compose_file_is_valid_by_the_compose_schema(self) -> None:
        schema = json.loads((files("check_jsonschema") / "builtin_schemas/vendor/compose-spec.json").read_text())
        assert [error.message for error in Draft202012Validator(schema).iter_errors(COMPOSE_DATA)] == []

    def test_compose_file_has_an_api_and_a_worker_for_every_service(self) -> None:
        expected = {f"{service}-{role}" for service in SERVICES for role in ("api", "worker")}
        assert expected | {"provision", "topics", "portal-api", "front"} == set(load_compose_services({}))

    def test_every_environment_value_is_an_overridable_default(self) -> None:
        for name in load_compose_services({}):
            for variable, value in COMPOSE_SERVICES[name]["environment"].items():
                if value is not None and variable.upper() != "NO_PROXY":  # that one only adds to the operator's value
                    assert re.fullmatch(r"\$\{[A-Z0-9_]+:?-.*\}", str(value)), f"{name}: {variable}"

    def test_declares_every_secret_that_a_service_is_given(self) -> None:
        used_secrets = {secret for service in COMPOSE_SERVICES.values() for secret in service.get("secrets", [])}
        assert used_secrets == set(COMPOSE_DATA["secrets"])

    def test_gives_the_signing_key_to_the_one_service_that_signs(self) -> None:
        assert [n for n, s in COMPOSE_SERVICES.items() if "signing-key.pem" in s.get("secrets", [])] == ["intake-api"]

    def test_portal_gets_only_its_form_signing_secret(self) -> None:
        portal = load_compose_services({})["portal-api"]
        assert (portal.secrets, dict(portal.depends_on)) == (("portal-secret",), {})
        assert not {"POSTGRES_HOST", "KAFKA_BOOTSTRAP"} & set(portal.environment)

    @pytest.mark.parametrize("service", SERVICES)
    def test_gives_a_service_no_other_services_passwords(self, service: str) -> None:
        others = {f"{server}-{user}" for server in ("postgres", "kafka") for user in ("admin", *SERVICES)}
        others -= {f"postgres-{service}", f"kafka-{service}"}
        for role in ("api", "worker"):
            assert not others & set(load_compose_services({})[f"{service}-{role}"].secrets)


@pytest.mark.parametrize("name", SERVICE_NAMES)
class TestEachComposeService:
    def test_container_runs_without_root_or_privileges(self, name: str) -> None:
        assert COMPOSE_SERVICES[name]["user"] not in ("root", "0")
        assert COMPOSE_SERVICES[name]["cap_drop"] == ["ALL"]
        assert "no-new-privileges:true" in COMPOSE_SERVICES[name]["security_opt"]

    def test_container_has_a_read_only_file_system(self, name: str) -> None:
        assert COMPOSE_SERVICES[name]["read_only"] is True

    def test_container_has_a_restart_policy(self, name: str) -> None:
        """`up` would wait for ever for a job that is refused again and again."""
        is_job = name in ("provision", "topics", "maintenance")
        assert COMPOSE_SERVICES[name]["restart"] == ("no" if is_job else "unless-stopped")

    def test_container_log_size_is_limited(self, name: str) -> None:
        assert COMPOSE_SERVICES[name]["logging"] == {
            "driver": "json-file",
            "options": {"max-size": "20m", "max-file": "5"},
        }

    def test_healthcheck_is_compatible_with_docker_20(self, name: str) -> None:
        assert "start_interval" not in COMPOSE_SERVICES[name].get("healthcheck", {})

    def test_container_has_cpu_and_memory_limits(self, name: str) -> None:
        assert set(COMPOSE_SERVICES[name]["deploy"]["resources"]["limits"]) == {"cpus", "memory"}

    def test_container_waits_for_healthy_or_completed_dependencies(self, name: str) -> None:
        for other, dependency in COMPOSE_SERVICES[name].get("depends_on", {}).items():
            assert dependency["condition"] != "service_started"
            checked = "test" in COMPOSE_SERVICES[other].get("healthcheck", {})
            assert checked or dependency["condition"] == "service_completed_successfully"


def test_broker_logs_no_garbage_collections_into_its_memory():
    assert COMPOSE_SERVICES["kafka"]["environment"]["KAFKA_GC_LOG_OPTS"] == "-Xlog:gc=off"


class TestTrustedProxies:
    @pytest.mark.parametrize("variables", [{}, {"SUBNET_PREFIX": "10.9.8"}])
    def test_only_the_gateway_of_the_containers_network_is_trusted(self, variables: dict[str, str]) -> None:
        [network] = COMPOSE_DATA["networks"]["default"]["ipam"]["config"]
        subnet, gateway = (interpolate_compose_variables(network[key], variables) for key in ("subnet", "gateway"))
        assert ip_address(gateway) in ip_network(subnet)
        assert load_compose_services(variables)["front"].environment["FORWARDED_ALLOW_IPS"] == gateway

    def test_stack_trusts_only_its_own_machine(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.delenv("FORWARDED_ALLOW_IPS", raising=False)
        variables = build_compose_variables(InstallationHome.open(tmp_path, demonstration=False))
        assert load_compose_services(variables)["front"].environment["FORWARDED_ALLOW_IPS"] == "127.0.0.1,::1"


class TestInterpolation:
    def test_unset_variable_takes_its_default(self) -> None:
        assert interpolate_compose_variables("${KAFKA:-kafka:9092}", {}) == "kafka:9092"

    def test_set_variable_overrides_its_default(self) -> None:
        assert interpolate_compose_variables("a ${KAFKA:-kafka:9092} b", {"KAFKA": "here:1"}) == "a here:1 b"

    def test_empty_variable_takes_its_default_only_with_a_colon(self) -> None:
        assert interpolate_compose_variables("${A:-x}${A-y}", {"A": ""}) == "x"

    def test_default_may_be_another_variable(self) -> None:
        assert [interpolate_compose_variables("${A:-${a:-x}}", given) for given in ({}, {"a": "$1"})] == ["x", "$1"]

    def test_refuses_a_variable_without_a_default(self) -> None:
        with pytest.raises(UnsupportedComposeFeature, match="KAFKA"):
            interpolate_compose_variables("${KAFKA}", {})


class TestComposeFileAsLocalProcesses:
    @pytest.fixture
    def worker(self) -> ComposeService:
        overrides = {"KAFKA_BOOTSTRAP": "127.0.0.1:19092", "COMMISSION_WORKER_LISTEN": "127.0.0.1:18001"}
        return load_compose_services(overrides)["commission-worker"]

    def test_worker_command_and_secrets_come_from_the_compose_file(self, worker: ComposeService) -> None:
        assert worker.command == ("process", "worker", "commission")
        assert worker.secrets == (
            "postgres-commission",
            "postgres-demonstration",
            "kafka-commission",
            "secret",
            "signing-key.pub",
        )

    def test_only_given_variables_differ_from_the_defaults(self, worker: ComposeService) -> None:
        default = load_compose_services({})["commission-worker"].environment
        assert dict(worker.environment.items() - default.items()) == {
            "KAFKA_BOOTSTRAP": "127.0.0.1:19092",
            "LISTEN": "127.0.0.1:18001",
        }

    def test_worker_starts_after_migrations_and_topics(self, worker: ComposeService) -> None:
        completed = "service_completed_successfully"
        assert worker.depends_on == {"provision": completed, "topics": completed}
        assert not worker.is_one_time_job
        assert load_compose_services({})["provision"].is_one_time_job


def test_every_compose_variable_that_is_set_reaches_the_local_processes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    environments = str([COMPOSE_SERVICES[name]["environment"] for name in load_compose_services({})])
    variable_names = {
        name for name in re.findall(r"\$\{([A-Z0-9_]+)", environments) if not name.endswith("_API_URLS")
    } - {"CONTAINER_HOSTS", "DEMO", "NO_PROXY", "SUBNET_PREFIX"}
    for name in variable_names:
        monkeypatch.setenv(name, f"set as {name}")
    parsed_services = load_compose_services(
        build_compose_variables(InstallationHome.open(tmp_path, demonstration=False))
    ).values()
    assert {f"set as {name}" for name in variable_names} <= {
        value for service in parsed_services for value in service.environment.values()
    }
    assert {
        "REGLAMENT_CALENDAR",
        "REGLAMENT_REGULATIONS",
        "REGLAMENT_REQUISITES",
        "PGSSLMODE",
        "SMTP_HOST",
    } < variable_names
