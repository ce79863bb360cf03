"""The routes of the evaluation pages.

They are used by evaluators, evaluated state bodies and organisations that report data.
"""

from services.portal.evaluation.batches import batch_page
from services.portal.evaluation.board import board_page
from services.portal.evaluation.comparison import evaluation_comparison_page
from services.portal.evaluation.evaluations import download_evaluation_sheet, download_objection_scan, evaluation_page
from services.portal.evaluation.organisations import organisation_page, organisations_page
from services.portal.visit import GET_AND_POST, PageRoute

EVALUATION_PATH = "/evaluations/{evaluation:uuid}"
ROUTES: tuple[PageRoute, ...] = (
    ("/evaluations", board_page, ()),
    ("/evaluations/batches/{command}", batch_page, GET_AND_POST),
    ("/evaluations/comparison", evaluation_comparison_page, ()),
    (EVALUATION_PATH, evaluation_page, ()),
    (f"{EVALUATION_PATH}/sheet.{{kind}}", download_evaluation_sheet, ()),
    (f"{EVALUATION_PATH}/documents/{{digest}}", download_objection_scan, ()),
    (f"{EVALUATION_PATH}/organisations", organisations_page, ()),
    (f"{EVALUATION_PATH}/organisations/{{bin}}", organisation_page, ()),
)
