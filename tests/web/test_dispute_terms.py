"""The pages of disputes, the register, the overview and the catalogue use the glossary's word: өтінім, заявка."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
OTHER_WORD_PATTERN = re.compile(r"өтініш(?! беруш)|заявлени", re.IGNORECASE)


def test_other_word_names_only_a_request_within_a_case() -> None:
    patterns = [
        pattern
        for topic in ("hearing", "complaint", "successor")
        for pattern in (f"shared/texts/**/*{topic}*.yaml", f"services/portal/{topic}/words.yaml")
    ]
    patterns += [f"services/portal/{topic}/words.yaml" for topic in ("register", "overview", "catalogue")]
    lines = [
        line for pattern in patterns for file in ROOT.glob(pattern) for line in file.read_text("utf-8").splitlines()
    ]
    assert lines
    assert [line for line in lines if OTHER_WORD_PATTERN.search(line) and "request" not in line] == []
