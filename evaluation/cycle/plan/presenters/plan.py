"""From a plan to what its pages say."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from math import ceil
from typing import Any

from django.core.paginator import Page, Paginator
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext, pgettext

from documents.grades import glossed
from evaluation.base.core.transitions import allowed_among
from evaluation.base.core.wording import join_clauses, join_words, labelled
from evaluation.base.roster.accounts.audiences import MAKE_PAPERS
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.ballots.words import how_to_mark, share_words
from evaluation.cycle.plan.from_above import is_for_towns, is_left_to_towns
from evaluation.cycle.plan.kinds import SECTIONS
from evaluation.cycle.plan.models import Approval, Assessment, Closing, Plan, SchemeText
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.own_steps.transitions import ADD_OWN_STEP
from evaluation.cycle.plan.parameters import PARAMETERS, Rules, of_missing_stages, with_defaults
from evaluation.cycle.plan.presenters.choosing import LeftOffList, first_names
from evaluation.cycle.plan.presenters.sources import Item, StageDays, days_with_source, items_with_source
from evaluation.cycle.plan.queries import (
    acting_reviewers,
    approval_of,
    assessments,
    assessments_opened_by,
    counting_in,
    has_printed_ballots,
    rules_of,
    schedule_of,
    taking_part,
)
from evaluation.cycle.plan.schemes.from_text import read
from evaluation.cycle.plan.schemes.of_record import has_former_text, own_scheme
from evaluation.cycle.plan.selection.proposal import left_off
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Delivery, Participation, PlanState, Source, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.subjects import applying, subject_columns
from evaluation.cycle.plan.transitions import (
    ADD_ASSESSMENT,
    AMEND,
    CANCEL,
    CHOOSE,
    COPY,
    EDIT,
    RECORD_PAPER_STAGES,
    TIE_NAMES,
    UNPUBLISH,
)
from evaluation.cycle.plan.validation import undated
from evaluation.cycle.plan.wording import days_words, how_decided, warnings_words, words_for, words_in

OF_GRADES = ("scale", "grading", "warnings")  # rules that other kinds of ballot do not have


@dataclass(frozen=True, slots=True)
class RuleLine:
    """One parameter in words, with where it comes from."""

    key: str
    label: str
    words: str
    source: str
    source_label: str
    basis: str
    number: int | None = None  # where the value is a plain number that states something

    @property
    def value(self) -> str | int:
        """The value for a table: a number stays one."""
        return self.words if self.number is None else self.number


ON_A_PAGE = 50
_APART = ("grading", "reviewed_by", "objections", "objection_days", "sign_off")  # they have other lines in the summary


# the drafting pages, by URL name
STEPS = {
    "edit_grading": gettext_lazy("Grades"),
    "edit_plan": gettext_lazy("Rules"),
    "edit_schedule": gettext_lazy("Schedule and items"),
    "choose_deputies": gettext_lazy("Deputies"),
    "publish_plan": gettext_lazy("Publishing"),
}


class PlanPage:
    """A plan as its pages show it to one reader."""

    def __init__(self, plan: Plan, reader: Membership, page_number: str = "1", step: str = "") -> None:
        self.plan, self.reader, self.step = plan, reader, step
        self.page_number = page_number  # of the list of deputies

    @cached_property
    def rules(self) -> Rules:
        return rules_of(self.plan)

    @cached_property
    def can(self) -> dict[str, bool]:
        """The actions the user may take on the plan now, by URL name."""
        able = (
            EDIT,
            CHOOSE,
            AMEND,
            UNPUBLISH,
            ADD_ASSESSMENT,
            RECORD_PAPER_STAGES,
            TIE_NAMES,
            COPY,
            CANCEL,
            ADD_OWN_STEP,
        )
        now = allowed_among(self.reader, able, self.plan)
        return {each.name.removeprefix("plan."): each in now for each in able}

    @cached_property
    def amends_grading(self) -> bool:
        return self.can["amend_plan"] and not has_printed_ballots(self.plan)

    @property
    def joined(self) -> list[Plan]:
        return list(counting_in(self.plan).exclude(pk=self.plan.pk)) if self.plan.is_year and self.published else []

    @cached_property
    def still_left_off(self) -> str:
        """Those who were left off at publication, unless they have been added since."""
        names = [name for name in re.split("、|, ", self.plan.left_off) if name]
        heard = assessments().filter(plan__in=counting_in(self.plan), participation=Participation.ACTIVE)
        listed = {about.subject.name for about in heard} if names else set()
        return join_words(name for name in names if name not in listed)

    @property
    def is_draft(self) -> bool:
        return self.plan.state == PlanState.DRAFT

    @property
    def published(self) -> bool:
        return self.plan.state not in (PlanState.DRAFT, PlanState.CANCELLED)

    @cached_property
    def lines(self) -> list[RuleLine]:
        parameters, missing = with_defaults(self.plan.parameters), of_missing_stages(self.plan.parameters)
        if "second_report" not in self.rules.after_poor:
            missing |= {"second_report_months"}
        return [
            RuleLine(
                key=key,
                label=str(parameter.label),
                words=words_in(parameters, key, entry["value"])
                if self.plan.is_year
                else words_for(key, entry["value"]),
                source=entry["source"],
                source_label=str(Source(entry["source"]).label),
                basis=entry.get("basis", ""),
                number=entry["value"] if type(entry["value"]) is int and entry["value"] else None,
            )
            for key, parameter in PARAMETERS.items()
            if (entry := parameters.get(key)) is not None and applying([key], self.plan.subjects)
            if key not in missing or not self.plan.is_year
            if self.rules.has_grades or key not in OF_GRADES
            if key != "grading" or not self.rules.ballot.bands
        ]

    @cached_property
    def approval(self) -> Approval | None:
        """The approval that holds for the plan as it stands."""
        return approval_of(self.plan)

    @property
    def lacks_approval(self) -> bool:
        return self.is_draft and self.rules.approved_by != "nobody" and self.approval is None

    @property
    def lapsed_approval(self) -> Approval | None:
        """The last one that was recorded before the draft changed."""
        return self.plan.approvals.last() if self.lacks_approval else None

    @property
    def unsettled_grading(self) -> str:
        """What the uploaded text says about grades, while the plan has no such rule and nobody has looked."""
        if self.rules.grading or "edit_grading" in self.plan.steps_done or not hasattr(self.plan, "scheme_text"):
            return ""
        stated = read(self.plan.scheme_text.text).rules.get("grading")
        return "".join(sentence.text for sentence in stated.findings[0].sentences) if stated else ""

    @property
    def approver(self) -> str:
        """Who has to approve it, by its rules."""
        return words_for("approved_by", self.rules.approved_by)

    @cached_property
    def goes_down(self) -> bool:
        """Whether to propose sending it down: it lists nobody, and its rules, text or model turn to the towns."""
        if not (self.can["edit_plan"] and is_left_to_towns(self.plan)):
            return False
        text = self.plan.scheme_text.text if hasattr(self.plan, "scheme_text") else ""
        if is_for_towns(self.plan) or re.search("各(?:乡|镇|街道)", text):
            return True
        return self.plan.copied_from is not None and self.plan.copied_from.state == PlanState.SENT_DOWN

    @cached_property
    def own_scheme(self) -> SchemeText | None:
        return own_scheme(self.plan)

    @cached_property
    def has_former_text(self) -> bool:
        return self.can["edit_plan"] and has_former_text(self.plan)

    @property
    def sets_delivery(self) -> bool:
        return self.makes_papers and self.plan.state in (PlanState.DRAFT, PlanState.RUNNING)

    @property
    def delivery_words(self) -> str:
        """How many speak and how many write, beside what the plan's share comes to."""
        counted = Counter(taking_part(self.plan).values_list("delivery", flat=True))
        words = _("Oral: %(oral)s; written: %(written)s.") % {name: counted[name] for name in Delivery.values}
        if not (share := self.rules.oral_share):
            return words
        facts = {"counts": words, "share": share_words(share), "count": ceil(share * counted.total())}
        return _("%(counts)s Speakers by the plan's share (%(share)s): %(count)s.") % facts

    @property
    def makes_papers(self) -> bool:
        own = self.plan.congress_id == self.reader.congress_id
        return own and self.reader.role in MAKE_PAPERS

    @property
    def stated(self) -> list[RuleLine]:
        """What the scheme or the office says, and how a grade comes about in any case."""
        return [line for line in self.lines if line.source != Source.DEFAULT or line.key == "grading"]

    @property
    def sections(self) -> list[dict[str, object]]:
        """The rules as collapsible sections, each summarising what the scheme or the office has set."""
        found = {name: [line for line in self.lines if PARAMETERS[line.key].section == name] for name in SECTIONS}
        return [
            {
                "title": SECTIONS[name],
                "words": join_clauses(
                    labelled(line.label, line.words.rstrip("。.")) for line in lines if line in self.stated
                ),
                "lines": lines,
            }
            for name, lines in found.items()
            if lines
        ]

    @property
    def marking_words(self) -> str:
        return join_words(map(glossed, self.rules.scale)) if self.rules.is_plain_vote else how_to_mark(self.rules)

    @property
    def grading_words(self) -> str:
        return how_decided(self.rules) or words_for("grading", self.plan.parameters["grading"]["value"])

    @property
    def warnings_words(self) -> str:
        return warnings_words(self.rules.warnings)

    @cached_property
    def schedule(self) -> list[StageDays]:
        return days_with_source(self.plan)

    @cached_property
    def items(self) -> list[Item]:
        return items_with_source(self.plan)

    @property
    def past_stages(self) -> str:
        """The stages whose last day has gone by, in words: what a plan published today would be late with."""
        past = (days.stage for days in self.schedule if days.last < timezone.localdate())
        return join_words(stage_title(stage) for stage in past if has_step(self.plan, stage))

    @property
    def has_begun(self) -> bool:
        """Whether by its dates some of the work may have been done before today."""
        return any(days.first < timezone.localdate() for days in self.schedule)

    @property
    def done_on_paper(self) -> list[tuple[str, str]]:
        return [(stage_title(stage), date_format(day)) for stage, day in stages_on_paper(self.plan).items()]

    @property
    def in_short(self) -> list[dict[str, str]]:
        """The summary to review before publishing: one line per drafting page."""
        local = [line for line in self.stated if line.key not in _APART and line.source == Source.LOCAL]
        chosen, year = self.reporting.paginator.count, self.plan.year
        unchanged = _("As read from your document") if hasattr(self.plan, "scheme_text") else _("As in the scheme")
        lines = {
            "edit_grading": f"{self.marking_words}\n{self.grading_words}",
            "edit_plan": "\n".join(labelled(line.label, line.words) for line in local) or unchanged,
            "edit_schedule": "\n".join(
                labelled(days.title, days_words(days.first, days.last, year)) for days in self.schedule
            ),
            "choose_deputies": ngettext("%(count)s reporting deputy", "%(count)s reporting deputies", chosen)
            % {"count": chosen},
        }
        summary = [{"address": name, "title": str(STEPS[name]), "words": words} for name, words in lines.items()]
        return [
            *summary,
            {"address": "choose_delivery", "title": _("Form of report"), "words": self.delivery_words},
            {"address": "edit_plan", "title": _("How the work is done"), "words": "\n".join(self._road_words())},
        ]

    def _road_words(self) -> Iterator[str]:
        """Yield what the rules that change the work come to for this list."""
        rules = self.rules
        if rules.has(Stage.OPINIONS) and self.plan.is_about_deputies:
            has_poster = "web" in rules.channels
            yield (
                _("Voters can write through a poster.")
                if has_poster
                else _("There is no poster. It needs the anonymous web form.")
            )
        asked = {"reviewed_by", "demanded", "objections", "sign_off"}
        asked |= {"objection_days"} if rules.objections else set()  # letters state them
        yield from (labelled(line.label, line.words) for line in self.lines if line.key in asked)
        if self.stand_in_words:
            yield self.stand_in_words

    @cached_property
    def stand_in_words(self) -> str:
        """For whom the office acts although the draft gives that to the leaders of groups."""
        left = set(self.reviewing.left_to_office) if self.rules.reviewed_by == "group_leader" else set()
        names = [about.subject.name for about in self.reviewing.deputies if about.pk in left] if left else []
        words = _("The office acts for the group leader, who is evaluated too or has no account, for: %(names)s")
        return words % {"names": first_names(names)} if names else ""

    @cached_property
    def reporting(self) -> Page[Assessment]:
        """The deputies of this round, a page of them: a county may have a thousand."""
        listed = self.plan.assessments.select_related("mandate__deputy", "group", "reviewer__user")
        if not self.is_draft:
            shown = "code", "plan", "participation", "delivery", "group__name", "reviewer__user__name"
            listed = listed.only(
                *shown, "participation_reason", "reviewer__role", "reviewer__ended_at", *subject_columns()
            )
        page = Paginator(listed.order_by("order", "pk"), ON_A_PAGE).get_page(self.page_number)
        if self.is_draft:
            for about in page:
                about.reviewer = self.reviewing.of(about)
        elif self.plan.state == PlanState.RUNNING:
            for about, acting in zip(page, acting_reviewers(list(page)), strict=True):
                about.reviewer = acting
        return page

    @property
    def ties_names(self) -> bool:
        """Whether to offer linking to the roster: some name on this page did not come from there."""
        return self.can["tie_names"] and any(about.subject.roster_entry is None for about in self.reporting)

    @property
    def reporting_lines(self) -> dict[tuple[str, str], list[Assessment]]:
        """Those on this page, side by side where the group and who reviews are the same."""
        lines: dict[tuple[str, str], list[Assessment]] = {}
        for about in self.reporting:
            reviewer = about.reviewer.user.name if about.reviewer else self.office
            lines.setdefault((str(about.group or self.plan.congress), reviewer), []).append(about)
        return lines

    @property
    def office_stands_in(self) -> bool:
        """Whether the office reviews somebody on this page although the plan gives that to the leaders of groups."""
        is_left = any(
            about.group and not about.reviewer
            for about in self.reporting
            if about.participation == Participation.ACTIVE
        )
        return is_left and self.rules.reviewed_by == "group_leader"

    @cached_property
    def opened(self) -> set[int]:
        """IDs of the listed assessments that the user may open."""
        return set(assessments_opened_by(self.reader).filter(plan=self.plan).order_by().values_list("pk", flat=True))

    @cached_property
    def reviewing(self) -> Reviewing:
        """Who will review whom, should the draft be published as it stands."""
        return Reviewing(self.plan)

    @property
    def office(self) -> str:
        """The name shown when no person is assigned."""
        return self.plan.congress.staff_office or _("The office")

    @cached_property
    def amendments(self) -> list[dict[str, object]]:
        return [
            {"at": a.at, "what": a.reason, "who": str(a.by.user), "note": join_clauses(change_lines(a.before, a.after))}
            for a in self.plan.amendments.select_related("by__user")
        ]

    @cached_property
    def left_off(self) -> LeftOffList | None:
        """Deputies who must report this year but are not on the saved list. Leaders see only their group."""
        if not self.can["choose_deputies"] or not self.plan.assessments.exists():
            return None
        group_id = self.reader.group_id if self.reader.role == Role.GROUP_LEADER else None
        missing = left_off(self.plan, group_id)
        return LeftOffList(missing, self.plan.year) if missing else None

    @cached_property
    def _steps_done(self) -> dict[str, bool]:
        days = schedule_of(self.plan)
        chosen = self.plan.assessments.exists()  # who went on from the schedule has kept its dates
        dated = not undated(self.rules, days, self.plan.process) and (
            chosen or days[Stage.MEETING][1] >= timezone.localdate()
        )
        saved = {name: name in self.plan.steps_done for name in STEPS}
        if hasattr(self.plan, "scheme_text") and self.plan.scheme_text.confirmed_at:
            saved |= {"edit_grading": not self.unsettled_grading, "edit_plan": True, "edit_schedule": True}
        return saved | {
            "edit_schedule": saved["edit_schedule"] and dated,
            "choose_deputies": chosen,
        }

    @property
    def open_step(self) -> str:
        """The first drafting page that is not complete."""
        if hasattr(self.plan, "scheme_text") and not self.plan.scheme_text.confirmed_at:
            return "confirm_scheme"
        return next(name for name, done in self._steps_done.items() if not done)

    @property
    def steps(self) -> list[dict[str, object]]:
        """The progress indicator for drafting: completed steps and the current one."""
        here = self.step if self.step in STEPS else self.open_step
        return [
            {"label": label, "state": "now" if name == here else "done" if self._steps_done[name] else "next"}
            for name, label in STEPS.items()
        ]


