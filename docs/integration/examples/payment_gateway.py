"""The payment gateway's connector: it tells whether the fee of each new application is paid.

The agency needs the permission `answers` and the question `fee-paid`. This example reads the payments from a CSV file with
the columns `reference,number,amount`. A real connector calls the gateway in `check_payment` instead.
"""

import argparse
import json
from decimal import Decimal
from functools import partial
from pathlib import Path

import httpx
from agency_client import API_PREFIX, AgencyClient, Json, parse_arguments, read_table, run_connector, stop

PAYMENT_COLUMNS = {"reference": ".+", "number": r"\d{12}", "amount": r"\d+([.,]\d\d?)?"}
MAX_REFERENCE_LENGTH = 200
QUESTION_CLOSED_STATUSES = (403, 404, 409)
"""The question was answered before, or its case has ended since it was asked."""


def check_payment(payments: Path, case: str, number: str, fee: str | None) -> Json:
    """Find payments by this IIN or BIN that cover the fee, and reserve them, so that each pays for only one case.

    `no` refuses the application. Whenever the payments cannot be checked, the answer is therefore `unknown`.
    """
    if fee is None or not payments.exists():
        return {"answer": "unknown"}
    used_file = payments.with_suffix(".used.json")
    case_by_reference = json.loads(used_file.read_text()) if used_file.exists() else {}
    amounts = read_amounts(payments, number)
    own = [reference for reference in amounts if case_by_reference.get(reference) == case]
    free = [reference for reference in amounts if reference not in case_by_reference]
    sufficient = [reference for reference in free if amounts[reference] >= Decimal(fee)]
    chosen = []
    for reference in own + (sufficient or free):
        chosen.append(reference)
        if sum(amounts[part] for part in chosen) >= Decimal(fee):
            used_file.write_text(json.dumps(case_by_reference | dict.fromkeys(chosen, case)))
            return {"answer": "yes", "reference": ", ".join(chosen)[:MAX_REFERENCE_LENGTH]}
    return {"answer": "no"}


def read_amounts(payments: Path, number: str) -> dict[str, Decimal]:
    """Return one payer's amounts by reference. A repeated row counts once, and a contradicting one stops the connector."""
    rows = read_table(payments, **PAYMENT_COLUMNS)
    references = {row["reference"] for row in rows.values() if row["number"] == number}
    known: dict[str, tuple[str, Decimal]] = {}
    for line, row in rows.items():
        payment = row["number"], Decimal(row["amount"].replace(",", "."))
        if row["reference"] in references and known.setdefault(row["reference"], payment) != payment:
            stop(f"{payments}:{line}: an earlier row has this reference with another number or amount")
    return {reference: amount for reference, (_, amount) in known.items()}


def handle_event(payments: Path, client: AgencyClient, event: Json) -> None:
    data, case = event["data"], event["subject"]
    if event["type"] != "reglament.question.asked.v1" or data["question"] != "fee-paid":
        return
    try:
        people = client.get(f"{API_PREFIX}/cases/{case}/people")["items"]
        fee = data.get("amount")
        answer = check_payment(payments, case, people[0]["number"], fee) if people else {"answer": "unknown"}
        client.post(data["answer"], answer)
        print(data["number"], fee, answer["answer"])
    except httpx.HTTPStatusError as error:
        if error.response.status_code not in QUESTION_CLOSED_STATUSES:
            raise
        print(data["number"], "needs no answer any more")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Tell from a CSV file whether applications' fees are paid.")
    parser.add_argument("--payments", type=Path, default=Path("payments.csv"), help="columns: reference,number,amount")
    arguments = parse_arguments(parser)
    run_connector(partial(handle_event, arguments.payments), arguments)
