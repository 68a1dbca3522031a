"""The sheet on which the office words public matters, hands them to units and records the replies."""

from collections import Counter
from collections.abc import Iterator, Sequence
from collections.abc import Set as AbstractSet
from datetime import date
from functools import cached_property
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.text import Truncator
from django.utils.translation import gettext, ngettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.transitions import checked_together
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.relations import interested
from evaluation.cycle.plan.sheets.cells import (
    ChoiceCell,
    DayCell,
    DeadlineCell,
    KnownCell,
    OpenChoiceCell,
    OwnTickCell,
    SubjectCell,
    TextCell,
)
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow, save_each
from evaluation.cycle.rectification.matters.actions import entries, handing
from evaluation.cycle.rectification.matters.queries import Matter, public_matters, units_used
from evaluation.cycle.rectification.matters.reversals import LAST_STEP
from evaluation.cycle.rectification.matters.rows import key_of, matters_to_show
from evaluation.cycle.rectification.matters.transitions import HAND_OVER, OPEN, REPLY, TAKE_BACK_STEP, WORD
from evaluation.cycle.rectification.models import PublicMatter
from evaluation.cycle.result.raised.gathering import NO_SUBJECT, SOURCES, Raised, once_each

SPLIT, GIVE_BACK, DISSOLVE = "split", "give_back", "dissolve"
_MOVES = {
    SPLIT: _("Split off as a new matter"),
    GIVE_BACK: _("Give back as a problem"),
    DISSOLVE: _("Remove the matter"),
}
_WORDS, _HANDING, _ANSWER = {"label", "wording", "villages"}, {"unit", "due_on", "handed_on"}, {"reply", "done", "on"}


class LastDayCell(DeadlineCell):
    """A deadline that is a day: a unit is given no words in its place."""

    default_error_messages = {"invalid": DayCell.default_error_messages["invalid"]}

    def to_python(self, value: Any) -> Any:
        if isinstance(day := super().to_python(value), str):
            raise forms.ValidationError(self.error_messages["invalid"], code="invalid")
        return day


class _Ticks(forms.CheckboxSelectMultiple):
    """A list of ticks without block elements, since a folded cell is a paragraph."""

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:  # noqa: ARG002
        ticks = ((name, key, " checked" * (key in (value or ())), words) for key, words in self.choices)
        line = '<label class="check"><input type="checkbox" name="{}" value="{}"{}><span>{}</span></label>'
        return format_html("<span>{}</span>", format_html_join("", line, ticks))


