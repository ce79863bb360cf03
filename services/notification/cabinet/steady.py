"""Appends a steady payment to the cabinet's stored row: to the list of payments, and as a message."""

from itertools import pairwise

from pydantic_core import from_json, to_json

from services.notification.cabinet.messages import build_message_about_payment
from services.notification.cabinet.payments import list_benefit_payments
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.case.steady_payments import SteadyPayments
from shared.kernel.projections.projection import ReadModelRows


def append_payments(rows: ReadModelRows, steady: SteadyPayments) -> ReadModelRows | None:
    if not rows or (rows[0]["tx"], rows[0]["position"]) != steady.earlier[-1].global_position:
        return None
    [row], newest = rows, steady.new[-1]
    row = row | {
        "version": row["version"] + len(steady.new),
        **newest.global_position._asdict(),
        "traceparent": from_json(newest.meta).get("traceparent"),
    }
    if not (new := [steady.parse(one) for one in steady.new if one.type not in EMAIL_OUTCOME_NAMES]):
        return [row]
    last_told = steady.parse(next(one for one in reversed(steady.earlier) if one.type not in EMAIL_OUTCOME_NAMES))
    state, messages = from_json(row["state"]), from_json(row["messages"])
    is_in_order = all(one.at <= other.at for one, other in pairwise([last_told, *new]))
    if not (state["given"] and messages and messages[-1]["id"] == str(last_told.id) and is_in_order):
        return None
    state["given"]["payments"][-1:] = list_benefit_payments(steady.excerpt)
    messages += [build_message_about_payment(steady.excerpt, event) for event in new]
    return [row | {"state": to_json(state).decode(), "messages": to_json(messages).decode()}]
