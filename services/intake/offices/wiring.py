"""An office's staff, search, registers and reports."""

from services.intake.offices import current_work_api
from services.intake.offices.backup import api as backup_api
from services.intake.offices.complaint_register import api as complaint_register_api
from services.intake.offices.complaint_register.projections import COMPLAINTS_PROJECTION
from services.intake.offices.contacts import api as contacts_api
from services.intake.offices.contacts import handlers as contacts_handlers
from services.intake.offices.examination_register import api as examination_register_api
from services.intake.offices.examination_register.projections import EXAMINATIONS_PROJECTION
from services.intake.offices.history import api as history_api
from services.intake.offices.history import known_applicant_api
from services.intake.offices.kept_sums.projections import KEPT_SUMS_PROJECTION
from services.intake.offices.register import api as register_api
from services.intake.offices.register.projections import REGISTER_PROJECTION
from services.intake.offices.report import api as report_api
from services.intake.offices.search import api as search_api
from services.intake.offices.search.projections import APPLICATIONS_PROJECTION
from services.intake.offices.staff import api as staff_api
from services.intake.offices.staff import audit_api
from services.intake.offices.staff import available_commands_api as staff_available_commands_api
from services.intake.offices.staff import handlers as staff_handlers
from services.intake.offices.staff.importing import api as importing_api
from services.intake.offices.staff.projections import OFFICIALS_PROJECTION
from shared.web.area import Area

AREA = Area(
    routers=(
        staff_available_commands_api.router,
        importing_api.router,
        staff_api.router,
        audit_api.router,
        staff_handlers.router,
        search_api.router,
        backup_api.router,
        complaint_register_api.router,
        contacts_api.router,
        contacts_handlers.router,
        examination_register_api.router,
        history_api.router,
        known_applicant_api.router,
        register_api.router,
        report_api.router,
        current_work_api.router,
    ),
    projections=(
        APPLICATIONS_PROJECTION,
        REGISTER_PROJECTION,
        KEPT_SUMS_PROJECTION,
        COMPLAINTS_PROJECTION,
        EXAMINATIONS_PROJECTION,
        OFFICIALS_PROJECTION,
    ),
)
