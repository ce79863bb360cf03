"""The secretary's command that proposes a lower sum than the applicant requested."""

from collections.abc import Iterable

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.sitting import handlers
from services.commission.sitting.access import load_cases
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from shared.case.money.held_grant import LessThanBefore
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.available_commands.fields import text_field
from shared.web.available_commands.offer import CandidateCommand


async def offer_commands_to_propose_grant_sum(
    work: UnitOfWork, sitting: Sitting, items: Iterable[AgendaItem]
) -> list[CandidateCommand]:
    """Return the actions with which the secretary proposes how much money to grant.

    There is one for each agenda item that requests a sum, has been discussed and has no votes yet. In a competition,
    the roll call is enough and no discussion is needed. Its form asks why, because nobody types a ranking's reasons.
    """
    discussed = [item for item in items if item.note or (sitting.terms.competition and sitting.roll)]
    open_items = [
        item for item in discussed if not (item.votes or item.vote_count or item.removal_reason or item.is_excluded)
    ]
    offers = []
    for item, case in zip(open_items, await load_cases(work, [i.application for i in open_items]), strict=True):
        if not case.procedure.awards_sum or case.is_erased:
            continue
        stream = YearlyBudget.create_id(case.registered.provider, sitting.to_local_date(work.now).year)
        budget = await work.find_aggregate(YearlyBudget, stream)
        available = {"available": f"{budget.available_amount:.2f}"} if budget else {}
        offers.append(
            CandidateCommand(
                "propose-sum",
                handlers.propose_benefit,
                {"sitting": sitting.sitting, "application": item.application},
                preset_fields={"what": None, "count": None},
                schema={"sum": text_field(default=item.sum or case.requested_amount)},
                required_fields=("reason",) if sitting.terms.competition else (),
                omitted_fields=() if sitting.terms.competition else ("reason",),
                example={"sum": "1"},
                example_refusals=(LessThanBefore,),
                item=str(item.application),
                summary_values={"requested": case.requested_amount, **available},
            )
        )
    return offers
