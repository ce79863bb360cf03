"""The commands that are available on an application's result documents."""

from collections.abc import Iterator

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.result import api
from services.commission.result.domain import ResultDocuments
from shared.case.case import Case
from shared.web.available_commands.offer import CandidateCommand


def offer_result_document_commands(case: Case, result: ResultDocuments | None) -> Iterator[CandidateCommand]:
    """Yield a command for each open step on the application's result documents: prepare, sign, register or issue."""
    path_params, open_kinds = {"application": case.application}, {o.step.kind for o in case.progress.open_steps}
    if "prepare-result" in open_kinds:
        signed_later = {"signature": None} if case.get_steps_of_kind("sign-result") else {}
        yield CandidateCommand(
            "prepare-result", api.prepare_result_documents, path_params, signed_later, step_kind="prepare-result"
        )
    if result and "sign-result" in open_kinds:
        documents = [
            (kind, f"{COMMISSION_API_PREFIX}/results/{case.application}/papers/{kind}") for kind in result.digests
        ]
        yield CandidateCommand(
            "sign-result",
            api.sign_result_documents,
            path_params,
            {"papers": dict(result.digests)},
            step_kind="sign-result",
            documents_to_sign=documents,
        )
    if "register-result" in open_kinds:
        yield CandidateCommand(
            "register-result", api.register_result_documents, path_params, step_kind="register-result"
        )
    if "issue" in open_kinds:
        yield CandidateCommand("issue-result", api.issue_result_documents, path_params, step_kind="issue")
