"""Runs the code blocks of the pages for an agency's developer exactly as they are printed."""

import asyncio
import os
import re
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from pathlib import Path

import playwright

from tests.support.examples import EXAMPLES_FOLDER

DEVELOPER_PAGES = [EXAMPLES_FOLDER.parent / name for name in ("agencies.md", "feed.md", "webhooks.md")]
COMMAND_BY_LANGUAGE = {
    "sh": ("sh", "-ec"),
    "js": (str(Path(playwright.__file__).parent / "driver" / "node"), "--input-type=module", "--eval"),
    "python": (sys.executable, "-c"),
}


def find_code_block(language: str, containing: str) -> str:
    """Return the only code block in this language that contains the text."""
    text = "".join(page.read_text() for page in DEVELOPER_PAGES)
    blocks = re.findall(rf"^```{language}\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
    [block] = [block for block in blocks if containing in block]
    return str(block)


@asynccontextmanager
async def start_code_block(
    language: str, containing: str, **variables: str
) -> AsyncIterator[asyncio.subprocess.Process]:
    """Start a code block with these environment variables, and kill it afterwards if it is still running."""
    process = await asyncio.create_subprocess_exec(
        *COMMAND_BY_LANGUAGE[language],
        find_code_block(language, containing),
        env={"PATH": os.environ["PATH"], **variables},
        stdout=asyncio.subprocess.PIPE,
    )
    try:
        yield process
    finally:
        with suppress(ProcessLookupError):
            process.kill()
        await process.communicate()


async def run_code_block(language: str, containing: str, **variables: str) -> str:
    """Run a code block to its end, and return what it printed."""
    async with start_code_block(language, containing, **variables) as process:
        output, _ = await process.communicate()
        assert process.returncode == 0
    return output.decode()
