"""Finds the edition that a row follows."""

from dataclasses import dataclass, field

from services.intake.cases.takeover.drafts import get_day_of_receipt
from services.intake.cases.takeover.rows import SpendingRow, TakeoverRow
from services.intake.regulations.edition.editions import load_regulation_editions, select_current_edition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.editions import PublishedEdition


@dataclass
class ProviderEditions:
    """Loads each procedure's editions once."""

    provider: str
    _by_procedure: dict[str, list[PublishedEdition]] = field(default_factory=dict)

    async def find_edition(self, work: UnitOfWork, row: TakeoverRow) -> PublishedEdition | None:
        """Return the edition of the row's day or, if Reglament has none, the latest."""
        if row.procedure not in self._by_procedure:
            editions = await load_regulation_editions(work.store, row.procedure)
            self._by_procedure[row.procedure] = [
                one for one in editions if one.edition.procedure.provider.code == self.provider
            ]
        editions = self._by_procedure[row.procedure]
        day = row.spent_on if isinstance(row, SpendingRow) else get_day_of_receipt(row)
        return select_current_edition(editions, work.now, day)[0] if editions else None
