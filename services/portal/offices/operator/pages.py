"""The routes of the pages for operators and auditors."""

from services.portal.identity.logs.security_log import security_log_page
from services.portal.offices.operator.acts import download_legal_act_archive, legal_act_page, legal_acts_page
from services.portal.offices.operator.audit import (
    audit_page,
    case_access_log_page,
    case_history_page,
    evaluation_access_log_page,
    person_access_log_page,
)
from services.portal.offices.operator.bodies import commission_or_council_page, commissions_and_councils_page
from services.portal.offices.operator.people import user_account_details_page, user_accounts_page
from services.portal.offices.operator.system import system_status_page
from services.portal.offices.operator.trace import trace_page, trace_search_page
from services.portal.visit import GET_AND_POST, PageRoute

ROUTES: tuple[PageRoute, ...] = (
    ("/system", system_status_page, GET_AND_POST),
    ("/audit", audit_page, ()),
    ("/audit/log", security_log_page, GET_AND_POST),
    ("/cases/{application:uuid}/history", case_history_page, ()),
    ("/cases/{application:uuid}/openings", case_access_log_page, ()),
    ("/evaluations/{evaluation:uuid}/openings", evaluation_access_log_page, ()),
    ("/people/{account:uuid}/openings", person_access_log_page, ()),
    ("/traces", trace_search_page, GET_AND_POST),
    ("/traces/{subject}", trace_page, ()),
    ("/acts", legal_acts_page, GET_AND_POST),
    ("/acts/{act}.zip", download_legal_act_archive, ()),
    ("/acts/{act}", legal_act_page, ()),
    ("/people", user_accounts_page, GET_AND_POST),
    ("/people/{account:uuid}", user_account_details_page, ()),
    ("/bodies", commissions_and_councils_page, ()),
    ("/bodies/{body:uuid}", commission_or_council_page, ()),
)
