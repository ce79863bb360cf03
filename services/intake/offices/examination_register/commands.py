"""Request models for the institute's register. Search text is never sent in the URL."""

from typing import Literal
from uuid import UUID

from pydantic import ConfigDict, Field

from services.intake.offices.register.commands import RegisterSort
from services.intake.offices.register.filters import PeriodAndServiceFilters
from services.intake.offices.search.commands import SearchText
from shared.case.examination import ExaminationState
from shared.pagination import Cursor, PageSize


class ExaminationFilters(PeriodAndServiceFilters):
    """Filters on the institute's cases. A case is `received` when its examination starts, and `ended` with it."""

    state: ExaminationState | None = Field(None, description="`closed`: the case ended without a conclusion")
    expert: UUID | None = None
    late: Literal["now"] | None = Field(None, description="The examination is past its deadline")


class SortedExaminationFilters(ExaminationFilters):
    sort: RegisterSort = Field("received", description="Newest first, earliest deadline first, or by name")


class ExaminationPageParameters(SortedExaminationFilters):
    cursor: Cursor = None
    limit: PageSize = 50


class SearchExaminations(ExaminationPageParameters):
    model_config = ConfigDict(extra="forbid")

    sought: SearchText
