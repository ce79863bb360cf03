"""Commissions and councils. Changes of their members go to the security log and are not published."""

from services.commission.body import api, domain, handlers
from services.commission.body.security_entries import record_membership_change_in_security_log
from shared.web.area import Area

AREA = Area(
    routers=(api.router, handlers.router),
    event_classes=(domain.EVENT_CLASSES_BY_STORED_NAME,),
    security_log_writers={domain.DecidingBody: record_membership_change_in_security_log},
)
