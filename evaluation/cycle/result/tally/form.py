"""The form for entering a signed tally sheet: the meeting, its totals, a row for each deputy, and who signed.

The clerk types the totals, uploads them in a spreadsheet, or types each ballot and lets the form add them up.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.utils.timezone import localdate
from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, TimeOfDayField
from documents.forms.limits import LongTextField, UploadField
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.forms.scans import ScansField
from evaluation.cycle.meeting.attendees.guests import guests_of
from evaluation.cycle.meeting.forms.meeting import DetailFields
from evaluation.cycle.meeting.models import Fault, Meeting
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.states import Presence
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.result.queries import IN_PUBLIC, results_of
from evaluation.cycle.result.tally.cells import Cells, Counted, figure_field, sheet_of_lines
from evaluation.cycle.result.tally.doubts import doubts_about_downloads, new_doubts
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy, SignedSheet, mistakes_in
from evaluation.cycle.result.tally.typed_ballots import check_same, read_ballots, sums_of
from voting.count.totals import SheetTotals
from voting.paper.marks import mark_keys

MOST_REGISTERED = 9_999_999
TOTALS = ("due", "present", "issued", "returned", "invalid")
BALLOTS = ("ballots", "ballots_again")
LONGEST_BALLOTS = 100_000  # characters
AT_MEETING, LATER, NOT_YET = "at_meeting", "later", "not_yet"  # when the deputies were told their results
NOT_RATED = "not_rated"
NO_VOTER, CAME, AWAY = "no", "came", "away"  # whether a rated deputy is also a voter, and if so was present


def _ballots_field(label: Any) -> LongTextField:
    box = forms.Textarea(attrs={"rows": 8, "spellcheck": "false"})
    return LongTextField(label=label, longest=LONGEST_BALLOTS, required=False, widget=box)


def names_in(text: str) -> tuple[str, ...]:
    """Split a text into names at punctuation, and at spaces between Chinese names.

    A space inside a two-character name, as in 王 芳, is only padding and is removed.
    """
    text = re.sub(r"(?<!\w)([一-鿿])\s+([一-鿿])(?!\w)", r"\1\2", text)
    return tuple(filter(None, map(str.strip, re.split(r"[、，,；;/]|(?<=[一-鿿])\s+(?=[一-鿿])", text))))


@dataclass(frozen=True, slots=True)
class FormRow:
    """One row of the form, for a deputy or one criterion. Only a deputy's first row has `delivery` and `voter`."""

    assessment: Assessment
    delivery: forms.BoundField | None
    cells: list[tuple[str, forms.BoundField]]  # each field with its column's heading
    voter: forms.BoundField | None
    key: str
    criterion: str

    @property
    def wrong(self) -> list[forms.BoundField]:
        """Return the fields of this row that have errors."""
        fields = self.delivery, *(cell for _column, cell in self.cells), self.voter
        return [field for field in fields if field is not None and field.errors]


class TallyUploadForm(forms.Form):
    table = UploadField(label=_("Spreadsheet"))


