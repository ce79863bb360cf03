import pytest
from pydantic import ValidationError

from shared.calendar.term import Term


class TestTerm:
    def test_time_limit_exposes_its_unit_and_count(self) -> None:
        assert (Term(working_days=3).unit, Term(working_days=3).count) == ("working_days", 3)

    def test_time_limit_is_serialised_with_only_its_unit(self) -> None:
        assert Term(minutes=20).model_dump() == {"minutes": 20}
        assert Term.model_validate_json('{"months": 2}').model_dump_json() == '{"months":2}'

    def test_time_limit_is_immutable(self) -> None:
        with pytest.raises(ValidationError, match="frozen"):
            Term(hours=1).hours = 2  # type: ignore[misc]


class TestInvalidTerm:
    def test_time_limit_with_two_units_is_rejected(self) -> None:
        with pytest.raises(ValidationError, match=r"exactly one of .*; given: minutes, months"):
            Term(minutes=20, months=1)

    def test_time_limit_without_a_unit_is_rejected(self) -> None:
        with pytest.raises(ValidationError, match="given: –"):
            Term()

    @pytest.mark.parametrize("data", [{"weeks": 3}, {"minutes": 0}, {"minutes": -1}, {"hours": 1.5}, {"hours": "2"}, 3])
    def test_time_limit_needs_a_known_unit_and_a_positive_integer(self, data: object) -> None:
        with pytest.raises(ValidationError):
            Term.model_validate(data)
