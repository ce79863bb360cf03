"""The way through the portal as the text describes it: processes and conditions, each with its paragraph."""

from typing import Any, Literal, Self

from pydantic import GetJsonSchemaHandler, model_validator

from shared.procedure.basics import STEP_OUTCOME_PATTERN, Code, Names, Paragraph, RegulationModel
from shared.texts.sentences import translate

PortalSystem = Literal["applicant", "portal", "payment-gateway", "state-database", "gateway", "provider"]


class Way(RegulationModel):
    """Where a step is reached from; from a condition by its answer; written `p1`, `c1.yes` or `c1.no`."""

    step: Code
    answer: Literal["yes", "no"] | None = None

    @model_validator(mode="before")
    @classmethod
    def from_text(cls, value: Any) -> Any:
        if not isinstance(value, str):
            return value
        step, _, answer = value.partition(".")
        return {"step": step, "answer": answer or None}

    @classmethod
    def __get_pydantic_json_schema__(cls, core: Any, handler: GetJsonSchemaHandler) -> dict[str, Any]:
        return {"type": "string", "pattern": STEP_OUTCOME_PATTERN, "description": cls.__doc__ or ""}

    def __str__(self) -> str:
        return f"{self.step}.{self.answer}" if self.answer else self.step


class PortalStep(RegulationModel):
    """One step on the portal; its code follows the text's number (P1: `p1`, C1: `c1`). `ends`: nothing comes after it.

    `optional`: only for those who need it (opening an account).
    """

    code: Code
    paragraph: Paragraph
    kind: Literal["process", "condition"] = "process"
    where: PortalSystem
    title: Names
    after: tuple[Way, ...] = ()
    optional: bool = False
    ends: Literal["refusal", "result"] | None = None

    @model_validator(mode="after")
    def check_condition_is_not_final(self) -> Self:
        if self.kind == "condition" and self.ends:
            raise ValueError(translate("a condition needs answers and cannot end the path"))
        return self
