"""The manual's commands for an installation under Docker."""

import re
from textwrap import dedent

from tests.architecture.sources import ROOT


def read_manual_commands(page: str, heading: str) -> list[str]:
    """Return the lines of all shell blocks in one section of a page in docs/operations."""
    text = (ROOT / "docs" / "operations" / page).read_text()
    [section] = re.findall(rf"^#+ {heading}\n(.*?)(?=^##|\Z)", text, re.MULTILINE | re.DOTALL)
    blocks = re.findall(r"^ *```sh\n(.*?)^ *```", section, re.MULTILINE | re.DOTALL)
    return [line for block in blocks for line in dedent(block).splitlines()]


INSTALL = read_manual_commands("install.md", "Install with Docker")
BACK_UP = read_manual_commands("backup.md", "Back up under Docker")
UPGRADE = read_manual_commands("upgrade.md", "Docker")
RESTORE = read_manual_commands("backup.md", "Restore under Docker")
