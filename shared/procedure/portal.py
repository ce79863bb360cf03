"""Models of the e-government portal's workflow as the act describes it: processes and conditions, each with its
paragraph.
"""

from typing import Literal, Self

from pydantic import model_validator

from shared.contracts.schema_names import published_as
from shared.procedure.basics import (
    Code,
    Paragraph,
    RegulationModel,
    StepReference,
    TrilingualName,
)
from shared.texts.sentences import translate_message

PortalSystem = Literal["applicant", "portal", "payment-gateway", "state-database", "gateway", "provider"]


@published_as("Way")
class PortalStepTransition(StepReference):
    """A link from an earlier step in the e-government portal's workflow.

    Write the earlier step's code, such as `p1` (process 1). If that step is a yes/no condition, add the answer, such as
    `c1.yes` or `c1.no` (condition 1).
    """

    answer: Literal["yes", "no"] | None = None


class PortalStep(RegulationModel):
    """One step of the e-government portal's workflow, as the act describes it: a process or a yes/no condition.

    - `code`: follows the act's numbering, such as `p1` for process 1 and `c1` for condition 1.
    - `ends`: set if the workflow ends here, with a refusal or with the result.
    - `optional`: only some applicants need this step, such as opening an account.
    """

    code: Code
    paragraph: Paragraph
    kind: Literal["process", "condition"] = "process"
    where: PortalSystem
    title: TrilingualName
    after: tuple[PortalStepTransition, ...] = ()
    optional: bool = False
    ends: Literal["refusal", "result"] | None = None

    @model_validator(mode="after")
    def check_condition_is_not_final_step(self) -> Self:
        if self.kind == "condition" and self.ends:
            raise ValueError(translate_message("a condition needs answers and cannot end the path"))
        return self
