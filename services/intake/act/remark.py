"""What is said about one place in an act's files: that it is wrong, or still to be decided."""

from pydantic import BaseModel, ConfigDict

from services.intake.act.refusals import AtLine, InFile
from shared.refusal import Refused
from shared.texts.languages import Language
from shared.texts.sentences import TranslatedMessage


class Remark(BaseModel):
    """`line`: none where it is about the file as a whole; `says`: in each language."""

    model_config = ConfigDict(frozen=True)

    file: str
    line: int | None
    says: dict[Language, str]

    @property
    def as_refusal(self) -> Refused:
        """Its place stands in the sentence, for people, and in the pointer, for programs."""
        message, pointer = TranslatedMessage(**self.says), f"/file/{self.file.replace('~', '~0').replace('/', '~1')}"
        if self.line is None:
            return InFile(file=self.file, what=message).for_field(pointer)
        return AtLine(file=self.file, line=self.line, what=message).for_field(f"{pointer}/{self.line}")
