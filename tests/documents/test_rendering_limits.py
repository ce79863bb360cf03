"""A template that loops over a real value cannot occupy a service."""

from dataclasses import replace

import pytest

from shared.documents import compiler_processes
from shared.documents.compiler_processes import DocumentExceededLimits
from shared.documents.rendering import render_pdf, render_pdfs, render_sample_pdf
from shared.documents.samples import build_sample_document
from shared.procedure.editions import load_all_editions

RECEIPT = build_sample_document(load_all_editions()["karaganda-2019/new-business-ideas"].edition, "receipt")
ENDLESS_TEMPLATE = "#for a in range(5000) { for b in range(5000) { for c in range(5000) { } } }"


def test_endless_template_is_stopped_and_the_next_document_is_rendered(monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as patch:
        patch.setattr(compiler_processes, "BASE_CPU_LIMIT_SECONDS", 0.01)
        with pytest.raises(DocumentExceededLimits):
            render_pdf(replace(RECEIPT, templates={"papers/receipt.typ": ENDLESS_TEMPLATE}))
    assert render_pdf(RECEIPT) == render_sample_pdf(RECEIPT)


def test_subprocess_that_was_killed_while_idle_is_replaced() -> None:
    expected = render_pdf(RECEIPT)
    for process in compiler_processes._idle_processes:
        process.kill()
        process.wait()
    assert render_pdf(RECEIPT) == expected


async def test_one_subprocess_stays_when_the_surplus_is_stopped() -> None:
    rendered = await render_pdfs([RECEIPT, RECEIPT])
    *surplus, last = compiler_processes._idle_processes
    compiler_processes._stop_idle_processes(keep=1)
    assert surplus
    assert [process.poll() for process in (*surplus, last)] == [*[0] * len(surplus), None]
    assert render_pdf(RECEIPT) == rendered[0]
