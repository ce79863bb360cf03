"""The `Term` model: a time limit, in the unit that the legal text uses."""

from typing import Literal, Self

from pydantic import BaseModel, ConfigDict, Field, model_serializer, model_validator

from shared.texts.sentences import translate_message

TimeLimitUnit = Literal["minutes", "hours", "working_days", "days", "months"]
TIME_LIMIT_UNITS: tuple[TimeLimitUnit, ...] = ("minutes", "hours", "working_days", "days", "months")


class Term(BaseModel):
    """A time limit in exactly one unit, as a whole number of at least one.

    The upper bounds only catch typing errors.
    """

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True, json_schema_extra={"minProperties": 1})

    minutes: int | None = Field(None, ge=1, le=100_000)
    hours: int | None = Field(None, ge=1, le=10_000)
    working_days: int | None = Field(None, ge=1, le=2_500)
    days: int | None = Field(None, ge=1, le=3_650)
    months: int | None = Field(None, ge=1, le=120)

    @model_validator(mode="after")
    def check_exactly_one_time_unit(self) -> Self:
        given = [unit for unit in TIME_LIMIT_UNITS if getattr(self, unit) is not None]
        if len(given) != 1:
            raise ValueError(
                translate_message(
                    "a time limit has exactly one of {units}; given: {given}", units=TIME_LIMIT_UNITS, given=given
                )
            )
        return self

    @model_serializer
    def serialise(self) -> dict[str, int]:
        return {self.unit: self.count}

    @property
    def unit(self) -> TimeLimitUnit:
        return next(unit for unit in TIME_LIMIT_UNITS if getattr(self, unit) is not None)

    @property
    def count(self) -> int:
        count: int = getattr(self, self.unit)
        return count
