"""Generates random procedures from the regulation format and writes them as an act's folder.

A procedure starts as a plausible sequence of steps. It is then changed at random, often into something that no service
could carry out. The generator does not judge that; lint does.
"""

from dataclasses import dataclass, field
from pathlib import Path
from random import Random
from typing import Any

import yaml

from reglament.demo.people import VILLAGE_OFFICE_ROLES
from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.identity.roles import Role
from shared.procedure.act_checks import STEP_KINDS_DONE_BY_OFFICES
from shared.procedure.editions import InvalidRegulation, PublishedEdition, to_published_edition
from shared.procedure.kinds import STEP_KINDS

Data = dict[str, Any]
DAY = "2019-11-25"
FREE_STEP_KINDS = ("assign", "send", "bring", "examine", "pass-on", "inquire", "report", "compute-income")
"""The kinds of steps that need no particular step before them."""
SITTING = ("convene", "sit", "decide", "draw-protocol", "sign-protocol")


def name(text: str) -> Data:
    return dict.fromkeys(("kk", "ru", "en"), text)


def assumed(code: str, **more: Any) -> Data:
    return {"code": code, "title": name(code), "assumed": True, **more}


@dataclass
class ProcedureBuilder:
    """Builds a procedure step by step. `last` holds the preconditions of the next step."""

    random: Random
    steps: list[Data] = field(default_factory=list)
    ends: list[Data] = field(default_factory=list)
    last: list[str] = field(default_factory=list)

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def add_step(self, kind: str, after: list[str], **more: Any) -> str:
        number = sum(step["kind"] == kind for step in self.steps)
        code = f"{kind}-{number + 1}" if number or self.chance(0.2) else kind
        role = self.random.choice(STEP_KINDS[kind].roles)
        step = {"code": code, "kind": kind, "role": role.value, "after": list(after), "automatic": role == Role.SYSTEM}
        if kind == "bring":
            step["documents"] = ["receipt"]
        if kind == "sign-protocol":
            step["parts_from"] = next((s["code"] for s in self.steps[::-1] if s["kind"] == "draw-protocol"), None)
        if kind == "sign-contract":
            others = self.random.sample(["financial-agency", "national-institute"], self.random.randint(0, 2))
            step["parts"] = ["provider", "applicant", *others]
        self.steps.append(step | more)
        return code

    def continue_with(self, kind: str, **more: Any) -> str:
        self.last = [self.add_step(kind, self.last, **more)]
        if kind in STEP_KINDS_DONE_BY_OFFICES and self.steps[-1]["role"] in VILLAGE_OFFICE_ROLES and self.chance(0.3):
            self.steps[-1]["office"] = ["provider", "village"] if kind == "register" else "village"
        return self.last[0]

    def add_detours(self, probability: float) -> None:
        """Add steps of any service: alone, in parallel, or with a follow-up that only one outcome needs."""
        while self.chance(probability):
            before, kind = self.last, self.random.choice(FREE_STEP_KINDS)
            code, outcomes = self.continue_with(kind), STEP_KINDS[kind].outcomes
            if self.chance(0.25):
                self.last = [code, self.add_step(self.random.choice(FREE_STEP_KINDS), before)]
            elif len(outcomes) > 1 and self.chance(0.6):
                only = [f"{code}.{self.random.choice(outcomes)}"]
                self.continue_with(self.random.choice(FREE_STEP_KINDS), only=only)

    def branch_on_refusal(self, code: str, good: str) -> None:
        """Tell the applicant the outcome of this step, end the case if it is a refusal, and go on otherwise."""
        if self.chance(0.3) and good == "admitted":
            notice, self.last = self.add_step("notify", [f"{code}.refused"]), [f"{code}.{good}"]
        else:
            notice = self.add_step("notify", [code])
            ways = [[f"{notice}.{good}"], [f"{code}.{good}", f"{notice}.{good}"], [f"{code}.{good}"]]
            self.last = self.random.choice(ways)
        going_on, self.last = self.last, [f"{notice}.refused"]
        self.add_detours(0.1)
        self.end_case("refused")
        self.last = going_on

    def end_case(self, outcome: str) -> None:
        self.ends.append({"after": self.last, "outcome": outcome, "assumed": True})

    def add_sitting(self, *, is_approved: bool) -> None:
        for kind in (*SITTING, *(["approve-protocol"] if is_approved else [])):
            self.add_detours(0.4 if kind == "approve-protocol" else 0.08)
            self.continue_with(kind)

    def add_result_documents(self) -> None:
        self.continue_with("prepare-result")
        for kind in (*self.random.sample(["sign-result", "register-result"], self.random.randint(0, 2)), "issue"):
            self.add_detours(0.15)
            issue = self.continue_with(kind)
        self.last = [f"{issue}.refused"]
        self.end_case("refused")
        self.last = [f"{issue}.granted"]

    def add_decision(self, result: str, *, has_body: bool) -> None:
        is_determined = result in ("decision", "assistance") or (result == "contract" and self.chance(0.5))
        if has_body:
            self.add_sitting(is_approved=(result == "contract" and not is_determined) or self.chance(0.5))
        if is_determined or result == "extract":
            self.add_detours(0.4)
        if result == "extract":
            self.add_result_documents()
        else:
            self.branch_on_refusal(self.continue_with("determine") if is_determined else self.last[0], "granted")

    def mutate(self) -> None:
        """Change one step without regard for what the services can do."""
        step, other = self.random.choice(self.steps[1:]), self.random.choice(self.steps)
        outcome = f"{other['code']}.{self.random.choice(STEP_KINDS[other['kind']].outcomes)}"
        match self.random.randrange(7):
            case 0:
                step["after"] = [self.random.choice([other["code"], outcome])]
            case 1:
                step["after"].append(self.random.choice([other["code"], outcome]))
            case 2:
                step["only"] = [outcome]
            case 3:
                step["after"] = [after.partition(".")[0] for after in step["after"]]
            case 4:
                step["after"] = [self.add_step(self.random.choice(list(STEP_KINDS)), step["after"])]
            case 5:
                step |= self.random.choice([{"parts": ["provider"]}, {"parts_from": None}])
            case 6:
                self.ends.append({"after": [outcome], "outcome": "refused", "assumed": True})


