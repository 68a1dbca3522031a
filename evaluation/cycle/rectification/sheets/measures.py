"""A row for each problem that awaits a decision, a measure or approval, and blank rows for further ones."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, ClassVar, cast

from django import forms
from django.contrib import messages
from django.db.models import Count, prefetch_related_objects
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from documents.forms.merging import proposed
from evaluation.base.core.errors import ChangedMeanwhile
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.free_text.marks import Mark, marks_in
from evaluation.base.core.models import Todo
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.recording import as_recorder, recording
from evaluation.base.core.templatetags.marks import highlighted, printed_note
from evaluation.base.core.transitions import allowed, checked_together
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import read_by, wordings_beside
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.presenters.subject_column import link_to_subject
from evaluation.cycle.plan.queries import assessments, due_on, is_unrated, listed_in, rules_of
from evaluation.cycle.plan.recording import recorder
from evaluation.cycle.plan.sheets.cells import DayCell, DeadlineCell, SubjectCell, TextCell
from evaluation.cycle.plan.sheets.forms import SheetRow, save_each, save_together
from evaluation.cycle.plan.states import PlanState, Source, Stage
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification.actions.deciding import LONGEST_PROBLEM, approve_item, decide_problem, unlist_item
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item, reopen_list
from evaluation.cycle.rectification.days import early_deadline, late_deadline
from evaluation.cycle.rectification.errors import MaskInWording
from evaluation.cycle.rectification.forms.steps import source_field
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.problems.account import accounts_of
from evaluation.cycle.rectification.problems.following import is_wording
from evaluation.cycle.rectification.problems.raised import Candidate, awaiting_further_letter
from evaluation.cycle.rectification.queries import FOLLOWED, closing_of
from evaluation.cycle.rectification.sheets.closing import ClosingSheet
from evaluation.cycle.rectification.sheets.headings import DEADLINE, MEASURE, PROBLEM, RESPONSIBLE
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.rectification.states import ItemSource, ItemState
from evaluation.cycle.rectification.todos import LIST
from evaluation.cycle.rectification.transitions import ADD, PLAN, REOPEN_LIST
from evaluation.cycle.result.raised.gathering import count_waiting
from evaluation.cycle.result.work_deadline import limit_ends


@dataclass(frozen=True, slots=True)
class Problem:
    """What one row of the sheet is about."""

    about: Assessment
    raised: Candidate | Item
    is_left_over: bool = False
    """Whether it is undecided although the office has listed others: it may have been unticked on purpose."""
    reopens: bool = False  # it came after the list was closed
    can_be_listed: bool = True  # not if the subject has left the round, or the plan keeps no lists

    @property
    def is_proposed(self) -> bool:
        """Whether it comes ticked. Any other is taken up by a tick or a measure."""
        return not (self.is_general or self.is_left_over or self.marks)

    @property
    def marks(self) -> list[Mark]:
        """Return what may name a person in words that are not listed yet. More people read them once they are."""
        is_new = isinstance(self.raised, Candidate)
        return marks_in(self.raised.problem, spare=[self.about.subject.plain_name]) if is_new else []

    @property
    def is_general(self) -> bool:
        """Whether it is a remark in the hall that nobody has called a problem. It may be taken up all the same."""
        return isinstance(self.raised, Candidate) and not self.raised.is_problem

    @property
    def opinion_id(self) -> int | None:
        if isinstance(self.raised, Item):
            return self.raised.opinion_id
        return self.raised.origin.pk if isinstance(self.raised.origin, Opinion) else None


def is_closed_early(about: Assessment, plan: Plan, by: Membership) -> bool:
    return plan.state == PlanState.RUNNING and bool(closing_of(about)) and allowed(by, REOPEN_LIST, about)


def _problems(plan: Plan, by: Membership, open_lists: list[Assessment]) -> list[Problem]:
    """What was raised waits for the deputy's meeting: until then more may come, or an opinion be taken back."""
    lists = assessments().filter(recorder(by), plan=plan, plan__state__in=FOLLOWED)
    accounts, takes_more, rows = accounts_of(lists), set(open_lists), []
    listed = (item for account in accounts.values() for item in account.approved)
    has_begun = any(item.source not in {ItemSource.LAST_YEAR, ItemSource.SELF} for item in listed)
    for about in listed_in(plan, lists.select_related("result").order_by("order", "pk")):
        account = accounts[about.pk]
        for item in account.items:
            item.assessment = about
            if item.state == ItemState.OPEN or item.awaits_approval:
                rows.append(Problem(about, item))
        if about in takes_more and (hasattr(about, "result") or is_unrated(about) or Stage.MEETING in plan.on_paper):
            general = [each for each in account.unanswered if not (each.is_problem or each.is_point)]
            rows += [Problem(about, candidate, has_begun) for candidate in (*account.undecided, *general)]
        elif about not in takes_more and account.undecided and is_closed_early(about, plan, by):
            rows += [Problem(about, candidate, has_begun, reopens=True) for candidate in account.undecided]
    return rows


