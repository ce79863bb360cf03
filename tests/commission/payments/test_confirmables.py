"""No kind of request can be confirmed after its subject was settled another way."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import get_args

import pytest

from services.commission.benefits.confirmation.confirmable import rely_on_replacement
from services.commission.benefits.confirmation.domain import GRANT_KINDS, ConfirmationKind, ConfirmationRequest
from services.commission.payments.payment.confirmables import CONFIRMABLE_BY_KIND
from shared.case.money.demands import list_demands
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import derive_provider_encryption_key_id
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.contracts import OTHER_IBAN, win_grant
from tests.commission.debts import lose_debt_as_earlier_release
from tests.commission.district import IINS, District
from tests.commission.office import CLERK, EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import demand_part, quash_revocation, revoke, withdraw_demand
from tests.commission.treasury import Treasury, name_pay_list

Actions = dict[str, Callable[[], Awaitable[object]]]
ACTIONS_BEFORE_KIND = {
    "sent-back": ["payment"],
    "sent-back-undone": ["payment", "sent-back"],
    "sent-back-confirmed": ["pay-list", "sent-back", "report"],
    "repayment": ["payment", "death"],
    "repayment-undone": ["payment", "death", "repayment", "other-repayment"],
    "write-off": ["payment", "death"],
    "write-off-undone": ["payment", "death", "write-off"],
    "resumption": ["death"],
    "lifting": ["death", "later-death"],
    "contract-repayment": ["contract-payment", "revocation"],
    "contract-write-off": ["contract-payment", "revocation"],
    "contract-reversal": ["contract-payment"],
    "contract-restoration": ["revocation", "holding", "ruling"],
    "demand-lifting": ["contract-payment", "demand", "holding", "withdrawal"],
}


async def open_district(office: CommissionDriver) -> District:
    district = await District(office).set_up()
    await office.vault.create_key(derive_provider_encryption_key_id(district.code))
    return district


async def prepare_benefit(office: CommissionDriver) -> tuple[District, Actions]:
    district = await open_district(office)
    path = f"/entitlements/{await district.create_grant(0)}"
    post = partial(office.post_ok, EXECUTOR)
    treasury = Treasury(office, (f"{district.code}-{district.act}/help",))
    await office.wait_until_processed()
    return district, {
        "account": partial(office.put, EXECUTOR, f"{path}/account", iban=OTHER_IBAN),
        "cash": partial(office.put, EXECUTOR, f"{path}/cash"),
        "payment": partial(post, f"{path}/payments"),
        "pay-list": partial(post, f"{district.payments_path}/pay-lists"),
        "report": partial(treasury.report, name_pay_list(district), (1, "paid")),
        "sent-back": partial(post, f"{path}/sent-back", month="2016-04-01", reason="-"),
        "sent-back-undone": partial(post, f"{path}/sent-back/undone", payment=1, reason="-"),
        "sent-back-confirmed": partial(post, f"{path}/sent-back/confirmation", payment=1, reference="7"),
        "death": partial(district.record_circumstance, 0, "2016-04-12"),
        "later-death": partial(district.record_circumstance, 0, "2016-04-19"),
        "repayment": partial(post, f"{path}/returns", sum="100", reference="7"),
        "other-repayment": partial(post, f"{path}/returns", sum="200", reference="8"),
        "repayment-undone": partial(post, f"{path}/returns/undone", reason="-"),
        "write-off": partial(post, f"{path}/write-offs", sum="100", reason="-"),
        "write-off-undone": partial(post, f"{path}/write-offs/undone", write_off=1, reason="-"),
        "resumption": partial(post, f"{path}/resumption", ground="death", reason="-"),
        "lifting": partial(district.lift_circumstance, 0, "mistaken"),
    }


async def prepare_wrong_balance(office: CommissionDriver) -> tuple[District, Actions]:
    district = await open_district(office)
    path = f"/entitlements/{await lose_debt_as_earlier_release(district)}/balance-correction"
    return district, {"balance-correction": partial(office.post_ok, EXECUTOR, path, reason="-")}


async def prepare_list(office: CommissionDriver) -> tuple[District, Actions]:
    district = await open_district(office)
    listed = await district.create_approved_list([0])
    district.set_date(5, 5)
    return district, {"list-payment": partial(office.post_ok, EXECUTOR, f"/lists/{listed}/payment")}


async def prepare_contract(office: CommissionDriver) -> tuple[District, Actions]:
    grant = await win_grant(office)
    await grant.sign()

    async def correct_to_cash() -> None:
        cash = PaymentDetails(cash=True)
        given = ApplicantDetailsGiven(
            happened_at=office.clock.at, payment=cash, corrected_by=CLERK, covers_contract=True
        )
        await office.deliver_event("intake", str(grant.application), given, grant.application)
        await office.wait_until_processed()

    async def lift_demand() -> None:
        [demand] = list_demands(await office.load_case(grant.application))
        await office.post_ok(EXECUTOR, f"/applications/{grant.application}/demand-liftings", demand=str(demand.id))

    return District(office, grant.competition.provider), {
        "contract-account": partial(grant.set_account, OTHER_IBAN),
        "contract-cash": correct_to_cash,
        "contract-payment": partial(grant.record, "payments", order=1),
        "contract-return": partial(grant.record, "returns", order=1, reason="-"),
        "contract-repayment": partial(grant.record, "repayments", sum="100"),
        "contract-write-off": partial(grant.record, "write-offs", sum="100", reason="-"),
        "contract-reversal": partial(grant.record, "reversals", entry=1, reason="-"),
        "revocation": partial(revoke, office, grant.application),
        "holding": grant.hold_requests,
        "ruling": partial(quash_revocation, office, grant.application),
        "contract-restoration": partial(office.post_ok, EXECUTOR, f"{grant.path}/restoration"),
        "demand": partial(demand_part, office, grant.application),
        "withdrawal": partial(withdraw_demand, office, grant.application),
        "demand-lifting": lift_demand,
    }


def test_every_kind_is_declared() -> None:
    assert set(CONFIRMABLE_BY_KIND) == set(get_args(ConfirmationKind))


@pytest.mark.parametrize("kind", [kind for kind in CONFIRMABLE_BY_KIND if kind not in GRANT_KINDS])
async def test_request_cannot_be_confirmed_after_its_command_ran_without_it(
    office: CommissionDriver, monkeypatch: pytest.MonkeyPatch, kind: ConfirmationKind
) -> None:
    """The first request escapes being replaced, as a differently worded one or that of an earlier release can."""
    preparers = {
        "contract": prepare_contract,
        "demand": prepare_contract,
        "list": prepare_list,
        "balance": prepare_wrong_balance,
    }
    prepare = preparers.get(kind.partition("-")[0], prepare_benefit)
    district, actions = await prepare(office)
    for name in ACTIONS_BEFORE_KIND.get(kind, ()):
        await actions[name]()
    await hold_requests(district)
    await actions[kind]()
    [first] = await get_waiting_paths(district)
    if CONFIRMABLE_BY_KIND[kind].require_current is not rely_on_replacement:
        is_duplicate = ConfirmationRequest.is_duplicate_of
        monkeypatch.setattr(
            ConfirmationRequest,
            "is_duplicate_of",
            lambda new, old: str(old.request) not in first and is_duplicate(new, old),
        )
    await actions[kind]()
    second = (await get_waiting_paths(district))[-1]

    await hold_requests(district, on=False)
    await actions[kind]()
    assert (await office.get_json(HEAD, second))["state"] == "replaced"
    assert (await office.get_json(HEAD, first))["kind"] == kind
    assert (await office.post(HEAD, f"{first}/approval", reference="17")).status_code in (409, 422)


@pytest.mark.parametrize("is_listed", [False, True])
async def test_lifting_means_the_death_that_its_author_saw(office: CommissionDriver, is_listed: bool) -> None:
    district = await open_district(office)
    await (district.create_approved_list([1, 0]) if is_listed else district.create_grant(0))
    await hold_requests(district)
    await district.record_circumstance(0, "2016-04-19")
    lifting = {"number": IINS[0], "ground": "death", "why": "mistaken"}
    for reason in ("A namesake", "Another person"):
        await office.post_ok(EXECUTOR, f"{district.payments_path}/circumstances/lifted", reason=reason, **lifting)
    first, second = await get_waiting_paths(district)
    await district.record_circumstance(0, "2016-04-20", "moved-away")
    assert (await office.get_json(HEAD, first))["says"][-1]["value"].endswith("19 сәуір")
    await office.post_ok(HEAD, f"{first}/approval")

    district.set_date(5, 5)
    await district.record_circumstance(0, "2016-04-30")
    assert await office.post_refused(HEAD, f"{second}/approval") == "confirmation-outdated"
