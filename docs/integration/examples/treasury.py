"""A treasury's connector. It writes each payment order as a file for the bank, and reports the bank's statement back.

The agency needs the permission `pay`. A real connector writes and reads its bank's own formats instead of CSV.
"""

import argparse
import csv
from collections import defaultdict
from datetime import date
from functools import partial
from pathlib import Path

from agency_client import AgencyClient, Json, connect, parse_arguments, read_table, run_connector

ORDERS_FOLDER = Path("orders")
COLUMNS = ("order", "line", "application", "number", "name", "iban", "cash", "sum")
STATEMENT_COLUMNS = {
    "order": r"/api/commission/v1/orders/[\w/-]+",
    "line": r"\d+",
    "outcome": "paid|returned",
    "on": r"\d{4}-\d\d-\d\d",
    "reference": ".{0,200}",
    "reason": ".{0,200}",
}
MAX_REPORTED_LINES = 1000


def handle_event(since: date, client: AgencyClient, event: Json) -> None:
    if event["type"] == "reglament.payment.ordered.v1" and event["time"] >= since.isoformat():
        write_bank_file(client, event["data"]["order"])
    elif event["type"] == "reglament.person.erased.v1":
        forget_erased_person(client, event["subject"])


def is_to_be_paid(line: Json) -> bool:
    """A line that was sent back has been returned, or has a replaced account. A stopped one is not due."""
    return bool(line["number"]) and line.keys().isdisjoint({"sent_back", "stopped"})


def write_bank_file(client: AgencyClient, order: str) -> None:
    """Write the lines that are still to be paid. The file is named after the order, so no order gets two files."""
    unreported = [line for line in client.iter_items(order) if "outcome" not in line]
    lines = [line for line in unreported if is_to_be_paid(line)]
    ORDERS_FOLDER.mkdir(exist_ok=True)
    path = ORDERS_FOLDER / f"{order.partition('/orders/')[2].replace('/', '-')}.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        writer = csv.DictWriter(file, COLUMNS, extrasaction="ignore")
        writer.writeheader()
        writer.writerows({"order": order, **line, "name": escape_formula(line["name"])} for line in lines)
    print(f"{path}: lines to pay: {len(lines)}")
    if skipped := [str(line["line"]) for line in unreported if not is_to_be_paid(line)]:
        # Until they are reported, their money may count as sent, and so it goes on no later order.
        print(f"{order}: lines skipped: {', '.join(skipped)}. Report each as returned, unless it was paid earlier.")


def escape_formula(text: str) -> str:
    """Keep a spreadsheet from running a text that an applicant has typed."""
    return f"'{text}" if text.startswith(("=", "+", "-", "@")) else text


def forget_erased_person(client: AgencyClient, application: str) -> None:
    """Write the files of this case again, which leaves the erased person out."""
    for path in sorted(ORDERS_FOLDER.glob("*.csv")):
        rows = read_table(path, order=".+", application=".*").values()
        if order := next((row["order"] for row in rows if row["application"] == application), None):
            write_bank_file(client, order)


def report_statement(client: AgencyClient, statement: Path) -> None:
    """Report a file with the columns order, line, outcome, on, reference and reason. Repeating it changes nothing."""
    for order, reports in plan_reports(statement).items():
        for lines in reports:
            for start in range(0, len(lines), MAX_REPORTED_LINES):
                client.post(f"{order}/outcomes", {"lines": lines[start : start + MAX_REPORTED_LINES]})
        print(f"{order}: lines reported: {len(reports[0])}")


def plan_reports(statement: Path) -> dict[str, list[list[Json]]]:
    """Return each order's reports in the order of sending. One report may give only one outcome for a line.

    A line's outcomes follow their days.
    """
    rows = read_table(statement, **STATEMENT_COLUMNS)
    reports_by_order: dict[str, list[list[Json]]] = defaultdict(list)
    outcomes_by_line: dict[tuple[str, int], list[str]] = defaultdict(list)
    for number, row in sorted(rows.items(), key=lambda item: rank_outcome(item[1])):
        order, line = row.pop("order"), int(row["line"])
        reports, earlier = reports_by_order[order], outcomes_by_line[order, line]
        if earlier[-1:] == [row["outcome"]]:
            print(f"{statement}:{number}: skipped, because another row already reports line {line} as {row['outcome']}")
            continue
        if len(reports) == len(earlier):
            reports.append([])
        reports[len(earlier)].append({**row, "line": line})
        earlier.append(row["outcome"])
    return reports_by_order


def rank_outcome(row: dict[str, str]) -> tuple[str, bool]:
    """Within a day, a return follows its payment. A contract can be paid after a return, so its rows keep their order."""
    return row["on"], row["outcome"] == "returned" and "/orders/contracts/" not in row["order"]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Write each payment order under ./orders, and report outcomes.")
    parser.add_argument(
        "--since",
        type=date.fromisoformat,
        default=date.min,
        metavar="YYYY-MM-DD",
        help="skip earlier orders: they were paid by hand",
    )
    parser.add_argument("--statement", type=Path, metavar="FILE", help="report the outcomes in this CSV file instead")
    options = parse_arguments(parser)
    if options.statement:
        with connect() as agency:
            report_statement(agency, options.statement)
    else:
        run_connector(partial(handle_event, options.since), options)
