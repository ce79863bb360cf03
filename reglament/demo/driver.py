"""What each act of a worked case does: the requests of whoever has to do it."""

from typing import Any

from reglament.demo.at_home import DRAFTS, fill
from reglament.demo.people import BALLOT, EXPERTS, HANDLES, MEMBERS
from reglament.demo.playing import Playing
from reglament.demo.stage import scan
from reglament.demo.worked_case import CaseAct
from shared.procedure.gives import MCI
from shared.procedure.kinds import PARTY_ROLES


class Driver(Playing):
    """One case under way. An act is done by the method of its name."""

    # -- intake

    async def register(self, act: CaseAct) -> str:
        return await (self._file() if self.from_home else self._bring_to_the_counter(act))

    async def _file(self) -> str:
        cabinet = await self.cabinet()
        draft = await fill(cabinet, self.applicant, self.stage.published.edition)
        read = {"digest": (await cabinet.get(f"{DRAFTS}/{draft}"))["digest"], "consent": True}
        after, self.application = await self.sign_at_home(f"{DRAFTS}/{draft}/filing", read), draft
        return after

    async def _bring_to_the_counter(self, act: CaseAct) -> str:
        clerk = await self.stage.as_(self.by("register"))
        documents = []
        for code, content in self.applicant.documents:
            file = {"file": ("scan.pdf", content, "application/pdf")}
            owner = {"number": self.applicant.number}
            kept = await clerk.command("/api/intake/v1/documents", data=owner, files=file)
            documents.append({"code": code, "digest": kept["id"], "compared": True})
        edition, counts = self.stage.published.edition, dict[str, Any]()
        if edition.act.units:
            counts = {"unit": next(iter(edition.act.units)), "counter": act.counter}
        if edition.procedure.people:
            counts["what"] = self.given(act)["what"]
        if edition.procedure.means:
            counts["household"] = [{"number": self.applicant.relative, "name": "Марат Серікқызы"}]
        package = {
            **counts,
            "procedure": self.stage.published.edition.code,
            "receipt": self.instant(act.receipt or act.at).isoformat(),
            "applicant": self.applicant.given(),
            "project": self.applicant.project,
            "consent": True,
            "documents": documents,
        }
        done = await clerk.command("/api/intake/v1/applications", package)
        self.application = done["id"]
        if edition.procedure.people:
            file = {"table": ("list.csv", self.applicant.list_of_people(), "text/csv")}
            done = await clerk.command(f"/api/intake/v1/applications/{self.application}/people", files=file)
        return str(done["after"])

    async def check(self, act: CaseAct) -> str:
        at = f"/api/intake/v1/applications/{self.application}"
        if act.outcome == "admitted":
            return await self.do(self.by("check"), f"{at}/admission", self.when(act))
        reasons = "Топтамада бизнес-жоспардың сметасы жоқ."
        return await self.sign(
            self.by("check"), f"{at}/refusal", {"ground": act.ground, "reasons": reasons, **self.when(act)}
        )

    async def assign(self, act: CaseAct) -> str:
        at = f"/api/intake/v1/applications/{self.application}/executor"
        return await self.do(self.by("assign"), at, {"executor": self.stage.accounts["executor"]})

    async def send(self, act: CaseAct) -> str:
        return await self.do(self.by("send"), f"/api/intake/v1/applications/{self.application}/materials", {})

    async def ask_for_corrections(self, act: CaseAct) -> str:
        procedure = self.stage.published.edition.procedure
        assert procedure.corrections, "the procedure's data don't allow it"
        at = f"/api/intake/v1/applications/{self.application}/correction-requests"
        asked = {"documents": [self.applicant.documents[0][0]], "reasons": "Құжатта қол жоқ."}
        return await self.do(HANDLES[procedure.corrections.role], at, asked)

    async def correct_package(self, act: CaseAct) -> str:
        """In the cabinet, with a new scan of what was asked for."""
        return await self._hand_in("corrected-documents", self.applicant.documents[0][0])

    async def bring(self, act: CaseAct) -> str:
        if act.outcome == "missed":
            return await self.do("executor", f"/api/intake/v1/applications/{self.application}/missed-documents", {})
        steps = self.stage.published.edition.procedure.steps.values()
        return await self._hand_in("brought-documents", *next(s.documents for _, s in steps if s.kind == "bring"))

    async def _hand_in(self, where: str, *codes: str) -> str:
        cabinet, documents = await self.cabinet(), []
        for code in codes:
            file = {"file": ("scan.pdf", scan(f"{code} {where}"), "application/pdf")}
            kept = await cabinet.command("/api/intake/v1/documents", data={"number": self.applicant.number}, files=file)
            documents.append({"code": code, "digest": kept["id"]})
        at = f"/api/intake/v1/applications/{self.application}/{where}"
        return str((await cabinet.command(at, {"documents": documents}))["after"])

    async def withdraw(self, act: CaseAct) -> str:
        done = await (await self.cabinet()).command(f"/api/intake/v1/applications/{self.application}/withdrawal", {})
        return str(done["after"])

    # -- expertise

    async def examine(self, act: CaseAct) -> str:
        """The institute's whole part: experts are named, each gives an opinion, the lead files the conclusion."""
        at = f"/api/expertise/v1/expertises/{self.application}"
        experts = [self.stage.accounts[e] for e in EXPERTS]
        await self.do("institute-head", f"{at}/experts", {"experts": experts, "lead": experts[0]})
        said = self.stage.published.edition.procedure.expertise
        points = {c.code: c.most for c in (said.criteria if said else ())}
        found = {"points": points, "recommended": True, "words": "Жоба жаңа, орындалуға жарамды."}
        for expert in EXPERTS:
            await self.do(expert, f"{at}/opinions", found)
        return await self.sign(EXPERTS[0], f"{at}/conclusion", found)

    async def report(self, act: CaseAct) -> str:
        step = self.step(act)
        found = {"step": step.code, "outcome": act.outcome, "findings": "Үй-жай орнында қаралды."}
        return await self.sign(HANDLES[step.role], f"/api/expertise/v1/applications/{self.application}/reports", found)

    async def pass_on(self, act: CaseAct) -> str:
        step = self.step(act)
        at = f"/api/expertise/v1/applications/{self.application}/passed-papers"
        return await self.do(HANDLES[step.role], at, {"step": step.code})

    async def inquire(self, act: CaseAct) -> str:
        asked = {"asked": "Мұрағаттан тұрғын үй туралы анықтама сұратылды."} if act.outcome == "asked" else {}
        return await self.do(self.by("inquire"), f"/api/expertise/v1/applications/{self.application}/inquiries", asked)

    async def compute_income(self, act: CaseAct) -> str:
        """Of the two in the household one earns: little enough, or far too much, whatever the act's threshold."""
        means = self.stage.published.edition.procedure.means
        assert means
        little = 0 if means.at_most.of == MCI else means.at_most.percent * means.months * 1000 // 3
        earned = {
            "0": str(little if act.outcome == "positive" else means.at_most.percent * means.months * 5000),
            "1": "0",
        }
        found = {"incomes": earned, "findings": "Үш айдағы табыс туралы анықтамалар бойынша."}
        return await self.sign(
            self.by("compute-income"), f"/api/expertise/v1/applications/{self.application}/income", found
        )

    # -- commission

    async def convene(self, act: CaseAct) -> str:
        starts_at = self.instant(act.sitting or act.at).isoformat()
        agenda = {"body": self.stage.body, "starts_at": starts_at, "place": "3-кабинет", "agenda": [self.application]}
        executor = await self.stage.as_(self.by("convene"))
        done = await executor.command("/api/commission/v1/sittings", agenda)
        self.sitting = done["id"]
        return ""

    async def sit(self, act: CaseAct) -> str:
        self.present = MEMBERS[: len(MEMBERS) - act.absent]
        there = [self.stage.accounts[m] for m in self.present]
        await self.do("secretary", f"{self._sitting}/roll-call", {"present": there})
        noted = {"note": "Жоба таныстырылды, сұрақтарға жауап берілді."}
        done = await self.do("secretary", f"{self._item}/note", noted)
        if self.stage.published.edition.procedure.gives:
            await self.do("secretary", f"{self._item}/proposal", self.given(act))
        return done

    async def decide(self, act: CaseAct) -> str:
        voters = [member for member in BALLOT if member in self.present]
        for place, member in enumerate(voters):
            choice = "for" if place < act.in_favour else "against" if place < act.in_favour + act.against else "abstain"
            await self.do(member, f"{self._item}/votes", {"choice": choice})
        return await self.do("secretary", f"{self._item}/decision", {"reasons": "Шарттарға сәйкестігі талқыланды."})

    async def draw_protocol(self, act: CaseAct) -> str:
        return await self.do("secretary", f"{self._sitting}/protocol", self.when(act))

    async def sign_protocol(self, act: CaseAct) -> str:
        protocol, after = await self._protocol(), ""
        for signer in protocol["signers"]:
            after = await self.answer(signer["member"], protocol["digest"])
        return after

    async def answer(self, member: str, digest: str) -> str:
        """Who was at the sitting, or keeps its protocol, signs; of anybody else the secretary records why they don't."""
        handle = next(h for h, account in self.stage.accounts.items() if account == member)
        if handle in (*self.present, "secretary"):
            return await self.sign(handle, f"{self._sitting}/protocol/signatures", {"digest": digest})
        absent = {"member": member, "reason": "Отырысқа қатысқан жоқ."}
        return await self.do("secretary", f"{self._sitting}/protocol/refusals", absent)

    async def approve_protocol(self, act: CaseAct) -> str:
        given = {"digest": (await self._protocol())["digest"]}
        return await self.sign("chair", f"{self._sitting}/protocol/approval", {**given, **self.when(act)})

    async def sign_contract(self, act: CaseAct) -> str:
        contract = await (await self.stage.as_("head")).get(f"{self._contract}")
        given = {"party": act.party, "digest": contract["digest"]}
        if act.party != "applicant":
            handle = HANDLES[PARTY_ROLES[act.party or ""]]
            return await self.sign(handle, f"{self._contract}/signatures", given)
        if self.from_home:
            return await self.sign_at_home(f"{self._contract}/signatures", given)
        file = {"scan": ("contract.pdf", scan(contract["digest"]), "application/pdf")}
        signed = {"digest": contract["digest"]}
        return await self.do("clerk", f"{self._contract}/paper-signature", data=signed, files=file)

    async def decline(self, act: CaseAct) -> str:
        done = await (await self.cabinet()).command(f"{self._contract}/decline", {})
        return str(done["after"])

    async def close(self, act: CaseAct) -> str:
        return await self.do("head", f"{self._contract}/closure", {"reason": "Мерзімі өтті, шартқа қол қойылмады."})

    async def determine(self, act: CaseAct) -> str:
        at, procedure = f"/api/commission/v1/determinations/{self.application}", self.stage.published.edition.procedure
        if act.outcome == "refused":
            told = {"ground": act.ground, "reasons": "Талаптар орындалмаған."}
            return await self.sign(self.by("determine"), f"{at}/refusal", told)
        given = self.given(act) if procedure.gives and not (procedure.body or procedure.people) else {}
        return await self.sign(self.by("determine"), f"{at}/grant", given)

    async def pay(self, act: CaseAct) -> str:
        return await self.do(self.by("pay"), f"/api/commission/v1/lists/{self.application}/payment", {})

    async def prepare_result(self, act: CaseAct) -> str:
        steps = self.stage.published.edition.procedure.steps.values()
        give = self.do if any(step.kind == "sign-result" for _, step in steps) else self.sign
        return await give(self.by("prepare-result"), self._result, {})

    async def sign_result(self, act: CaseAct) -> str:
        papers = (await (await self.stage.as_("clerk")).get(self._result))["papers"]
        given = {"papers": {paper["paper"]: paper["digest"] for paper in papers}}
        return await self.sign(self.by("sign-result"), f"{self._result}/signature", given)

    async def register_result(self, act: CaseAct) -> str:
        return await self.do(self.by("register-result"), f"{self._result}/registration", {})

    async def issue(self, act: CaseAct) -> str:
        return await self.do(self.by("issue"), f"{self._result}/issue", {"channel": self._told_by})

    # -- notification

    async def notify(self, act: CaseAct) -> str:
        path = f"/api/notification/v1/applications/{self.application}/notices"
        return await self.sign(self.by("notify"), path, {"channel": self._told_by})

    @property
    def _told_by(self) -> str:
        return "cabinet" if self.from_home else "paper"

    # -- addresses

    @property
    def _sitting(self) -> str:
        return f"/api/commission/v1/sittings/{self.sitting}"

    @property
    def _item(self) -> str:
        return f"{self._sitting}/items/{self.application}"

    @property
    def _contract(self) -> str:
        return f"/api/commission/v1/contracts/{self.application}"

    @property
    def _result(self) -> str:
        return f"/api/commission/v1/results/{self.application}"

    async def _protocol(self) -> dict[str, Any]:
        return dict(await (await self.stage.as_("secretary")).get(f"{self._sitting}/protocol"))
