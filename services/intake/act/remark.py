"""A remark on one location in an act's files: an error or an open question."""

from pydantic import BaseModel, ConfigDict

from services.intake.act.refusals import AtLine, InFile
from shared.refusal import Refused
from shared.texts.languages import Language
from shared.texts.sentences import TranslatedMessage


class Remark(BaseModel):
    """An error or open question in an act's file.

    `line` is None for the whole file. `says` is the text in each language.
    """

    model_config = ConfigDict(frozen=True)

    file: str
    line: int | None
    says: dict[Language, str]

    @property
    def as_refusal(self) -> Refused:
        """The remark as a refusal.

        The location is in the message, for people, and in the JSON pointer, for programs.
        """
        message, pointer = TranslatedMessage(**self.says), f"/file/{self.file.replace('~', '~0').replace('/', '~1')}"
        if self.line is None:
            return InFile(file=self.file, what=message).attach_to_field(pointer)
        return AtLine(file=self.file, line=self.line, what=message).attach_to_field(f"{pointer}/{self.line}")
