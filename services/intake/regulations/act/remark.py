"""The model for an error or warning found at one location in the files that define a legal act."""

from pydantic import BaseModel, ConfigDict

from services.intake.regulations.act.refusals import ProblemAtLegalActFileLine, ProblemInLegalActFile
from shared.refusal import Refused
from shared.texts.languages import Language
from shared.texts.sentences import TranslatedMessage


class LegalActFileProblem(BaseModel):
    """An error or warning found in one of the files that define a legal act.

    `line` is None if it concerns the whole file. `says` is the message in each language.
    """

    model_config = ConfigDict(frozen=True)

    file: str
    line: int | None
    says: dict[Language, str]

    @property
    def as_refusal(self) -> Refused:
        """This error or warning, converted to a `Refused` exception for an API response.

        The file and line appear in the message, for people, and in the JSON pointer, for programs.
        """
        message, pointer = TranslatedMessage(**self.says), f"/file/{self.file.replace('~', '~0').replace('/', '~1')}"
        if self.line is None:
            return ProblemInLegalActFile(file=self.file, what=message).attach_to_field(pointer)
        return ProblemAtLegalActFileLine(file=self.file, line=self.line, what=message).attach_to_field(
            f"{pointer}/{self.line}"
        )