class TallyForm(DetailFields):
    """The form for a tally sheet. An empty row means “not rated here”, but is an error for an `expected` deputy."""

    title = forms.CharField(label=_("Meeting name"), max_length=120)
    held_on = DayField(label=_("Day of the meeting"))
    held_at = TimeOfDayField(label=_("Start time"), required=False)
    place = forms.CharField(label=_("Place"), max_length=120)
    due = figure_field(_("People expected"))
    present = figure_field(_("People present"))
    issued = figure_field(pgettext_lazy("result sheet", "Ballots issued"))
    returned = figure_field(_("Ballots returned"))
    invalid = figure_field(_("Wholly invalid ballots"), required=False)
    scrutineers = forms.CharField(label=_("Scrutineers who signed"), max_length=80)
    tellers = forms.CharField(label=_("Tellers who signed"), max_length=80, required=False)
    chief = forms.CharField(label=_("Chief scrutineer"), max_length=30, required=False)
    notified = forms.ChoiceField(widget=forms.RadioSelect)
    notified_on = DayField(label=_("If later, on which day"), required=False)
    scans = ScansField(label=_("Scans or photos of the signed sheet"))
    ballots = _ballots_field(_("The ballots, one a line"))
    ballots_again = _ballots_field(_("The same ballots again, in any order"))

    def __init__(
        self,
        *args: Any,
        plan: Plan,
        deputies: Sequence[Assessment],
        expected: Collection[int] = (),
        voters: Mapping[int, str] | None = None,
        before: SignedSheet | None = None,
        meeting: Meeting | None = None,
        read: Mapping[str, Any] | None = None,
        **kwargs: Any,
    ) -> None:
        """Build the fields for these deputies.

        - `expected` holds the assessment IDs of the deputies on the agenda, or on the sheet that is being corrected.
        - `voters` maps the assessment IDs of deputies who also vote to CAME or AWAY.
        - `before` is the tally sheet that is being corrected. The form asks the clerk to confirm unusual entries
          ("doubts"), but not those that this sheet already had.
        - `read` holds the figures from an uploaded spreadsheet.
        """
        super().__init__(*args, **kwargs)
        self.read = read or {}
        self.initial = {**self.initial, **self.read}
        self.rules = rules = rules_at(meeting) if meeting else rules_of(plan)
        self.before, self.keys, self.cells = before, mark_keys(rules.scale, rules.ballot), Cells(rules)
        self.is_part = bool(meeting and meeting.voter_group)  # the sheet has the votes of one group of voters only
        # `clean` fills these even if the form is incomplete: all fields, the rows, and the sums of typed ballots.
        self.figures: dict[str, Any] = {}
        self.rated: dict[Assessment, list[Counted]] = {}
        self.summed: dict[str, Any] = {}
        self.plan, self.meeting, self.deputies, self.expected = plan, meeting, deputies, expected
        self.columns = list(self.cells.columns.values())
        # Deputies who also vote do not rate themselves, so each row asks whether the deputy is a voter.
        self.recuses = self.rules.own_line == "recused" and not rules.ballot.is_scored
        self.width = len(self.columns) + 3 + self.recuses  # the number of columns in the page's table
        if self.rules.voters_share:
            self.fields["electorate"] = NumberField(
                label=_("Registered voters in the constituency"), min_value=1, max_value=MOST_REGISTERED
            )
        if rules.ballot.is_scored:
            self.fields["ballots"].disabled = self.fields["ballots_again"].disabled = True
        if self.is_bound and self.data.get("ballots", "").strip():
            self.fields["returned"].required = False
        self._set_up_notified_field()
        self.ask_who_commented(rules)
        if meeting and not meeting.attendees.filter(presence=Presence.PRESENT).exists():
            self._add_absent_guests_field(meeting)
        if before or (meeting and meeting.tallies.exists()):
            self.fields["fault"] = forms.ChoiceField(
                label=_("What was wrong with the earlier entry?"),
                help_text=_("Documents mention a correction unless it was only the typing and nobody was misled."),
                choices=Fault.choices,
                widget=forms.RadioSelect,
                required=False,  # not needed if only scans are added
            )
        for assessment in deputies:
            self._add_row(assessment, (voters or {}).get(assessment.pk, NO_VOTER))

    def _add_absent_guests_field(self, meeting: Meeting) -> None:
        """Add a field for the guests who did not come. Without a sign-in, papers assume that the others attended."""
        if guests := list(guests_of(meeting).exclude(presence=Presence.LEAVE)):
            self.fields["guests_away"] = forms.TypedMultipleChoiceField(
                label=_("Guests who did not come"),
                help_text=_("The minutes and the report name the others."),
                choices=[(guest.pk, guest.title + guest.name) for guest in guests],
                initial=[guest.pk for guest in guests if guest.presence == Presence.ABSENT],
                coerce=int,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )

    def _set_up_notified_field(self) -> None:
        """Set up the question of when the deputies were told their results, or hide it if it does not apply."""
        field: Any = self.fields["notified"]
        # The votes of one group of voters are announced only as part of the whole result.
        self.asks_notified = not (self.is_part or self._were_told_separately())
        if not self.asks_notified:
            field.choices, field.initial, field.widget = [(NOT_YET, "")], NOT_YET, forms.HiddenInput()
            field.disabled = self.fields["notified_on"].disabled = True
            return
        public = self.rules.announce == IN_PUBLIC
        field.label = _("Were the results announced?") if public else _("Have all deputies been given their results?")
        choices = {AT_MEETING: _("Announced at the meeting")}
        if not public:
            field.help_text = _(
                "Results were to stay private. Even if they were announced, no one else can read them here."
            )
        choices[LATER] = pgettext_lazy("when deputies were told", "Later")
        if self.initial.get("notified", NOT_YET) == NOT_YET:  # this form cannot undo that deputies were told
            choices[NOT_YET] = pgettext_lazy("when deputies were told", "Not yet")
        field.choices, field.initial = list(choices.items()), AT_MEETING if public else NOT_YET

    def _were_told_separately(self) -> bool:
        """Return whether each deputy was told separately, so that the tally sheet has no common day for all."""
        if not (self.before and self.meeting) or self.before.notified_on or self.meeting.adds_to_id:
            return False
        return not results_of(self.meeting).filter(notified_at=None).exists()

    def _add_row(self, assessment: Assessment, voter: str) -> None:
        code, name = assessment.code, assessment.subject.name
        deliveries = [*Delivery.choices, (NOT_RATED, _("Not rated here"))]
        self.fields[f"{code}-row"] = forms.ChoiceField(
            label=name, choices=deliveries, initial=assessment.delivery, required=False
        )
        self.fields.update(self.cells.fields(code, name))
        if self.recuses:
            choices = {NO_VOTER: _("Not a voter"), CAME: _("Voter, present"), AWAY: _("Voter, absent")}
            label = f"{name} · {gettext('Also a voter?')}"
            self.fields[f"{code}-voter"] = forms.ChoiceField(label=label, choices=list(choices.items()), initial=voter)

    def cells_of(self, code: str) -> list[str]:
        return self.cells.of_subject(code)

    @property
    def rows(self) -> list[FormRow]:
        return [
            FormRow(
                about,
                None if line else self[f"{about.code}-row"],
                list(zip(self.columns, map(self.__getitem__, self.cells.of_line(key)), strict=True)),
                self[f"{about.code}-voter"] if self.recuses and not line else None,
                key,
                self.cells.line_names[line],
            )
            for about in self.deputies
            for line, key in enumerate(self.cells.keys(about.code))
        ]

    @property
    def is_meeting_known(self) -> bool:
        """Return whether the meeting's details are filled in and valid, so that the page can collapse them."""
        details = [self[name] for name in ("title", "held_on", "place", "held_at")] + self.details
        # The clerk must see proposed details, and any date other than today: the meeting may have been postponed.
        is_stated = localdate(self.meeting.starts_at) == localdate() if self.meeting else self.is_bound
        return is_stated and all(field.value() for field in details[:3]) and not any(field.errors for field in details)

    def clean(self) -> dict[str, Any]:
        """Return the arguments for the action: `sheet`, and perhaps `fault`. Each error is attached to its cell."""
        data = self.cleaned_data
        if any(data.get(name) for name in BALLOTS):
            self._sum_ballots()
        if any(name in self.errors for name in BALLOTS):  # do not also report the empty rows
            return data
        self.figures = dict(data)
        data |= self.cells.abstentions([about.code for about in self.deputies], data)
        rated = self.rated = {assessment: row for assessment in self.deputies if (row := self._counts_of(assessment))}
        if data.get("notified") == LATER and not data.get("notified_on") and "notified_on" not in self.errors:
            self.add_error("notified_on", _("Enter the day on which the deputies were told."))
        if data.get("notified") == NOT_YET and data.get("notified_on"):
            self.add_error("notified_on", _("You chose “Not yet”. Clear this day, or choose “Later”."))
        if self.errors:
            return data
        sheet = self._signed_sheet(rated)
        for mistake in mistakes_in(sheet, self.plan, self.rules):
            field = f"{mistake.deputy.code}-{mistake.field}" if mistake.deputy else mistake.field
            self.add_error(field or None, mistake.message)
        is_changed = not self.before or sheet.totals != self.before.totals or data.get("reason")
        if is_changed and data.get("fault") == "":
            self.add_error("fault", _("Choose what was wrong. It decides whether the documents mention a correction."))
        if not self.errors:
            doubts = new_doubts(sheet, self.before, self.plan, self.meeting)
            if self.meeting and data.get("fault") == Fault.TYPING:
                doubts += doubts_about_downloads(sheet, self.before, self.meeting)
            question(self, doubts)
        return {"sheet": sheet} | ({"fault": data["fault"]} if "fault" in data else {})

    def _sum_ballots(self) -> None:
        """Add up the typed ballots. The sums fill the empty cells, and must agree with the cells that are filled."""
        data, name = self.cleaned_data, "ballots"
        rated = [about for about in self.deputies if self._reports_here(about) and not self._is_off_ballot(about)]
        lines = len(rated) * len(self.cells.line_names)
        try:
            ballots = read_ballots(data.get(name, ""), lines, self.rules)
            if data.get(name := "ballots_again"):
                names = [f"{about.subject.name} {line}".strip() for about in rated for line in self.cells.line_names]
                check_same(ballots, read_ballots(data[name], lines, self.rules), self.keys, names)
        except forms.ValidationError as error:
            self.add_error(name, error)
            return
        sums = sums_of(ballots, self.rules)
        cells = self.cells.typed([about.code for about in rated], sums.rows)
        self.summed = {"returned": sums.returned, "invalid": sums.invalid, **cells}
        for cell, count in self.summed.items():
            if data.get(cell) not in {None, count}:
                message = _("The typed ballots give %s here. Check the ballots and the sheet with the scrutineers.")
                self.add_error(cell, message % str(self.fields[cell].prepare_value(count)))
            elif cell not in self.errors:
                data[cell] = count

    def _times_typed(self, totals: SheetTotals) -> int:
        """Return how often each ballot was typed: 0 if only totals were entered, else 1 or 2.

        Scores that were added up from a spreadsheet count as typed once. A correction without a recount keeps the
        earlier value.
        """
        if self.summed:
            return sum(bool(self.cleaned_data.get(name)) for name in BALLOTS)
        sums = {cell: figure for cell, figure in self.read.items() if cell != "issued"}
        if totals.scores and sums and all((self.cleaned_data.get(cell) or 0) == (sums[cell] or 0) for cell in sums):
            return 1
        before = self.before
        is_same = before and (before.totals.rows, before.totals.scores) == (totals.rows, totals.scores)
        is_mistyped = self.cleaned_data.get("fault") in {Fault.TYPING, Fault.GIVEN_OUT}  # nobody counted again
        return before.times_typed if before and (is_same or is_mistyped) else 0

    def _counts_of(self, assessment: Assessment) -> list[Counted]:
        """Return one subject's counts for each line of the ballot, or an empty list if it has no valid entry."""
        data, code = self.cleaned_data, assessment.code
        if any(cell in self.errors for cell in self.cells_of(code)):
            return []
        numbers = [data[cell] for cell in self.cells_of(code)]
        if data.get(f"{code}-row") == NOT_RATED:
            if any(numbers):
                self.add_error(f"{code}-row", _("This row has votes. Clear them, or say how the deputy reported."))
            return []
        if all(number is None for number in numbers):
            if self._reports_here(assessment) and not self._is_off_ballot(assessment):
                self.add_error(self.cells_of(code)[0], _("Enter this deputy's votes, or choose “Not rated here”."))
            return []
        voter = data.get(f"{code}-voter", NO_VOTER)
        return [
            self.cells.read(key, data, recused=voter != NO_VOTER, away=voter == AWAY) for key in self.cells.keys(code)
        ]

    def _reports_here(self, assessment: Assessment) -> bool:
        """Return whether the deputy counts as reporting at this meeting, even if the row has no votes.

        This is so if the deputy is `expected`, or if the clerk changed how the deputy reported. It is never so if
        the clerk chose “Not rated here”.
        """
        chosen = self.cleaned_data.get(f"{assessment.code}-row") or assessment.delivery
        return chosen != NOT_RATED and (assessment.pk in self.expected or chosen != assessment.delivery)

    def _is_off_ballot(self, assessment: Assessment) -> bool:
        """Return whether the deputy reported in writing, under rules that keep written reports off the ballot."""
        chosen = self.cleaned_data.get(f"{assessment.code}-row") or assessment.delivery
        return chosen == Delivery.WRITTEN and not self.rules.written_on_ballot

    def _takes_written_report(self, assessment: Assessment, rated: Iterable[Assessment]) -> bool:
        """Return whether to assign an unrated written report to this meeting, when the meeting has no agenda.

        If the plan holds a meeting for each constituency or group, a rated deputy must be of the same one. Otherwise
        any rated deputy is enough.
        """

        def place(about: Assessment) -> int | None:
            if self.rules.meets_by_constituency:
                return about.mandate.constituency_id if about.mandate else None
            return about.group_id if self.rules.evaluators == "voters" else None

        return not self.expected and self._is_off_ballot(assessment) and place(assessment) in map(place, rated)

    def _signed_sheet(self, rated: Mapping[Assessment, list[Counted]]) -> SignedSheet:
        data = self.cleaned_data
        at_meeting = data["notified"] == AT_MEETING
        figures: dict[str, Any] = {name: data[name] or 0 for name in TOTALS}
        totals = sheet_of_lines(figures, [line for lines in rated.values() for line in lines])
        others = (deputy for deputy in self.deputies if deputy not in rated)
        return SignedSheet(
            **{name: data[name] for name in ("title", "held_on", "held_at", "place", "chief")},
            **self.cleaned_details,
            deputies=tuple(
                RatedDeputy(assessment, data[f"{assessment.code}-row"] or assessment.delivery) for assessment in rated
            ),
            totals=totals,
            times_typed=self._times_typed(totals),
            unrated=tuple(
                other for other in others if self._reports_here(other) or self._takes_written_report(other, rated)
            ),
            electorate=data.get("electorate", 0),
            scrutineers=names_in(data["scrutineers"]),
            tellers=names_in(data["tellers"]),
            announced_at_meeting=at_meeting,
            notified_on=data["notified_on"] or (data["held_on"] if at_meeting else None),
            scans=tuple(data["scans"]),
            guests_away=tuple(data["guests_away"]) if "guests_away" in data else None,
        )
