"""The commission's refusals speak to people, who know neither our fields nor our codes."""

import re
from pathlib import Path

import yaml

FILE = Path(__file__).parents[2] / "shared/texts/problems/commission.yaml"


def test_no_word_of_ours_stands_in_them() -> None:
    """In Kazakh and Russian that is any word in Latin letters."""
    texts = [part for text in yaml.safe_load(FILE.read_text()).values() for part in text.values()]
    told = [re.sub(r"{[\w:]+}", "", text[language]) for text in texts for language in ("kk", "ru")]
    assert len(told) > 100
    assert [text for text in told if re.search("[A-Za-z]", text)] == []
