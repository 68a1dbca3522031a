"""The form of a deputy's list: what is added to it, and what the office decides on each problem."""

from typing import Any

from django import forms
from django.db import transaction
from django.http import QueryDict
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, ReasonField
from documents.forms.limits import LongTextField
from documents.forms.seen import decides_on
from evaluation.base.core.free_text.marks import without_details
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import SUBJECT_ROLES
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.deciding import LONGEST_PROBLEM, approve_item, decide_problem
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.days import late_deadline
from evaluation.cycle.rectification.errors import MaskInWording, NotOnTheList
from evaluation.cycle.rectification.forms.steps import WITH_VOTER, ProblemForm
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.presenters.lists import ListPage
from evaluation.cycle.rectification.problems.following import is_wording
from evaluation.cycle.rectification.problems.raised import Candidate
from evaluation.cycle.rectification.states import ItemSource

OTHER_ENDS = ("part_of", "reason", "shares_reason", "no_problem")


def _key(item: Item) -> str:
    return f"item-{item.pk}"


class ProblemRow(forms.Form):
    """One problem before the office: something that was raised, or an item that the deputy proposes."""

    use_required_attribute = False
    unremarked = True
    wording = LongTextField(
        label=_("In the office's words"),
        help_text=WITH_VOTER,
        longest=LONGEST_PROBLEM,
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    due_on = DayField(label=_("Complete by"))
    part_of = forms.ChoiceField(label=_("It is part of"), required=False)
    reason = ReasonField(
        label=_("Or why it is not taken up"), help_text=_("Only the office reads this."), required=False
    )
    shares_reason = forms.BooleanField(label=_("The deputy and the voter read the reason"), required=False)
    no_problem = forms.BooleanField(label=_("This sentence names no problem"), required=False)
    lock_version = forms.IntegerField(widget=forms.HiddenInput, min_value=0)

    def __init__(self, data: QueryDict | None, about: Candidate | Item, page: ListPage) -> None:
        self.about, self.stage_ends = about, page.stage_ends
        self.item = about if isinstance(about, Item) else None
        self.key = _key(about) if isinstance(about, Item) else about.key
        self.may_tick = bool(self.item) or page.may_add
        initial: dict[str, Any] = {"wording": without_details(about.problem, spare=[page.subject.plain_name])}
        if self.item:
            initial = {"wording": about.problem, "due_on": self.item.proposed_due_on}
            initial["lock_version"] = self.item.lock_version
        was_sent = data is not None and f"{self.key}-wording" in data
        super().__init__(data if was_sent else None, prefix=self.key, initial=initial)
        measure = self.item.measure if self.item else ""
        decides_on(self, " · ".join(filter(None, (about.problem, measure))))
        left_out = {
            "due_on": not initial.get("due_on") or (was_sent and self.add_prefix("due_on") not in self.data),
            "lock_version": not self.item,
            "no_problem": not (isinstance(about, Candidate) and about.is_point),
        }
        if self.item and not self.item.is_proposal:
            left_out |= dict.fromkeys(OTHER_ENDS, True)
        for name in (name for name, is_left_out in left_out.items() if is_left_out):
            del self.fields[name]
        # what was marked as a problem comes ticked, and any other end that is entered takes the tick's place
        is_marked = isinstance(about, Item) or about.is_problem
        self.is_proposed = data is None and is_marked and is_wording(initial["wording"])
        self.is_ticked = data is not None and self.key in data.getlist("raised") and not self.ends_otherwise
        if not (self.is_filled or is_wording(initial["wording"])):
            self.fields["wording"].help_text = MaskInWording.now

    def offer_parts(self, others: list[tuple[str, str]]) -> None:
        choices = [(key, words[:40]) for key, words in others if key != self.key]
        if isinstance(field := self.fields.get("part_of"), forms.ChoiceField):
            field.choices = [("", _("Choose an option")), *choices]

    @property
    def is_filled(self) -> bool:
        return self.is_ticked or (self.is_bound and bool(set(self.changed_data) - {"lock_version"}))

    @property
    def ends_otherwise(self) -> bool:
        return self.is_bound and any(self[name].value() for name in OTHER_ENDS if name in self.fields)

    @property
    def warning(self) -> str:
        return late_deadline(self.initial.get("due_on"), self.stage_ends)

    def clean(self) -> dict[str, Any]:
        typed = self.cleaned_data
        ends = [self.is_ticked, typed.get("part_of"), typed.get("no_problem")]
        chosen = sum(map(bool, ends)) + bool(typed.get("reason") and not any(ends[1:]))
        if chosen > 1:
            self.add_error(None, _("Choose one: tick the problem, make it part of another, or say why not."))
        elif not chosen and self.is_filled and not self.errors:
            unticked = _("You changed this. Tick it, make it part of another, or say why not.")
            self.add_error(None, unticked if self.may_tick else _("Say why this problem is not taken up."))
        is_printed = chosen == 1 and not any(ends[1:]) and (self.item is None or self.item.is_proposal)
        if is_printed and not is_wording(typed.get("wording", "")):
            self.add_error("wording", MaskInWording.now)
        return typed

    def put_on_list(self, assessment: Assessment, by: Membership, wording: str = "") -> Item:
        typed = self.cleaned_data if self.is_bound else self.initial
        wording = wording or typed["wording"]
        if isinstance(self.about, Candidate):
            return add_item(assessment=assessment, problem=wording, raised=self.about.origin, by=by)
        return approve_item(
            item=self.about, problem=wording, due_on=typed.get("due_on"), lock_version=typed["lock_version"], by=by
        )

    def decide(self, assessment: Assessment, by: Membership, listed: dict[str, Item]) -> None:
        typed = self.cleaned_data
        if typed["part_of"] and typed["part_of"] not in listed:
            raise NotOnTheList
        decide_problem(
            assessment=assessment,
            raised=self.about.origin if isinstance(self.about, Candidate) else self.about,
            problem=typed["wording"],
            part_of=listed.get(typed["part_of"]),
            reason=typed["reason"],
            shares_reason=typed["shares_reason"],
            is_problem=not typed.get("no_problem"),
            by=by,
        )


class ListForm(ProblemForm):
    """`raised` holds the keys of what is ticked. Without `separately`, `problem` is the wording of the first.

    Whoever decides for the office has `rows`; a deputy only ticks.
    """

    use_required_attribute = False

    def __init__(
        self, data: QueryDict | None, assessment: Assessment, by: Membership, page: ListPage | None = None
    ) -> None:
        super().__init__(data)
        self.assessment, self.page = assessment, page or ListPage(assessment, by)
        self.ticked = data.getlist("raised") if data else []
        before_office: list[Candidate | Item] = [*self.page.account.proposals, *self.page.candidates]
        self.rows = [ProblemRow(data, about, self.page) for about in before_office if self.page.decides]
        self.listed = {_key(item): item for item in self.page.account.approved}
        others = {key: item.problem for key, item in self.listed.items()}
        others |= {row.key: row.initial["wording"] for row in self.rows if self.page.may_add}
        for row in self.rows:
            row.offer_parts(list(others.items()))
        self.fields["problem"].required = not self.ticked and not any(row.is_filled for row in self.rows)
        if self.rows and not self.page.may_add:  # the page has no such field
            self.fields["problem"].required = False
        if by.role in SUBJECT_ROLES:
            del self.fields["source"]

    @property
    def is_filled(self) -> bool:
        return bool(self.ticked or any(row.is_filled for row in self.rows) or self.data.get("problem", "").strip())

    @property
    def awaiting(self) -> list[ProblemRow]:
        return [row for row in self.rows if isinstance(row.about, Item) or row.about.is_problem]

    @property
    def optional(self) -> list[ProblemRow]:
        return [row for row in self.rows if isinstance(row.about, Candidate) and not row.about.is_problem]

    def clean(self) -> dict[str, Any]:
        if any(row.is_filled and row.errors for row in self.rows):
            self.add_error(None, gettext("Some lines are incomplete. They are marked below."))
        elif not (self.is_filled or self.errors):
            self.add_error(None, gettext("Nothing was entered. Fill in at least one line."))
        return self.cleaned_data

    @transaction.atomic
    def save(self, *, problem: str, by: Membership, source: str = "") -> None:
        """All or nothing. What is ticked comes first, so that another problem can be part of it."""
        about, listed = self.assessment, dict(self.listed)
        ticked = [row for row in self.rows if row.is_ticked]
        proposed = [] if self.rows else [pick for pick in self.page.candidates if pick.key in self.ticked]
        first = problem if (ticked or proposed) and "separately" not in self.data else ""
        for number, row in enumerate(ticked):
            listed[row.key] = row.put_on_list(about, by, "" if number else first)
        for number, pick in enumerate(proposed):
            words = first if first and not number else pick.problem
            add_item(assessment=about, problem=words, raised=pick.origin, by=by)
        for row in self.rows:
            if row.is_filled and not row.is_ticked:
                row.decide(about, by, listed)
        if problem and not first:
            add_item(assessment=about, problem=problem, source=source or ItemSource.UNSTATED, by=by)
