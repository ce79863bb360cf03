"""Tests that the committed schemas and examples of integration events match the code and each other."""

import copy
import json
from collections.abc import Callable

import pytest
from jsonschema.exceptions import ValidationError

from reglament.published import generate_schema_files
from shared.contracts.common import PublicFact
from shared.contracts.schema import EXAMPLES, FACTS, SCHEMAS, file_name, schema
from tests.contracts.compatibility import Schema, is_backward_compatible, is_forward_compatible
from tests.contracts.examples import load_example, validate

Mutation = Callable[[Schema], object]


def load_committed_schema(event: type[PublicFact]) -> Schema:
    parsed: Schema = json.loads((SCHEMAS / file_name(event)).read_text())
    return parsed


class _PassThroughKeys:
    """Fake keys that leave values unchanged, because the examples' encrypted values are invented."""

    def __init__(self) -> None:
        self.seen: dict[str, str] = {}

    def open(self, person: object, sealed: str) -> str:
        self.seen[sealed] = sealed
        return sealed

    def seal(self, person: object, text: str) -> str:
        return self.seen[text]


def test_committed_files_match_the_generated_ones() -> None:
    outdated = [path.name for path, text in generate_schema_files().items() if path.read_text() != text]
    assert not outdated, "run `python -m reglament.published` and look at the difference"


def test_schema_and_example_files_match_the_events_exactly() -> None:
    names = {file_name(event) for event in FACTS}
    assert {p.name for p in SCHEMAS.iterdir()} == names
    assert {p.name for p in EXAMPLES.iterdir()} == names


@pytest.mark.parametrize("event", FACTS, ids=lambda f: f.name())
class TestEachGoldenExample:
    def test_example_is_valid_against_its_schema(self, event: type[PublicFact]) -> None:
        validate(load_example(event), load_committed_schema(event))

    def test_example_round_trips_through_its_model(self, event: type[PublicFact]) -> None:
        keys = _PassThroughKeys()
        parsed = event.model_validate(load_example(event), context=keys)
        assert json.loads(parsed.model_dump_json(context=keys)) == load_example(event)

    def test_example_contains_every_field(self, event: type[PublicFact]) -> None:
        assert set(load_example(event)) == set(event.model_fields)


@pytest.mark.parametrize("event", FACTS, ids=lambda f: f.name())
class TestSchemaCompatibility:
    def test_code_reads_events_of_the_committed_schema(self, event: type[PublicFact]) -> None:
        assert is_backward_compatible(load_committed_schema(event), schema(event))

    def test_consumers_of_the_committed_schema_read_the_codes_events(self, event: type[PublicFact]) -> None:
        assert is_forward_compatible(load_committed_schema(event), schema(event))


def schema_before_and_after(change: Mutation) -> tuple[Schema, Schema]:
    """Return the schema of ContractSigned before and after this change."""
    old = next(load_committed_schema(event) for event in FACTS if event.name() == "ContractSigned")
    new = copy.deepcopy(old)
    change(new)
    return old, new


def add_optional_field(s: Schema) -> None:
    s["properties"]["place"] = {"type": "string", "default": ""}


def add_required_field(s: Schema) -> None:
    s["properties"]["place"] = {"type": "string"}
    s["required"].append("place")


def remove_field(s: Schema) -> None:
    del s["properties"]["digest"]
    s["required"].remove("digest")


def rename_field(s: Schema) -> None:
    s["properties"]["fingerprint"] = s["properties"].pop("digest")
    s["required"][s["required"].index("digest")] = "fingerprint"


def change_field_type(s: Schema) -> None:
    s["properties"]["digest"] = {"type": "integer"}


def widen_field_type(s: Schema) -> None:
    s["properties"]["digest"] = {"type": ["string", "null"]}


def narrow_field_type(s: Schema) -> None:
    s["properties"]["parties"]["items"] = {"type": "string", "enum": ["provider", "applicant"]}


class TestUnversionedChange:
    """New code must read old events, and consumers that are not yet upgraded must read new ones."""

    def test_adding_a_field_with_a_default_is_compatible(self) -> None:
        old, new = schema_before_and_after(add_optional_field)
        assert is_backward_compatible(old, new)
        assert is_forward_compatible(old, new)

    def test_adding_a_required_field_makes_old_events_unreadable(self) -> None:
        assert not is_backward_compatible(*schema_before_and_after(add_required_field))

    @pytest.mark.parametrize(
        "change", [remove_field, rename_field, change_field_type, widen_field_type], ids=lambda c: c.__name__
    )
    def test_removing_renaming_or_widening_a_field_breaks_old_consumers(self, change: Mutation) -> None:
        assert not is_forward_compatible(*schema_before_and_after(change))

    @pytest.mark.parametrize("change", [rename_field, change_field_type, narrow_field_type], ids=lambda c: c.__name__)
    def test_renaming_or_narrowing_a_field_makes_old_events_unreadable(self, change: Mutation) -> None:
        assert not is_backward_compatible(*schema_before_and_after(change))

    def test_old_example_fails_validation_after_a_rename(self) -> None:
        event = next(event for event in FACTS if event.name() == "ContractSigned")
        _, new = schema_before_and_after(rename_field)
        with pytest.raises(ValidationError, match="'fingerprint' is a required property"):
            validate(load_example(event), new)
