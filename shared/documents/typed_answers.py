"""The template values with which a document prints typed answers (`typed-answers` in `house.typ`)."""

from collections.abc import Mapping, Sequence
from typing import Any

from shared.procedure.answer_tables import lay_out_answers
from shared.procedure.format import Procedure


def build_typed_answers_values(
    procedure: Procedure, answers: Mapping[str, str], names: Sequence[str]
) -> dict[str, Any]:
    """Return nothing if there are no answers, so that the documents of other procedures keep their values."""
    if not (procedure.form.fields and answers):
        return {}
    kazakh, russian = (lay_out_answers(procedure.form, answers, names, language) for language in ("kk", "ru"))
    return {"typed": {"kk": kazakh.model_dump(), "ru": russian.model_dump()}}