class _Row(SheetRow):
    item: Problem | None
    sheet: MeasuresSheet
    to_plan: Item | None = None
    identified_by = ("problem",)
    headings: ClassVar = {column.field: column for column in (PROBLEM, MEASURE, DEADLINE, RESPONSIBLE)}
    about = SubjectCell()
    problem = TextCell(label=_("Problem"), longest=LONGEST_PROBLEM)
    measure = TextCell(label=_("Measure"), required=False)
    due_on = DeadlineCell(label=_("Complete by"), required=False)
    responsible = forms.CharField(label=_("Person responsible"), max_length=60, required=False)
    day = DayCell(label=_("Measures drawn up on"), required=False)
    reason = ReasonField(label=_("Why not taken up"), required=False, widget=forms.TextInput)
    shares_reason = forms.BooleanField(label=_("The deputy and the voter read the reason"), required=False)
    no_problem = forms.BooleanField(label=_("Names no problem"), required=False)
    listed = forms.BooleanField(label=_("Take up"), required=False)
    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0, required=False)

    @property
    def stored(self) -> Item | None:
        return self.item.raised if self.item and isinstance(self.item.raised, Item) else None

    def prepare(self) -> None:
        if self.item is None:
            self.show(reason="", shares_reason="", no_problem="", listed="", lock_version="")
            return
        about, raised = self.item.about, self.item.raised
        self.show(about=link_to_subject(about))
        self.initial["listed"] = proposed(value=self.item.is_proposed)
        if isinstance(raised, Item):
            self._prepare_item(raised)
        else:
            self.initial["problem"] = raised.problem
            self.show(lock_version="", **({} if raised.is_point else {"no_problem": ""}))
        if not (self.sheet.records and self.item.can_be_listed):
            self._leave_out_measure()
        if not self.item.can_be_listed:
            self.show(listed="")
            self.is_unfolded = True
            self.below = gettext("This cannot become an item. Say why, or give it the words of a listed problem.")
        if self.item.is_general:
            self.show(reason="", shares_reason="")
            self.below = gettext("A general opinion. It is taken up only if you tick it or enter a measure.")
        elif "problem" in self.fields and not (self.is_filled or is_wording(self.initial["problem"])):
            self.below = format_html('{}<p class="notice warning">{}</p>', self.below, MaskInWording.now)
        self._add_notes(self.item)

    def _add_notes(self, problem: Problem) -> None:
        """Put under the row its marks, the masked form of its texts, and the wordings of its group."""
        raised = problem.raised
        if marks := problem.marks:
            advice = gettext("This may name a person. Read it, then tick the row or enter a measure.")
            words = highlighted(raised.problem, marks)
            self.below = format_html('{}<p>{} <small class="state wait">{}</small></p>', self.below, words, advice)
        for text in (raised.problem, self.stored.measure if self.stored else ""):
            if note := printed_note(text):
                self.below = format_html("{}{}", self.below, note)
        if wordings := self.sheet.wordings.get(problem.opinion_id or 0):
            said = render_to_string("opinion/wordings.html", {"wordings": wordings})
            self.below = format_html("{}{}", self.below, said)

    def _leave_out_measure(self) -> None:
        """Show the deputy's measure as text. A deadline that the deputy proposes can still be changed."""
        self.show(measure=self.stored.measure if self.stored else "")
        if not (self.stored and self.stored.proposed_due_on):
            self.show(due_on="")

    def _prepare_item(self, item: Item) -> None:
        self.initial.update(
            (name, getattr(item, name)) for name in ("problem", "measure", "responsible", "lock_version")
        )
        self.initial["due_on"] = item.proposed_due_on or item.due
        self.show(no_problem="")
        can_leave = item.state == ItemState.OPEN and not item.came_from_id
        if not item.is_proposal:
            self.show(problem=item.problem)
            if not can_leave:
                self.show(reason="", shares_reason="")
        if not item.awaits_approval:
            self.initial["listed"] = True
            # a page that was opened before the item was listed sends no tick for it either
            if not can_leave or (self.is_bound and not self["lock_version"].data):
                self.show(listed="")
            return
        what = gettext("Proposed by the deputy") if item.is_proposal else gettext("The deputy proposes a deadline")
        ends = self.sheet.own_ends.get(item.assessment_id) or self.sheet.stage_ends
        self.below = " · ".join(filter(None, [what, late_deadline(item.proposed_due_on, ends)]))

    @property
    def is_declined(self) -> bool:
        return bool(self.cleaned_data.get("reason") or self.cleaned_data.get("no_problem"))

    @property
    def deadline(self) -> dict[str, Any]:
        """Return the deadline as the actions take it: a day, or the words in its place."""
        due = self.cleaned_data.get("due_on")
        return {"due_on": None, "due_words": due} if isinstance(due, str) else {"due_on": due, "due_words": ""}

    @property
    def wording(self) -> str:
        return str(self.cleaned_data.get("problem") or (self.item.raised.problem if self.item else ""))

    @property
    def listed_alike(self) -> Item | None:
        """Return the item on the list that has the words of this row."""
        wording = self.cleaned_data.get("problem", "")
        return Item.objects.filter(assessment=self.assessment, problem=wording, is_proposal=False).first()

    @property
    def rewords_proposal(self) -> bool:
        return bool(self.stored) and "problem" in self.changed_data

    @property
    def is_taken_off(self) -> bool:
        """Whether the tick of a listed item was removed, and nothing else was entered."""
        is_listed = self.stored is not None and not self.stored.awaits_approval
        return is_listed and set(self.changed_data) == {"listed"}

    @property
    def sets_measure(self) -> bool:
        """A deadline that the deputy proposed is changed by approving another."""
        awaits_approval = self.stored and self.stored.awaits_approval
        changed = {"measure", "responsible", *(() if awaits_approval else ["due_on"])} & set(self.changed_data)
        is_first = self.stored is None or self.stored.state == ItemState.OPEN
        return bool(self.cleaned_data.get("measure") and (is_first or changed)) and not self.is_declined

    def clean(self) -> dict[str, Any]:
        has_own_deadline = bool(self.cleaned_data.get("due_on"))
        typed, item = super().clean(), self.stored
        if self.is_taken_off:
            return typed
        if self.is_declined:
            if "measure" in self.changed_data and typed.get("measure"):
                self.add_error("measure", gettext("A problem that is not taken up has no measure. Empty one of them."))
        elif self.item and not self.item.can_be_listed:
            self._check_is_part()
        elif self.item and not self.item.is_proposed and not (typed["listed"] or typed.get("measure")):
            self.add_error("listed", gettext("You changed this row. Tick it, or enter a measure."))
        elif self.item and self.item.is_proposed and "listed" in self.fields and not typed["listed"]:
            self.add_error("listed", gettext("You changed this row. Tick it, or say why it is not taken up."))
        elif typed.get("measure") == "" and (item.state != ItemState.OPEN if item else has_own_deadline):
            self.add_error("measure", gettext("The rest of this line needs this too."))
        elif self.sets_measure and typed.get("due_on", "") is None:
            self._find_deadline()
        if not typed.get("no_problem") and not is_wording(typed.get("problem", "")):
            self.add_error("problem", MaskInWording.now)
        return typed

    def _check_is_part(self) -> None:
        if not self.listed_alike:
            self.add_error("reason", gettext("Say why this problem is not taken up."))

    @property
    def assessment(self) -> Assessment | None:
        return self.item.about if self.item else self.cleaned_data.get("about")

    @property
    def _limit_ends(self) -> date | None:
        return self.sheet.own_ends.get(self.assessment.pk) if self.assessment else None

    def doubts(self) -> Iterator[str]:
        """Yield the sentences to confirm about the deadline. A limit that is over cannot be kept."""
        due, day, ends = self.deadline["due_on"], self.cleaned_data.get("day"), self._limit_ends
        yield from early_deadline(due, day)
        if self.assessment and ends and day and day <= ends and (late := late_deadline(due, ends)):
            yield f"{self.assessment.subject.name} · {late}"

    def _find_deadline(self) -> None:
        """Give a measure without one the end of the plan's limit, or ask where one is needed."""
        typed, ends = self.cleaned_data, self._limit_ends
        if ends and ends >= (typed.get("day") or timezone.localdate()):
            typed["due_on"] = ends
        elif ends:
            words = gettext("By this day the plan's limit was over. Enter the real day, or a deadline.")
            self.add_error("due_on", words)
        elif self.sheet.own_ends and self.assessment:
            words = gettext("The day from which “%s” runs is not recorded yet. Record it first, or enter a deadline.")
            self.add_error("due_on", words % rules_of(self.sheet.plan).rectify_within)
        elif (self.stored or self.sheet).needs_sign_off:
            self.add_error("due_on", gettext("Enter a deadline here, or one for all rows."))

    def decide(self, by: Membership) -> None:
        """List the problem, approve it, or leave it out. Note the item if it is to get the row's measure."""
        typed = self.cleaned_data
        if self.stored and typed["lock_version"] != self.stored.lock_version:
            raise ChangedMeanwhile
        if self.stored and self.is_taken_off:
            unlist_item(item=self.stored, by=by)
            return
        if self.item and (self.is_declined or not self.item.can_be_listed):
            decide_problem(
                assessment=self.item.about,
                raised=self.item.raised if isinstance(self.item.raised, Item) else self.item.raised.origin,
                problem=self.wording,
                even_if_listed="problem" not in self.fields,
                part_of=None if self.is_declined else self.listed_alike,
                reason=typed.get("reason", ""),
                shares_reason=typed.get("shares_reason", False),
                is_problem=not typed.get("no_problem"),
                by=by,
            )
            return
        item = self._approve(self.stored, by) if self.stored else self._add(by)
        if self.sets_measure and (item == self.stored or not item.measure):
            self.to_plan = item

    def plan(self, by: Membership) -> None:
        typed, item = self.cleaned_data, cast("Item", self.to_plan)
        plan_item(
            item=item,
            measure=typed["measure"],
            responsible=typed.get("responsible") or item.responsible or item.assessment.subject.name,
            **self.deadline,
            lock_version=item.lock_version,
            by=self.recorder(by),
        )

    def _approve(self, item: Item, by: Membership) -> Item:
        if not item.awaits_approval:
            return item
        typed = self.cleaned_data
        measure, deadline = typed.get("measure", item.measure), typed.get("due_on")
        if self.rewords_proposal and (same := self.listed_alike):
            item.measure = measure
            if deadline:
                item.due_on, item.due_words = self.deadline["due_on"], self.deadline["due_words"]
            item.responsible = item.responsible or item.assessment.subject.name
            decide_problem(assessment=item.assessment, raised=item, problem=same.problem, part_of=same, by=by)
            return Item.objects.get(pk=same.pk)
        return approve_item(
            item=item, problem=typed.get("problem", ""), **self.deadline, lock_version=item.lock_version, by=by
        )

    def _add(self, by: Membership) -> Item:
        """The same words twice are one item, which has one measure."""
        typed, raised = self.cleaned_data, self.item.raised if self.item else None
        if self.item and self.item.reopens and closing_of(self.item.about):
            reopen_list(assessment=self.item.about, reason="清单办结后又有问题提出", by=by)
        item = add_item(
            assessment=self.item.about if self.item else typed["about"],
            problem=typed["problem"],
            raised=raised.origin if isinstance(raised, Candidate) else None,
            source=self.sheet.cleaned_data.get("source") or ItemSource.UNSTATED,
            by=self._as_office(by) if self.sheet.records else by,
        )
        if item.measure and typed.get("measure", "") not in {"", item.measure}:
            words = gettext("This problem is listed with the measure “%s”. Word it differently, or add to that one.")
            raise forms.ValidationError(words % item.measure)
        return item

    def _as_office(self, by: Membership) -> Membership:
        listed_on = self.sheet.listed_on.get(self.item.about) if self.item else None
        return recording(by, on=listed_on, owner=OFFICE) if listed_on else self.recorder(by, owner=OFFICE)


