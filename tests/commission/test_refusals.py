"""The commission's error messages are for people who know neither our field names nor our codes."""

import re
from pathlib import Path

import yaml

MESSAGES_FILE = Path(__file__).parents[2] / "shared/texts/problems/commission.yaml"


def test_error_messages_contain_no_internal_names() -> None:
    """In Kazakh and Russian texts, any word in Latin letters is an internal name."""
    texts = [part for text in yaml.safe_load(MESSAGES_FILE.read_text()).values() for part in text.values()]
    messages = [re.sub(r"{[\w:]+}", "", text[language]) for text in texts for language in ("kk", "ru")]
    assert len(messages) > 100
    assert [text for text in messages if re.search("[A-Za-z]", text)] == []