class _Row(SheetRow):
    item: Matter
    sheet: MattersSheet
    changed: AbstractSet[str] = frozenset()
    label = OpenChoiceCell(label=pgettext_lazy("public matter", "Topic"), required=False)
    wording = TextCell(label=pgettext_lazy("public matter", "Matter"), longest=handing.LONGEST_TEXT, required=False)
    voices = KnownCell(label=pgettext_lazy("public matter", "Raised"))
    unit = OpenChoiceCell(label=_("Handling unit"), required=False)
    due_on = LastDayCell(label=pgettext_lazy("public matter", "Last day"), required=False)
    reply = TextCell(label=_("Reply (the voter reads it)"), longest=handing.LONGEST_TEXT, required=False)
    done = OwnTickCell(label=pgettext_lazy("public matter", "Done"), required=False)
    status = KnownCell(label=_("Status"))
    chosen = forms.MultipleChoiceField(label=_("Opinions behind it"), required=False, widget=_Ticks)
    villages = TextCell(label=_("Villages"), longest=handing.LONGEST_LINE, required=False)
    handed_on = DayCell(label=_("Day of assigning"), required=False)
    on = DayCell(label=_("Day of the unit's reply"), required=False)
    move = ChoiceCell(label=_("Move the ticked opinions, or all"), required=False)
    owner = SubjectCell(label=_("Whose problem, if about nobody"), required=False)
    way_back = KnownCell(label=_("Entered by mistake?"))
    seen = forms.BooleanField(widget=forms.HiddenInput, required=False, initial=True)

    def prepare(self) -> None:
        matter, row = self.item, self.item.row
        self.stored = row if row.pk else None
        self.show(status=_status(matter), voices=_count(matter))
        if row.pk in self.sheet.reversible:
            self.show(way_back=format_html('<a href="{}">{}</a>', LAST_STEP.url(row), LAST_STEP.button))
        if not matter.entries:
            self._prepare_lapsed()
            return
        self.initial.update({"label": row.topic, "wording": matter.wording, "villages": matter.villages, "chosen": []})
        self.initial.update({"unit": row.unit, "due_on": row.due_on, "handed_on": row.handed_on})
        self.initial.update({"reply": row.reply, "done": matter.is_done, "on": row.replied_on})
        behind = [(entry.statement, self._line_about(entry)) for entry in once_each(matter.entries)]
        self.fields["chosen"].choices = behind  # type: ignore[attr-defined]
        for name in ("wording", "villages"):  # many entries together may say more than anybody may type
            cell: Any = self.fields[name]
            cell.longest = max(cell.longest, len(self.initial[name]))
        if not matter.is_handed_over:
            self.show(handed_on="", on="")
        if all(entry.assessment_id != NO_SUBJECT for entry in matter.entries):
            self.show(owner="")
        if matter.is_done:
            lines = format_html_join(SafeString("<br>"), "{}", ([words] for _key, words in behind))
            self.show(unit=row.unit, due_on=_day_shown(row.due_on), handed_on=_day_shown(row.handed_on))
            self.show(move="", owner="")
            self.show(chosen=format_html("<span>{}</span>", lines))
        if matter.has_lost_entry and (row.own_wording or row.own_villages):
            lost = gettext("One of its opinions no longer counts, so check the wording. You had written: %(words)s")
            self.below = lost % {"words": " ".join(filter(None, (row.own_wording, row.own_villages)))}

    def _prepare_lapsed(self) -> None:
        row = self.item.row
        why = gettext("Its opinions were given back, referred or set aside. It is neither counted nor printed.")
        self.show(**dict.fromkeys(self.fields.keys() - {"move", "seen"}, ""))
        self.show(label=row.title, wording=why, unit=row.unit, **({"move": ""} if self.item.is_done else {}))

    def _line_about(self, entry: Raised) -> str:
        """Return its words with where it came from, and with whom it was raised."""
        about = (each.assessment_id for each in self.item.entries if each.statement == entry.statement)
        names = [self.sheet.names[key] for key in about if key != NO_SUBJECT]
        origin = [str(SOURCES.get(entry.source, "")), getattr(entry.origin, "place", ""), *names]
        return f"{entry.wording}（{' · '.join(filter(None, origin))}）"

    @cached_property
    def is_filled(self) -> bool:
        """A unit for all hands over every matter that the page showed without one."""
        waits = bool(self.item.entries) and not self.item.is_handed_over and self.add_prefix("seen") in self.data
        return super().is_filled or (waits and bool(self.data.get("unit", "").strip()))

    def is_entered(self, cell: forms.BoundField) -> bool:
        """A tick that was cleared is not sent, so it counts only beside the other cells of its row."""
        is_sent = cell.name != "done" or self.add_prefix("seen") in self.data
        return is_sent and super().is_entered(cell)

    def clean(self) -> dict[str, Any]:
        own = dict(self.cleaned_data)
        typed = super().clean()
        self.changed = {cell.name for cell in self if self.is_entered(cell)}
        if self.item.is_handed_over or (own.get("move") and not own.get("chosen")):
            typed |= {name: own[name] for name in ("unit", "due_on") if name in own}  # not as for all
        if typed.get("chosen") and typed.get("move") == "":
            self.add_error("move", gettext("Choose where the ticked opinions go."))
        if typed.get("unit") and typed.get("due_on", "") is None:
            self.add_error("due_on", gettext("The rest of this line needs this too."))
        is_answered = self.changed & _ANSWER and (typed.get("reply") or typed.get("done"))
        has_day = own.get("due_on") and not self.item.is_handed_over
        if typed.get("unit") == "" and (is_answered or has_day):
            self.add_error("unit", gettext("The rest of this line needs this too."))
        return typed

    def matter(self, by: Membership) -> PublicMatter:
        """Return the row's matter. A proposal becomes one when it is first needed."""
        if self.stored is None:
            statements = {entry.statement for entry in self.item.entries}
            plan, topic = self.sheet.plan, self.item.row.topic
            self.stored = entries.open_matter(plan=plan, statements=statements, topic=topic, by=by)
        return self.stored

    def save(self, by: Membership) -> None:
        """Save the row's own cells. What it moves is saved after all rows, by `move_entries`."""
        typed, shown = self.cleaned_data, self.item
        if self.changed & _WORDS:
            words = {name: typed[name] for name in ("wording", "villages") if self._is_own(name)}
            handing.word_matter(matter=self.matter(by), topic=typed["label"], **words, by=by)
        if not shown.entries:
            return
        is_moved = "unit" in typed and typed["unit"] != shown.row.unit
        if is_moved and not typed["unit"]:
            handing.withdraw_matter(matter=self.matter(by), by=by)
            return
        if is_moved or (typed.get("unit") and self.changed & _HANDING):
            day = self._day("handed_on", None if is_moved else shown.row.handed_on)
            handing.hand_over_matter(matter=self.matter(by), unit=typed["unit"], day=day, due_on=typed["due_on"], by=by)
        if self.changed & _ANSWER:
            is_corrected = typed["done"] == shown.is_done and (shown.is_done or "reply" not in self.changed)
            day = self._day("on", shown.row.replied_on if is_corrected else None)
            reply = "" if is_moved and "reply" not in self.changed else typed["reply"]
            handing.record_matter_reply(matter=self.matter(by), reply=reply, is_done=typed["done"], day=day, by=by)

    def _is_own(self, name: str) -> bool:
        """Return whether the cell holds the office's words, and not what the entries say."""
        row = self.item.row
        was_own = bool(row.own_wording) if name == "wording" else row.own_villages is not None
        return name in self.changed or (was_own and not self.item.has_lost_entry)

    def _day(self, name: str, stored: date | None) -> date:
        """Return the day that was typed in this cell, else the stored one, else the day of the sheet."""
        typed = self.cleaned_data.get(name) if name in self.changed else None
        day: date = typed or stored or self.sheet.cleaned_data["day"]
        return day

    def move_entries(self, by: Membership) -> None:
        typed = self.cleaned_data
        move, chosen, matter = typed["move"], typed.get("chosen"), self.matter(by)
        if chosen and len(chosen) < self.item.count:
            matter = entries.split_matter(matter=matter, statements=chosen, by=by)
        elif move == SPLIT:
            raise forms.ValidationError(gettext("To split a matter, tick some of its opinions, but not all."))
        if move == GIVE_BACK:
            entries.give_back_matter(matter=matter, about=typed.get("owner") or None, by=by)
        elif move == DISSOLVE:
            entries.dissolve_matter(matter=matter, by=by)
        elif move != SPLIT:
            target = self.sheet.row_of(move)
            if target is self:
                raise forms.ValidationError(gettext("Choose another matter than this one."))
            is_given = target.item.is_handed_over and "unit" not in target.changed
            entries.join_matter(matter=target.matter(by), other=matter, came_later=is_given, by=by)


