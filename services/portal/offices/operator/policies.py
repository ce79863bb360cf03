"""The page that lists each service provider's policies, and the warning about policies that were switched off."""

from urllib.parse import quote

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.api_types import ProviderPolicyResponse
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext

ROLES_WARNED_OF_SWITCHED_OFF_POLICIES = {"head", "auditor"}


async def policies_page(visit: PortalRequestContext) -> Response:
    """Show the policies that the user may see, with buttons for an operator."""
    return visit.render_page("offices/operator/policies.html", policies=await visit.api.read("/api/intake/v1/policies"))


async def switch_policy_on_or_off(visit: PortalRequestContext) -> Response:
    form, params = await visit.read_form(), visit.request.path_params
    is_on = {"on": True, "off": False}.get(form.get("state", ""))  # The API refuses a form that says neither.
    path = f"{INTAKE_API_PATH}/providers/{quote(params['provider'])}/policies/{quote(params['name'])}"
    await visit.api.send_command("PUT", path, form.get("key", ""), json={"on": is_on})
    return visit.redirect_with_message(
        visit.translate("policy-switched-on" if is_on else "policy-switched-off"), "/policies", open=params["provider"]
    )


async def fetch_recently_switched_off_policies(visit: PortalRequestContext) -> list[ProviderPolicyResponse]:
    """Return the recently switched-off policies, for a warning on a head's or auditor's start page. Other users get none."""
    if ROLES_WARNED_OF_SWITCHED_OFF_POLICIES.isdisjoint(visit.roles):
        return []
    policies = await none_if_refused_or_down(visit.api.read("/api/intake/v1/policies")) or []
    return [policy for policy in policies if policy["switched_off"] and policy["switched_off"]["is_recent"]]
