"""Who must stand aside at a sitting: a party to a case, a removed member, and the member who checked the case."""

from uuid import uuid4

import pytest

from shared.contracts import intake
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from tests.commission.office import (
    ASEL,
    BOLAT,
    CHINGIZ,
    CLERK,
    DANA,
    EXECUTOR,
    FARIDA,
    HEAD,
    MEMBERS,
    OPERATOR,
    PROVIDER,
    STARTS_AT,
    build_registration,
)
from tests.support.service_driver import get_refusal


async def admit_application_of(office, account):
    application = uuid4()
    await office.vault.create_key(application)
    registered = build_registration(application, "paper")
    applicant = registered.applicant.model_copy(update={"account": account})
    await office.deliver_event("intake", str(application), registered.model_copy(update={"applicant": applicant}))
    await office.admit(application)
    return application


async def begin_discussion(office, *applications, present):
    sitting = await office.convene_sitting(*applications)
    await office.begin_sitting(sitting, present)
    for application in applications:
        await office.discuss_item(sitting, application)
    return f"/sittings/{sitting}"


async def vote(office, item, choices):
    for member, choice in choices.items():
        await office.post_ok(member, f"{item}/votes", choice=choice)


async def send_refused(office, sender, path, **body):
    return get_refusal(await office.post(sender, path, **body))


async def draft_protocol(office, sitting):
    await office.post_ok(FARIDA, f"{sitting}/protocol")
    return await office.get_json(FARIDA, f"{sitting}/protocol")


async def form_body_without_deputy(office, *members):
    office.body = await office.post_ok(OPERATOR, "/bodies", kind="competition-commission", provider=PROVIDER)
    for account, seat in {ASEL: "chair", FARIDA: "secretary", **dict.fromkeys(members, "member")}.items():
        await office.appoint(account, seat)


async def test_chair_is_recused_and_the_deputy_approves(office):
    await form_body_without_deputy(office, CHINGIZ, DANA)
    own = await admit_application_of(office, ASEL)
    other = await office.create_admitted_application()
    agenda = {"body": office.body, "starts_at": STARTS_AT, "place": "-", "agenda": [own]}
    assert await send_refused(office, EXECUTOR, "/sittings", **agenda) == (422, "nobody-may-preside")
    await office.appoint(BOLAT, "deputy")
    sitting = await begin_discussion(office, own, other, present=MEMBERS[:4])

    recused = [item["recused"] for item in (await office.get_json(FARIDA, sitting))["items"]]
    assert recused == [{str(ASEL): "іс өзіне қатысты"}, {}]  # In Kazakh, although the secretary reads English.
    assert await send_refused(office, ASEL, f"{sitting}/items/{own}/votes", choice="for") == (403, "own-case")
    await vote(office, f"{sitting}/items/{other}", {ASEL: "for"})
    for application in (own, other):
        await vote(office, f"{sitting}/items/{application}", {BOLAT: "for", CHINGIZ: "for", DANA: "against"})
        await office.post_ok(FARIDA, f"{sitting}/items/{application}/decision", reasons="-")
    protocol = await draft_protocol(office, sitting)
    assert str(ASEL) not in [protocol["approver"], *(signer["member"] for signer in protocol["signers"])]
    for member in (CHINGIZ, DANA):
        await office.post_ok(member, f"{sitting}/protocol/signatures", digest=protocol["digest"])
    await office.post_ok(BOLAT, f"{sitting}/protocol/approval", digest=protocol["digest"])


async def test_vote_of_a_member_who_becomes_a_party_is_not_counted(office):
    application = await office.create_admitted_application()
    sitting = await begin_discussion(office, application, present=MEMBERS[:4])
    await vote(office, f"{sitting}/items/{application}", {DANA: "for", BOLAT: "against"})
    texts = {name: Personal(person=application, text=name) for name in ("name", "number")}
    representative = intake.Representative(power_of_attorney="power-of-attorney", account=DANA, **texts)
    named = intake.RepresentativeNamed(happened_at=office.clock.at, representative=representative)
    await office.deliver_event("intake", str(application), named)
    undashed = f"{sitting}/items/{application.hex}/votes"
    assert await send_refused(office, DANA, undashed, choice="for") == (403, "own-case")
    await office.post_ok(FARIDA, f"{sitting}/items/{application}/decision", reasons="-", silent=[ASEL, CHINGIZ])
    [item] = (await office.get_json(FARIDA, sitting))["items"]
    assert (item["count"]["in_favour"], item["count"]["against"]) == (0, 1)


async def test_party_neither_cancels_the_sitting_nor_removes_their_item(office):
    office.grants[HEAD] = (AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER),)
    own = await admit_application_of(office, HEAD)
    sitting = f"/sittings/{await office.convene_sitting(own, await office.create_admitted_application())}"
    assert await send_refused(office, HEAD, f"{sitting}/cancellation", reason="-") == (403, "own-case")
    assert await send_refused(office, HEAD, f"{sitting}/items/{own}/removal") == (403, "own-case")


@pytest.mark.usefixtures("own_body")
async def test_party_does_not_keep_the_record(office):
    office.grants[CLERK] = (AccountRoleGrant(role=Role.SECRETARY, provider=PROVIDER),)
    await office.vault.create_key(CLERK)
    own = await admit_application_of(office, CLERK)
    sitting = f"/sittings/{await office.convene_sitting(own, await office.create_admitted_application())}"
    relief = {"account": FARIDA, "seat": "secretary", "until": "2019-12-01"}
    await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", **relief)
    await office.appoint(CLERK, "secretary", since="2019-12-01")
    office.clock.at = STARTS_AT
    assert await send_refused(office, CLERK, f"{sitting}/roll-call", present=MEMBERS) == (422, "secretary-is-party")
    await office.post_ok(EXECUTOR, f"{sitting}/items/{own}/removal")
    await office.post_ok(CLERK, f"{sitting}/roll-call", present=MEMBERS)


@pytest.mark.usefixtures("own_body")
async def test_member_removed_after_the_roll_call_cannot_vote(office):
    application = await office.create_admitted_application()
    item = f"{await begin_discussion(office, application, present=MEMBERS)}/items/{application}"
    await office.post_ok(OPERATOR, f"/bodies/{office.body}/reliefs", account=CHINGIZ, seat="member", until="2019-12-04")
    assert await send_refused(office, CHINGIZ, f"{item}/votes", choice="for") == (403, "not-your-body")
    await vote(office, item, {DANA: "for"})


async def test_member_who_checked_is_recused_but_signs(office):
    application = await office.create_registered_application()
    at = office.clock.at
    step = (await office.load_case(application, "intake")).build_step_completion_data(
        "check", outcome="admitted", at=at
    )
    admission = intake.ApplicationAdmitted(happened_at=at, step=step)
    await office.deliver_event("intake", str(application), admission, author=DANA)
    sitting = await begin_discussion(office, application, present=MEMBERS)
    item = f"{sitting}/items/{application}"
    assert await send_refused(office, DANA, f"{item}/votes", choice="for") == (403, "checker-may-not-decide")
    await vote(office, item, {member: "for" for member in MEMBERS if member != DANA})
    await office.post_ok(FARIDA, f"{item}/decision", reasons="-")
    digest = (await draft_protocol(office, sitting))["digest"]
    for member in MEMBERS[1:]:
        await office.post_ok(member, f"{sitting}/protocol/signatures", digest=digest)
    await office.post_ok(ASEL, f"{sitting}/protocol/approval", digest=digest)
