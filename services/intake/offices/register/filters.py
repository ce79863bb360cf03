"""The register's filters and their SQL predicate.

Every query on `views.register` builds its `where` clause here. So a count in a report always equals the number of rows
that the register lists under the same filters.
"""

from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Depends
from pydantic import BaseModel, ConfigDict, Field, ValidationInfo, field_validator, model_validator

from services.intake.offices.register.refusals import PeriodReversed
from services.intake.offices.search.projections import list_providers
from shared.case.people.read_access import (
    CasePart,
    list_offices_where_caller_reads_all_cases,
    list_roles_reading_all_office_cases,
)
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.access import allow_roles
from shared.web.commands import FilterText, InputDate

FILTER_VALUE_FOR_EMPTY_FIELD = "none"
"""The filter value that selects cases without an executor, a settlement or an open step."""

RegisterOutcome = Literal["running", "granted", "refused", "withdrawn"]
CallerAllowedToReadRegister = Annotated[
    Caller, Depends(allow_roles(*list_roles_reading_all_office_cases(CasePart.PROGRESS)))
]


class PeriodAndServiceFilters(BaseModel):
    """Filters by period, provider, procedure and settlement, shared by the lists of cases and of complaints.

    An omitted or empty filter matches everything.
    """

    model_config = ConfigDict(populate_by_name=True)

    first_day: InputDate | None = Field(None, alias="from", description="First day, in the act's time zone")
    last_day: InputDate | None = Field(None, alias="to", description="Last day, inclusive")
    by: Literal["received", "ended"] = Field("received", description="The date that `from` and `to` select")
    provider: FilterText | None = Field(None, examples=["karaganda-region"])
    procedure: FilterText | None = Field(None, examples=["karaganda-2019/new-business-ideas"])
    unit: FilterText | None = Field(None, description="The code of a settlement, or `none`")

    @model_validator(mode="before")
    @classmethod
    def drop_empty_filters(cls, given: object) -> object:
        """Drop filters whose value is an empty string, because an HTML form also sends the fields that were left blank."""
        if not isinstance(given, dict):
            return given
        return {name: value for name, value in given.items() if value != "" or name == "sought"}

    @field_validator("last_day")
    @classmethod
    def require_last_day_not_before_first_day(cls, last_day: date | None, info: ValidationInfo) -> date | None:
        if last_day and (first_day := info.data.get("first_day")) and last_day < first_day:
            raise PeriodReversed
        return last_day


class RegisterFilters(PeriodAndServiceFilters):
    """Filters on the cases that the caller may see. An omitted or empty filter matches everything."""

    step: FilterText | None = Field(
        None, description="The code of the most urgent open step, several such codes with commas between, or `none`"
    )
    executor: UUID | Literal["none"] | None = Field(
        None, description="The account of the assigned executor, or else of the last one who acted; or `none`"
    )
    holder: FilterText | None = Field(
        None,
        description="Who holds the most urgent open step: an assigned executor's account, `ROLE@OFFICE`, or `none`",
        examples=["head@sozak-social"],
    )
    outcome: RegisterOutcome | None = Field(None, description="`withdrawn` includes declined and closed contracts")
    late: Literal["now", "ever"] | None = Field(
        None, description="`now`: a missed time limit is still incomplete. `ever`: any time limit was missed"
    )
    unanswered: bool | None = Field(None, description="Whether the last message is the applicant's")
    channel: Literal["paper", "portal"] | None = Field(None, description="How the application was filed")
    hearing: Literal["now", "ever"] | None = Field(
        None, description="`now`: a refusal is announced and not yet decided on. `ever`: a refusal was announced"
    )
    anew: bool | None = Field(None, description="Whether an earlier decision on the application was cancelled")
    revoked: bool | None = Field(None, description="Whether the grant is now cancelled for false documents")

    @property
    def has_only_period_and_service_filters(self) -> bool:
        own_names = RegisterFilters.model_fields.keys() - PeriodAndServiceFilters.model_fields.keys()
        return all(getattr(self, name) is None for name in own_names)


@dataclass(slots=True)
class RegisterSqlCondition:
    """A condition on the rows of a register's `table`, with its query parameters.

    - `scope_sql` selects the cases that the caller may read, and `conditions` are the filters.
    - `receipt_bounds` repeat the period filter as limits on `received_at`, so that the index scan can skip newer cases.
    - `has_search` is true if a condition is a text search. That is costly, so it runs once for both the page and the
      total.
    - `has_other_offices` is true if the scope includes the cases that reached an office other than their provider.
    """

    conditions: list[str] = field(default_factory=list)
    params: list[object] = field(default_factory=list)
    scope_sql: str = "true"
    receipt_bounds: list[str] = field(default_factory=list)
    has_search: bool = False
    has_other_offices: bool = False
    table: str = "views.register"

    @property
    def sql(self) -> str:
        return " and ".join([self.scope_sql, *self.conditions])

    def bind(self, value: object) -> str:
        """Add a query parameter and return its placeholder, such as `$3`."""
        self.params.append(value)
        return f"${len(self.params)}"

    def copy(self) -> RegisterSqlCondition:
        return replace(
            self, conditions=[*self.conditions], params=[*self.params], receipt_bounds=[*self.receipt_bounds]
        )


