"""Where a text contradicts itself: every reading of it, and the one in use."""

from typing import Self

from pydantic import Field, model_validator

from shared.procedure.basics import Code, Names, RegulationModel, Sourced
from shared.texts.sentences import translate


class Reading(Sourced):
    """One way to read the text."""

    value: str
    says: Names


class Contradiction(RegulationModel):
    """Where the text contradicts itself: every reading, the one in use and why. `shows`: the findings of `reglament lint`
    that it explains, as `rule:subject` or, where numbers are compared, `rule:subject=numbers`; without any it is by reading
    alone."""

    code: Code
    shows: tuple[str, ...] = ()
    about: Names
    readings: tuple[Reading, ...] = Field(min_length=2)
    in_use: str
    why: Names

    @model_validator(mode="after")
    def check_reading_in_use_exists(self) -> Self:
        if self.in_use not in {r.value for r in self.readings}:
            raise ValueError(
                translate(
                    "{in_use} is none of the readings; name one of: {known}",
                    in_use=self.in_use,
                    known=[r.value for r in self.readings],
                )
            )
        return self
