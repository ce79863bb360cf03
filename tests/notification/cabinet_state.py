"""Shows a case as the applicant's cabinet would, from the events in any service's store and without running notification."""

import json
from dataclasses import fields
from typing import Any
from uuid import UUID

from services.notification.cabinet.projections import ApplicationStateRow, build_application_read_model_row
from services.notification.cabinet.schemas import render_application_state
from shared.case.projections import load_projection_context
from shared.kernel.node import ServiceNode


async def build_cabinet_row(node: ServiceNode, application: UUID | str) -> ApplicationStateRow:
    subject = str(application)
    events = await node.store.read_integration_events_for_subjects([subject])
    context = await load_projection_context(node.store, node.vault, events)
    [columns] = build_application_read_model_row(subject, events, context)
    values = {**columns, "application": subject, "edition": context.editions[columns["edition"]]}
    return ApplicationStateRow(**{f.name: values[f.name] for f in fields(ApplicationStateRow) if f.name in values})


async def render_cabinet_state(node: ServiceNode, application: UUID | str) -> dict[str, Any]:
    row = await build_cabinet_row(node, application)
    state: dict[str, Any] = json.loads(render_application_state(row, "en", await node.clock.now()))
    return state
