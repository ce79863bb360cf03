"""OAuth token exchange (RFC 8693): an outside portal exchanges its user's ID token for an applicant's access token."""

from collections.abc import Mapping
from datetime import timedelta

from fastapi import Request

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.oauth import OAuthError
from services.intake.agencies.agency.schemas import OAuthTokenResponse
from services.intake.agencies.token_exchange.handlers import find_or_create_portal_user_account, record_token_exchange
from services.intake.agencies.token_exchange.id_token import verify_id_token
from services.intake.identity.account.domain import APPLICANT_ROLE_GRANT
from services.intake.identity.account.login import get_authenticator
from shared.address import get_public_base_url
from shared.identity.agencies import AgencyRight
from shared.identity.tokens import ActingPortal, issue_token
from shared.texts.languages import choose_locale
from shared.web.command_execution import get_service_node

ID_TOKEN_TYPE, JWT_TOKEN_TYPE, ACCESS_TOKEN_TYPE = (
    f"urn:ietf:params:oauth:token-type:{n}" for n in ("id_token", "jwt", "access_token")
)
EXCHANGED_TOKEN_LIFETIME = timedelta(minutes=5)
OWN_OAUTH_AUDIENCE_NAME = "reglament"


async def exchange_id_token(request: Request, portal: Agency, form: Mapping[str, str]) -> OAuthTokenResponse:
    """Verify the ID token of an outside portal's user, and issue an access token for that user. Raise OAuthError.

    The access token has only the applicant role, even if the user's account has other roles.
    """
    if not portal.has_right(AgencyRight.PORTAL):
        raise OAuthError("unauthorized_client", "Token exchange needs the right portal.")
    _validate_token_exchange_parameters(form)
    _require_token_is_meant_for_reglament(form, get_public_base_url() or str(request.base_url))
    user = verify_id_token(form["subject_token"], portal.settings)
    node, authenticator = get_service_node(request), get_authenticator(request)
    language = choose_locale(request.headers.get("accept-language"))
    account = await find_or_create_portal_user_account(node, authenticator.secret, portal, user, language)
    await record_token_exchange(node, portal, account, request.scope["route"].path)
    token = issue_token(
        authenticator.key,
        account=account.account,
        grants=(APPLICANT_ROLE_GRANT,),
        language=account.language,
        lifetime=EXCHANGED_TOKEN_LIFETIME,
        session=portal.portal_session,
        account_version=account.version,
        holder=account.holder,
        portal=ActingPortal(name=portal.name, procedures=portal.settings.procedures),
    )
    return OAuthTokenResponse(
        access_token=token,
        issued_token_type=form.get("requested_token_type", ACCESS_TOKEN_TYPE),
        expires_in=int(EXCHANGED_TOKEN_LIFETIME.total_seconds()),
        scope=APPLICANT_ROLE_GRANT.role.value,
    )


def _validate_token_exchange_parameters(form: Mapping[str, str]) -> None:
    if "subject_token" not in form:
        raise OAuthError("invalid_request", "Set subject_token to the ID token of the user.")
    if form.get("subject_token_type") not in (ID_TOKEN_TYPE, JWT_TOKEN_TYPE):
        raise OAuthError("invalid_request", f"Set subject_token_type to {ID_TOKEN_TYPE}.")
    if form.get("requested_token_type", ACCESS_TOKEN_TYPE) not in (ACCESS_TOKEN_TYPE, JWT_TOKEN_TYPE):
        raise OAuthError("invalid_request", f"Leave out requested_token_type, or set it to {ACCESS_TOKEN_TYPE}.")
    if "actor_token" in form or "actor_token_type" in form:
        raise OAuthError("invalid_request", "Leave out actor_token: the authenticated portal is the actor.")


def _require_token_is_meant_for_reglament(form: Mapping[str, str], own_url: str) -> None:
    """Refuse a request for a token that is meant for another system."""
    is_own_resource = f"{form.get('resource', own_url)}/".startswith(f"{own_url.rstrip('/')}/")
    if not is_own_resource or form.get("audience", OWN_OAUTH_AUDIENCE_NAME) != OWN_OAUTH_AUDIENCE_NAME:
        raise OAuthError("invalid_target", "Leave out audience and resource: the token is only for this installation.")
