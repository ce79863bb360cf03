"""The tests of the event store and of Kafka pass with their servers from testcontainers."""

import os
import subprocess
import sys

import pytest

from tests.architecture.sources import ROOT

pytestmark = [pytest.mark.exhaustive, pytest.mark.server]

TESTS = ("tests/kernel/test_append.py", "tests/kernel/test_subscription.py", "tests/kafka/test_two_stores.py")


def test_store_and_kafka_work_in_containers():
    environment = os.environ | {"TESTCONTAINERS": "1", "TESTCONTAINERS_CONNECTION_MODE": "docker_host"}
    environment.pop("KAFKA_BOOTSTRAP", None)
    subprocess.run([sys.executable, "-m", "pytest", "-q", *TESTS], cwd=ROOT, env=environment, check=True)
