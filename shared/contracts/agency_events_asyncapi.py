"""Builds the AsyncAPI 3 description of the agencies' feed. It is one file without outside references.

The generated document is committed as `agency_events.asyncapi.yaml`, and the installation serves it.
"""

from typing import Any
from uuid import NAMESPACE_URL, uuid5

from shared.contracts import agency_events as feed
from shared.contracts.agency_events import CLOUD_EVENT_MEDIA_TYPE, EVENT_DATA_CLASSES, AgencyEvent, AgencyEventData
from shared.contracts.open_schemas import open_schema
from shared.contracts.schema import HERE

AGENCY_ASYNCAPI_FILE = HERE / "agency_events.asyncapi.yaml"

_EXAMPLE_APPLICATION_ID = "9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4"
_TIME, _DUE = "2019-12-12T06:00:00Z", "2019-12-13T12:30:00Z"
_EXAMPLE_CASE_FIELDS = {"number": "REG/2019/000001", "procedure": "region-2019/grants", "provider": "region"}
_EXAMPLE_SUM = {"sum": "2500000.00"}
_EXAMPLE_COMPLAINT = {**_EXAMPLE_CASE_FIELDS, "complaint": "REG/2019/C000001"}
_EXAMPLE_SUCCESSOR_CASE = {
    **_EXAMPLE_CASE_FIELDS,
    "successor": "3f1c7a90-52be-5d14-9c08-6a4e7b2d91f5",
    "successor_number": "REG/2019/000214",
}
_EXAMPLE_ANSWER_URL_PATH = (
    f"/api/agencies/v1/cases/{_EXAMPLE_APPLICATION_ID}/questions/5b0e41c7-3d92-4f68-a1b5-7c8e9d0f2a36/answer"
)
EXAMPLE_DATA: dict[type[AgencyEventData], dict[str, Any]] = {
    feed.CaseRegisteredData: {**_EXAMPLE_CASE_FIELDS, "due": "2020-02-10T12:30:00Z"},
    feed.CaseEndedData: {**_EXAMPLE_CASE_FIELDS, "outcome": "contract", **_EXAMPLE_SUM},
    feed.CaseReopenedData: {**_EXAMPLE_CASE_FIELDS, "outcome": "refused", "sum": None},
    feed.RefusalAnnouncedData: {
        **_EXAMPLE_CASE_FIELDS,
        "object_until": "2019-12-18T12:30:00Z",
        "refuse_from": "2019-12-19T03:00:00Z",
    },
    feed.HearingAnsweredData: {**_EXAMPLE_CASE_FIELDS, "answer": "objection"},
    feed.ComplaintRegisteredData: {
        **_EXAMPLE_COMPLAINT,
        "about": "decision",
        "late": False,
        "due": "2019-12-23T12:30:00Z",
    },
    feed.ComplaintForwardedData: _EXAMPLE_COMPLAINT,
    feed.ComplaintExtendedData: {**_EXAMPLE_COMPLAINT, "due": "2020-01-10T12:30:00Z"},
    feed.ComplaintDecidedData: {**_EXAMPLE_COMPLAINT, "outcome": "cancelled"},
    feed.ComplaintDecisionRetractedData: _EXAMPLE_COMPLAINT,
    feed.DecisionCancelledData: _EXAMPLE_SUCCESSOR_CASE,
    feed.GrantReplacedData: _EXAMPLE_SUCCESSOR_CASE,
    feed.GrantReinstatedData: _EXAMPLE_CASE_FIELDS,
    feed.ActionDoneData: {**_EXAMPLE_CASE_FIELDS, "action": "check", "paragraph": "§5.2", "due": _DUE, "late": False},
    feed.TermMissedData: {**_EXAMPLE_CASE_FIELDS, "action": "check", "due": "2019-12-11T12:30:00Z"},
    feed.TermClearedData: {**_EXAMPLE_CASE_FIELDS, "action": "check", "due": "2019-12-11T12:30:00Z"},
    feed.PaymentOrderedData: {
        **_EXAMPLE_CASE_FIELDS,
        "order": f"/api/commission/v1/orders/contracts/{_EXAMPLE_APPLICATION_ID}",
        "lines": 1,
        **_EXAMPLE_SUM,
    },
    feed.PaymentConfirmedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.PaymentReturnedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.PaymentReturnCancelledData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.PaymentRecordedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.RepaymentRecordedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.RepaymentCancelledData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.RepaymentDemandedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.DemandLiftedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.GrantStoppedData: {**_EXAMPLE_CASE_FIELDS, "since": "2019-12-01"},
    feed.GrantResumedData: {**_EXAMPLE_CASE_FIELDS, "since": "2019-12-01"},
    feed.GrantRecalculatedData: {**_EXAMPLE_CASE_FIELDS, **_EXAMPLE_SUM},
    feed.QuestionAskedData: {**_EXAMPLE_CASE_FIELDS, "question": "tax-arrears", "answer": _EXAMPLE_ANSWER_URL_PATH},
    feed.EvaluationApprovedData: {
        "bin": "040540001234",
        "period": 2018,
        "part": "state-institutions",
        "total": 71,
        "max": 100,
    },
    feed.PersonErasedData: _EXAMPLE_CASE_FIELDS,
}
INTRODUCTION = (
    "Each agency gets one feed of CloudEvents, chosen by its procedures and rights. The events name nobody. Those of one "
    "case come in causal order. An event may come again with the same `id`. Paging, the webhook and Kafka bring the same "
    "events. Ignore types and fields that you do not know."
)
PAGING_DESCRIPTION = (
    "`GET` with an access token from `/api/agencies/v1/token`. The JSON response has the events in `items`, the cursor "
    "for `after` in `next`, and `more`. An unknown cursor is answered with 410."
)
WEBHOOK_DESCRIPTION = (
    "One `POST` for each event, to the address that the operator has entered. It is signed as Standard Webhooks "
    "specifies, in the headers `webhook-id`, `webhook-timestamp` and `webhook-signature`. Answer 2xx within 15 seconds, "
    "or the event is sent again before any other. 410 pauses the webhook."
)
KAFKA_DESCRIPTION = "The agency's own topic. A record's key is the event's `subject`, and its value is the whole event."
CHANNELS: dict[str, dict[str, Any]] = {
    "paging": {"address": "/api/agencies/v1/events", "description": PAGING_DESCRIPTION},
    "webhook": {"address": None, "description": WEBHOOK_DESCRIPTION},
    "kafka": {
        "address": "agency.{name}",
        "description": KAFKA_DESCRIPTION,
        "parameters": {"name": {"description": "The agency's name, which is also its `client_id`"}},
    },
}
PAGING_QUERY = {
    "type": "object",
    "properties": {"after": {"type": "string"}, "limit": {"type": "integer", "minimum": 1, "default": 100}},
}
OPERATION_BINDINGS: dict[str, dict[str, Any]] = {
    "paging": {"http": {"method": "GET", "query": PAGING_QUERY}},
    "webhook": {"http": {"method": "POST"}},
    "kafka": {"kafka": {}},
}


