"""Tests of the repository's layout: READMEs, migration numbers, topics, and the length of modules and functions."""

import re
from pathlib import Path

import pytest
import yaml

from shared.contracts.topics import READERS, SERVICES, TOPICS
from tests.architecture.sources import ROOT, list_services, list_sources


@pytest.mark.parametrize("service", list_services())
def test_service_has_a_readme(service: str) -> None:
    assert (ROOT / "services" / service / "README.md").is_file()


def migration_folders() -> list[Path]:
    folders = [p for top in ("services", "shared") for p in (ROOT / top).rglob("migrations") if p.is_dir()]
    assert folders
    return folders


@pytest.mark.parametrize("folder", migration_folders(), ids=lambda p: str(p.parent.name))
def test_migrations_are_numbered_without_gaps(folder: Path) -> None:
    names = sorted(p.name for p in folder.iterdir())
    assert all(re.fullmatch(r"\d{4}_[a-z0-9_]+\.sql", name) for name in names), names
    assert [int(name[:4]) for name in names] == list(range(1, len(names) + 1))


class TestTopics:
    def test_topic_has_one_publisher_and_is_consumed_by_other_services(self) -> None:
        for topic in TOPICS:
            assert topic.owner in SERVICES
            assert READERS[topic.owner]
            assert topic.owner not in READERS[topic.owner]

    def test_topic_names_are_unique(self) -> None:
        assert len({topic.name for topic in TOPICS}) == len(TOPICS)

    def test_declared_services_match_the_service_folders(self) -> None:
        assert set(SERVICES) == set(list_services())


def regulation_codes() -> set[str]:
    """Return the codes and file names of the built-in acts and procedures."""
    names = set()
    for path in (ROOT / "shared" / "regulations").glob("*/*.yaml"):
        names |= {yaml.safe_load(path.read_text())["code"], path.stem} - {"act"}
    return names - {"grants"}  # "grants" also means an account's roles.


def test_no_code_branches_on_a_procedure_name() -> None:
    """Procedures are data, so the code that runs them must not know any by name."""
    names = regulation_codes()
    assert "new-business-ideas" in names
    violations = {
        str(s): {t for t in s.compared_strings() if names & set(t.split("/"))}
        for s in list_sources("services", "shared")
        if any(name in s.text for name in names)
    }
    assert {path: texts for path, texts in violations.items() if texts} == {}
