"""Compares two editions of a procedure step by step, and describes each change in a short note for the diagrams."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from pydantic import BaseModel

from services.intake.regulations.diagram.schemas import EditionPreview, StepChange, list_diagram_responses
from shared.diagrams.model import DiagramKind
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import format_action_time_limits, get_participant_title, get_step_title
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import PrescribedAction
from shared.procedure.portal import PortalStep
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_value_in_language, load_display_names


def build_edition_diagrams_and_changes(
    edition: RegulationEdition, previous: PublishedEdition | None, language: Language
) -> EditionPreview:
    comparison = EditionComparison(previous.edition, edition, language) if previous else None
    return EditionPreview(
        procedure=edition.code,
        previous=previous.digest if previous else None,
        diagrams=list_diagram_responses(edition, language),
        changes=[*comparison.compare_steps(), *comparison.compare_portal_steps()] if comparison else [],
        other_changes=comparison.list_changes_not_shown_in_diagrams() if comparison else [],
    )


def _list_differing_fields(old: BaseModel, new: BaseModel, *, without: Iterable[str]) -> list[str]:
    ignored = set(without)
    return [name for name in type(new).model_fields if name not in ignored and getattr(old, name) != getattr(new, name)]


@dataclass(frozen=True)
class EditionComparison:
    """Lists the differences between two editions of a procedure, matching steps and actions by their codes.

    A changed field that has no specific message is reported with the general message about changed details.
    """

    old: RegulationEdition
    new: RegulationEdition
    language: Language

    def compare_steps(self) -> Iterator[StepChange]:
        old, new = self.old.procedure, self.new.procedure
        for code in new.steps:
            title = self._format_display_value(get_step_title(new, code))
            if code not in old.steps:
                yield StepChange(diagram="directory", step=code, change="added", title=title, notes=[])
            elif notes := list(
                dict.fromkeys((*self._describe_changes_to_action_containing_step(code), *self._compare_step(code)))
            ):
                yield StepChange(diagram="directory", step=code, change="changed", title=title, notes=notes)
        removed = {code: get_step_title(old, code) for code in old.steps if code not in new.steps}
        yield from self._list_removed_steps("directory", removed)

    def compare_portal_steps(self) -> Iterator[StepChange]:
        old = {step.code: step for step in self.old.procedure.portal}
        for step in self.new.procedure.portal:
            title = self._format_display_value(step.title)
            if (earlier := old.pop(step.code, None)) is None:
                yield StepChange(diagram="interaction", step=step.code, change="added", title=title, notes=[])
            elif notes := list(self._compare_portal_step(earlier, step)):
                yield StepChange(diagram="interaction", step=step.code, change="changed", title=title, notes=notes)
        yield from self._list_removed_steps("interaction", {code: step.title for code, step in old.items()})

    def list_changes_not_shown_in_diagrams(self) -> list[str]:
        """Name the changed parts of the edition that the diagrams do not show, such as the required documents.

        Without this list, a diagram with no marked changes would suggest that nothing has changed.
        """
        fields = _list_differing_fields(self.old.procedure, self.new.procedure, without=("actions", "portal"))
        fields += _list_differing_fields(self.old, self.new, without=("procedure",))
        old_order, new_order = ([a.code for a in edition.procedure.actions] for edition in (self.old, self.new))
        if [code for code in old_order if code in new_order] != [code for code in new_order if code in old_order]:
            fields.append("actions")
        known = load_display_names("edition-changes")
        return list(
            dict.fromkeys(
                self._render_change_note(f"part-{f}" if f"part-{f}" in known else "part-other") for f in fields
            )
        )

    def _list_removed_steps(self, diagram: DiagramKind, titles: Mapping[str, object]) -> Iterator[StepChange]:
        for code, title in titles.items():
            yield StepChange(
                diagram=diagram, step=code, change="removed", title=self._format_display_value(title), notes=[]
            )

    def _describe_changes_to_action_containing_step(self, code: str) -> Iterator[str]:
        """Describe the changes to the action that the step `code` belongs to.

        To avoid repeating them, describe them only for the action's first step that exists in both editions.
        """
        old, new = self.old.procedure.steps[code][0], self.new.procedure.steps[code][0]
        if code != next(step.code for step in new.steps if step.code in self.old.procedure.steps):
            return
        old = next((action for action in self.old.procedure.actions if action.code == new.code), old)
        yield from self._describe_title_and_paragraph_changes(old, new)
        if old.responsible_actor != new.responsible_actor:
            yield self._render_change_note("actor", old=get_participant_title(self.old, old.responsible_actor))
        yield from self._compare_time_limits(old, new)
        for step in old.steps:
            if step.code not in self.new.procedure.steps:
                yield self._render_change_note("step-removed", step=get_step_title(self.old.procedure, step.code))
        described = ("title", "paragraph", "term", "term_for", "other_terms", "runs_from", "until", "steps")
        is_actor_described = old.responsible_actor != new.responsible_actor
        if _list_differing_fields(old, new, without=(*described, "actor") if is_actor_described else described):
            yield self._render_change_note("details")

    def _compare_time_limits(self, old: PrescribedAction, new: PrescribedAction) -> Iterator[str]:
        old_limit, new_limit = format_action_time_limits(old), format_action_time_limits(new)
        if old_limit != new_limit:
            yield (
                self._render_change_note("time-limit", old=old_limit)
                if old_limit
                else self._render_change_note("time-limit-added")
            )
        elif (old.term_for, old.other_terms, old.until) != (new.term_for, new.other_terms, new.until):
            yield self._render_change_note("time-limit-rule")
        if old_limit and new_limit and old.runs_from != new.runs_from:
            yield self._render_change_note("time-limit-start")

    def _compare_step(self, code: str) -> Iterator[str]:
        (old_action, old), (new_action, new) = self.old.procedure.steps[code], self.new.procedure.steps[code]
        if old_action.code != new_action.code:
            yield self._render_change_note("moved", old=old_action.title)
        if (set(old.after), set(old.only)) != (set(new.after), set(new.only)):
            yield self._render_change_note("order")
        if (old.role, old.office) != (new.role, new.office):
            yield self._render_change_note("performer", step=get_step_title(self.new.procedure, code))
        if _list_differing_fields(old, new, without=("after", "only", "role", "office")):
            yield self._render_change_note("details")

    def _compare_portal_step(self, old: PortalStep, new: PortalStep) -> Iterator[str]:
        yield from self._describe_title_and_paragraph_changes(old, new)
        if old.where != new.where:
            yield self._render_change_note("actor", old=load_display_names("diagrams")[f"lane-{old.where}"])
        if (set(old.after), old.ends, old.optional) != (set(new.after), new.ends, new.optional):
            yield self._render_change_note("order")
        if old.kind != new.kind:
            yield self._render_change_note("details")

    def _describe_title_and_paragraph_changes(
        self, old: PrescribedAction | PortalStep, new: PrescribedAction | PortalStep
    ) -> Iterator[str]:
        if self._format_display_value(old.title) != self._format_display_value(new.title):
            yield self._render_change_note("title", old=old.title)
        elif old.title != new.title:
            yield self._render_change_note("translation")
        if old.paragraph != new.paragraph:
            source = old.paragraph and format_paragraph_reference(old.paragraph, self.language)
            yield self._render_change_note("source", old=source or load_display_names("diagrams")["assumed"])

    def _format_display_value(self, name: object) -> str:
        return format_value_in_language(name, self.language)

    def _render_change_note(self, key: str, **params: object) -> str:
        return load_display_names("edition-changes")[key].render(self.language, params)
