"""agencies.yaml lists the topics that agencies may read. An error in it is reported with its location."""

import asyncio
from pathlib import Path

import pytest

from deploy.kafka.agencies import load_agencies, read_agency_passwords
from reglament.requirements_check import check_requirements
from shared.operator_files import InvalidRegulation


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "agencies.yaml"


def test_no_agency_is_configured_by_default() -> None:
    assert load_agencies() == {}


def test_each_agency_has_its_topics(path: Path) -> None:
    path.write_text(
        "- {name: taxes, topics: [ContractSigned]}\n- {name: audit-2, topics: [ContractSigned, CaseClosed]}"
    )
    assert load_agencies(path) == {"taxes": ("ContractSigned",), "audit-2": ("ContractSigned", "CaseClosed")}


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("- {name: taxes, topics: [ContractSignd]}", ":1: 0.topics.0: there is no topic ContractSignd"),
        ("- {name: taxes, topics: []}", ":1: 0: taxes may read nothing"),
        (
            "- {name: commission, topics: [CaseClosed]}",
            "0.name: commission is reserved for one of Reglament's own users",
        ),
        ("- {name: a.b, topics: [CaseClosed]}", "0.name: 'a.b' must be up to 63 lowercase Latin letters"),
        ("- {name: taxes, topics: [CaseClosed], write: yes}", "0.write: Extra inputs are not permitted"),
        ("- {name: taxes, feed: false}", "taxes may read nothing; write `feed: true`"),
        ("- {name: taxes, topics: [agency.treasury]}", "0.topics.0: an agency reads no feed but its own"),
        ("- {name: a, topics: [CaseClosed]}\n- {name: a, topics: [CaseClosed]}", ":2: 1.name: a is named twice"),
        (
            "- name: a\n  topics: [CaseClosed]\n  topics: [ContractSigned]",
            ":3: topics: this key appears twice; keep one",
        ),
        ("taxes", "Input should be a valid list"),
        ("", "write [] for an empty list"),
        ("- {name", ":1: this isn't YAML"),
    ],
)
def test_error_in_agencies_file_is_reported_with_its_location(path: Path, text: str, said: str) -> None:
    path.write_text(text)
    with pytest.raises(InvalidRegulation) as raised:
        load_agencies(path)
    assert str(raised.value).startswith(f"{path}:")
    assert said in str(raised.value)


def test_check_fails_for_a_granted_topic_with_sensitive_fields(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path.write_text("- {name: taxes, topics: [ApplicationDetermined, ApplicationRegistered, ContractSigned]}")
    monkeypatch.setenv("REGLAMENT_AGENCIES", str(path))
    [line] = [need for need in asyncio.run(check_requirements(path.parent)) if "agencies" in need.says]
    assert (line.name, line.met) == ("topic ApplicationDetermined", False)
    assert "taxes" in line.says


def test_agency_can_read_its_feed_beside_its_former_topic(path: Path) -> None:
    path.write_text("- {name: taxes, feed: true, topics: [ApplicationDetermined]}")
    assert load_agencies(path) == {"taxes": ("ApplicationDetermined", "agency.taxes")}


class TestPasswordFile:
    @pytest.fixture
    def password(self, path: Path) -> Path:
        path.write_text("- {name: old, topics: [CaseClosed]}\n- {name: taxes, feed: true, password: taxes.txt}")
        return path.parent / "taxes.txt"

    def test_file_is_found_beside_the_agencies_file_and_may_come_from_notepad(self, path: Path, password: Path) -> None:
        password.write_bytes(b"\xef\xbb\xbfa long password\r\n")
        assert read_agency_passwords(path) == {"taxes": "a long password"}

    def test_services_start_without_the_file(self, path: Path, password: Path) -> None:
        assert "taxes" in load_agencies(path)

    @pytest.mark.parametrize(
        ("content", "said"),
        [
            (b" \n", "but it has no lines"),
            (b"one\ntwo", "but it has 2 lines"),
            (b"\xff\xfe", "isn't in UTF-8"),
            ("pasted\u200b".encode(), "invisible character"),
        ],
    )
    def test_mistake_is_reported_at_the_entry(self, path: Path, password: Path, content: bytes, said: str) -> None:
        password.write_bytes(content)
        with pytest.raises(InvalidRegulation, match=f"^{path}:2: 1.password: {password}.*{said}"):
            read_agency_passwords(path)

    def test_password_written_instead_of_a_path_is_not_repeated(self, path: Path) -> None:
        path.write_text("- {name: taxes, feed: true, password: hunter2}")
        with pytest.raises(InvalidRegulation, match="write the path of a file") as raised:
            read_agency_passwords(path)
        assert "hunter2" not in str(raised.value)

    def test_check_fails_without_the_file_and_warns_of_a_short_password(
        self, path: Path, password: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setenv("REGLAMENT_AGENCIES", str(path))
        assert [need.met for need in asyncio.run(check_requirements(path.parent)) if "1.password" in need.says] == [
            False
        ]
        password.write_text("12345")
        [warning] = [
            need for need in asyncio.run(check_requirements(path.parent)) if need.name == "Kafka password of taxes"
        ]
        assert (warning.met, warning.warning) == (True, True)


def test_missing_agencies_file_is_named(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("REGLAMENT_AGENCIES", str(path))
    with pytest.raises(InvalidRegulation, match="No such file or directory"):
        load_agencies()