def generate_procedure(random: Random) -> Data:
    builder, result = ProcedureBuilder(random), random.choice(["contract", "extract", "decision", "assistance"])
    has_body = result in ("contract", "extract") or builder.chance(0.4)
    is_list = result == "assistance" and not has_body and builder.chance(0.5)
    register = builder.continue_with("register")
    if "office" in builder.steps[0]:
        builder.continue_with("pass-on", office="receiver", role="chancellery", only=[f"{register}.village"])
    builder.add_detours(0.2)
    if is_list or builder.chance(0.5):
        builder.branch_on_refusal(builder.continue_with("check"), "admitted")
        builder.add_detours(0.3)
    builder.add_decision(result, has_body=has_body)
    builder.add_detours(0.2)
    if result == "contract" or is_list:
        builder.continue_with("pay" if is_list else "sign-contract")
        builder.add_detours(0.5)
    builder.end_case(result)
    while builder.chance(0.5):
        builder.mutate()
    return build_procedure_data(builder.steps, builder.ends, result)


def build_procedure_data(steps: list[Data], ends: list[Data], result: str) -> Data:
    """Return a procedure with these steps, each in its own action, and with the sections that its steps need."""
    kinds = {step["kind"] for step in steps}
    fields = {
        "title": {"type": "string", "examples": ["Наубайхана"]},
        "amount": {"type": "string", "examples": ["90000"]},
    }
    term = {"term": {"working_days": 1}, "from": {"moment": "ready"}}
    deciding = [step["code"] for step in steps if step["kind"] in ("decide", "determine")]
    rules = {"quorum": {"more_than": "0.5"}, "recused_count_for_quorum": True, "abstention": True, "tie": "chair"}
    rules |= {"majority": "more-for-than-against", "acting_chair": "deputy", "assumed": True}
    body = {"kind": "special-commission", "title": name("body"), "rules": rules}
    benefit = assumed("aid", mci="1", **({"day": "12-16"} if "pay" in kinds else {}))
    sections = {
        "body": "convene" in kinds and body | {"signers": {"who": "all", "assumed": True}},
        "means": "compute-income" in kinds and {"months": 3, "at_most": {"percent": 100, "of": "mci"}, "assumed": True},
        "expertise": "examine" in kinds
        and {"criteria": [{"code": "use", "title": name("use"), "most": 5}], "assumed": True},
        "gives": result == "assistance" and {"what": [benefit]},
        "people": "pay" in kinds and {"assumed": True},
    }
    return {
        "code": "service",
        "title": name("service"),
        "provider": assumed("generated-office", number_prefix="GEN"),
        "channels": ["paper"],
        "applicants": ["citizen"],
        "form": {"project": {"type": "object", "required": list(fields), "properties": fields}, "assumed": True},
        "documents": [assumed("identity"), assumed("receipt", required=False)],
        "refusal_grounds": [assumed("unreliable-data")],
        "actions": [
            assumed(step["code"], actor="provider", steps=[step], **(term if step["kind"] == "bring" else {}))
            for step in steps
        ],
        "result": result,
        "ends": ends,
        "withdrawal": {"until": deciding, "assumed": True},
        "demonstration": {"starts_on": DAY},
        **{key: section for key, section in sections.items() if section},
    }


