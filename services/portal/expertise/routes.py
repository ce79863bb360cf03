"""The routes of the institute's pages."""

from services.portal.cases.examination import download_conclusion
from services.portal.expertise.register import download_examination_register, examination_register_page
from services.portal.visit import GET_AND_POST, PageRoute

ROUTES: tuple[PageRoute, ...] = (
    ("/examinations", examination_register_page, GET_AND_POST),
    ("/examinations/register.xlsx", download_examination_register, ()),
    ("/cases/{application:uuid}/conclusions/{position:number}/paper", download_conclusion, ()),
)
