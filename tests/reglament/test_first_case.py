"""Tests for the sample case that a new demo plays on its first start."""

import asyncio
from io import StringIO
from pathlib import Path

import httpx
import pytest
from rich.console import Console

from reglament.client.client import Answered
from reglament.embedded import demo_commands
from reglament.storage.home import InstallationHome


async def test_interrupted_sample_case_is_reported_and_not_played_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def raise_refusal(*_: object) -> None:
        raise Answered(httpx.Response(422, json={"code": "before-its-ground", "title": "The time given is too early"}))

    monkeypatch.setattr(demo_commands, "_run_and_print_example_case", raise_refusal)
    home, output = InstallationHome.open(tmp_path / "home", demonstration=True), StringIO()
    await demo_commands._play_initial_example_case("http://here", home, Console(file=output))
    assert home.has_played_sample_case
    assert "This case was interrupted" in output.getvalue()


def test_demo_command_marks_the_sample_case_as_played(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async def show(*_: object) -> dict[str, object]:
        return {"outcome": "granted"}

    monkeypatch.setenv("REGLAMENT_HOME", str(tmp_path / "home"))
    monkeypatch.setattr(
        demo_commands, "serve_installation", lambda _home, _mode, _port, work, **_: asyncio.run(work("http://here"))
    )
    demo_commands._run_demo_in_separate_data_folder("embedded", show)
    assert InstallationHome.open(tmp_path / "home", demonstration=True).has_played_sample_case