def build_chain(*steps: str | Data, result: str = "decision", ends: dict[str, str] | None = None) -> Data:
    """Return a procedure in which each step follows the one before it, unless it states its own `after`.

    A step is a kind, or its data. `ends` maps the precondition of each end to its outcome. By default the case is
    refused after a notice of refusal, and gets its result after the last step.
    """
    builder = ProcedureBuilder(Random(0))
    for step in ("register", *steps):
        data = {"kind": step} if isinstance(step, str) else step
        role = STEP_KINDS[data["kind"]].roles[0].value
        builder.add_step(data["kind"], builder.last)
        builder.steps[-1] |= {"code": data["kind"], "role": role, "automatic": False, **data}
        builder.last = [builder.steps[-1]["code"] + (".granted" if data["kind"] == "notify" else "")]
    ends = ends or {"notify.refused": "refused", builder.last[0]: result}
    rules = [{"after": [after], "outcome": outcome, "assumed": True} for after, outcome in ends.items()]
    return build_procedure_data(builder.steps, rules, result)


def lint_procedure_data(folder: Path, procedure: Data) -> PublishedEdition:
    """Write an act with this procedure into the folder, which names it. Raises InvalidRegulation if lint refuses it."""
    act = {
        "code": folder.name,
        "title": name(folder.name),
        "number": "1",
        "adopted": "2019-01-10",
        "registered": {"day": "2019-01-11", "number": "1"},
        "in_force": {"since": "2019-02-01", "assumed": True},
        "zone": "Asia/Almaty",
        "calendar": "kz-2015",
        "offices": {"village": {"per_unit": True, "title": name("village"), "assumed": True}},
        "units": {"aul": name("aul")},
    }
    folder.mkdir(exist_ok=True)
    for file, data in (("act.yaml", act), ("service.yaml", procedure)):
        (folder / file).write_text(yaml.dump(data, Dumper=_PlainDumper, allow_unicode=True), encoding="utf-8")
    return to_published_edition(load_procedures_for_lint(folder)[0].edition)


def generate_accepted_procedure(folder: Path, random: Random) -> PublishedEdition:
    """Generate procedures until lint accepts one, and leave its act in the folder."""
    while True:
        try:
            return lint_procedure_data(folder, generate_procedure(random))
        except InvalidRegulation:
            continue


class _PlainDumper(yaml.CSafeDumper):
    def ignore_aliases(self, data: Any) -> bool:
        return True