def _in_turns(rows: Sequence[_Row]) -> list[list[_Row]]:
    """Split the rows so that each turn can first be listed as a whole, and then get its measures.

    A row with the words of an earlier one waits for that one's measure. Stored items come before new ones. A reworded
    proposal comes last: it may become part of the item of another row.
    """
    turns: dict[tuple[bool, bool, int], list[_Row]] = defaultdict(list)
    times: Counter[tuple[Assessment | None, str]] = Counter()
    for row in rows:
        said = row.assessment, row.wording.strip()
        times[said] += 1
        turns[row.rewords_proposal, not row.stored, times[said]].append(row)
    return [turns[key] for key in sorted(turns)]


def _days_of_letters(rows: list[_Row]) -> dict[Assessment, date]:
    """Return the day of each deputy's letter, if their first problems are all in it and come with measures.

    The day in such a row is that of the deputy's answer, which the notice that asks for it cannot bear.
    """
    days, new = {}, defaultdict(list)
    for row in rows:
        if not (row.stored or row.is_declined):
            new[row.assessment].append(row)
    planning = {row.item.about for row in rows if row.item and not row.stored and row.sets_measure}
    prefetch_related_objects(list(planning), "result__handovers")
    for about in planning:
        own = new[about]
        raised = [row.item.raised for row in own if row.item and isinstance(row.item.raised, Candidate)]
        letters = list(about.result.handovers.all()) if hasattr(about, "result") else []
        is_in_letter = (
            len(letters) == 1 and len(raised) == len(own) and not awaiting_further_letter(about.result, raised)
        )
        if is_in_letter and not about.items.filter(came_from=None).exists():
            days[about] = min([letters[0].day, *filter(None, (row.cleaned_data.get("day") for row in own))])
    return days


