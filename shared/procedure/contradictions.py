"""Models of contradictions in a legal text: the possible interpretations, and the one that the system uses."""

from typing import Self

from pydantic import Field, model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.texts.sentences import translate_message


@published_as("Reading")
class LegalTextInterpretation(RuleWithLegalSource):
    """One possible interpretation of a contradictory legal text."""

    value: str
    says: TrilingualName


@published_as("Contradiction")
class LegalTextContradiction(RegulationModel):
    """A contradiction in a legal act's text: its possible interpretations, the one in use, and why it was chosen.

    `shows` lists the `reglament lint` findings that this contradiction explains. Each is written as `rule:subject`,
    such as `unlisted-actor:secretary`. If the rule compares numbers, they follow `=`, as in `sum:total=89/88/91`. The
    list is empty if only a human reader can find the contradiction.
    """

    code: Code
    shows: tuple[str, ...] = ()
    about: TrilingualName
    readings: tuple[LegalTextInterpretation, ...] = Field(min_length=2)
    in_use: str
    why: TrilingualName

    @model_validator(mode="after")
    def check_chosen_interpretation_exists(self) -> Self:
        if self.in_use not in {r.value for r in self.readings}:
            raise ValueError(
                translate_message(
                    "{in_use} is not one of the readings; name one of: {known}",
                    in_use=self.in_use,
                    known=[r.value for r in self.readings],
                )
            )
        return self
