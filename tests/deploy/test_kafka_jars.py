"""Choosing the folder for the Kafka broker's jars."""

from hashlib import sha256
from pathlib import Path

import pytest

from deploy.kafka import jars


@pytest.fixture(autouse=True)
def local_jars_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a `libs` folder next to the code that holds the only expected jar."""
    (tmp_path / "libs").mkdir()
    (tmp_path / "libs" / "kafka.jar").write_bytes(b"a jar")
    monkeypatch.setattr(jars, "KAFKA_DEPLOY_DIR", tmp_path)
    monkeypatch.setattr(jars, "_SHA256_BY_JAR", {"kafka.jar": sha256(b"a jar").hexdigest()})
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    return tmp_path / "libs"


def test_jars_left_next_to_the_code_by_earlier_release_are_reused(local_jars_dir: Path) -> None:
    assert jars.get_jars_dir.__wrapped__() == local_jars_dir


def test_jars_go_to_user_cache_if_local_ones_do_not_match(local_jars_dir: Path, tmp_path: Path) -> None:
    (local_jars_dir / "kafka.jar").write_bytes(b"another jar")
    assert jars.get_jars_dir.__wrapped__().parent == tmp_path / "cache" / "reglament"