class MattersSheet(Sheet):
    """`found` is all that is public in the plan. The unit and the last day are for all rows that have no unit yet."""

    row_class = _Row
    folded = ("chosen", "villages", "handed_on", "on", "move", "owner", "way_back")
    repeated_actions = (OPEN.name, WORD.name, HAND_OVER.name, REPLY.name)
    unit = OpenChoiceCell(label=_("Handling unit"), required=False, widget=forms.TextInput({"list": "choices-unit"}))
    due_on = LastDayCell(label=pgettext_lazy("public matter", "Last day"), required=False)

    def __init__(self, request: MemberRequest, plan: Plan) -> None:
        by, self.found = request.membership, public_matters([plan.pk])
        self.names = {about.pk: about.subject.name for about in plan.assessments.select_related("mandate__deputy")}
        barred = set(plan.assessments.filter(interested(by)).values_list("pk", flat=True))
        self.reversible = set(TAKE_BACK_STEP.open_to(by).filter(plan=plan).values_list("pk", flat=True))
        self.shown = matters_to_show(plan, self.found, barred)
        super().__init__(request, plan, self.shown)

    def prepare(self) -> None:
        self.fields["day"].label = _("Day of assigning or reply")
        columns: dict[str, Any] = self.columns
        columns["unit"].choices = [(unit, unit) for unit in units_used(self.plan.congress_id)]
        columns["label"].choices = [(topic, topic) for topic in sorted({each.row.topic for each in self.shown} - {""})]
        columns["move"].choices = [*_MOVES.items(), *self._targets()]
        columns["owner"].offer(taking_part(self.plan).exclude(interested(self.request.membership)))

    def _targets(self) -> Iterator[tuple[str, str]]:
        """Yield the key and the name of each row that can take further entries."""
        seen: Counter[str] = Counter()
        for matter in self.shown:
            if matter.entries and not matter.is_done:
                words = Truncator(" ".join(f"{matter.row.topic} {matter.wording}".split())).chars(30)
                seen[words] += 1
                number = f" ({seen[words]})" if seen[words] > 1 else ""
                yield f"row{key_of(matter)}", gettext("Join: %(matter)s") % {"matter": words + number}

    def key_of(self, item: Matter) -> str:
        return key_of(item)

    def row_of(self, prefix: str) -> Any:
        return next(row for row in self.rows if row.prefix == prefix)

    def clean_day(self) -> Any:
        self.fields["due_on"].counted_from = day = super().clean_day()  # type: ignore[attr-defined]
        return day

    def save_rows(self, rows: Sequence[Any], by: Membership) -> None:
        """Moves come last, and share no reads: they change the entries."""
        with checked_together(OPEN, by, [self.plan], repeatedly=True):
            super().save_rows(rows, by)
        save_each((row for row in rows if row.cleaned_data.get("move")), lambda row: row.move_entries(by))


def _day_shown(day: date | None) -> str:
    return date_format(day) if day else ""


def _count(matter: Matter) -> str:
    count = matter.count
    return ngettext("%(count)s voice", "%(count)s voices", count) % {"count": count} if count else ""


def _status(matter: Matter) -> SafeString:
    today, row = timezone.localdate(), matter.row
    mark, words = "done" if matter.is_done else "wait" if matter.is_handed_over else "", row.get_state_display()
    if not matter.entries:
        mark, words = "", gettext("Lapsed")
    elif matter.is_late_on(today) and row.due_on:
        days = (today - row.due_on).days
        mark, words = "late", ngettext("%(count)s day late", "%(count)s days late", days) % {"count": days}
    return format_html('<span class="state {}">{}</span>', mark, words)
