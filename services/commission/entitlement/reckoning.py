"""How much is given: so many times the figure of the day, to the tiyn, once or month by month; or for how long a right holds."""

from datetime import date
from decimal import Decimal

from services.commission.entitlement.refusals import AmountMissing, AmountPrinted, MoreThanAllowed, UnknownHelp
from shared.calendar.due import DAY, due, same_day_later
from shared.calendar.term import Term
from shared.case.case import Case
from shared.contracts.commission import Giving, Proposed
from shared.procedure.figures import Entered, figure, to_the_tiyn
from shared.procedure.gives import EVERY, HAPPENED_ON, MCI, Gives, What, day_of_event


def proposed(gives: Gives, what: str | None, count: Decimal | None) -> Proposed:
    """What somebody wants to be given, when the procedure can give it. Raises UnknownHelp, AmountMissing, MoreThanAllowed,
    AmountPrinted."""
    found = gives.one(what)
    if found is None:
        raise UnknownHelp
    if found.up_to and count is None:
        raise AmountMissing(most=found.most)
    if count is not None and count > found.most:
        raise MoreThanAllowed(most=found.most, paragraph=found.paragraph)
    if not found.up_to and count not in (None, found.most):
        raise AmountPrinted(count=found.most, paragraph=found.paragraph)
    return Proposed(what=found.code, count=f"{(found.most if count is None else count).normalize():f}")


def giving(
    gives: Gives,
    said: Proposed,
    applied: date,
    decided: date,
    people: int | None = None,
    entered: Entered | None = None,
) -> Giving:
    """What that is in tenge. Which year's figure counts no text says: it is that of the day of the decision, and of a list that
    of the day for which it is. `people`: to how many it is given."""
    what, count = gives.known(said.what), Decimal(said.count)
    if what.valid:
        return _right(said, decided, what.valid, what.renew)
    by = figure(MCI, decided, entered) if what.mci else None
    each = to_the_tiyn(count * by.tenge if by else count)
    payments = _payments(what, applied, decided)
    return Giving(
        what=what.code,
        count=said.count,
        figure=f"{by.tenge:.2f}" if by else None,
        source=by.source.en if by else None,
        sum=f"{each:.2f}",
        payments=payments,
        first=(applied if what.every else decided).replace(day=1),
        every=what.every,
        people=people,
        total=f"{each * payments * (1 if people is None else people):.2f}",
    )


def _right(said: Proposed, first: date, valid: Term, renew: Term | None) -> Giving:
    """It holds from that day on, and nothing is paid."""
    last = _end(first, valid) - DAY
    again = last - (renew.count - 1) * DAY if renew else None
    return Giving(**said.model_dump(), sum="0.00", total="0.00", payments=0, first=first, last=last, renew=again)


def _end(first: date, valid: Term) -> date:
    """The first day on which it isn't valid: the same day of a later month, or where that has none the first of the next."""
    if valid.days:
        return first + valid.days * DAY
    same = same_day_later(first, valid.count)
    return same if same.day == first.day else same + DAY


def missed(case: Case, gives: Gives, said: Proposed) -> date | None:
    """The last day on which one had to apply after the event, where the applicant came later. They are registered all the same:
    whoever decides sees it."""
    happened = case.corrected.get(f"project.{HAPPENED_ON}", case.registered.project.other.get(HAPPENED_ON))
    what, on = gives.known(said.what), day_of_event(happened or "", case.calendar.zone)
    if what.within is None or on is None:
        return None
    last = due(on, what.within, case.calendar).at
    return case.calendar.day_of(last) if case.registered.moments["receipt"] > last else None


def _payments(what: What, applied: date, decided: date) -> int:
    """From the month of the application: as many as the act says, or to the end of the budget's year."""
    if not what.every or what.times:
        return what.times or 1
    months = (decided.year - applied.year) * 12 + 12 - applied.month
    return max(months // EVERY[what.every] + 1, 0)
