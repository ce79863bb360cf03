"""The request bodies of a question to other agencies, and of an agency's answer."""

from pydantic import Field

from shared.contracts.questions import AnswerCode, QuestionCode
from shared.web.commands import Command, PlausibleDate, ShortInputLine


class AskQuestion(Command):
    question: QuestionCode = Field(examples=["tax-arrears"])


class AnswerQuestion(Command):
    answer: AnswerCode = Field(description="`unknown` may later be replaced by `yes` or `no`", examples=["no"])
    as_of: PlausibleDate | None = Field(None, description="The day on which it was true", examples=["2026-01-12"])
    reference: ShortInputLine | None = Field(
        None, description="Its number in your own records", examples=["KGD-2026-5521"]
    )
