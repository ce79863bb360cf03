"""Builds the packet that members read and sign: the list of decisions, the protocol and its annexes in one PDF.

The list names many people, so it cannot be stored under one person's key. Each row is embedded in its annex instead.
The signatures cover it through the annex's digest, and an erasure destroys it with the annex.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from io import BytesIO
from typing import Any
from uuid import UUID

from pypdf import PdfReader

from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.protocol.documents import DECISION_FILE_NAME
from shared.documents.packets import join_pdfs
from shared.documents.rendering import PdfDocument, render_pdf
from shared.texts.amounts import format_money


def build_protocol_packet(sitting: Sitting, protocol: PdfDocument, file: bytes, annexes: Mapping[UUID, bytes]) -> bytes:
    """Join the protocol's `file` and the annexes that are not erased. Do not call it on the event loop.

    The list is left out unless every annex has its row. Those of earlier releases have none.
    """
    rows = {application: _read_row(annex) for application, annex in annexes.items()}
    signed_rows = [rows.get(item.application) for item in sitting.active_agenda_items]
    front = [render_pdf(_build_list_document(protocol, signed_rows))] if rows and all(rows.values()) else []
    return join_pdfs([*front, file, *annexes.values()])


def _read_row(annex: bytes) -> dict[str, Any] | None:
    files = PdfReader(BytesIO(annex)).attachments
    return dict(json.loads(files[DECISION_FILE_NAME][0])) if DECISION_FILE_NAME in files else None


def _build_list_document(protocol: PdfDocument, rows: Sequence[dict[str, Any] | None]) -> PdfDocument:
    """Build the list of decisions. An erased row is None, and its sum is not in the total, which would give it away."""
    sums = [Decimal(row["total"]) for row in rows if row and row["total"]]
    values = {
        **{name: protocol.values[name] for name in ("number", "title", "begun")},
        "items": [
            {
                "position": item["position"],
                "number": item["number"],
                "row": row and row | {"total": row["total"] and format_money(row["total"])},
            }
            for item, row in zip(protocol.values["items"], rows, strict=True)
        ],
        "total": format_money(f"{sum(sums):.2f}") if sums else None,
    }
    return replace(protocol, kind="protocol-list", values=values, signed_text=None)
