"""List every service provider's policies, with the last time that each was switched off."""

from datetime import UTC, datetime, timedelta
from uuid import UUID

from pydantic_core import from_json

from services.intake.identity.policy.schemas import PolicySwitchedOffResponse, ProviderPolicyResponse
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_names_of_officials
from shared.case.policies import RECOMMENDED_POLICIES, SUBJECT_ID_OF_POLICY_EVENTS, Policy, load_policies
from shared.contracts.intake import PolicySet
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names
from shared.procedure.expiry import list_unexpired_editions
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

DISABLED_POLICY_WARNING_PERIOD = timedelta(days=30)
"""How long pages warn the provider's head and the auditor that a policy was switched off. It should outlast a vacation."""


async def list_provider_policies(work: UnitOfWork, language: Language, is_demo: bool) -> list[ProviderPolicyResponse]:
    """Return each policy of each service provider, ordered by the provider's code.

    A demonstration publishes templates by itself. Their placeholder office is listed once a policy is set for it.
    """
    settings, switched_off = await load_policies(work), await _load_when_policies_were_last_disabled(work)
    configured = {provider for provider, _ in settings.latest_events}
    editions = [
        edition
        for edition in await load_regulation_edition_contents(work.store)
        if not (is_demo and (edition.act.template or edition.is_unlisted_example))
        or edition.procedure.provider.code in configured
    ]
    titles = {edition.procedure.provider.code: get_display_names(edition).provider for edition in editions}
    latest_editions = {edition.code: edition for edition in list_unexpired_editions(editions, work.now)}.values()
    active = {edition.procedure.provider.code for edition in latest_editions}
    return [
        ProviderPolicyResponse(
            provider=provider,
            provider_title=getattr(titles[provider], language),
            is_provider_active=provider in active,
            name=policy,
            title=get_display_name_for_code("policies", policy, language),
            effect=get_display_name_for_code("policy-effects", policy, language),
            is_recommended=policy in RECOMMENDED_POLICIES,
            on=settings.is_on(policy, provider),
            switched_off=switched_off.get((provider, policy)),
        )
        for provider in sorted(titles)
        for policy in Policy
    ]


async def _load_when_policies_were_last_disabled(work: UnitOfWork) -> dict[tuple[str, str], PolicySwitchedOffResponse]:
    """Return when and by whom each policy was last switched off, by provider and policy."""
    result = {}
    for row in sorted(await work.load_events(SUBJECT_ID_OF_POLICY_EVENTS), key=lambda row: row.version):
        if (event := work.parse_event(PolicySet, row)).on:
            continue
        account = from_json(row.meta).get("account")
        operator = (await load_names_of_officials(work, [UUID(account)]))[UUID(account)] if account else None
        result[event.provider, event.policy] = PolicySwitchedOffResponse(
            at=row.at,
            by=operator if operator and operator.name != UNKNOWN_NAME_PLACEHOLDER else None,
            is_recent=datetime.now(UTC) - row.at < DISABLED_POLICY_WARNING_PERIOD,
        )
    return result
