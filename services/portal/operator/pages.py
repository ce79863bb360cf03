"""The routes of the pages for operators and auditors."""

from services.portal.operator.acts import act_page, acts_page, download_act_archive
from services.portal.operator.audit import audit_page, case_access_log_page, case_history_page, person_access_log_page
from services.portal.operator.bodies import bodies_page, body_page
from services.portal.operator.people import people_page, person_page
from services.portal.operator.system import system_page
from services.portal.operator.trace import trace_page, trace_search_page
from services.portal.visit import GET_AND_POST, PageRoute

ROUTES: tuple[PageRoute, ...] = (
    ("/system", system_page, GET_AND_POST),
    ("/audit", audit_page, ()),
    ("/cases/{application:uuid}/history", case_history_page, ()),
    ("/cases/{application:uuid}/openings", case_access_log_page, ()),
    ("/people/{account:uuid}/openings", person_access_log_page, ()),
    ("/traces", trace_search_page, ()),
    ("/traces/{subject}", trace_page, ()),
    ("/acts", acts_page, GET_AND_POST),
    ("/acts/{act}.zip", download_act_archive, ()),
    ("/acts/{act}", act_page, ()),
    ("/people", people_page, GET_AND_POST),
    ("/people/{account:uuid}", person_page, ()),
    ("/bodies", bodies_page, ()),
    ("/bodies/{body:uuid}", body_page, ()),
)
