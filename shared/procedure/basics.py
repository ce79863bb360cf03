"""Basic types of the regulation file format: codes, paragraphs, names, preconditions and starting points of time
limits.

See docs/decisions/0002-time-limits-name-their-start.md.
"""

import inspect
from functools import cached_property
from typing import Annotated, Any, Literal, Self

from pydantic import BaseModel, ConfigDict, GetJsonSchemaHandler, StringConstraints, model_validator

from shared.contracts.schema_names import published_as
from shared.texts.sentences import translate_message

MONTH_DAY_PATTERN = r"^(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$"
KEBAB_CASE_CODE_PATTERN = r"^[a-z0-9]+(-[a-z0-9]+)*$"
PARAGRAPH_REFERENCE_PATTERN = r"^((annex \d+ )?§\d+(-\d+)?(\.\d+)*|article §\d+(-\d+)?(\.\d+)?(\.\d+\))?)$"
BIC_PATTERN = r"^[A-Z]{6}[A-Z0-9]{2}$"
Code = Annotated[str, StringConstraints(pattern=KEBAB_CASE_CODE_PATTERN, max_length=64)]
Paragraph = Annotated[str, StringConstraints(pattern=PARAGRAPH_REFERENCE_PATTERN)]

STEP_OUTCOME_PATTERN = r"^[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9]+(-[a-z0-9]+)*)?$"
"""A step code, optionally followed by a dot and an outcome, such as `check.admitted`."""


class RegulationModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


NonEmptyText = Annotated[str, StringConstraints(min_length=1)]


@published_as("Names")
class TrilingualName(RegulationModel):
    """A name in Kazakh, Russian and English. The Kazakh version is the official one."""

    kk: NonEmptyText
    ru: NonEmptyText
    en: NonEmptyText

    @cached_property
    def text_by_language(self) -> dict[str, str]:
        """The Kazakh, Russian and English names as a dictionary for JSON output. It is cached, so do not modify it."""
        return self.model_dump()


@published_as("Sourced")
class RuleWithLegalSource(RegulationModel):
    """A rule with its source: either a paragraph of the act, or `assumed: true` if no legal text states it."""

    paragraph: Paragraph | None = None
    assumed: bool = False

    @model_validator(mode="after")
    def check_has_legal_source(self) -> Self:
        if self.paragraph is None and not self.assumed:
            raise ValueError(translate_message("name the paragraph, or mark it assumed: true"))
        return self


class StepReference(RegulationModel):
    """The base of models that a regulation file writes as a step's code, optionally followed by a dot and a result.

    A subclass adds one optional field, which holds that result.
    """

    step: Code

    @model_validator(mode="before")
    @classmethod
    def parse_text(cls, value: Any) -> Any:
        if not isinstance(value, str):
            return value
        step, _, result = value.partition(".")
        return dict(zip(cls.model_fields, (step, result or None), strict=True))

    @classmethod
    def __get_pydantic_json_schema__(cls, core: Any, handler: GetJsonSchemaHandler) -> dict[str, Any]:
        """Describe the text that a regulation file has, or the object that the API returns."""
        if handler.mode == "serialization":
            return handler(core)
        return {"type": "string", "pattern": STEP_OUTCOME_PATTERN, "description": inspect.cleandoc(cls.__doc__ or "")}

    def __str__(self) -> str:
        return ".".join(part for _, part in self if part)


@published_as("After")
class StepPrecondition(StepReference):
    """A precondition: a step that must be complete, with any outcome (`check`) or a specific one (`check.admitted`)."""

    outcome: Code | None = None


@published_as("Moment")
class TimeLimitStartPoint(RegulationModel):
    """The starting point of a time limit. Set exactly one field.

    - `moment`: an event other than the completion of one step.
    - `first`: a step code. The time limit starts when that step is first completed, and repeating the step does not
      move it.
    - `latest`: a step code. The time limit starts at that step's latest completion, such as the last sitting.

    The values of `moment`:

    - `receipt`: the application is received.
    - `call-close`: the period for filing applications closes.
    - `day`: the fixed day for which a list of benefit recipients is made.
    - `ready`: all steps that the action waits for are complete.
    """

    moment: Literal["receipt", "call-close", "ready", "day"] | None = None
    first: Code | None = None
    latest: Code | None = None

    @model_validator(mode="after")
    def check_exactly_one_field(self) -> Self:
        if len([v for v in (self.moment, self.first, self.latest) if v]) != 1:
            raise ValueError(translate_message("give exactly one of moment, first, latest"))
        return self