def history_of_closings(rows: Iterable[Closing]) -> list[dict[str, object]]:
    """What was closed and perhaps opened again, for the tag `timeline`."""
    closed, opened = pgettext("collection or list", "Closed"), pgettext("collection or list", "Reopened")
    events: list[dict[str, object]] = []
    for row in rows:
        events.append({"at": row.closed_at, "what": closed, "who": row.closed_by.user.name})
        if row.reopened_by is not None:
            who = row.reopened_by.user.name
            events.append({"at": row.reopened_at, "what": opened, "who": who, "note": row.reason})
    return events


def change_lines(before: dict[str, Any], after: dict[str, Any]) -> list[str]:
    """Return a line for each date and rule that differs, from the values as an amendment keeps them."""
    changes: list[tuple[object, str, str]] = [
        (stage_title(stage), _span(before["schedule"][stage]), _span(days))
        for stage, days in after.get("schedule", {}).items()
    ]
    for key, entry in after.get("parameters", {}).items():
        former = (before["parameters"][key] or {}).get("value", PARAMETERS[key].default)
        changes.append((PARAMETERS[key].label, words_for(key, former), words_for(key, entry["value"])))
    return [
        _("%(what)s: %(before)s → %(after)s") % {"what": what, "before": old or "—", "after": new}
        for what, old, new in changes
    ]


def _span(days: Sequence[str]) -> str:
    """The first and last day of a stage, as an amendment keeps them."""
    return " – ".join(date_format(date.fromisoformat(day), "DATE_FORMAT") for day in days)
