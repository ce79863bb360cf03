"""Offers to lift the demands that were cancelled, but are still in the balance."""

from services.commission.payments.demand.handlers import lift_cancelled_demand
from shared.case.case import Case
from shared.case.money.demands import list_demands_to_lift
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


def offer_to_lift_demands(case: Case, language: Language) -> list[CandidateCommand]:
    return [
        CandidateCommand(
            "lift-demand",
            lift_cancelled_demand,
            {"application": case.application},
            {"demand": str(demand.id)},
            item=str(demand.id),
            summary_values={"which_demand": demand.describe(case, language)},
            explain_any_refusal=True,
        )
        for demand in list_demands_to_lift(case)
    ]