def build_agency_asyncapi() -> dict[str, Any]:
    """Build the document, with one message for each event and one channel for each way of delivery."""
    return {
        "asyncapi": "3.0.0",
        "info": {"title": "Reglament: events for agencies", "version": "1.0.0", "description": INTRODUCTION},
        "defaultContentType": CLOUD_EVENT_MEDIA_TYPE,
        "channels": {name: {**channel, "messages": _build_message_references()} for name, channel in CHANNELS.items()},
        "operations": {
            name: {"action": "send", "channel": {"$ref": f"#/channels/{name}"}, "bindings": bindings}
            for name, bindings in OPERATION_BINDINGS.items()
        },
        "components": {"messages": {data.name: _build_asyncapi_message(data) for data in EVENT_DATA_CLASSES}},
    }


def _build_message_references() -> dict[str, Any]:
    return {data.name: {"$ref": f"#/components/messages/{data.name}"} for data in EVENT_DATA_CLASSES}


def build_event_schema(data: type[AgencyEventData]) -> dict[str, Any]:
    """Return the JSON Schema of a whole event with this data. It has no references, and allows later additions."""
    envelope, data_schema = open_schema(AgencyEvent.model_json_schema()), open_schema(data.model_json_schema())
    own_properties = {"type": {"type": "string", "const": data.get_type()}, "data": data_schema}
    return {
        "description": " ".join(data_schema.pop("description").split()),
        "type": "object",
        "required": envelope["required"],
        "properties": envelope["properties"] | own_properties,
    }


def _build_asyncapi_message(data: type[AgencyEventData]) -> dict[str, Any]:
    payload = build_event_schema(data)
    return {
        "name": data.get_type(),
        "summary": payload.pop("description"),
        "x-rights": list(data.rights),
        "payload": payload,
        "examples": [{"name": data.name, "payload": _build_example_event(data)}],
    }


def _build_example_event(data: type[AgencyEventData]) -> dict[str, Any]:
    return {
        "specversion": "1.0",
        "id": str(uuid5(NAMESPACE_URL, data.get_type())),
        "source": "https://grants.example.kz",
        "type": data.get_type(),
        "subject": _EXAMPLE_APPLICATION_ID,
        "time": _TIME,
        "data": dict(EXAMPLE_DATA[data]),
    }
