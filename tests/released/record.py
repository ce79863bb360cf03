"""`python -m tests.released.record` records the read models that today's code builds from each release's backup.

It also records the statements of a release that has none yet. Recorded statements are never replaced.
"""

import asyncio

from tests.released.backups import fold_backup
from tests.released.read_models import digest_read_models, save_read_models
from tests.released.releases import RELEASES
from tests.released.statements import STATEMENTS_FILE_NAME, read_statements


async def main() -> None:
    built = {}
    for release in RELEASES:
        async with fold_backup(release) as backup:
            built[release] = await digest_read_models(backup)
            if not (path := release / STATEMENTS_FILE_NAME).exists():
                path.write_text("\n".join(await read_statements(backup)) + "\n")
    save_read_models(built)


if __name__ == "__main__":
    asyncio.run(main())
