"""Which first answers for an imported benefit's earlier month count as changes that a later period lacks."""

from datetime import date

import pytest

from services.commission.decisions.recalculation.facts import FactKey, Facts
from services.commission.decisions.review.changed_answers import AnswerHistory, Recalculation
from shared.contracts.intake import Relative
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from tests.notification.case_of_today import personal
from tests.support.law_today import local_time

MARCH, APRIL = date(2026, 3, 1), date(2026, 4, 1)


def build_family(*names: str) -> Facts:
    return {
        FactKey(HOUSEHOLD_ROWS_CODE, name): Relative(number=personal(name), name=personal(name), mark=name)
        for name in names
    }


@pytest.mark.parametrize(("imported", "missing_in_april"), [(["Асель"], ["Самат"]), ([], [])])
def test_new_member_is_a_change_only_if_the_import_named_the_family(imported, missing_in_april) -> None:
    history = AnswerHistory(None, [MARCH, APRIL], build_family(*imported), None, is_imported=True)
    for month, family in ((APRIL, build_family("Асель")), (MARCH, build_family("Асель", "Самат"))):
        history.recalculate(Recalculation(month, family, local_time("2026-04-02 12:00"), is_undoing=False))
    assert [key.row for cause in history.iter_causes() for key in cause.edits.get(APRIL, ())] == missing_in_april
