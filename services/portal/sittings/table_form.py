"""Converts the secretary's input in a sitting's results form to an API request, and maps the API's errors back to its rows."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Required, TypedDict

from services.portal.api_types import AgendaItemResponse, BenefitOption, Problem, SittingResponse, SittingTableResponse
from services.portal.formatting import group_digits

ROW_JSON_POINTER_PATTERN = re.compile(r"/items/([^/]+)")
FORM_CONTROL_FIELDS = ("do", "request", "key", "table")
UNANIMOUS_VOTE_OPTIONS = ("for", "against")


class ResultRow(TypedDict, total=False):
    """One item's result in a request. `votes` is one vote for all members, or each member's own."""

    application: Required[str]
    deferred: bool
    what: str
    count: str | None
    sum: str
    reasons: str | None
    ground: str | None
    conclusion: str | None
    votes: str | Mapping[str, str]
    recused: list[str]


class ResultsRequest(TypedDict, total=False):
    items: Required[list[ResultRow]]
    present: list[str]
    at: str


@dataclass(frozen=True)
class SittingResultsInput:
    """What the secretary has entered in a sitting's results form. Each row's inputs are named like `vote.<application>`.

    A row's `vote` is `for` or `against` if the vote is unanimous, `split` if each member's vote is in a separate `hand`
    input, or `later` if the item is deferred. If the `rest` input is set, rows without a vote count as `for`.
    `seal` is the signed input that says what the table showed when it was opened.
    """

    values: Mapping[str, str]
    seal: str = ""

    @classmethod
    def for_new_form(cls, sitting: SittingResponse) -> SittingResultsInput:
        """Return the form's initial values: all members are present, and each item shows its current proposal."""
        values = {f"present.{member}": "yes" for member in sitting["composition"]["members"]}
        for item in sitting["items"]:
            values |= {
                f"{field}.{item['application']}": value for field, value in get_proposal_form_values(item).items()
            }
        return cls(values)

    @classmethod
    def from_submitted(cls, submitted: Mapping[str, object]) -> SittingResultsInput:
        """Create the input from a submitted results form.

        Empty and default values are dropped, so that the preview or login page has fewer hidden inputs to carry.
        """
        texts = {name: value.strip() for name, value in submitted.items() if isinstance(value, str)}
        return cls(
            {
                name: text
                for name, text in texts.items()
                if text and name not in FORM_CONTROL_FIELDS and not (name.startswith("hand.") and text == "for")
            },
            texts.get("table", ""),
        )

    def get(self, *name_parts: str) -> str:
        return self.values.get(".".join(name_parts), "")

    def get_vote(self, application: str) -> str:
        return self.get("vote", application) or ("for" if self.get("rest") else "")

    def build_request(self, table: SittingTableResponse) -> ResultsRequest:
        """Return the body of `POST /results` for the undecided rows that have a vote or are deferred."""
        sitting = table["sitting"]
        present = sitting["present"] or [m for m in sitting["composition"]["members"] if self.get("present", m)]
        items = [item for item in list_undecided_items(sitting) if self.get_vote(item["application"])]
        request: ResultsRequest = {"items": [self._build_request_row(item, table, present) for item in items]}
        if sitting["present"] is None:
            request["present"] = present
        if held_at := self.get("at"):
            request["at"] = held_at + sitting["starts_at"][-len("+06:00") :]
        return request

    def list_rows_without_vote(self, sitting: SittingResponse) -> list[str]:
        """Return the applications whose row has new input but no vote. Recording the table would lose that input."""
        unmarked = [item for item in list_undecided_items(sitting) if not self.get_vote(item["application"])]
        return [item["application"] for item in unmarked if self._has_new_input(item)]

    def _has_new_input(self, item: AgendaItemResponse) -> bool:
        application, proposal = item["application"], get_proposal_form_values(item)
        visible = ("what", "count", "reasons") if self.get("what", application) else ("sum", "reasons")
        return any(self.get(field, application) not in ("", proposal.get(field)) for field in visible)

    def _build_request_row(
        self, item: AgendaItemResponse, table: SittingTableResponse, present: list[str]
    ) -> ResultRow:
        application = item["application"]
        vote = self.get_vote(application)
        if vote == "later":
            return {"application": application, "deferred": True}
        row: ResultRow = {
            **self._build_proposal(item, table["rows"][application]["options"]),
            "reasons": self.get("reasons", application) or None,
            "ground": self.get("ground", application) or None,
            "conclusion": item["conclusion"] if item["note"] else None,
        }
        if vote in UNANIMOUS_VOTE_OPTIONS:
            return row | {"votes": vote}
        waiting = [member for member in present if member not in item["votes"] and member not in item["recused"]]
        hands = {member: self.get("hand", application, member) or "for" for member in waiting}
        return row | {
            "votes": {member: hand for member, hand in hands.items() if hand != "recused"},
            "recused": [member for member, hand in hands.items() if hand == "recused"],
        }

    def _build_proposal(self, item: AgendaItemResponse, options: list[BenefitOption]) -> ResultRow:
        """Return the start of a row, with the benefit or amount that is proposed for one agenda item.

        `count` (the benefit's amount) is None if the act fixes the amount.
        """
        application = item["application"]
        row: ResultRow = {"application": application}
        if not options:
            is_changed = group_digits(self.get("sum", application)) not in (
                "",
                get_proposal_form_values(item).get("sum"),
            )
            return {**row, "sum": self.get("sum", application)} if is_changed else row
        what = self.get("what", application) or (
            self.get("rest-what") if self.get_vote(application) != "against" else ""
        )
        is_fixed = any(option["what"] == what and not option["up_to"] for option in options)
        return (
            {**row, "what": what, "count": None if is_fixed else self.get("count", application) or None}
            if what
            else row
        )


