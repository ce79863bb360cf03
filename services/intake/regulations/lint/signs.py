"""A lint check for characters in a regulation's texts that cannot be printed in PDF documents."""

from collections.abc import Iterator
from pathlib import Path
from typing import cast

import yaml

from shared.documents.fonts import describe_unprintable_characters
from shared.documents.requisites import LEGAL_ACT_PARTY_DETAILS_FILE
from shared.operator_files import RegulationFileFault, read_operator_file_as_text
from shared.procedure.editions import list_procedure_files
from shared.procedure.wording import DISPLAY_NAMES_FILE
from shared.texts.sentences import translate_message


def find_unprintable_characters_in_act(folder: Path) -> Iterator[RegulationFileFault]:
    """Yield a warning for each value in the act's YAML files that has unprintable characters. Comments are not checked."""
    optional_files = (*folder.glob(DISPLAY_NAMES_FILE), *folder.glob(LEGAL_ACT_PARTY_DETAILS_FILE))
    for path in (folder / "act.yaml", *list_procedure_files(folder), *optional_files):
        text = read_operator_file_as_text(path)
        for token in yaml.scan(text, yaml.SafeLoader) if describe_unprintable_characters(text) else ():
            if isinstance(token, yaml.ScalarToken) and (signs := describe_unprintable_characters(token.value)):
                message = translate_message("a document can't print {signs}; use words or other signs", signs=signs)
                yield RegulationFileFault(path, cast("yaml.Mark", token.start_mark).line + 1, "", message)
