"""Accounts, logins and absences."""

from services.intake.identity.absence import api as absence_api
from services.intake.identity.absence import domain as absence_domain
from services.intake.identity.absence import handlers as absence_handlers
from services.intake.identity.absence.publish import absence_event_to_integration_events
from services.intake.identity.account import api as account_api
from services.intake.identity.account import counter, counter_api
from services.intake.identity.account import domain as account_domain
from services.intake.identity.account import handlers as account_handlers
from services.intake.identity.account.publish import account_event_to_integration_events
from services.intake.identity.account.security_entries import record_account_security_entry
from services.intake.identity.account.strong_login import api as strong_login_api
from services.intake.identity.account.strong_login import domain as strong_login_domain
from services.intake.identity.account.strong_login.publish import record_second_factor_security_entry
from shared.web.area import Area

AREA = Area(
    routers=(
        account_api.router,
        counter.router,
        counter_api.router,
        account_handlers.router,
        strong_login_api.router,
        absence_api.router,
        absence_handlers.router,
    ),
    event_classes=(
        account_domain.EVENT_CLASSES_BY_STORED_NAME,
        strong_login_domain.EVENT_CLASSES_BY_STORED_NAME,
        absence_domain.EVENT_CLASSES_BY_STORED_NAME,
    ),
    publishers={
        account_domain.Account: account_event_to_integration_events,
        absence_domain.ExecutorAbsences: absence_event_to_integration_events,
    },
    security_log_writers={
        account_domain.Account: record_account_security_entry,
        strong_login_domain.SecondFactor: record_second_factor_security_entry,
    },
)