class MeasuresSheet(ClosingSheet):
    """Recording and approving are one save. Where nothing is signed off, it ends the stage."""

    row_class = _Row
    blank_rows = 2
    folded = ("responsible", "day", "reason", "shares_reason", "no_problem")
    repeated_actions = (ADD.name, PLAN.name)
    field_order = ("day", "due_on", "source")
    due_on = DayField(label=_("Complete by"), required=False)
    source = source_field()

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        by, self.plan = request.membership, plan
        self.records = by.role == Role.ORGANISER  # only the office enters a deputy's measures
        self.open_lists = self.find_open_lists(by)
        self.problems = self.find_problems(by)
        self.wordings = wordings_beside(problem.opinion_id for problem in self.problems)
        self.needs_sign_off, self.stage_ends = rules_of(plan).sign_off, due_on(plan, Stage.RECTIFICATION)
        limited = {*self.open_lists, *(row.about for row in self.problems)} if rules_of(plan).rectify_within else ()
        self.own_ends = {about.pk: limit_ends(about) for about in limited}
        if not self.open_lists:
            self.blank_rows = 0
        super().__init__(request, plan, self.problems)

    def find_open_lists(self, by: Membership) -> list[Assessment]:
        closed = ListClosing.objects.filter(assessment__plan=self.plan, reopened_at=None).values("assessment")
        lists = ADD.open_to(self._lister(by)).exclude(pk__in=closed)
        return listed_in(self.plan, lists.order_by("order", "pk"))

    def _lister(self, by: Membership) -> Membership:
        return as_recorder(by) if self.records else by

    def find_problems(self, by: Membership) -> list[Problem]:
        return _problems(self.plan, by, self.open_lists)

    def prepare(self) -> None:
        cast("SubjectCell", self.columns["about"]).offer(self.open_lists)
        self.fields["day"].label = self.columns["day"].label
        self.fields["source"].label = _("Source of added rows")
        if self.own_ends:
            words = gettext("Left empty, each deputy has the plan's limit: %s.")
            self.fields["due_on"].help_text = words % rules_of(self.plan).rectify_within
        elif usual := self._usual_deadline():
            self.fields["due_on"].initial = proposed(usual)
        del self.fields["close"]
        if self.plan.is_about_deputies:
            del self.columns["responsible"]
        if not any(isinstance(row.raised, Candidate) and row.raised.is_point for row in self.problems):
            del self.columns["no_problem"]

    @property
    def unread(self) -> int:
        """How many things wait for this reader; some may be problems."""
        return count_waiting(read_by(self.request.membership).filter(plan=self.plan))

    @property
    def poor_without_problem(self) -> str:
        """The names of those who owe a problem for a poor result, and have no row."""
        with_row = {row.about.pk for row in self.problems if not row.is_general}
        asked = Todo.objects.filter(kind=LIST.name, period=period_of(self.plan)).values_list("subject_id", flat=True)
        owing = set(asked) - with_row
        return join_words(about.subject.name for about in self.open_lists if about.pk in owing)

    def _usual_deadline(self) -> date | None:
        """That of most of this year's measures; before any, the stage's last day if it is for the work itself.

        It is with sign-off, and where the office has given the measures days of their own.
        """
        today = timezone.localdate()
        own = Item.objects.filter(assessment__plan=self.plan, came_from=None, proposed_due_on=None, due_on__gte=today)
        days = own.values("due_on").annotate(times=Count("pk")).order_by("-times", "-due_on")
        planning = self.plan.parameters.get("measures_days", {})
        has_own_days = planning.get("value") and planning["source"] != Source.DEFAULT
        is_for_work = self.needs_sign_off or has_own_days or rules_of(self.plan).measures_by
        last = self.stage_ends if is_for_work and self.stage_ends and self.stage_ends >= today else None
        return days.values_list("due_on", flat=True).first() or last

    @sharing_reads()
    def save_rows(self, rows: Sequence[_Row], by: Membership) -> None:
        for turn in _in_turns(rows):
            lists = [row.assessment for row in turn if row.assessment and not row.stored]
            with checked_together(ADD, self._lister(by), lists, repeatedly=True):
                save_each(turn, lambda row: row.decide(by))
            listed = {row: row.to_plan for row in turn if row.to_plan}
            save_together(PLAN, as_recorder(by), listed, lambda row: row.plan(by))

    def finish(self, by: Membership) -> None:
        """Name the problems that stay undecided."""
        super().finish(by)
        put_off = [
            row.item.raised.problem.rstrip("。")
            for row in cast("list[_Row]", self.rows)
            if row.item and not row.item.is_general and "listed" in row.fields and not row["listed"].data
            if not (row.is_filled and (row.is_declined or "measure" in row.changed_data))
            if not (row.item.is_left_over and row.is_filled)
        ]
        if put_off:
            notice = gettext("Still undecided: %s. To leave one out, say why.")
            messages.warning(self.request, notice % join_words(put_off))

    def key_of(self, item: Problem) -> object:
        return item.raised.pk if isinstance(item.raised, Item) else f"{item.about.pk}-{item.raised.key}"

    def clean(self) -> dict[str, Any]:
        super().clean()
        rows = [row for row in self.filled_rows if isinstance(row, _Row)]
        question(self, [doubt for row in rows if row.sets_measure for doubt in row.doubts()])
        self.listed_on = _days_of_letters(rows)
        return self.cleaned_data
