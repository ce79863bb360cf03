"""Response schemas for legal acts."""

from collections.abc import Iterable, Sequence
from datetime import date

from pydantic import BaseModel, Field

from services.intake.regulations.act.figures import find_missing_reference_amount_date, is_figure_quarterly
from services.intake.regulations.act.parsing import ParsedLegalAct
from services.intake.regulations.act.remark import LegalActFileProblem
from services.intake.regulations.diagram.schemas import EditionPreview
from services.intake.regulations.edition.schemas import ProcedureListItem
from shared.contracts.schema_names import published_as
from shared.procedure.act import LegalAct
from shared.procedure.basics import TrilingualName
from shared.procedure.figures import OperatorEnteredReferenceAmounts, find_reference_amount, get_reference_amount_title
from shared.texts.languages import Language
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.field_errors import list_field_errors_of_refused_request
from shared.web.problem import RequestFieldError


class ValidLegalAct(BaseModel):
    """A legal act whose files pass validation: its code, its procedures and any lint warnings."""

    act: str = Field(examples=["example-2031"])
    procedures: list[str] = Field(examples=[["support"]])
    undecided: list[RequestFieldError] = Field(description="Findings of `reglament lint`; they do not block publishing")


@published_as("ActChecked")
class LegalActValidationResponse(ValidLegalAct):
    """The response when a legal act's files pass validation, with what publishing them would change."""

    previews: list[EditionPreview] = Field(description="One for each procedure")


@published_as("ActAccepted")
class LegalActPublishedResponse(CommandAcceptedResponse, ValidLegalAct):
    """The response to publishing a legal act successfully."""


@published_as("FigureShown")
class ReferenceAmountResponse(BaseModel):
    """A statutory reference amount that a legal act uses, such as the monthly calculation index, with today's value."""

    code: str = Field(examples=["mci"])
    title: TrilingualName
    tenge: str | None = Field(examples=["4325.00"])
    source: TrilingualName | None
    ahead: dict[date, str] = Field(description="Amounts entered for future dates, in tenge")
    lacking_from: date | None = Field(description="No amount is known from this day on; it must be entered")
    quarterly: bool = Field(False, description="Each value expires with its quarter")


@published_as("ActShown")
class LegalActResponse(BaseModel):
    """A legal act with its procedures. Each procedure is shown in the edition that applies today."""

    code: str = Field(examples=["example-2031"])
    title: TrilingualName
    number: str = Field(examples=["12/3"])
    adopted: date
    procedures: list[ProcedureListItem]
    figures: list[ReferenceAmountResponse]
    archive: bool = Field(description="Whether it was published from an archive that can be downloaded")
    undecided: list[RequestFieldError] = Field(description="Findings of `reglament lint` on that archive")
    example: bool = Field(False, description="Whether the act is invented")
    template: bool = Field(False, description="Whether the act is a law with a sample office, which a district copies")
    caveat: TrilingualName | None = Field(None, description="How far the act's data can be trusted")
    published: bool = Field(True, description="False for an example or a template that can only be copied")


def summarize_validated_legal_act(act: ParsedLegalAct, language: Language) -> ValidLegalAct:
    procedures = [located.published.edition.procedure.code for located in act.editions]
    return ValidLegalAct(
        act=act.code, procedures=procedures, undecided=_file_problems_to_field_errors(act.undecided, language)
    )


def build_act_response(
    act: LegalAct,
    procedures: list[ProcedureListItem],
    figures: list[ReferenceAmountResponse],
    undecided: Sequence[LegalActFileProblem] | None,
    language: Language,
) -> LegalActResponse:
    """Build the response for an act. `undecided` is None if the act was not published from an archive."""
    return LegalActResponse(
        code=act.code,
        example=act.example,
        template=act.template,
        caveat=act.caveat,
        title=act.title,
        number=act.number,
        adopted=act.adopted,
        procedures=procedures,
        figures=figures,
        archive=undecided is not None,
        undecided=_file_problems_to_field_errors(undecided or (), language),
    )


def build_reference_amount_response(
    act: LegalAct, code: str, today: date, entered: OperatorEnteredReferenceAmounts
) -> ReferenceAmountResponse:
    current = find_reference_amount(code, today, entered)
    return ReferenceAmountResponse(
        code=code,
        title=get_reference_amount_title(code),
        tenge=f"{current.tenge:.2f}" if current else None,
        source=current.source if current else None,
        ahead={day: f"{entry.tenge:.2f}" for day, entry in entered.get(code, {}).items() if day > today},
        quarterly=is_figure_quarterly(code),
        lacking_from=find_missing_reference_amount_date(act, code, today, entered),
    )


def _file_problems_to_field_errors(
    undecided: Iterable[LegalActFileProblem], language: Language
) -> list[RequestFieldError]:
    return [
        problem for remark in undecided for problem in list_field_errors_of_refused_request(remark.as_refusal, language)
    ]