def list_undecided_items(sitting: SittingResponse) -> list[AgendaItemResponse]:
    return [item for item in sitting["items"] if not (item["off"] or item["count"])]


def get_proposal_form_values(item: AgendaItemResponse) -> dict[str, str]:
    """Return the form values for the benefit or amount that is currently proposed for an agenda item."""
    if item["benefit"]:
        return {"what": item["benefit"]["what"], "count": item["benefit"]["count"]}
    return {"sum": group_digits(item["sum"])} if item["sum"] else {}


def list_applications_refused_without_ground(request: ResultsRequest, preview: SittingTableResponse) -> list[str]:
    """Return the applications that the entered results refuse without naming the legal ground for the refusal."""
    submitted = {row["application"] for row in request["items"]}
    refused = (i["application"] for i in preview["sitting"]["items"] if i["state"] == "refused" and not i["ground"])
    return [
        application
        for application in refused
        if application in submitted and preview["rows"][application]["needs_ground"]
    ]


def list_applications_cut_without_reasons(request: ResultsRequest, preview: SittingTableResponse) -> list[str]:
    """Return the applications that would get less than they asked for, with only the standard reasons."""
    unexplained = {row["application"] for row in request["items"] if not row.get("reasons")}
    granted = (i for i in preview["sitting"]["items"] if i["state"] == "granted" and i["application"] in unexplained)
    return [i["application"] for i in granted if Decimal(i["sum"] or 0) < Decimal(i["amount"] or 0)]


def expand_to_individual_member_votes(request: ResultsRequest, previewed_sitting: SittingResponse) -> ResultsRequest:
    """Return the sitting results with a separate vote for each commission member, exactly as the preview shows them.

    If a member changes their vote before the secretary confirms, the API then rejects that application's result. So
    nothing is recorded that the secretary did not see.
    """
    votes = {item["application"]: item["votes"] for item in previewed_sitting["items"]}
    rows = [row if row.get("deferred") else row | {"votes": votes[row["application"]]} for row in request["items"]]
    return request | {"items": rows}


def replace_row_numbers_in_errors(problem: Problem, request: ResultsRequest) -> Problem:
    """Replace the row numbers in an API error's JSON pointers with application ids, because the request omits empty rows."""

    def replace_row_number(match: re.Match[str]) -> str:
        return f"/items/{request['items'][int(match[1])]['application']}"

    errors = problem.get("errors") or ()
    return {
        **problem,
        "errors": [{**e, "pointer": ROW_JSON_POINTER_PATTERN.sub(replace_row_number, e["pointer"], 1)} for e in errors],
    }


def group_errors_by_application(problem: Problem) -> dict[str, list[Mapping[str, object]]]:
    """Return the errors of each row, by application. `field` is the request's field that an error points to."""
    errors: dict[str, list[Mapping[str, object]]] = {}
    for error in problem.get("errors") or ():
        if match := ROW_JSON_POINTER_PATTERN.match(error["pointer"]):
            errors.setdefault(match[1], []).append({**error, "field": error["pointer"][match.end() + 1 :]})
    return errors


def summarize_form_errors(problem: Problem, sitting: SittingResponse) -> list[tuple[str, str]]:
    """Return (element id, message) for the summary above the table. A row is named by its applicant or project."""
    names = {
        item["application"]: (item["title"] if item["amount"] else item["applicant"]) or item["number"]
        for item in sitting["items"]
    }
    summary = []
    for error in problem.get("errors") or ():
        if match := ROW_JSON_POINTER_PATTERN.match(error["pointer"]):
            summary.append((f"item-{match[1]}", f"{names.get(match[1], '–')}. {error['what']}."))
        else:
            summary.append((error["pointer"].split("/")[-1], f"{error['what']}. {error['how']}"))
    return summary
