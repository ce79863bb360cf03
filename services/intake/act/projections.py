"""The query that lists all acts, each with the lint remarks on its last published archive."""

from itertools import groupby

from pydantic import TypeAdapter

from services.intake.act.domain import LegalActAggregate
from services.intake.act.figures import list_reference_amount_codes
from services.intake.act.remark import LegalActFileProblem
from services.intake.act.schemas import LegalActResponse, build_act_response, build_reference_amount_response
from services.intake.edition.editions import list_current_editions
from services.intake.edition.schemas import build_procedure_summary
from shared.case.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

LATEST_LINT_REMARKS_SQL = """
select distinct on (stream) stream, data::jsonb ->> 'undecided' as undecided from events
  where type = 'act.published' order by stream, version desc
"""
LINT_REMARKS_TYPE_ADAPTER = TypeAdapter(list[LegalActFileProblem])


async def list_act_responses(work: UnitOfWork, language: Language) -> list[LegalActResponse]:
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
