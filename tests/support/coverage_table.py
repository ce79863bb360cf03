"""Print the coverage of each area from a JSON report of coverage.py. `make coverage` runs it."""

import json
import sys
from collections import Counter, defaultdict
from pathlib import Path, PurePosixPath

COUNTS = ("covered_lines", "num_statements", "covered_branches", "num_branches")
TOTAL = "total"


def list_areas(file: str) -> list[str]:
    """Return the rows that a file counts in, such as `services/intake` and `services/intake/cases`."""
    folders = PurePosixPath(file).parent.parts
    depth = 3 if file.startswith(("services/", "shared/case/")) else 2
    return [TOTAL, *("/".join(folders[:end]) for end in range(1, min(depth, len(folders)) + 1))]


def format_share(covered: int, total: int) -> str:
    return f"{covered / total:10.1%}" if total else f"{'-':>10}"


def print_table(report: Path) -> None:
    counts_by_area: dict[str, Counter[str]] = defaultdict(Counter)
    for file, measured in json.loads(report.read_text())["files"].items():
        for area in list_areas(file):
            counts_by_area[area].update({name: measured["summary"][name] for name in COUNTS})
    print(f"{'Area':40}{'Lines':>10}{'Branches':>10}")
    for area, counts in sorted(counts_by_area.items()):
        lines = format_share(counts["covered_lines"], counts["num_statements"])
        print(f"{area:40}{lines}{format_share(counts['covered_branches'], counts['num_branches'])}")


if __name__ == "__main__":
    print_table(Path(sys.argv[1]))
