"""Response schemas of the report and of the public statistics."""

from datetime import date

from pydantic import AwareDatetime, BaseModel, Field


class RegisterTotals(BaseModel):
    """Counts and sums of cases. Each count's description is the register filter that lists exactly those cases."""

    all: int
    running: int = Field(description="`outcome=running`")
    granted: int = Field(description="`outcome=granted`")
    refused: int = Field(description="`outcome=refused`")
    withdrawn: int = Field(description="`outcome=withdrawn`")
    late: int = Field(description="`late=ever`")
    overdue: int = Field(description="`late=now`")
    paper: int = Field(description="`channel=paper`")
    portal: int = Field(description="`channel=portal`")
    heard: int = Field(description="`hearing=ever`")
    anew: int = Field(description="`anew=true`")
    revoked: int = Field(
        description="`revoked=true`. These also count in `granted` or, if the contract was unsigned, in `withdrawn`"
    )
    sum: str | None = Field(description="Tenge granted; null for an operator", examples=["81262.00"])
    revoked_sum: str | None = Field(
        description="The part of `sum` that is cancelled for false documents; null for an operator", examples=["0.00"]
    )
    proposed: str | None = Field(
        description="Tenge that a body has supported and the head has yet to decide on; null for an operator",
        examples=["0.00"],
    )


class RegisterReportLine(RegisterTotals):
    key: str = Field(description="The filter's value, or the first day of the week or month", examples=["taukent"])
    title: str = Field(examples=["Taukent"])


class ComplaintTotals(BaseModel):
    """Counts of complaints. To list them, filter the register of complaints by the parameter in the field's description."""

    all: int
    open: int = Field(description="`state=open`")
    satisfied: int = Field(description="`state=satisfied`")
    dismissed: int = Field(description="`state=dismissed`")
    unconsidered: int = Field(description="`state=unconsidered`")
    late: int = Field(description="`late=true`")


class ComplaintReportLine(ComplaintTotals):
    key: str = Field(description="The filter's value", examples=["sozak-2015/hardship"])
    title: str


class ComplaintReport(BaseModel):
    """Counts of the complaints that were received (or ended) in a period: in total, by provider and by procedure.

    The period applies to the complaint's dates, not to those of its application.
    """

    totals: ComplaintTotals
    by_provider: list[ComplaintReportLine]
    by_procedure: list[ComplaintReportLine]


class RegisterReportResponse(BaseModel):
    """Totals and breakdowns of the cases that match the filters. A breakdown omits groups that have no cases.

    `by_step` and `by_holder` hold only running cases. `by_week` and `by_month` go by the date that `by` selects, earliest
    first.
    """

    totals: RegisterTotals
    erased_sum: str | None = Field(
        description="The part of `totals.sum` that was granted to erased applicants; null for an operator. It is kept by"
        " provider, procedure and whole month, so `by_unit`, `by_executor`, `by_week` and narrower filters leave it out",
        examples=["0.00"],
    )
    by_provider: list[RegisterReportLine]
    by_procedure: list[RegisterReportLine]
    by_unit: list[RegisterReportLine]
    by_executor: list[RegisterReportLine]
    by_step: list[RegisterReportLine]
    by_holder: list[RegisterReportLine] = Field(description="A step that waits for several roles counts for each")
    by_week: list[RegisterReportLine]
    by_month: list[RegisterReportLine]
    complaints: ComplaintReport | None = Field(
        description="Null if a filter other than the period, `provider`, `procedure` or `unit` is set"
    )


class WaitingCasesLine(BaseModel):
    """The number of running cases that wait at one step, or at any step of one action."""

    title: str = Field(examples=["Checking the documents"])
    step: str = Field(description="The value of the register's filter `step`", examples=["convene,sit,decide"])
    waiting: int = Field(description="The register's `total` with this `step` and `outcome=running`")
    overdue: int = Field(description="The register's `total` with this `step` and `late=now`")


class ActionReportLine(WaitingCasesLine):
    action: str = Field(examples=["check"])
    completed: int = Field(description="The cases that completed the action in the period")
    median_minutes: float | None = Field(description="Their median working time at the action; null without cases")


class ActionReportResponse(BaseModel):
    """A report on each action of a procedure: how many cases wait at the action now, and its median duration.

    The durations cover the period from `first_day` to `last_day`.
    """

    procedure: str = Field(examples=["sozak-2015/hardship"])
    edition: str = Field(description="The digest of today's edition, whose actions are listed")
    first_day: date
    last_day: date
    sample: int | None = Field(
        None, description="Set if `completed` and the medians cover only this many cases, as the request allowed"
    )
    working_day_minutes: int = Field(description="The length of the provider's working day", examples=[480])
    actions: list[ActionReportLine] = Field(description="The actions at which a case can wait, in the act's order")
    elsewhere: list[WaitingCasesLine] = Field(
        description="Cases at a step that only an earlier edition has, and cases on which the system is working"
    )


class ServiceStatistics(BaseModel):
    """One public service's statistics for a year: decisions, grants, median duration and share decided on time."""

    procedure: str = Field(examples=["sozak-2015/hardship"])
    title: str
    provider: str = Field(examples=["sozak-social"])
    provider_title: str
    decisions: int = Field(description="Cases that ended in a grant or a refusal")
    grants: int
    median_working_days: float = Field(description="From the day after the receipt to the day on which the case ended")
    on_time: int = Field(description="Decided cases that missed no time limit")
    share_on_time: float = Field(description="`on_time` divided by `decisions`", examples=[0.9])


class PublicStatisticsResponse(BaseModel):
    """Public statistics for each service that made at least ten decisions in `year`."""

    year: int
    years: list[int] = Field(description="The years in which a service has enough decisions to be shown")
    as_of: AwareDatetime = Field(description="When the figures were counted; at most an hour ago")
    items: list[ServiceStatistics]
