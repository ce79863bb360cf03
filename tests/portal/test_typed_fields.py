"""The rows of a form's typed fields, from the submitted inputs to the request body."""

from types import SimpleNamespace

import pytest

from services.portal.forms import build_form_fields, fetch_no_options
from services.portal.typed_fields import build_body_with_typed_answers, lay_out_typed_fields

COLUMNS = {"ordered": True, "properties": {"tag": {"type": "string", "typed": True}}}
HIVES = {"type": "string", "typed": True, "format": "rows", "min_rows": 0, "max_rows": 2, "columns": COLUMNS}
SCHEMA = {"properties": {"project": {"ordered": True, "properties": {"hives": HIVES}}}}


@pytest.mark.parametrize(("entered", "sent"), [(2, 2), (3, 3), (50, 3)])
async def test_form_with_too_many_rows_is_not_cut_to_the_limit(entered, sent):
    submitted = {f"project.hives.{row}.tag": ["A"] for row in range(1, entered + 1)}
    fields = await build_form_fields(SCHEMA, fetch_no_options)
    await lay_out_typed_fields(SimpleNamespace(translate=str), fields, submitted)
    answers = build_body_with_typed_answers(SCHEMA, fields, submitted, None)["project"]
    assert answers == {"hives": str(sent)} | {f"hives.{row}.tag": "A" for row in range(1, sent + 1)}
