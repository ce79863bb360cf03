"""The routes of the pages for the turn of the year."""

from services.portal.offices.new_year.calendar import calendar_page
from services.portal.offices.new_year.checklist import checklist_page
from services.portal.offices.new_year.renewal import expiring_benefits_page, renewal_page
from services.portal.visit import GET_AND_POST, PageRoute

ROUTES: tuple[PageRoute, ...] = (
    ("/new-year", checklist_page, ()),
    ("/calendars/{name}/{year:number}", calendar_page, GET_AND_POST),
    ("/expiring/{provider}", expiring_benefits_page, ()),
    ("/cases/{application:uuid}/renewal", renewal_page, GET_AND_POST),
)
