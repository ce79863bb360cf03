"""Tests that no command of an official can get round the guard against acting in one's own case."""

import ast

from tests.architecture.sources import list_sources

RUN_COMMANDS_WITHOUT_GUARD = {
    "services.commission.payments.grants.api": "it leaves out an order in the executor's own case itself",
    "services.commission.benefits.entitlement.indexation": "the system indexes benefits at its start; no official acts",
    "services.commission.decisions.review.api": "the system indexes all benefits alike; the head chooses no case",
    "shared.web.command_request": "it applies the guard",
    "shared.web.command_execution": "it is called by the modules listed here",
    "services.intake.agencies.disclosure.api": "the system records that an agency was given names",
    "services.intake.disputes.complaint.registering": "the system registers a complaint whose filing passed the guard",
    "shared.web.documents": "the system records that a document was issued",
    "services.commission.benefits.stop.upload": "its handler checks every person itself",
    "services.commission.payments.journal.subscription": "the system keeps the totals of an erased person",
    "services.commission.decisions.review.subscription": "the system records that a review has opened or ended",
    "services.commission.chain_updates": "the system tells the cases of an application about each other",
    "services.commission.payments.order.api": "the system records that an agency read an order",
    "services.commission.payments.payment.api": "the system tells the people who were left off a pay list",
    "services.commission.sitting.api": "it records that an invitation was shown",
    "services.intake.agencies.question.api": "an agency answers, and it is no official",
    "services.intake.cases.recipient_list.upload": "it applies the guard to each batch",
    "services.intake.agencies.token_exchange.handlers": "it opens an account, and records that a portal can read it",
    "services.intake.cases.draft.api": "it records that the applicant's own draft was incomplete",
    "services.intake.erasure_api": "the operator erases an account, and the system keeps its sums",
    "services.intake.cases.draft.filing": "the applicant files",
    "services.notification.sms.api": "the SMS gateway reports a delivery, and it is no official",
}
"""The modules that know about cases and run a command other than through `CommandRequest.execute`, with the reason."""
MODULES_WITHOUT_CASES = (
    "services.scoring",
    "services.intake.identity.account",
    "services.intake.agencies.delivery",
    "services.intake.agencies.feed",
    "services.intake.main",
    "services.notification.mail",
    "shared.kernel",
)


def list_modules_calling(name: str) -> set[str]:
    return {
        source.module
        for source in list_sources("services", "shared", containing=name)
        for node in ast.walk(source.tree)
        if isinstance(node, ast.Call) and ast.unparse(node.func).rpartition(".")[2] == name
    }


def test_commands_run_inside_the_guard() -> None:
    callers = {
        module for module in list_modules_calling("execute_command") if not module.startswith(MODULES_WITHOUT_CASES)
    }
    assert callers == set(RUN_COMMANDS_WITHOUT_GUARD)


def test_only_a_recusal_and_a_declared_conflict_are_allowed_in_ones_own_case() -> None:
    assert list_modules_calling("allow_official_to_act_in_own_case") == {
        "services.commission.sitting.api",
        "services.expertise.api",
    }
