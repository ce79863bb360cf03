"""Tests that every release can read all events that earlier releases stored."""

import json

import pytest
from pydantic import create_model

from tests.released.stored import RECORDED_SCHEMAS_FILE, all_event_classes, build_schemas, find_unreadable_events


def test_every_recorded_event_schema_is_still_readable():
    assert list(find_unreadable_events(json.loads(RECORDED_SCHEMAS_FILE.read_text()), all_event_classes())) == []


def test_every_event_has_a_recorded_schema():
    lacking = all_event_classes().keys() - json.loads(RECORDED_SCHEMAS_FILE.read_text())["facts"].keys()
    assert not lacking, "python -m tests.released.stored"


RECORDED_SCHEMAS = build_schemas({"archive loan.opened v1": create_model("Opened", title=str)})


@pytest.mark.parametrize(
    ("fields", "expected_problems"),
    [
        ({"title": str, "days": (int, 14)}, []),
        ({"title": str, "days": int}, [".days is needed"]),
        ({"name": (str, "")}, [".title is gone"]),
        ({"title": int}, [".title is no string any more"]),
    ],
)
def test_stored_event_may_only_gain_optional_fields(fields, expected_problems):
    now = {"archive loan.opened v1": create_model("Opened", **fields)}
    assert list(find_unreadable_events(RECORDED_SCHEMAS, now)) == [
        f"archive loan.opened v1{fault}" for fault in expected_problems
    ]


def test_new_event_version_needs_an_upcaster():
    now = {"archive loan.opened v2": (opened := create_model("Opened", name=str))}
    assert list(find_unreadable_events(RECORDED_SCHEMAS, now)) == ["archive loan.opened v1 is gone"]
    opened.upcast_v1_v2 = staticmethod(dict.clear)
    assert list(find_unreadable_events(RECORDED_SCHEMAS, now)) == []
