"""Acts, their editions and their diagrams."""

from services.intake.regulations.act import api as act_api
from services.intake.regulations.act import domain as act_domain
from services.intake.regulations.act import handlers as act_handlers
from services.intake.regulations.act.values import api as values_api
from services.intake.regulations.calendar import api as calendar_api
from services.intake.regulations.calendar import handlers as calendar_handlers
from services.intake.regulations.diagram import api as diagram_api
from services.intake.regulations.edition import api as edition_api
from services.intake.regulations.estimate import api as estimate_api
from shared.web.area import Area

AREA = Area(
    routers=(
        edition_api.router,
        estimate_api.router,
        diagram_api.router,
        act_api.router,
        act_handlers.router,
        values_api.router,
        calendar_api.router,
        calendar_handlers.router,
    ),
    event_classes=(act_domain.EVENT_CLASSES_BY_STORED_NAME,),
)
