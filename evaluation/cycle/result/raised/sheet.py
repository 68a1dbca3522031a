"""The one sheet on which opinions, remarks in the hall and comments on ballots are entered, read and passed on."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property
from itertools import chain, islice
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import prefetch_related_objects
from django.http import QueryDict
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from evaluation.base.core.per_save import sharing_reads
from evaluation.base.core.transitions import checked_together
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Attendee, Remark
from evaluation.cycle.meeting.transitions import ADD_REMARK
from evaluation.cycle.opinion.actions.collecting import Heard, add_opinion_about_nobody, add_opinions
from evaluation.cycle.opinion.checks import open_channels
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.marking import Marker, delegates_in
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import collectable, read_by, reviewed_by, topics_of_office, within_reach
from evaluation.cycle.opinion.states import ABOUT_NOBODY, Channel
from evaluation.cycle.opinion.topics.proposals import Proposer
from evaluation.cycle.opinion.transitions import ADD, ADD_ABOUT_NOBODY, ARRANGE, RELEASE, REWORD
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import listed_in, rules_of
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow, faults_shown_at
from evaluation.cycle.result.raised.batch import Batch
from evaluation.cycle.result.raised.comments import add_comments, takes_comments
from evaluation.cycle.result.raised.gathering import BALLOT, NO_SUBJECT, SOURCES, Raised, RaisedState, everything_raised
from evaluation.cycle.result.raised.rows import IN_THE_HALL, OpinionSheetRow, lacks_topic, present_words
from evaluation.cycle.result.raised.settling import turns_in_the_hall
from evaluation.cycle.result.raised.subjects import Subjects
from evaluation.cycle.result.raised.transitions import SETTLE_RAISED

if TYPE_CHECKING:
    from evaluation.cycle.result.models import VoterRemark

_MOST_ROWS = 40  # of stored things; beyond that the sheet shows what waits, and the rest deputy by deputy
_MOST_WAITING = 100


class OpinionSheet(Sheet):
    """The office has a row for each thing that was raised; anybody else for each that they typed.

    `?about=` narrows it to one deputy or to nobody, `?topic=` to one topic. `?source=` is the source of new rows.
    `?topics=all` proposes topics for the rows that were passed on too, and not only for those that wait.
    `released` and `left_waiting` count what `save` did.
    """

    row_class = OpinionSheetRow
    repeated_actions = tuple(
        repeated.name for repeated in (ADD, ADD_ABOUT_NOBODY, ARRANGE, RELEASE, REWORD, ADD_REMARK, SETTLE_RAISED)
    )
    use_required_attribute = False
    channel = forms.ChoiceField(label=_("Source"))
    place = forms.CharField(label=_("Place"), required=False, max_length=80)
    closes = forms.BooleanField(label=_("These are all: close the collection, and its posters"), required=False)
    closed_on = DayField(
        label=_("Collection ended on"), required=False, help_text=_("Leave empty for the day of the last opinion.")
    )

    def __init__(self, request: MemberRequest, plan: Plan, items: Iterable[Raised] = ()) -> None:
        by = request.membership
        own = reviewed_by(by).filter(plan=plan).values("pk")
        self.deputies = listed_in(plan, within_reach(by).filter(pk__in=own))
        prefetch_related_objects(self.deputies, "result")
        self.subjects = {about.pk: about for about in self.deputies}
        self.collecting = list(collectable(by).filter(pk__in=own))
        self.read = set(read_by(by).filter(plan=plan).values_list("pk", flat=True))
        self.turns = turns_in_the_hall(self.deputies)
        self.only = next((about for about in self.deputies if about.code == request.GET.get("about")), None)
        self.is_narrowed = bool(self.only) or request.GET.get("about") == ABOUT_NOBODY or "topic" in request.GET
        self._entries = _by_row(self._readable(plan, by))
        self.stored = [entries[0] for entries in self._entries.values()]
        self.shown = list(items) or self._shown(request)
        self.proposes_for_all = request.GET.get("topics") == "all"
        self.batch = Batch(plan, by)
        self.comments: dict[Assessment, list[VoterRemark]] = defaultdict(list)
        self.released = self.left_waiting = 0
        self.heard_today: list[Heard] = []  # new ones that took today from the sheet
        self.still_listed = 0  # things that were referred or set aside, and have an open item
        self.no_longer_problems: dict[str, str] = {}  # that have one too: their words, by its code
        self._markers: dict[Subjects, Marker] = {}
        super().__init__(request, plan, self.shown)
        if not self.is_bound and (first := next((row for row in self.rows if _is_to_tick(row)), None)):
            first.fields["passes"].widget.attrs["autofocus"] = "autofocus"

    def _readable(self, plan: Plan, by: Membership) -> Iterator[Raised]:
        gathered = everything_raised(list(self.subjects), nobody_in=[plan.pk])
        for about in (NO_SUBJECT, *self.subjects):
            reads_all = about in self.read or (about == NO_SUBJECT and by.role == Role.ORGANISER)
            yield from (raised for raised in gathered[about] if reads_all or _typist_of(raised) == by.pk)

    def entries_of(self, raised: Raised) -> list[Raised]:
        """Return the entries that the row of this one stands for: one for each deputy whom it is about."""
        return self._entries.get(raised.key, [raised])

    def subjects_of(self, raised: Raised) -> Subjects:
        numbers = (entry.assessment_id for entry in self.entries_of(raised))
        return Subjects.of(self.subjects[number] for number in numbers if number != NO_SUBJECT)

    def _shown(self, request: MemberRequest) -> list[Raised]:
        """What waits comes first. A row that was on the page stays, whatever has come in since."""
        chosen = [raised for raised in self.stored if self._is_asked_for(raised, request.GET)]
        if len(chosen) > _MOST_ROWS and not self.is_narrowed:
            chosen = [raised for raised in chosen if raised.state == RaisedState.WAITING][:_MOST_WAITING]
        keys = {raised.key for raised in chosen}
        shown = [raised for raised in self.stored if raised.key in keys or f"row{raised.key}-text" in request.POST]
        return sorted(shown, key=lambda raised: raised.state != RaisedState.WAITING)

    def _is_asked_for(self, raised: Raised, query: QueryDict) -> bool:
        if "topic" in query:
            return raised.is_passed_on and raised.topic == query["topic"]
        if query.get("about") == ABOUT_NOBODY:
            return raised.assessment_id == NO_SUBJECT
        return not self.only or any(entry.assessment_id == self.only.pk for entry in self.entries_of(raised))

    def key_of(self, item: Raised) -> object:
        return item.key

    def prepare(self) -> None:
        rules = rules_of(self.plan)
        named = open_channels(self.plan)
        self.takes_web = Channel.WEB in named
        self.channels = [(value, label) for value, label in Channel.choices if value in named and value != Channel.WEB]
        self.takes_comments = any(about.pk in self.read and takes_comments(about, rules) for about in self.deputies)
        # on a page that was left open, a closed collection refuses its rows and says why
        sources: list[tuple[str, Any]] = self.channels * bool(self.collecting or self.is_bound)
        sources += [(source, SOURCES[source]) for source in IN_THE_HALL if self.turns]
        sources += [(BALLOT, SOURCES[BALLOT])] * self.takes_comments
        self.blank_rows = 5 if sources else 0
        columns: dict[str, Any] = self.columns
        columns["about"].offer(self.deputies)
        columns["channel"].choices = sources
        columns["topic"].choices = [(title, title) for title in self._titles()]
        self._offer_sources(sources)
        self.fields["day"].label = _("Date")
        self._drop_unused()

    @cached_property
    def proposer(self) -> Proposer:
        labelled = ((present_words(raised.origin), raised.topic) for raised in self.stored if not raised.is_put_away)
        return Proposer(topics_of_office(self.plan.congress_id), labelled, about_deputies=self.plan.is_about_deputies)

    @property
    def could_propose_more(self) -> bool:
        """Return whether `?topics=all` would propose a further topic."""
        lacking = (raised for raised in self.shown if raised.is_passed_on and lacks_topic(raised))
        return not self.proposes_for_all and any(self.proposer.topic_of(one.wording, one.nature) for one in lacking)

    def _titles(self) -> list[str]:
        """Return the topics that the plan has, and then the others of the office's list."""
        used = sorted({raised.topic for raised in self.stored} - {""})
        return list(dict.fromkeys([*used, *(topic.title for topic in self.proposer.topics.topics)]))

    def _offer_sources(self, sources: list[tuple[str, Any]]) -> None:
        asked = self.request.GET.get("source") or (IN_THE_HALL[0] if self.turns and not self.collecting else "")
        field: Any = self.fields["channel"]
        is_plain = sum(source != Channel.SURVEY for source, _label in sources) == 1  # a survey is imported as a rule
        field.choices = sources if is_plain else [("", "—"), *sources]
        field.initial = asked if asked in dict(sources) else None

    def _drop_unused(self) -> None:
        """A row has room for either the speaker and the answer, or the day and the place."""
        if self.is_bound:
            is_of_hall = bool(self.turns) and any(name.endswith(("-speaker", "-answer")) for name in self.data)
        else:
            is_of_hall = self.fields["channel"].initial in IN_THE_HALL and not self.only
        for name in ("day", "place") if is_of_hall else ("speaker", "answer"):
            del self.columns[name]
        self.folded = ("day", "place", "outcome", "reason", *["topic"] * is_of_hall)
        if not self.shown:
            del self.columns["outcome"], self.columns["reason"]
        if all(isinstance(raised.origin, Remark) and raised.state != RaisedState.WAITING for raised in self.shown):
            del self.columns["passes"]
        unused = [
            *["day", "place"] * (is_of_hall and not self.collecting and "day" not in self.data),
            *["closes", "closed_on"] * (not self.collecting),
            *["closed_on"] * (self.request.membership.role != Role.ORGANISER),
        ]
        for name in unused:
            self.fields.pop(name, None)

    def clean(self) -> dict[str, Any]:
        """Whoever says when the collection ended has closed it."""
        if self.cleaned_data.get("closed_on"):
            self.cleaned_data["closes"] = True
        return super().clean()

    def full_clean(self) -> None:
        """The source for all is needed only if a new row has none of its own."""
        if self.is_bound:
            new_rows = (row for row in self.filled_rows if row.item is None)
            self.fields["channel"].required = any(not row["channel"].data for row in new_rows)
        super().full_clean()

    def marker_of(self, about: Subjects) -> Marker:
        """Return what marks a text about these subjects. It also knows by name who was at a meeting."""
        if about not in self._markers:
            self._markers[about] = Marker(self.plan, about.assessments, self._people)
        return self._markers[about]

    @cached_property
    def _people(self) -> list[tuple[int | None, str]]:
        present = Attendee.objects.filter(meeting__in={turn.meeting_id for turn in self.turns.values()})
        return [*delegates_in(self.plan), *((None, name) for name in present.values_list("name", flat=True))]

    def is_known(self, about: Subjects, source: str | None, day: date | None, text: str) -> bool:
        """Return whether these words are stored already about any of them: of an opinion, for the same day."""
        said = day if source not in {*IN_THE_HALL, BALLOT} else source, "".join(text.split())
        numbers = [subject.pk for subject in about.assessments] or [NO_SUBJECT]
        return any((number, *said) in self._known for number in numbers)

    @cached_property
    def _known(self) -> set[tuple[int, object, str]]:
        return {
            (
                raised.assessment_id,
                getattr(raised.origin, "heard_on", raised.source),
                "".join(getattr(raised.origin, "own_words", raised.origin.text).split()),
            )
            for raised in chain.from_iterable(self._entries.values())
        }

    @property
    def is_filled(self) -> bool:
        return super().is_filled or bool(self.cleaned_data.get("closes"))

    @property
    def has_waiting(self) -> bool:
        return any(raised.state == RaisedState.WAITING for raised in self.shown)

    @property
    def is_partial(self) -> bool:
        return len(self.shown) < len(self.stored)

    @sharing_reads()
    def save_rows(self, rows: Sequence[OpinionSheetRow], by: Membership) -> None:
        """Write new opinions, their natures, releases and topics for all rows of a deputy at once."""
        self._add_opinions(rows, by)
        super().save_rows(rows, by)
        if not self.faulty_rows:
            self.batch.write()

    def _add_opinions(self, rows: Sequence[OpinionSheetRow], by: Membership) -> None:
        by_subject: dict[Assessment | None, list[OpinionSheetRow]] = defaultdict(list)
        for row in rows:
            for about in (row.cleaned_data["about"].assessments or [None]) if row.heard else ():
                by_subject[about].append(row)
        with checked_together(ADD, by, filter(None, by_subject)):
            for about, own in by_subject.items():
                with faults_shown_at(*own):
                    added = iter(self._write(about, [heard for row in own for heard in row.heard], by))
                    for row in own:
                        row.added[about] = list(islice(added, len(row.heard)))

    def _write(self, about: Assessment | None, said: Sequence[Heard], by: Membership) -> list[Opinion]:
        if about:
            return add_opinions(assessment=about, heard=said, by=by)
        return [add_opinion_about_nobody(plan=self.plan, heard=heard, by=by) for heard in said]

    def finish(self, by: Membership) -> None:
        for about, comments in self.comments.items():
            add_comments(result=about.result, comments=comments, by=by)
        if self.cleaned_data.get("closes"):
            close_all(self.collecting, by, self.cleaned_data.get("closed_on"))


def _by_row(entries: Iterable[Raised]) -> dict[str, list[Raised]]:
    """Join the entries of an opinion about several deputies, as far as they agree. The key is that of the first."""
    alike: dict[tuple[str, ...], list[Raised]] = defaultdict(list)
    for raised in entries:
        alike[raised.statement, raised.state, raised.nature, raised.topic, raised.origin.text].append(raised)
    return {joined[0].key: joined for joined in alike.values()}


def _is_to_tick(row: SheetRow) -> bool:
    return bool(row.item) and row.item.state == RaisedState.WAITING


def _typist_of(raised: Raised) -> int | None:
    """A comment on a ballot has none."""
    if isinstance(raised.origin, Opinion):
        return raised.origin.collector_id
    return raised.origin.by_id if isinstance(raised.origin, Remark) else None
