"""The one sheet on which opinions, remarks in the hall and comments on ballots are entered, read and passed on."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from itertools import islice
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import prefetch_related_objects
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Attendee, Remark
from evaluation.cycle.meeting.transitions import ADD_REMARK
from evaluation.cycle.opinion.actions.arranging import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.collecting import add_opinions
from evaluation.cycle.opinion.actions.settling import release_opinions
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.marking import Marker, markers_of
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import collectable, read_by, reviewed_by, topics_of_office, within_reach
from evaluation.cycle.opinion.states import Channel, Nature
from evaluation.cycle.opinion.topics.proposals import Proposal, propose_topics
from evaluation.cycle.opinion.transitions import ADD, ARRANGE, RELEASE, REWORD
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import listed_in, rules_of
from evaluation.cycle.plan.sheets.forms import Sheet, faults_shown_at
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.raised.comments import add_comments, takes_comments
from evaluation.cycle.result.raised.gathering import BALLOT, SOURCES, Raised, RaisedState, everything_raised
from evaluation.cycle.result.raised.rows import IN_THE_HALL, OpinionSheetRow
from evaluation.cycle.result.raised.settling import turns_in_the_hall
from evaluation.cycle.result.raised.transitions import SETTLE_RAISED

if TYPE_CHECKING:
    from evaluation.cycle.result.models import VoterRemark

_MOST_ROWS = 40  # of stored things; beyond that the sheet shows what waits, and the rest deputy by deputy
_MOST_WAITING = 100


class OpinionSheet(Sheet):
    """The office has a row for each thing that was raised; anybody else for each that they typed.

    `?about=` narrows it to one deputy, and `?source=` names the source of new rows.
    `?topics=all` proposes topics for the rows that were passed on too, and not only for those that wait.
    `released` and `left_waiting` count what `save` did.
    """

    row_class = OpinionSheetRow
    repeated_actions = (ADD.name, ARRANGE.name, RELEASE.name, REWORD.name, ADD_REMARK.name, SETTLE_RAISED.name)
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
        # where nothing is collected, fed back or rectified, nothing depends on the kind of a remark
        using_kinds = (Stage.OPINIONS, Stage.FEEDBACK, Stage.RECTIFICATION)
        self.asks_for_kinds = not plan.is_year or any(map(rules_of(plan).has, using_kinds))
        self.turns = turns_in_the_hall(self.deputies)
        self.only = next((about for about in self.deputies if about.code == request.GET.get("about")), None)
        self.stored = list(self._stored(by))
        self.shown = list(items) or self._shown(request)
        self.proposes_for_all = request.GET.get("topics") == "all"
        # by deputy, and by the title and nature of a topic: the IDs of the opinions that are put under it
        self.filed: dict[Assessment, dict[tuple[str, Nature], list[int]]] = defaultdict(lambda: defaultdict(list))
        # by deputy, and by a new nature and whether it leaves its topic: the IDs of the opinions that get it
        self.renamed: dict[Assessment, dict[tuple[Nature, bool], list[int]]] = defaultdict(lambda: defaultdict(list))
        self.decided: dict[Assessment, list[Opinion]] = defaultdict(list)
        self.comments: dict[Assessment, list[VoterRemark]] = defaultdict(list)
        self.released = self.left_waiting = 0
        self.heard_today: list[Opinion] = []  # new ones that took today from the sheet
        self.still_listed = 0  # things that were referred or set aside, and have an open item
        self.no_longer_problems: dict[str, str] = {}  # that have one too: their words, by its code
        super().__init__(request, plan, self.shown)

    def _stored(self, by: Membership) -> Iterator[Raised]:
        gathered = everything_raised(list(self.subjects))
        for about in self.subjects:
            yield from (raised for raised in gathered[about] if about in self.read or _typist_of(raised) == by.pk)

    def _shown(self, request: MemberRequest) -> list[Raised]:
        """What waits comes first. A row that was on the page stays, whatever has come in since."""
        chosen = [raised for raised in self.stored if not self.only or raised.assessment_id == self.only.pk]
        if len(chosen) > _MOST_ROWS and not self.only:
            chosen = [raised for raised in chosen if raised.state == RaisedState.WAITING][:_MOST_WAITING]
        keys = {raised.key for raised in chosen}
        shown = [raised for raised in self.stored if raised.key in keys or f"row{raised.key}-text" in request.POST]
        return sorted(shown, key=lambda raised: raised.state != RaisedState.WAITING)

    def key_of(self, item: Raised) -> object:
        return item.key

    def prepare(self) -> None:
        rules = rules_of(self.plan)
        named = rules.channels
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
    def _standing_opinions(self) -> list[Opinion]:
        """Return those that wait or were passed on, about each deputy who has a row here."""
        subjects = {raised.assessment_id for raised in self.shown}
        standing = (raised.origin for raised in self.stored if not raised.is_put_away)
        return [origin for origin in standing if isinstance(origin, Opinion) and origin.assessment_id in subjects]

    @cached_property
    def proposals(self) -> dict[int, Proposal]:
        """Return the proposed topics, by the ID of their opinion."""
        opinions = self._standing_opinions
        return propose_topics(opinions, topics_of_office(self.plan.congress_id)) if opinions else {}

    @property
    def could_propose_more(self) -> bool:
        """Return whether `?topics=all` would propose a further topic."""
        passed_on = (raised.origin.pk for raised in self.shown if raised.is_collected and raised.is_passed_on)
        return not self.proposes_for_all and any(number in self.proposals for number in passed_on)

    def _titles(self) -> list[str]:
        return sorted({opinion.topic.title for opinion in self._standing_opinions if opinion.topic})

    def _offer_sources(self, sources: list[tuple[str, Any]]) -> None:
        asked = self.request.GET.get("source") or (IN_THE_HALL[0] if self.turns and not self.collecting else "")
        field: Any = self.fields["channel"]
        field.choices = sources if len(sources) == 1 else [("", "—"), *sources]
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
        if not any(raised.is_collected for raised in self.shown):
            del self.columns["topic"]
        if all(isinstance(raised.origin, Remark) and raised.state != RaisedState.WAITING for raised in self.shown):
            del self.columns["passes"]
        if not self.asks_for_kinds:
            del self.columns["nature"]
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

    @cached_property
    def markers(self) -> dict[Assessment, Marker]:
        """They also know by name who was at a meeting."""
        markers = markers_of(self.deputies)
        present = Attendee.objects.filter(meeting__in={turn.meeting_id for turn in self.turns.values()})
        names = set(present.values_list("name", flat=True))
        for marker in markers.values():
            marker.names |= names
        return markers

    def is_known(self, about: Assessment, source: str | None, day: date | None, text: str) -> bool:
        """Return whether these words are stored already: of an opinion, for the same day."""
        is_opinion = source not in {*IN_THE_HALL, BALLOT}
        return (about.pk, day if is_opinion else source, "".join(text.split())) in self._known

    @cached_property
    def _known(self) -> set[tuple[int, object, str]]:
        return {
            (
                raised.assessment_id,
                getattr(raised.origin, "heard_on", raised.source),
                "".join(getattr(raised.origin, "own_words", raised.origin.text).split()),
            )
            for raised in self.stored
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

    def save_rows(self, rows: Sequence[OpinionSheetRow], by: Membership) -> None:
        """Write new opinions, their natures, releases and topics for all rows of a deputy at once."""
        self._add_opinions(rows, by)
        super().save_rows([row for row in rows if not row.errors], by)
        if not self.faulty_rows:
            self._place_and_release(by)

    def _add_opinions(self, rows: Sequence[OpinionSheetRow], by: Membership) -> None:
        by_deputy = defaultdict(list)
        for row in rows:
            if row.heard:
                by_deputy[row.cleaned_data["about"]].append(row)
        for about, own in by_deputy.items():
            with faults_shown_at(*own):
                added = iter(add_opinions(assessment=about, heard=[one for row in own for one in row.heard], by=by))
                for row in own:
                    row.added = list(islice(added, len(row.heard)))

    def _place_and_release(self, by: Membership) -> None:
        for about, renamed in self.renamed.items():
            placings = [Placing(numbers, nature, stand_alone=leaves) for (nature, leaves), numbers in renamed.items()]
            arrange_opinions(assessment=about, placings=placings, by=by)
        for about, opinions in self.decided.items():
            release_opinions(assessment=about, opinions=opinions, by=by)
        for about, filed in self.filed.items():
            arrange_opinions(assessment=about, placings=list(self._placings(about, filed)), by=by)

    def finish(self, by: Membership) -> None:
        for about, comments in self.comments.items():
            add_comments(result=about.result, comments=comments, by=by)
        if self.cleaned_data.get("closes"):
            close_all(self.collecting, by, self.cleaned_data.get("closed_on"))

    def _placings(self, about: Assessment, filed: Mapping[tuple[str, Nature], list[int]]) -> Iterator[Placing]:
        """Rows of one deputy with the same title and the same nature are one topic."""
        stored = {
            (opinion.topic.title, opinion.nature): opinion.topic_id
            for opinion in self._standing_opinions
            if opinion.topic and opinion.assessment_id == about.pk
        }
        for (title, nature), numbers in filed.items():
            yield Placing(numbers, nature, title or None, stored.get((title, nature)), stand_alone=not title)


def _typist_of(raised: Raised) -> int | None:
    """A comment on a ballot has none."""
    if isinstance(raised.origin, Opinion):
        return raised.origin.collector_id
    return raised.origin.by_id if isinstance(raised.origin, Remark) else None
