"""List all legal acts, each with the linter's warnings about its most recently published files."""

from collections.abc import Collection
from datetime import datetime
from itertools import groupby

from pydantic import TypeAdapter

from services.intake.regulations.act.domain import LegalActAggregate
from services.intake.regulations.act.examples import list_example_editions
from services.intake.regulations.act.figures import list_reference_amount_codes
from services.intake.regulations.act.remark import LegalActFileProblem
from services.intake.regulations.act.schemas import (
    LegalActResponse,
    build_act_response,
    build_reference_amount_response,
)
from services.intake.regulations.edition.editions import list_current_editions
from services.intake.regulations.edition.schemas import build_procedure_summary
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

LATEST_LINT_REMARKS_SQL = """
select distinct on (stream) stream, data::jsonb ->> 'undecided' as undecided from events
  where type = 'act.published' order by stream, version desc
"""
LINT_REMARKS_TYPE_ADAPTER = TypeAdapter(list[LegalActFileProblem])


async def list_published_legal_acts(work: UnitOfWork, language: Language) -> list[LegalActResponse]:
    undecided = {
        row["stream"]: LINT_REMARKS_TYPE_ADAPTER.validate_json(row["undecided"])
        for row in await work.store.pool.fetch(LATEST_LINT_REMARKS_SQL)
    }
    responses = []
    for code, group in groupby(
        await list_current_editions(work.store, work.now), lambda entry: entry[0].edition.act.code
    ):
        procedures, entered = list(group), await load_entered_reference_amounts(work, code)
        editions, today = [published.edition for published, _ in procedures], procedures[-1][1]
        act, lines = (
            editions[-1].act,
            [build_procedure_summary(published, day, work.now) for published, day in procedures],
        )
        figures = [
            build_reference_amount_response(act, figure, today, entered)
            for figure in list_reference_amount_codes(editions)
        ]
        responses.append(
            build_act_response(act, lines, figures, undecided.get(LegalActAggregate.create_id(code)), language)
        )
    return responses


def list_unpublished_example_acts(
    published: Collection[LegalActResponse], now: datetime, language: Language
) -> list[LegalActResponse]:
    """Return the example acts that are not among the `published` ones."""
    codes, responses = {act.code for act in published}, []
    for code, group in groupby(list_example_editions(), lambda example: example.edition.act.code):
        if code not in codes:
            examples = list(group)
            lines = [build_procedure_summary(p, p.edition.act.get_local_date(now), now) for p in examples]
            response = build_act_response(examples[0].edition.act, lines, [], None, language)
            responses.append(response.model_copy(update={"published": False}))
    return responses
