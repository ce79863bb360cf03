"""A row of a sitting's results, as a table sends it."""

from uuid import uuid4

from services.commission.sitting.commands import AgendaItemResult


def test_null_is_like_a_field_left_out():
    application = uuid4()
    row = AgendaItemResult(application=application, votes=None, recused=None, deferred=None)
    assert row == AgendaItemResult(application=application)
