"""The commands that set a provider's yearly budgets."""

from collections.abc import Iterable, Iterator

from services.commission.benefits.grant_budget import handlers
from shared.web.available_commands.offer import CandidateCommand

DRY_RUN_BENEFIT_PLACEHOLDERS = {"what": "-", "count": "1"}
"""Values for the dry run of a command in which the user chooses among benefits.

They match no real benefit on purpose. A real one could be already granted, over budget or less than a cancelled grant,
and the failed dry run would then hide the command for all other benefits.
"""
EXAMPLE_BUDGET_FOR_DRY_RUN = {"amount": "1" + "0" * 12}
"""The request body for a dry run of `set-budget`. The amount is huge, because a budget below the sums granted is refused."""


def offer_budget_commands(provider: str, years: Iterable[int]) -> Iterator[CandidateCommand]:
    for year in map(str, years):
        yield CandidateCommand(
            "set-budget",
            handlers.set_budget,
            {"provider": provider, "year": year},
            example=EXAMPLE_BUDGET_FOR_DRY_RUN,
            item=year,
            summary_values={"budget_year": year},
        )
