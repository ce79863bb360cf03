"""Build the download links for the documents that take from a case's grant, or announce that."""

from datetime import datetime

from services.intake.access import INTAKE_API_PREFIX
from shared.case.case import Case
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.case.disputes.revocation import GRANT_ANNOUNCEMENT_KIND, REVOCATION_DOCUMENT_KIND, list_revocations
from shared.case.money.demands import DEMAND_DOCUMENT_KIND, build_demand_paper_path, list_demands
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.texts.languages import Language
from shared.web.documents import PrintableDocumentListItem, build_document_list_item


def list_revocation_links(
    case: Case, caller: Caller, now: datetime, language: Language
) -> list[PrintableDocumentListItem]:
    """Return a link for each revocation and demand, and for an open hearing, if the caller may read the case's decisions."""
    revocations = [] if case.is_erased else list_revocations(case)
    hearing = None if case.is_erased else find_open_hearing_on_grant(case)
    demands = [] if case.is_erased else list_demands(case)
    if not (revocations or demands or hearing) or not (
        can_act_for_applicant(case, caller, now)
        or can_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
    ):
        return []
    path = f"{INTAKE_API_PREFIX}/applications/{case.subject}/revocation"
    links = [
        build_document_list_item(
            REVOCATION_DOCUMENT_KIND,
            f"{path}/paper?ordinal={ordinal}",
            language,
            f"{case.calendar.to_local_date(event.at):%d.%m.%Y}" if len(revocations) > 1 else "",
        )
        for ordinal, event in enumerate(revocations, 1)
    ]
    for demand in demands:
        day = f"{case.calendar.to_local_date(demand.event.at):%d.%m.%Y}"
        links.append(
            build_document_list_item(DEMAND_DOCUMENT_KIND, build_demand_paper_path(case, demand.id), language, day)
        )
    if hearing:
        links.append(build_document_list_item(GRANT_ANNOUNCEMENT_KIND, f"{path}/announcement/paper", language))
    return links
