"""The input and output types of lint rules: a procedure's text, and a contradiction found in it."""

from dataclasses import dataclass, field
from typing import Any

from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.format import LegalTextContradiction, PrescribedAction, Procedure


@dataclass(frozen=True, slots=True)
class LintFinding:
    """A contradiction that a lint rule found in the text of a legal act.

    - `message`: a description of the contradiction.
    - `paragraphs`: where in the legal text it is.
    - `numbers`: the values that were compared. They are part of the finding's `key`, so the key changes when a value
      changes.
    """

    procedure: str
    rule: str
    subject: str
    message: str
    paragraphs: tuple[str, ...] = ()
    numbers: str = ""

    @property
    def key(self) -> str:
        """The identifier of this lint finding, in the form `rule:subject` or `rule:subject=numbers`.

        To mark the finding as explained, the regulation's author describes the contradiction in the YAML file and lists
        this identifier under its `shows` key.
        """
        return f"{self.rule}:{self.subject}{f'={self.numbers}' if self.numbers else ''}"

    def to_dict(self, declared: LegalTextContradiction | None) -> dict[str, Any]:
        return {
            "key": self.key,
            "rule": self.rule,
            "subject": self.subject,
            "says": self.message,
            "paragraphs": list(self.paragraphs),
            "declared": declared and declared.model_dump(mode="json", exclude_unset=True),
        }


@dataclass(frozen=True)
class ProcedureLintInput:
    """The input of a lint rule: a procedure, its act, and the act's other procedures."""

    act: LegalAct
    procedure: Procedure
    siblings: tuple[Procedure, ...] = field(default=())

    @property
    def code(self) -> str:
        return f"{self.act.code}/{self.procedure.code}"

    @property
    def edition(self) -> RegulationEdition:
        return RegulationEdition(act=self.act, procedure=self.procedure)

    def get_action_for_step(self, step: str) -> PrescribedAction:
        return self.procedure.steps[step][0]

    def make_finding(
        self, rule: str, subject: str, message: str, *paragraphs: str | None, numbers: str = ""
    ) -> LintFinding:
        return LintFinding(self.code, rule, subject, message, tuple(p for p in paragraphs if p), numbers)
