"""Pay lists, payment orders, their oversight and the journal."""

from services.commission.payments.balance import api as balance_api
from services.commission.payments.contract import api as contract_api
from services.commission.payments.contract.projections import CONTRACT_TASKS_PROJECTION
from services.commission.payments.demand import handlers as demand_handlers
from services.commission.payments.demand.projections import UNPAID_DEMANDS_PROJECTION
from services.commission.payments.grants import api as grants_api
from services.commission.payments.grants import totals_api as grant_totals_api
from services.commission.payments.grants.projections import CALL_APPLICATIONS_PROJECTION
from services.commission.payments.journal import api as journal_api
from services.commission.payments.journal import benefit_report_api
from services.commission.payments.journal import checks_api as journal_checks_api
from services.commission.payments.journal import domain as journal_domain
from services.commission.payments.order import api as order_api
from services.commission.payments.order import bank_table_api
from services.commission.payments.outcome import domain as order_domain
from services.commission.payments.oversight import api as oversight_api
from services.commission.payments.oversight.projections import PAYMENT_REVIEW_PROJECTION
from services.commission.payments.payment import api as payment_api
from services.commission.payments.payment import available_commands_api as payment_available_commands_api
from services.commission.payments.payment import confirmation_api, confirming, new_year_api, replaced_lines
from services.commission.payments.payment import domain as payment_domain
from services.commission.payments.payment.projections import ENTITLEMENTS_PROJECTION
from shared.web.area import Area

AREA = Area(
    routers=(
        payment_api.router,
        balance_api.router,
        new_year_api.router,
        bank_table_api.router,
        payment_available_commands_api.router,
        confirmation_api.router,
        confirming.router,
        *order_api.ROUTERS,
        replaced_lines.router,
        contract_api.router,
        demand_handlers.router,
        grants_api.router,
        grant_totals_api.router,
        oversight_api.router,
        journal_api.router,
        benefit_report_api.router,
        journal_checks_api.router,
    ),
    event_classes=(
        payment_domain.EVENT_CLASSES_BY_STORED_NAME,
        order_domain.EVENT_CLASSES_BY_STORED_NAME,
        journal_domain.EVENT_CLASSES_BY_STORED_NAME,
    ),
    projections=(
        ENTITLEMENTS_PROJECTION,
        CONTRACT_TASKS_PROJECTION,
        UNPAID_DEMANDS_PROJECTION,
        PAYMENT_REVIEW_PROJECTION,
        CALL_APPLICATIONS_PROJECTION,
    ),
)
