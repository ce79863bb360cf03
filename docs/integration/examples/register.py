"""A state register's connector: it answers the questions that executors ask about applicants.

The agency needs the permission `answers` and one or more questions. This example looks the answers up in a CSV file with the
columns `number,question,answer` and, optionally, `as_of`. A real connector calls the register in `look_up` instead.
"""

import argparse
from functools import partial
from pathlib import Path

import httpx
from agency_client import API_PREFIX, AgencyClient, Json, parse_arguments, read_table, run_connector

RECORD_COLUMNS = {
    "number": r"\d{12}",
    "question": "[a-z-]+",
    "answer": "yes|no|unknown",
    "as_of": r"(\d{4}-\d\d-\d\d)?",
}
QUESTION_CLOSED_STATUSES = (403, 404, 409)
"""The question was answered before, or its case has ended since it was asked."""


def look_up(records: Path, number: str, question: str) -> Json:
    """Return the latest answer about the person or business with this IIN or BIN: by `as_of`, and then by line.

    If a record without a day contradicts that answer, nobody knows which is later, and the answer is `unknown`.
    """
    rows = read_table(records, **RECORD_COLUMNS) if records.exists() else {}
    found = {line: row for line, row in rows.items() if (row["number"], row["question"]) == (number, question)}
    if not found:
        return {"answer": "unknown"}
    line, latest = max(found.items(), key=lambda item: (item[1]["as_of"], item[0]))
    if latest["as_of"] and any(not row["as_of"] and row["answer"] != latest["answer"] for row in found.values()):
        return {"answer": "unknown"}
    return {"answer": latest["answer"], "as_of": latest["as_of"] or None, "reference": f"{records.stem}-{line}"}


def handle_event(records: Path, client: AgencyClient, event: Json) -> None:
    data = event["data"]
    if event["type"] != "reglament.question.asked.v1" or data["question"] == "fee-paid":
        return
    try:
        people = client.get(f"{API_PREFIX}/cases/{event['subject']}/people")["items"]
        answer = look_up(records, people[0]["number"], data["question"]) if people else {"answer": "unknown"}
        client.post(data["answer"], answer)
        print(data["number"], data["question"], answer["answer"])
    except httpx.HTTPStatusError as error:
        if error.response.status_code not in QUESTION_CLOSED_STATUSES:
            raise
        print(data["number"], data["question"], "needs no answer any more")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Answer executors' questions from a CSV file.")
    parser.add_argument("--records", type=Path, default=Path("records.csv"), help="columns: number,question,answer")
    arguments = parse_arguments(parser)
    run_connector(partial(handle_event, arguments.records), arguments)
