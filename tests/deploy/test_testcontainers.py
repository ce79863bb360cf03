"""What the tests ask of Docker with TESTCONTAINERS=1. A stand-in replaces the Docker client."""

from typing import Any
from unittest.mock import MagicMock

import pytest

from tests.support.containers import (
    are_containers_requested,
    kafka_container,
    postgres_container,
    read_compose_service,
)


@pytest.fixture
def docker(monkeypatch: pytest.MonkeyPatch) -> MagicMock:
    client = MagicMock()
    client.create.return_value.status = "running"
    client.create.return_value.logs.return_value = b"Kafka Server started"
    monkeypatch.setattr("testcontainers.core.container.DockerClient", lambda **_: client)
    monkeypatch.setattr("testcontainers.community.postgres.PostgresContainer._connect", lambda _: None)
    return client


@pytest.mark.parametrize(("value", "is_requested"), [("", False), ("0", False), ("1", True)])
def test_only_the_switch_chooses_containers(value: str, is_requested: bool, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("TESTCONTAINERS", value)
    assert are_containers_requested() is is_requested


@pytest.mark.parametrize(("name", "run_container"), [("postgres", postgres_container), ("kafka", kafka_container)])
def test_only_composes_image_runs_and_only_on_loopback(docker: MagicMock, name: str, run_container: Any) -> None:
    with run_container():
        [call] = docker.create.call_args_list
    assert call.args == (read_compose_service(name)["image"],)
    assert [host for host, _ in call.kwargs["ports"].values()] == ["127.0.0.1"]


def test_broker_advertises_its_published_port(docker: MagicMock) -> None:
    with kafka_container() as address:
        options = docker.create.call_args.kwargs
    [(inside, (host, outside))] = options["ports"].items()
    assert address == f"{host}:{outside}"
    assert options["environment"]["KAFKA_ADVERTISED_LISTENERS"].startswith(f"CLIENTS://{address},")
    assert options["environment"]["KAFKA_LISTENERS"].startswith(f"CLIENTS://:{inside},")
