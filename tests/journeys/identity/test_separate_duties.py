"""Checking, deciding and paying take different people, and nobody appoints themselves."""

from typing import Any

from tests.journeys.erasure import open_path
from tests.journeys.filing import (
    COMMISSION,
    CONVENED_AT,
    INTAKE,
    SITTING_STARTS_AT,
    create_admitted_application,
    form_separate_body,
)
from tests.journeys.installation import Installation, format_karaganda_time
from tests.journeys.officials import (
    MEMORIAL_DAYS,
    hire_for_case,
    hire_official,
    play_between,
    prepare_example_case,
)

SOZAK, KARAGANDA = "sozak-social", "karaganda-region"
SELF_GRANT: dict[str, Any] = {"code": "self-grant", "status": 422}
TOO_SMALL: dict[str, Any] = {"code": "body-too-small", "status": 422}
DECIDER: dict[str, Any] = {"code": "decider-may-not-pay", "status": 403}


async def test_two_people_check_decide_and_pay_a_list(installation: Installation) -> None:
    case = await prepare_example_case(installation, MEMORIAL_DAYS)
    await play_between(case, "register", "check")
    first, second = [await hire_for_case(installation, case, "", "executor", "head") for _ in range(2)]
    grant = f"{COMMISSION}/determinations/{case.application}/grant"
    payment = f"{COMMISSION}/lists/{case.application}/payment"
    done = await installation.send_ok(first.client, f"{INTAKE}/applications/{case.application}/admission", {})
    await case.wait_for_automatic_steps(done["after"])
    await play_between(case, "determine", "determine")
    await installation.send_refused(first.client, grant, {}, code="checker-may-not-decide", status=403)
    await case.wait_for_automatic_steps((await installation.send_ok(second.client, grant, {}))["after"])
    await play_between(case, "pay", "pay")
    await installation.send_refused(second.client, payment, {}, **DECIDER)
    await first.client.command(payment, {})


async def test_operator_gives_roles_and_seats_only_to_others(installation: Installation) -> None:
    operator, colleague = [await hire_official(installation, ["operator"], [None]) for _ in range(2)]
    grants, head = f"{INTAKE}/accounts/{operator.account}/grants", {"role": "head", "provider": KARAGANDA}
    seats = f"{COMMISSION}/bodies/{await form_separate_body(installation, ())}/appointments"
    seat = {"account": operator.account, "seat": "member", "since": "2019-01-01"}
    await installation.send_refused(operator.client, grants, head, **SELF_GRANT)
    await installation.send_refused(operator.client, grants, {"role": "auditor"}, **SELF_GRANT)
    roles = {"grants": [{"role": "operator"}, head]}
    await installation.send_refused(operator.client, grants, roles, method="PUT", **SELF_GRANT)
    account = {"number": operator.number, "name": "Самат Оспанов", "grants": [head]}
    await installation.send_refused(operator.client, f"{INTAKE}/accounts", account, **SELF_GRANT)
    await installation.send_refused(operator.client, seats, seat, **SELF_GRANT)
    await installation.send_ok(colleague.client, grants, head)
    await installation.send_ok(colleague.client, seats, seat)


async def test_body_convenes_and_shrinks_only_with_three_members(installation: Installation) -> None:
    body, filing = (
        await form_separate_body(installation, ["chair", "member-1"]),
        await create_admitted_application(installation),
    )
    path, member = f"{COMMISSION}/bodies/{body}", {"account": installation.get_account_id("member-2"), "seat": "member"}
    agenda = {"body": body, "starts_at": format_karaganda_time(SITTING_STARTS_AT), "place": "-", "agenda": [filing.id]}
    await installation.set_clock(CONVENED_AT)
    await installation.send_refused("executor", f"{COMMISSION}/sittings", agenda, **TOO_SMALL)
    assert "at least 3" in (await open_path(installation, installation.operator, f"/bodies/{body}?lang=en")).text
    await installation.send_ok(installation.operator, f"{path}/appointments", {**member, "since": "2019-01-01"})
    await installation.send_ok("executor", f"{COMMISSION}/sittings", agenda)
    relief = {**member, "until": "2019-12-01"}
    await installation.send_refused(installation.operator, f"{path}/reliefs", relief, **TOO_SMALL)
    assert (await installation.operator.get(path))["minimum_members"] == 3
