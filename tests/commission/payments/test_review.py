"""The review of payments reads only its findings, and forgets erased people."""

import json

from reglament.demo.environment import make_fictional_iban
from services.commission.payments.oversight import projections
from services.commission.payments.oversight.projections import PAYMENT_REVIEW_PROJECTION
from shared.contracts.intake import ApplicantErased
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver


async def test_shared_account_survives_a_rebuild_but_not_an_erasure(office: CommissionDriver) -> None:
    district, account = await District(office).set_up(), make_fictional_iban(IINS[1])
    thief, _ = await district.create_grant(0), await district.create_grant(1)
    await office.put(EXECUTOR, f"/entitlements/{thief}/account", iban=account)
    await office.wait_until_processed()
    await rebuild_read_model(Projector(PAYMENT_REVIEW_PROJECTION, office.store, office.vault))
    review = await office.get_json(HEAD, f"{district.payments_path}/review")
    assert [(one["account"], one["people"]) for one in review["shared_accounts"]] == [(account, 2)]
    assert account not in str(await office.store.pool.fetch("select r::text from views.payment_review r"))

    await office.vault.delete_key(thief)
    await office.deliver_event("intake", str(thief), ApplicantErased(happened_at=office.clock.at))
    review = await office.get_json(HEAD, f"{district.payments_path}/review")
    assert (review["shared_accounts"], review["changed_accounts"]) == ([], [])


async def test_queries_read_no_rows_without_a_finding(office: CommissionDriver) -> None:
    async with office.store.pool.acquire() as connection:
        await connection.execute("begin")
        await connection.execute(
            "insert into views.payment_review(subject, provider, application, key, person, account)"
            " select id::text, 'large', id, id, id, id from (select gen_random_uuid() id from generate_series(1, 3000)) ids"
        )
        for sql in (
            projections.CHANGED_PAYMENT_DETAILS_SQL,
            projections.REPEATED_PAYMENTS_SQL,
            projections.UNDONE_RETURNS_SQL,
            projections.SHARED_ACCOUNTS_SQL,
        ):
            plan = await connection.fetchval(f"explain (analyze, buffers, format json) {sql}", "large", 26, 0)
            assert json.loads(plan)[0]["Plan"]["Shared Hit Blocks"] < 15
        await connection.execute("rollback")
