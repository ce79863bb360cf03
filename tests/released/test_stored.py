"""Whatever a release wrote into a log, every later one reads."""

import json

import pytest
from pydantic import create_model

from tests.released.stored import WRITTEN, classes, forms, unreadable


def test_facts_of_every_form_that_was_written_down_are_read():
    assert list(unreadable(json.loads(WRITTEN.read_text()), classes())) == []


def test_every_fact_is_written_down():
    lacking = classes().keys() - json.loads(WRITTEN.read_text())["facts"].keys()
    assert not lacking, "python -m tests.released.stored"


WAS = forms({"archive loan.opened v1": create_model("Opened", title=str)})


@pytest.mark.parametrize(
    ("fields", "said"),
    [
        ({"title": str, "days": (int, 14)}, []),
        ({"title": str, "days": int}, [".days is needed"]),
        ({"name": (str, "")}, [".title is gone"]),
        ({"title": int}, [".title is no string any more"]),
    ],
)
def test_a_fact_may_get_a_field_that_it_can_do_without_and_no_other_change(fields, said):
    now = {"archive loan.opened v1": create_model("Opened", **fields)}
    assert list(unreadable(WAS, now)) == [f"archive loan.opened v1{fault}" for fault in said]


def test_a_new_version_needs_its_upcaster():
    now = {"archive loan.opened v2": (opened := create_model("Opened", name=str))}
    assert list(unreadable(WAS, now)) == ["archive loan.opened v1 is gone"]
    opened.upcast_v1_v2 = staticmethod(dict.clear)
    assert list(unreadable(WAS, now)) == []
