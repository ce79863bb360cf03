"""Makes one move at a time, and checks the invariants that concern a single command."""

import json
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from decimal import Decimal
from itertools import chain
from random import Random
from typing import Any, NamedTuple
from unittest.mock import patch

import httpx

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.decisions.determination import handlers as determination
from services.intake.main import publish_editions
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.simulation.acts import build_amended_edition
from tests.simulation.bank import Bank
from tests.simulation.debt_notices import PAYING_COMMANDS, report_debt_notices
from tests.simulation.facts import Reporter
from tests.simulation.forms import (
    EXTENSIONS,
    LARGEST_GRANT,
    PEOPLE,
    SMALLEST_SUM,
    STATED_SUMS,
    SUMS,
    Variations,
    fill_plainly,
)
from tests.simulation.hand_overs import check_blocked_cases
from tests.simulation.journal import JournalWatcher
from tests.simulation.mail import MailServer
from tests.simulation.moves import Move
from tests.simulation.notices import NoticeRecord
from tests.simulation.office import INTAKE, Json
from tests.simulation.takeover import decide_waiting_reversals, import_rows, reverse_spending
from tests.simulation.violations import Violation, require
from tests.simulation.world import World
from tests.support.body_schemas import find_body_violations

MAX_INPUTS_TRIED = 200
TAKEOVER_LAGS = 4
CONFIRMING_OFFICIALS = ("head", "colleague", "substitute")
PASSWORD = "of their own choice"
COMMANDS_THAT_MAY_REPEAT_AN_ENTRY = {
    "vote", "score", "discuss", "propose-help", "propose-sum", "opine", "complete-contract", "object-to-sheet",
}  # fmt: skip
"""These belong to a step, but entering the same values again rightly changes nothing."""
COMMANDS_FOR_WHICH_NO_INPUT_MAY_FIT = {
    "lift-circumstance", "send-registry", "tell-circumstance", "record-share-sent-back", "register", "register-again",
    "recalculate-benefit", "mail-result",
}  # fmt: skip
"""These are offered for any person, whose number the user types, for any answers, or without an address."""
COMMANDS_THAT_CHOOSE_A_BENEFIT = {"grant-service", "grant-instead", "propose-help"}
"""These stay on offer if every choice is over the budget or was already given. The refusal says which."""


class SentCommand(NamedTuple):
    move: Move
    offer: Json
    body: Json
    at: datetime


def needs_confirmation(offer: Json) -> bool:
    return any(said["format"] == "pending" for said in offer["says"])


