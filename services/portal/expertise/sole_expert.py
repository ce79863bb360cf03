"""A sole expert's opinion is also the conclusion, so one form gives the one and signs the other."""

from dataclasses import replace
from typing import NotRequired, cast
from uuid import uuid4

from services.portal.api_client import ApiError
from services.portal.api_types import AvailableCommandResponse, CommandResult
from services.portal.cases.examination import fetch_examination
from services.portal.cases.state import fetch_case_commands
from services.portal.sent_command import SentCommand, build_half_done_error
from services.portal.visit import PortalRequestContext


class OpinionCommand(AvailableCommandResponse):
    """`conclusion_href` is set if the form files the conclusion too."""

    conclusion_href: NotRequired[str]


async def add_conclusion_to_opinion(visit: PortalRequestContext, offer: AvailableCommandResponse) -> OpinionCommand:
    """Give a sole expert's form the conclusion's signature, as the installation's policy demands it."""
    application = visit.request.path_params["application"]
    examination = await fetch_examination(visit, application)
    is_sole = examination is not None and examination["experts"] == [visit.account_id]
    commands = await fetch_case_commands(visit, application, services=["expertise"], name="conclude") if is_sole else []
    conclusion = next((one for one in commands if not (one["blocked"] and one["blocked"]["barred"])), None)
    if conclusion is None:
        return cast("OpinionCommand", offer)
    form, signed = offer["form"], conclusion["form"]
    signature = {name: field for name, field in signed["properties"].items() if name == "signature"}
    required = [*form["required"], *signature.keys() & signed["required"]]
    return {
        **offer,
        "effect": visit.translate("sole-opinion-effect"),
        "form": {**form, "required": required, "properties": form["properties"] | signature},
        "conclusion_href": conclusion["href"],
    }


async def give_opinion(sent: SentCommand) -> CommandResult:
    """The signed text covers the stored opinion, so the request for that text already records it.

    Each attempt records it under a new key, because the expert may cancel the signing and edit the form. An unchanged
    opinion changes nothing.
    """
    href = cast("OpinionCommand", sent.offer).get("conclusion_href")
    if href is None:
        return await sent.send()
    opinion = replace(sent, body={name: value for name, value in sent.body.items() if name != "signature"})
    if sent.dry_run == "1":
        return await opinion.send()
    if not sent.only_repeat:
        await replace(opinion, submitted={"key": [uuid4().hex]}, dry_run=None).send()
    findings = {name: value for name, value in sent.body.items() if name != "report"}
    try:
        return await replace(sent, offer={**sent.offer, "href": href}, body=findings).send()
    except ApiError as error:
        if error.details.get("text") or error.is_not_sent_before or error.is_idempotency_key_reused:
            raise
        raise build_half_done_error(sent.visit, "opinion-not-concluded", error) from error
