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
from agency_client import API_PREFIX, AgencyClient, Json, parse_arguments, read_table, run_connector

PAYMENT_COLUMNS = {"reference": ".+", "number": r"\d{12}", "amount": r"\d+([.,]\d\d?)?"}
QUESTION_CLOSED_STATUSES = (403, 404, 409)
"""The question was answered before, or its case has ended since it was asked."""


def check_payment(payments: Path, case: str, number: str, fee: str | None) -> Json:
    """Find a payment of at least the fee by this IIN or BIN, and reserve it, so that it pays for only one case.

    `no` refuses the application. Whenever the payments cannot be checked, the answer is therefore `unknown`.
    """
    if fee is None or not payments.exists():
        return {"answer": "unknown"}
    used_file = payments.with_suffix(".used.json")
    case_by_reference = json.loads(used_file.read_text()) if used_file.exists() else {}
    for payment in read_table(payments, **PAYMENT_COLUMNS).values():
        is_enough = payment["number"] == number and Decimal(payment["amount"].replace(",", ".")) >= Decimal(fee)
        if is_enough and case_by_reference.setdefault(payment["reference"], case) == case:
            used_file.write_text(json.dumps(case_by_reference))
            return {"answer": "yes", "reference": payment["reference"]}
    return {"answer": "no"}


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