def format_case_is_overdue_sql(now_placeholder: str) -> str:
    """Return the SQL condition for a running case in which an unfinished action is past its deadline."""
    return f"due < {now_placeholder}"


def format_case_missed_time_limit_sql(now_placeholder: str) -> str:
    """Return the SQL condition for a case that has missed any time limit."""
    return f"late_after < {now_placeholder}"


async def build_case_register_sql_condition(
    work: UnitOfWork, caller: Caller, filters: RegisterFilters, part: CasePart = CasePart.PROGRESS
) -> RegisterSqlCondition:
    """Return the SQL condition for the cases that match the filters and whose `part` the caller may read."""
    predicate = RegisterSqlCondition()
    predicate.scope_sql = await format_readable_cases_sql(work, caller, part, predicate)
    apply_filters(predicate, filters, work.now)
    return predicate


async def format_readable_cases_sql(
    work: UnitOfWork, caller: Caller, part: CasePart, predicate: RegisterSqlCondition
) -> str:
    """Return the SQL condition for the cases whose `part` the caller may read, and add its parameters to `predicate`.

    For an official of one provider, the condition is a plain `provider = $n`, so that PostgreSQL can use the indexes.
    """
    if (offices := list_offices_where_caller_reads_all_cases(caller, part)) is None:
        return "true"
    providers = await list_providers(work.store)
    alternatives = [f"provider = {predicate.bind(office)}" for office in offices if office in providers]
    if other_offices := [office for office in offices if office not in providers]:
        alternatives.append(f"offices && {predicate.bind(other_offices)}::text[]")
        predicate.has_other_offices = True
    return f"({' or '.join(alternatives) or 'false'})"


def apply_filters(predicate: RegisterSqlCondition, filters: RegisterFilters, now: datetime) -> None:
    """Add the filters' conditions to a predicate. `now` is the time on the clock used for legal deadlines."""
    conditions = predicate.conditions
    apply_period_and_service_filters(predicate, filters)
    if filters.step and "," in filters.step:
        conditions.append(f"step = any({predicate.bind(filters.step.split(','))}::text[])")
    else:
        _apply_equality_filters(predicate, filters, ("step",))
    _apply_equality_filters(predicate, filters, ("executor", "outcome", "unanswered", "channel"))
    if filters.holder == FILTER_VALUE_FOR_EMPTY_FIELD:
        conditions.append("outcome = 'running' and holders is null")
    elif filters.holder:
        conditions.append(f"outcome = 'running' and {predicate.bind(filters.holder)} = any(holders)")
    if filters.late:
        conditions.append(
            (format_case_is_overdue_sql if filters.late == "now" else format_case_missed_time_limit_sql)(
                predicate.bind(now)
            )
        )
    if filters.hearing:
        conditions.append("refuse_from is not null" if filters.hearing == "now" else "heard")
    if filters.anew is not None:
        conditions.append("earlier_cases is not null" if filters.anew else "earlier_cases is null")
    if filters.revoked is not None:
        conditions.append("revoked_on is not null" if filters.revoked else "revoked_on is null")


def apply_period_and_service_filters(predicate: RegisterSqlCondition, filters: PeriodAndServiceFilters) -> None:
    """Add the filters by period, provider, procedure and settlement. The tables of cases and of complaints both use them."""
    _apply_equality_filters(predicate, filters, ("provider", "procedure", "unit"))
    for day, operator, margin_days in ((filters.first_day, ">=", -1), (filters.last_day, "<=", 2)):
        if day:
            placeholder = f"{predicate.bind(day)}::date"
            predicate.conditions.append(f"{filters.by}_on {operator} {placeholder}")
            if filters.by == "received":  # The margin covers any time zone.
                predicate.receipt_bounds.append(f"received_at {operator} {placeholder} + {margin_days}")


def _apply_equality_filters(predicate: RegisterSqlCondition, filters: BaseModel, columns: tuple[str, ...]) -> None:
    for column in columns:
        if (value := getattr(filters, column)) is not None:
            predicate.conditions.append(
                f"{column} is null" if value == FILTER_VALUE_FOR_EMPTY_FIELD else f"{column} = {predicate.bind(value)}"
            )
