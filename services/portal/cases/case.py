"""The page of one application: its current step, available commands, documents and history.

An office's officials get it in tabs. The first has what the open step needs, and every warning. `?all` shows all tabs at
once, and other users always get that.
"""

import asyncio
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from starlette.responses import Response

from services.portal.api_client import none_if_forbidden_or_not_found, none_if_unavailable
from services.portal.api_types import ApplicationResponse, AvailableCommandResponse, PrintableDocumentListItem
from services.portal.cases.calculations import fetch_calculations
from services.portal.cases.case_headline import (
    PAYMENT_MESSAGE_TEMPLATES,
    find_document_of_headline,
    select_message_for_case_page_headline,
)
from services.portal.cases.conversation import (
    fetch_conversation,
    prepare_inline_forms,
)
from services.portal.cases.delivery.pages import fetch_deliveries
from services.portal.cases.documents import fetch_case_documents
from services.portal.cases.examination import fetch_case_expertise
from services.portal.cases.obligations import fetch_obligations
from services.portal.cases.person import fetch_applicant_and_office
from services.portal.cases.state import CaseState, fetch_case_commands, fetch_case_state
from services.portal.disputes.complaint import fetch_complaints
from services.portal.menus import Link
from services.portal.payments.benefit_reviews import fetch_benefit_review
from services.portal.payments.contracts import fetch_contract_money
from services.portal.visit import PortalRequestContext
from shared.texts.commands import get_command_placement

SERVICES_ASKED_AFTER_STATE = ("intake", "expertise", "commission")
ROLES_THAT_SEE_VERDICT = {"head", "executor", "chancellery", "auditor"}
WORD_BY_TAB = {
    "case": "case-tab-case",
    "messages": "case-tab-messages",
    "papers": "case-tab-papers",
    "history": "case-tab-history",
    "commands": "case-tab-commands",
}
TABS = tuple(WORD_BY_TAB)
WHOLE_PAGE = "all"
Commands = list[AvailableCommandResponse]


@dataclass(frozen=True, slots=True)
class _CaseView:
    """Fetches the parts of the page. It asks only for what the case's state says can be there."""

    visit: PortalRequestContext
    application: UUID
    after: str | None
    part: str

    def shows(self, *parts: str) -> bool:
        return self.part in (WHOLE_PAGE, *parts)

    async def fetch_commands(self, *services: str) -> Commands:
        if not self.shows("case", "messages", "commands"):
            return []
        return await fetch_case_commands(
            self.visit, self.application, self.after, services=services, is_first_view=self.part == "case"
        )

    async def fetch_documents(self, *services: str, is_needed: bool = False) -> list[PrintableDocumentListItem]:
        """`is_needed` says that a section of the first tab links to a document."""
        is_shown = self.shows("papers") or (is_needed and self.shows("case"))
        return await fetch_case_documents(self.visit, self.application, services) if is_shown else []

    def list_services_to_ask(self, state: CaseState) -> list[str]:
        if self.part == "messages":
            return ["intake"]
        named: Sequence[str] = SERVICES_ASKED_AFTER_STATE
        if "active_services" in state and self.part == "case":
            named = state["active_services"]
        elif "involved_services" in state:
            named = state["involved_services"]
        return [service for service in SERVICES_ASKED_AFTER_STATE if service in named]

    async def fetch_notice_channels(self) -> object:
        """Return the channels through which messages reach the applicant, or None if the user may not know them."""
        read, application = self.visit.api.read, self.application
        return await none_if_unavailable(
            read("/api/notification/v1/applications/{application}/channels", application=application)
            if self.visit.handles_cases
            else read("/api/cabinet/v1/applications/{application}/channels", application=application)
        )

    async def fetch_result_sections(self, state: CaseState) -> dict[str, object]:
        if not self.shows("case"):
            return {}
        visit, application = self.visit, self.application
        may_be_concluded = "timeline" not in state or any(e["event"] == "ExpertiseConcluded" for e in state["timeline"])
        is_refused = "status" in state and state["status"]["code"] == "refused"
        is_reviewable = bool(state.get("given") or state.get("people") or (is_refused and state.get("is_calculated")))
        reads = {
            "expertise": fetch_case_expertise(visit, application, may_be_concluded=may_be_concluded),
            "verdict": self._fetch_commission_verdict(state),
            "calculations": fetch_calculations(visit, application, state),
            "review": fetch_benefit_review(visit, application, is_reviewable=is_reviewable),
            "obligations": fetch_obligations(visit, application, state),
            "contract": self._fetch_signed_contract(state),
            "granting": self._fetch_list_granting_progress(state),
        }
        return dict(zip(reads, await asyncio.gather(*reads.values()), strict=True))

    async def _fetch_commission_verdict(self, state: CaseState) -> object:
        """Return the commission's decision on a running case, if it has voted and the user may see the decision."""
        if "timeline" not in state or state["result"] or ROLES_THAT_SEE_VERDICT.isdisjoint(self.visit.roles):
            return None
        if not any(entry["kind"] == "decide" for entry in state["timeline"]):
            return None
        return await none_if_unavailable(
            self.visit.api.read("/api/commission/v1/applications/{application}/verdict", application=self.application)
        )

    async def _fetch_list_granting_progress(self, state: CaseState) -> object:
        """Return the progress of granting a benefit to each person on a list, or None if it is not under way."""
        if not (self.visit.is_official and state.get("people")):
            return None
        granting = await none_if_unavailable(
            self.visit.api.read("/api/commission/v1/lists/{application}/granting", application=self.application)
        )
        return granting if granting and granting["is_under_way"] else None

    async def _fetch_signed_contract(self, state: CaseState) -> object:
        if not _has_signed_contract(state):
            return None
        return await none_if_forbidden_or_not_found(
            self.visit.api.read("/api/commission/v1/contracts/{application}", application=self.application)
        )


