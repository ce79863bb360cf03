"""The applicant's answers to a procedure's typed fields, and the documents and steps that depend on them."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial

from services.intake.cases.application.default_sum import calculate_default_sum, has_default_sum
from shared.procedure.act import RegulationEdition
from shared.procedure.answers import CalculatorFactory, CheckedAnswers, check_answers
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.procedure.format import Document


@dataclass(frozen=True)
class ApplicantAnswers:
    """`written` has the answers to the plain fields too. `relatives` is the household's size without the applicant."""

    edition: RegulationEdition
    written: Mapping[str, str]
    relatives: int
    received_at: datetime
    figures: OperatorEnteredReferenceAmounts

    @cached_property
    def plain(self) -> dict[str, str]:
        """The answers to the plain fields, with the default for a requested sum that was left out."""
        form = self.edition.procedure.form
        plain = {name: text for name, text in self.written.items() if not form.is_typed_path(name)}
        return plain | {"amount": self.default_sum} if not plain.get("amount") and self.default_sum else plain

    @cached_property
    def default_sum(self) -> str | None:
        return calculate_default_sum(self.calculator) if has_default_sum(self.edition) else None

    @cached_property
    def typed(self) -> CheckedAnswers:
        procedure = self.edition.procedure
        if not procedure.form.fields:
            return CheckedAnswers()
        written = {path: text for path, text in self.written.items() if procedure.form.is_typed_path(path)}
        return check_answers(procedure, written, self.create_calculator, steps={None}, earlier=self.known)

    @property
    def known(self) -> dict[str, str]:
        """What is known without asking: the number of the household's rows."""
        return {HOUSEHOLD_ROWS_CODE: str(self.relatives + 1)} if self.edition.procedure.form.household_rows else {}

    @property
    def create_calculator(self) -> CalculatorFactory:
        received = self.edition.provider_calendar.to_local_date(self.received_at)
        return partial(Calculator, self.edition, received=received, entered=self.figures)

    @cached_property
    def calculator(self) -> Calculator:
        return self.create_calculator(self.typed.answers)

    def list_asked_documents(self) -> list[Document]:
        """A document whose condition is unknown may be handed in, but is not required."""
        asked = []
        for document in self.edition.procedure.documents:
            holds = document.when is None or self.calculator.check_condition(document.when)
            if holds is not False:
                asked.append(document if holds else document.model_copy(update={"required": False}))
        return asked

    def list_skipped_steps(self) -> tuple[str, ...]:
        steps = self.edition.procedure.steps.items()
        return tuple(code for code, (_, step) in steps if step.when and self.calculator.is_ruled_out(step.when))