@dataclass
class Player:
    """`sent` lists the accepted commands, and `refusals` counts the others by name and error code."""

    world: World
    bank: Bank
    reporter: Reporter
    sent: list[SentCommand] = field(default_factory=list)
    refusals: Counter[tuple[str, str]] = field(default_factory=Counter)
    journal: JournalWatcher = field(default_factory=JournalWatcher)
    editions: int = 0
    has_corrected_mci: bool = False
    _seen_requests: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.mail = MailServer(self.world)
        self.notices = NoticeRecord(self.world, self.mail)

    async def play(self, move: Move, offer: Json | None = None) -> bool:
        """Make the move and return whether it happened. Pass its `offer` if it was fetched in the present state."""
        system = self.world.office.system
        system.advance_clock(minutes=1)
        if self.world.today not in self.world.days:
            self.world.days.append(self.world.today)
        if move.at and not offer:
            offer = await self.find_offer(move)
        await check_blocked_cases(self.notices)
        if move.at and not offer:
            return False
        system.failpoint, was_settled = move.crash or None, system.is_settled
        has_happened = await (self._send_command(move, offer) if offer else self._make_other_move(move))
        await (system.lag(Random(move.lag)) if move.lag else system.settle())
        system.failpoint = None
        system.undelivered_numbers.clear()
        await self.mail.run_mail_loop()
        await self._catch_up(move.name, was_settled)
        if has_happened:
            await self._confirm_new_requests(move)
        return has_happened

    async def _confirm_new_requests(self, move: Move) -> None:
        """A request that nobody can confirm stays in the queue."""
        new = [one["id"] for one in await self.world.list_waiting_requests() if one["id"] not in self._seen_requests]
        self._seen_requests.update(new)
        for request in () if move.hold else new:
            for official in CONFIRMING_OFFICIALS:
                waiting = [one["id"] for one in await self.world.list_waiting_requests()]
                if request not in waiting:
                    break
                await self.play(
                    Move("confirm-request", official, f"request {waiting.index(request) + 1}", lag=move.lag)
                )

    async def settle(self) -> None:
        await self.world.office.system.settle()
        await self._catch_up("", was_settled=False)

    async def _catch_up(self, new_case_name: str, was_settled: bool) -> None:
        system = self.world.office.system
        self.world.learn_from_events(new_case_name)
        if system.logged_errors:
            raise Violation("logged-error", system.logged_errors[0])
        await self.reporter.report_events()
        await self.notices.follow_events()
        if system.is_settled:
            await self.journal.check(self.world)
            await self.bank.pay_new_orders(was_settled)

    async def find_offer(self, move: Move) -> Json | None:
        named = await self.world.fetch_offers(move.by, move.at, lambda name: name == move.do)
        offers = self.list_alike(named, move.do, move.item)[move.nth :]
        return offers[0] if offers and not offers[0]["blocked"] else None

    def list_alike(self, offers: list[Json], name: str, item: str) -> list[Json]:
        return [offer for offer in offers if (offer["name"], self.name_item(offer)) == (name, item)]

    def name_item(self, offer: Json) -> str:
        case = self.world.find_case(offer["item"])
        return case.name if case else ""

    def build_variations(self, random: Random) -> Variations:
        return Variations(random, [(day - self.world.today).days for day in self.world.days] or [0])

    async def load_choices(self, move: Move, schema: Json) -> None:
        """Put the choices that a form only links to into the form."""
        if path := schema.pop("options", None):
            listed = await self.world.office.send(self.world.get_token(move.by, move.at), "GET", path)
            schema["oneOf"] = listed.raise_for_status().json()
        for inner in (*schema.get("properties", {}).values(), *filter(None, [schema.get("items")])):
            await self.load_choices(move, inner)

    async def find_accepted_input(self, move: Move, offer: Json, random: Random | None = None) -> Json | None:
        """Return an `enter` with which the command passes a dry run, or None if none of many does.

        Without `random`, the plain and the earlier inputs are tried first.
        """
        await self.load_choices(move, offer["form"])
        variations, tried = self.build_variations(random or Random(0)), []
        likely = [] if random else [{}, *(sent.move.enter for sent in reversed(self.sent) if sent.move.do == move.do)]
        varied = (variations.choose(offer["form"]) for _ in range(MAX_INPUTS_TRIED))
        largest = [LARGEST_GRANT] if not random and "count" in offer["form"].get("properties", ()) else []
        later = EXTENSIONS if move.do == "extend-obligation" else []
        stated = STATED_SUMS if not random and "departure_sum" in offer["form"].get("properties", ()) else []
        for enter in chain(likely, later, varied, largest, stated):
            if enter not in tried:
                tried.append(enter)
                body = self.world.resolve(fill_plainly(offer["form"], enter))
                if (await self._send(move, offer, body, is_dry_run=True)).is_success:
                    return enter
        return None

    def _repeats_last_budget(self, move: Move, body: Json) -> bool:
        amounts = [sent.body.get("amount") for sent in self.sent if sent.move.do == "set-budget"]
        return move.do == "set-budget" and amounts[-1:] == [body.get("amount")]

    async def _send_command(self, move: Move, offer: Json) -> bool:
        system = self.world.office.system
        await self.load_choices(move, offer["form"])
        was_settled, body = system.is_settled, self.world.resolve(fill_plainly(offer["form"], move.enter))
        store = system.nodes[offer["href"].split("/")[2]].store
        may_do_nothing = move.do in COMMANDS_THAT_MAY_REPEAT_AN_ENTRY or self._repeats_last_budget(move, body)
        is_step = offer["step"] and not may_do_nothing and was_settled
        head = await store.get_head_position() if is_step else None
        response = await self._send(move, offer, body)
        if response.is_success:
            self.sent.append(SentCommand(move, offer, body, system.clock.at))
            self.notices.note_command(move, offer, body)
            await self.reporter.report_command(move, offer, body)
            if is_step and head == await store.get_head_position():
                raise Violation("command-without-effect", f"{move.do} was accepted and did nothing")
            if move.do == "reverse-takeover":
                await decide_waiting_reversals(self.world.office)
            return True
        problem = response.json()
        code = "/".join([problem["code"], *(error.get("code", "") for error in problem.get("errors") or ())])
        self.refusals[move.do, code] += 1
        if was_settled:
            self.reporter.report_refusal(move, offer, body, problem["code"])
            if problem["code"] == "notice-not-delivered-yet":
                system.undelivered_numbers |= {c.number for c in self.world.cases.values() if c.number in response.text}
                await check_blocked_cases(self.notices)
        needs_backdating = any(error.get("pointer") in ("/at", "/told_at") for error in problem.get("errors") or ())
        must_fit = was_settled and not (needs_backdating or move.do in COMMANDS_FOR_WHICH_NO_INPUT_MAY_FIT)
        if (
            must_fit
            and move.do not in COMMANDS_THAT_CHOOSE_A_BENEFIT
            and await self.find_accepted_input(move, offer) is None
            and not await self._is_sum_only_limited_by_budget(move, offer)
        ):
            raise Violation(f"offered-but-impossible {move.do}", f"{code}: {problem.get('errors') or problem['title']}")
        return False

    async def _is_sum_only_limited_by_budget(self, move: Move, offer: Json) -> bool:
        """The budget may allow only a sum below a cancelled grant, or one that must be announced first.

        In either case, the grant must pass without the guard that explains its refusal.
        """
        if "departure_sum" not in offer["form"]["properties"]:
            return False
        body = self.world.resolve(fill_plainly(offer["form"], {}))
        bodies = [body | {"departure_sum": tenge} for tenge in (SMALLEST_SUM, *SUMS)]
        codes = [(await self._send(move, offer, one, is_dry_run=True)).json().get("code") for one in bodies]
        if codes[0] == "less-than-before":
            with patch.object(YearlyBudget, "reserve_money", YearlyBudget.reserve_spent_money):
                return await self.find_accepted_input(move, offer) is not None
        if set(codes) != {"lower-sum-not-announced", "budget-spent"}:
            return False
        announcing = Move("intend-refusal", at=move.at, by=move.by)
        announcement = await self.find_offer(announcing)
        if announcement is None or await self.find_accepted_input(announcing, announcement) is None:
            return False
        with patch.object(determination, "require_lower_sum_heard", return_value=()):
            return (await self._send(move, offer, bodies[0], is_dry_run=True)).is_success

    async def _send(self, move: Move, offer: Json, body: Json, is_dry_run: bool = False) -> httpx.Response:
        """Send the command. Raises Violation if it is accepted although its offered schema refuses the body."""
        token, office = self.world.get_token(move.by, move.at), self.world.office
        body = await self._upload_scans(token, offer["form"], body)
        payload: Json = {"json": body}
        if offer["media_type"] != "application/json":
            files = [(name, file) for name, value in body.items() for file in self._build_files(value, move.do)]
            payload = {"data": {name: value for name, value in body.items() if name not in dict(files)}, "files": files}
        if move.do in PAYING_COMMANDS and not is_dry_run:
            await report_debt_notices(self.reporter, self.notices)
        response = await office.send(token, offer["method"], offer["href"], is_dry_run=is_dry_run, **payload)
        if response.is_success and (violations := find_body_violations(offer, body)):
            raise Violation(f"untrue-body-schema {move.do}", "; ".join(violations))
        return response

    def _build_files(self, value: Any, text: str = "scan") -> list[tuple[str, bytes, str]]:
        if value in ("scan", ["scan"]):
            return [("scan.pdf", make_sample_scan_pdf(text), "application/pdf")]
        if value != "table":
            return []
        accounts = [self.world.resolve(f"account-{number}") for number in (11, 12)]
        rows = [
            f"{self.world.resolve(person)};Text;{account};{self.world.today:%d.%m.%Y}"
            for person, account in zip(PEOPLE, [*accounts, ""], strict=True)
        ]
        return [("table.csv", "\n".join(["ИИН;ФИО;IBAN;Дата", *rows]).encode(), "text/csv")]

    async def _upload_scans(self, token: str, form: Json, body: Json) -> Json:
        text = json.dumps(body)
        if '"uploaded-scan"' in text:
            path = next(inner["upload"] for inner in form["properties"].values() if "upload" in inner)
            response = await self.world.office.send(token, "POST", path, files={"file": self._build_files("scan")[0]})
            text = text.replace("uploaded-scan", response.json().get("digest", ""))
            await self.world.office.system.network.deliver_uploads()
        return json.loads(text)

    async def _repeat_request(self, repetition: Move) -> bool:
        """Send an earlier request again as a new one, as from a page that was left open. A return must not count twice."""
        command = repetition.enter["command"]
        if not (earlier := [sent for sent in self.sent if sent.move.do == command][repetition.nth :]):
            return False
        move, offer, body, _ = earlier[0]
        await self.settle()
        received = dict(self.bank.received)
        if not (await self._send(move, offer, body)).is_success:
            return False
        self.sent.append(SentCommand(move, offer, body, self.world.office.system.clock.at))
        self.notices.note_command(move, offer, body)
        await self.reporter.report_command(move, offer, body)
        await self.settle()
        await self._confirm_new_requests(repetition)
        await self.settle()
        may_be_first = move.hold or any(sent.move.do == "undo-sent-back" for sent in self.sent)
        if command.startswith("record-") and command.endswith("sent-back") and not may_be_first:
            require(received == self.bank.received, "return-repeated", f"the repeated {command} counted again")
        return True

    async def _move_day(self, day: str) -> None:
        """Make a working day a day off, or the reverse."""
        office, path = self.world.office, f"{INTAKE}/calendars/kz-2015"
        is_off = day in (await office.find("operator", f"{path}/years/{day[:4]}"))["days_off"]
        body = {"working_days" if is_off else "days_off": [day], "source": "An invented resolution"}
        await office.command("operator", f"{path}/amendments", body)
        await office.system.follow_calendar()
        self.notices.moved_days.add(date.fromisoformat(day))

    async def _open_cabinet(self, name: str) -> bool:
        """Let the case's applicant choose a password with a code from the server's command line."""
        case = self.world.cases.get(name)
        if case is None or case.applicant in self.notices.cabinets:
            return False
        office = self.world.office
        holder = {"number": (await self.world.load(case, "intake")).registered.applicant.number.text}
        code = (await office.command("server", f"{INTAKE}/accounts/codes", holder))["code"]
        await office.command("operator", f"{INTAKE}/accounts/passwords", holder | {"code": code, "password": PASSWORD})
        self.notices.cabinets[case.applicant] = self.world.today
        return True

    async def _make_other_move(self, move: Move) -> bool:
        office = self.world.office
        match move.do:
            case "wait":
                office.system.advance_clock(**move.enter)
                await office.system.sweep_deadlines()
            case "mail":
                self.mail.state = move.enter["server"]
            case "cabinet":
                return await self._open_cabinet(move.item)
            case "edition":
                self.editions += 1
                self.reporter.tell("amend_act", **{move.enter["of"]: self.editions})
                await publish_editions(
                    office.system.nodes["intake"], [build_amended_edition(move.enter["of"], self.editions)]
                )
            case "figure":
                day = self.world.today + timedelta(days=move.enter["days"])
                await self.enter_poverty_line(day, move.enter["tenge"])
            case "mci":
                self.has_corrected_mci = True
                await office.correct_mci(move.enter["of"], move.enter["tenge"])
                self.reporter.tell("correct_mci", is_late=True, **move.enter)
            case "calendar":
                await self._move_day(self.world.resolve(move.enter["day"]))
            case "repeat":
                return await self._repeat_request(move)
            case "bank":
                return await self.bank.report(move.nth, move.enter["outcome"])
            case "take-over":
                return await self._take_over(move)
            case "spend":
                return await self._import_spending(move)
        return True

    async def enter_poverty_line(self, day: date, tenge: str) -> None:
        await self.world.office.enter_poverty_line(day, tenge)
        self.reporter.tell("enter_poverty_line", is_late=True, since=str(day), tenge=tenge)

    async def _take_over(self, move: Move) -> bool:
        """Deliver all events in the end, because the case gets its name only once it is registered."""
        office, row = self.world.office, self.world.resolve(move.enter)
        path = await import_rows(office, row, is_rejected=row.pop("is_rejected", False))
        self.reporter.expect_case("take_over", row)
        for turn in range(TAKEOVER_LAGS if move.lag else 0):
            await office.system.lag(Random(move.lag + turn))
        await office.system.settle()
        return path is not None

    async def _import_spending(self, move: Move) -> bool:
        row = {"of": move.enter["of"], "kind": "spending", "spent_on": "2026-04-01", "sum": move.enter["sum"]}
        if (path := await import_rows(self.world.office, row)) is None:
            return False
        await self.world.office.system.settle()
        if move.enter.get("is_reversed"):
            await reverse_spending(self.world.office, path)
        else:
            self.bank.received["spent"] += Decimal(row["sum"])
        return True