async def case_page(visit: PortalRequestContext) -> Response:
    """Notification's answer comes first, because the state says which other services know anything about the case."""
    application, query = visit.request.path_params["application"], visit.request.query_params
    view = _CaseView(visit, application, query.get("after"), _choose_part(visit))
    state, channels, deliveries, notice_commands, notices = await asyncio.gather(
        fetch_case_state(visit, application, view.after),
        view.fetch_notice_channels(),
        fetch_deliveries(visit, application, view.after),
        view.fetch_commands("notification"),
        view.fetch_documents("notification"),
    )
    services, links_to_documents = view.list_services_to_ask(state), bool(state.get("hearing") or state.get("people"))
    commands, papers, person, conversation, money, sections = await asyncio.gather(
        view.fetch_commands(*services),
        view.fetch_documents(*services, is_needed=links_to_documents),
        fetch_applicant_and_office(
            visit,
            application,
            state,
            view.after,
            with_history=view.shows("history") or (view.shows("case") and not state.get("result")),
        ),
        fetch_conversation(visit, application),
        fetch_contract_money(visit, application, is_signed=view.shows("case") and _has_contract_in_force(state)),
        view.fetch_result_sections(state),
    )
    command_sections = await _prepare_command_sections(visit, commands + notice_commands, person.application, money)
    complaints = person.application["complaints"] if person.application else None
    if complaints and complaints["registered"] and not papers:
        papers = await view.fetch_documents(*services, is_needed=True)
    headline = select_message_for_case_page_headline(state)
    return visit.render_page(
        "cases/case.html",
        state=state,
        part=view.part,
        is_whole=view.part == WHOLE_PAGE,
        tabs=_list_tabs(view, conversation) if visit.handles_cases else None,
        is_paid=_has_paid_grant_in_force(state),
        headline=headline,
        headline_paper=find_document_of_headline(state, headline, papers + notices),
        is_payment_news=headline is not None and headline["template"] in PAYMENT_MESSAGE_TEMPLATES,
        person=person,
        conversation=conversation,
        channels=channels,
        deliveries=deliveries,
        papers=papers + notices,
        **sections,
        **command_sections,
    )


def _choose_part(visit: PortalRequestContext) -> str:
    query = visit.request.query_params
    if "all" in query or not visit.handles_cases:
        return WHOLE_PAGE
    return query["part"] if query.get("part") in TABS else TABS[0]


def _list_tabs(view: _CaseView, conversation: dict[str, object] | None) -> list[Link]:
    entries = [conversation["thread"], conversation["notes"]] if conversation else []
    counts = {"messages": sum(len(one) for one in entries if isinstance(one, list))}
    path = f"/cases/{view.application}"
    return [
        Link(WORD_BY_TAB[tab], path if tab == TABS[0] else f"{path}?part={tab}", tab == view.part, counts.get(tab, 0))
        for tab in TABS
        if conversation or tab != "messages"
    ]


async def _prepare_command_sections(
    visit: PortalRequestContext, commands: Commands, application: ApplicationResponse | None, money: object
) -> dict[str, object]:
    """Give each command to the section of the page that shows it."""
    by_section = defaultdict[str, Commands](list)
    for command in commands:
        by_section[_choose_section(command)].append(command)
    return {
        "barred": by_section["barred"],
        "mine": by_section["task"],
        "hearing_commands": by_section["hearing"],
        "delivery_commands": by_section["delivery"],
        "obligation_commands": by_section["obligation"],
        "review_commands": by_section["review"],
        "complaints": await fetch_complaints(visit, application, by_section["complaint"]),
        "money": {"found": money, "commands": by_section["contract-money"]},
        "forms": await prepare_inline_forms(visit, by_section["conversation"]),
        "mistakes": [command for command in by_section["mistake"] if not command["blocked"]],
        "others": by_section["others"] + ([] if money else by_section["contract-money"]),
    }


def _choose_section(command: AvailableCommandResponse) -> str:
    """A recalculation belongs to the review only if it is filled in from it."""
    if command["blocked"] and command["blocked"]["barred"]:
        return "barred"
    section = "review" if command["item"] == "review" else get_command_placement(command["name"]).section
    return "task" if command["step"] and section != "hearing" else section or "others"


def _has_contract_in_force(state: CaseState) -> bool:
    """A contract that was taken over has money here, but no text."""
    events = ("ContractSigned", "ContractTakenOver")
    return "result" in state and state["result"] is not None and state["result"]["event"] in events


def _has_signed_contract(state: CaseState) -> bool:
    return "result" in state and state["result"] is not None and state["result"]["event"] == "ContractSigned"


def _has_paid_grant_in_force(state: CaseState) -> bool:
    if "grant_payment" not in state or not state["grant_payment"] or state["grant_payment"]["outcome"] != "paid":
        return False
    return not (state["is_revoked"] or (state["succession"] and state["succession"]["cancelled"]))
