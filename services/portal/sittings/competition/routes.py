"""The routes of a competition's pages, including the forms in which a member or the secretary enters scores."""

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.form_types import SubmittedForm
from services.portal.session import render_login
from services.portal.sittings.competition.paper import (
    paper_score_sheet_page,
    render_score_sheet_form,
    submit_score_sheet_form,
)
from services.portal.sittings.competition.points_form import SIGNED_FORM_ID_INPUT
from services.portal.sittings.competition.ranking import call_for_applications_page, close_ranking_page, ranking_page
from services.portal.sittings.competition.scoring import (
    render_scoring_page,
    scoring_page,
    submit_commission_member_points,
)
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext


async def submit_points(visit: PortalRequestContext) -> Response:
    """Handle a points form: either a member's own points, or a paper score sheet that the secretary has entered.

    If the session has ended, show the login page and carry the typed points through it.
    """
    submitted = await visit.request.form()
    typed = {name: value for name, value in submitted.items() if isinstance(value, str) and value}
    try:
        if visit.api.token:
            form = visit.signer.verify(visit.account_id, typed.get(SIGNED_FORM_ID_INPUT, ""))
            return await (submit_score_sheet_form if "member" in form else submit_commission_member_points)(
                visit, form, typed
            )
    except ApiError as problem:
        if problem.status != 401:
            raise
    kept = {name: [value] for name, value in typed.items()}
    return await render_login(visit, 401, to=f"/sittings/{visit.request.path_params['sitting']}", kept=kept)


async def restore_points_after_login(visit: PortalRequestContext, kept: SubmittedForm) -> Response:
    """Show the points form again after a login, with what the user had entered before the session ended.

    Raises ForgedForm if the form belongs to another account.
    """
    typed = {name: values[0] for name, values in kept.items()}
    form = visit.signer.verify(visit.account_id, typed[SIGNED_FORM_ID_INPUT])
    if "member" in form:
        return await render_score_sheet_form(visit, form["sitting"], form["member"], typed)
    return await render_scoring_page(visit, form["sitting"], form["item"], typed, shown=form.get("shown"))


ROUTES: tuple[PageRoute, ...] = (
    ("/sittings/{sitting:uuid}/points", scoring_page, ()),
    ("/sittings/{sitting:uuid}/points", submit_points, ("POST",)),
    ("/sittings/{sitting:uuid}/points/{member:uuid}", paper_score_sheet_page, ()),
    ("/sittings/{sitting:uuid}/ranking", ranking_page, ()),
    ("/sittings/{sitting:uuid}/ranking/closing", close_ranking_page, GET_AND_POST),
    ("/calls/{act}/{procedure}/{call}", call_for_applications_page, ()),
)
