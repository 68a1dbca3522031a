"""Presenters for suggestion pages."""

from collections.abc import Iterator
from datetime import date, datetime

from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.cases.feedback import VoterFeedback, voter_feedback
from evaluation.base.cases.history import WITH_RECORDING, public_step
from evaluation.base.cases.models import Photo, Promise
from evaluation.base.cases.promises import CURRENT, standing_badge, with_standing
from evaluation.base.cases.states import Outcome
from evaluation.base.cases.taking_back import name_of_step, words_of_step
from evaluation.base.core.transitions import allowed
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.work.suggestion.deadlines import due_on, ratings_awaited_until
from evaluation.work.suggestion.hints.checks import reminders
from evaluation.work.suggestion.hints.similar_titles import alike
from evaluation.work.suggestion.models import Handling, Reply, Signer, Suggestion
from evaluation.work.suggestion.papers.suggestions import reminder_key
from evaluation.work.suggestion.privacy import NOTES, SIGNED_IN_CONFIDENCE, VOTER_READS, neutral_name
from evaluation.work.suggestion.queries import rules_of, visible_to
from evaluation.work.suggestion.rules import motion_signers
from evaluation.work.suggestion.states import ACCEPTED, WITH_THE_DEPARTMENT, State, SuggestionKind
from evaluation.work.suggestion.transitions import EDIT, HAND_OVER, MERGE
from evaluation.work.suggestion.wording import DELIVERED, MARKS, PUBLIC_STEPS, STEPS

# Progress stages, each with the states in which it is current.
LINE = (
    ((State.DRAFT,), gettext_lazy("Written")),
    ((State.SUBMITTED,), gettext_lazy("Checked")),
    ((State.NUMBERED,), gettext_lazy("Assigned to unit")),
    ((State.HANDED_OVER, State.HANDLING), gettext_lazy("Replied")),
    ((State.ANSWERED, State.NOT_SATISFIED), gettext_lazy("Rated")),
    ((State.PROMISED,), gettext_lazy("Promise kept")),
)


AFTER_PROMISE = (*LINE[:4], LINE[5], LINE[4])  # what was delivered is rated
OF_MOTIONS = (
    ((State.DRAFT,), gettext_lazy("Written")),
    ((State.SUBMITTED,), gettext_lazy("Registered")),
    ((State.REGISTERED,), gettext_lazy("Presidium's decision")),
    ((State.ON_AGENDA, State.STUDIED), gettext_lazy("Resolution")),
)


def public_history(suggestion: Suggestion | None) -> list[dict[str, object]]:
    """The history shown to the voter who raised the issue, without names or confidential details."""
    if suggestion is None or suggestion.state == State.DRAFT:
        return []
    steps = suggestion.steps.filter(action__in=PUBLIC_STEPS)
    answers = iter(suggestion.replies.values_list("text", flat=True))
    events = []
    for step in steps:
        words = next(answers, "") if step.action == "suggestion.answer" else step.words
        note = words if step.action in VOTER_READS and not suggestion.is_confidential else ""
        events.append(public_step(step, STEPS[step.action], note))
    if suggestion.merged_into and events:  # the reply comes there
        since = suggestion.steps.filter(action=MERGE.name).latest("pk").at
        joined = public_history(suggestion.merged_into)
        events += [event for event in joined if isinstance(event["at"], datetime) and event["at"] >= since]
    return events


class SuggestionPage:
    """The suggestion page for one user."""

    def __init__(self, suggestion: Suggestion, reader: Membership) -> None:
        self.suggestion, self.reader = suggestion, reader

    @cached_property
    def editable(self) -> bool:
        return allowed(self.reader, EDIT, self.suggestion)

    @property
    def is_delivered(self) -> bool:
        """Whether the deputies rate a kept promise, which begins a turn without a reply."""
        is_rated = self.suggestion.state in {State.ANSWERED, State.NOT_SATISFIED}
        return is_rated and bool(self.replies) and self.replies[0].turn < self.suggestion.turn

    @property
    def state(self) -> str:
        is_waiting = self.suggestion.state == State.ANSWERED and self.is_delivered
        return str(DELIVERED) if is_waiting else self.suggestion.get_state_display()

    @property
    def mark(self) -> str:
        return "late" if self.is_late else "now" if self.suggestion.is_planned else MARKS[self.suggestion.state]

    @cached_property
    def due_on(self) -> date | None:
        if self.suggestion.state == State.PROMISED and self.promise:
            return self.promise.due_on
        return due_on(self.suggestion, rules_of(self.suggestion))

    @property
    def reminds(self) -> bool:
        """Whether the office can print a reminder letter to the unit."""
        waits = self.suggestion.state in WITH_THE_DEPARTMENT and self.due_on is not None
        return waits and HAND_OVER.role_may(self.reader)

    @property
    def reminder_letter(self) -> str:
        """The key used to number the reminder letter, unique per deadline."""
        return reminder_key(self.suggestion, self.due_on) if self.due_on else ""

    @property
    def is_late(self) -> bool:
        return self.due_on is not None and self.due_on < timezone.localdate()

    @cached_property
    def promise(self) -> Promise | None:
        return next((one for one in self.promises if one.outcome == Outcome.OPEN), None)

    @cached_property
    def promises(self) -> list[Promise]:
        return list(with_standing(self.suggestion.promises.filter(CURRENT)))

    @cached_property
    def photos(self) -> dict[int | None, list[Photo]]:
        """Photos grouped by promise ID. The suggestion's own photos are under None."""
        found: dict[int | None, list[Photo]] = {}
        for photo in self.suggestion.photos.all():
            found.setdefault(photo.promise_id, []).append(photo)
        return found

    @property
    def photos_of_case(self) -> list[Photo]:
        return self.photos.get(None, [])

    @property
    def promises_with_photos(self) -> list[tuple[Promise, str, list[Photo]]]:
        """All promises, each with its standing and its photo evidence."""
        return [(one, standing_badge(one), self.photos.get(one.pk, [])) for one in self.promises]

    @cached_property
    def signers(self) -> list[Signer]:
        return [one for one in self.asked if one.signed_at]

    @cached_property
    def asked(self) -> list[Signer]:
        """Confirmed and pending signers, lead signer first."""
        found = self.suggestion.signers.select_related("mandate__deputy")
        return list(found.prefetch_related("ratings") if self.suggestion.turn else found)

    @cached_property
    def voter_feedback(self) -> list[VoterFeedback]:
        """Feedback from the voters who raised the issue. Only those involved read their words."""
        given = voter_feedback(self.suggestion) if self.suggestion.from_voters else []
        merged = [other for other in self.merged if other.from_voters]
        others = [feedback for other in merged for feedback in voter_feedback(other)]
        own, wordless = (given, others) if self.is_involved else ([], given + others)
        return own + [feedback._replace(words="") for feedback in wordless]

    @cached_property
    def merged(self) -> list[Suggestion]:
        return list(self.suggestion.merged.all())

    @property
    def signed(self) -> int:
        return len(self.signers)

    @property
    def needed(self) -> int:
        """The number of signatures a motion needs."""
        return motion_signers(self.suggestion.congress.level)

    @cached_property
    def unsigned(self) -> str:
        """Who was asked to sign and has not."""
        names = [one.mandate.distinct_name for one in self.asked if not one.signed_at]
        leader = [self.suggestion.delegation] if self.suggestion.delegation_signed_at is None else []
        return join_words([*names, *filter(None, leader)])

    @cached_property
    def handlings(self) -> list[Handling]:
        return list(self.suggestion.handlings.select_related("department"))

    @cached_property
    def replies(self) -> list[Reply]:
        return list(self.suggestion.replies.select_related("by__user").order_by("-turn"))

    @cached_property
    def is_involved(self) -> bool:
        """Whether the user is involved. Others see the suggestion and replies, but not individual ratings."""
        if self.reader.role == Role.DEPUTY:
            return any(one.mandate.deputy_id == self.reader.deputy_id for one in self.asked)
        return self.reader.role in {Role.ORGANISER, Role.PRESIDIUM, Role.DEPARTMENT}

    @property
    def reminders(self) -> list[str]:
        """Hints for the author before submitting."""
        one = self.suggestion
        return [str(words) for words in reminders(one.title, one.situation, one.proposal)]

    @cached_property
    def asked_before(self) -> list[tuple[Suggestion, str]]:
        """Earlier suggestions on the same subject, each with its latest reply."""
        found = alike(self.suggestion.title, visible_to(self.reader).filter(state__in=ACCEPTED))
        answered = [one.merged_into_id or one.pk for one in found]
        replies = Reply.objects.filter(suggestion__in=answered, suggestion__is_confidential=False).order_by("turn")
        texts = dict(replies.values_list("suggestion", "text"))
        return [(one, texts.get(pk, "")) for one, pk in zip(found, answered, strict=True)]

    @property
    def ratings(self) -> list[tuple[str, str, str, str]]:
        """(name, handling rating, result rating, comments) for the latest reply."""
        return self._ratings(latest=True)

    @property
    def earlier_ratings(self) -> list[tuple[str, str, str, str]]:
        return self._ratings(latest=False)

    def _ratings(self, *, latest: bool) -> list[tuple[str, str, str, str]]:
        return [
            (
                one.mandate.distinct_name,
                rating.get_process_display() or _("Not rated"),
                rating.get_result_display() or _("Not rated"),
                rating.reason,
            )
            for one in self.signers
            for rating in one.ratings.all()
            if (rating.turn == self.suggestion.turn) == latest
        ]

    def _names(self, others: list[Suggestion]) -> str:
        """The titles of those that the reader may open, and the numbers of the rest."""
        readable = set(visible_to(self.reader).filter(pk__in=[other.pk for other in others]).values_list("pk"))
        return join_words(other.title if (other.pk,) in readable else neutral_name(other) for other in others)

    @property
    def named_signers(self) -> list[Signer]:
        """Only the office is shown who signed a confidential suggestion that was merged into this one."""
        if self.reader.role == Role.ORGANISER or len(self.signers) == 1:
            return self.signers
        unnamed = set(self.suggestion.signers.filter(SIGNED_IN_CONFIDENCE).values_list("pk", flat=True))
        return [signer for signer in self.signers if signer.pk not in unnamed]

    def _marks(self) -> Iterator[tuple[str, object]]:
        """Details of merging, supervision and publication."""
        one = self.suggestion
        if one.merged_into:
            yield _("Merged into"), self._names([one.merged_into])
        elif self.merged:
            yield _("Merged suggestions"), self._names(self.merged)
        if one.supervision:
            yield _("Key suggestion supervisor"), one.supervisor or one.get_supervision_display()
        if one.published_on:
            yield _("Reply published"), one.published_on

    @property
    def facts(self) -> Iterator[tuple[str, object]]:
        """Labelled details shown next to the text."""
        one = self.suggestion
        if one.number:
            yield one.get_kind_display(), _("%(series)s, no. %(number)s") % {"series": one.series, "number": one.number}
        names = [(signer.by_merger, signer.mandate.distinct_name) for signer in self.named_signers]
        yield _("Raised by"), join_words(name for by_merger, name in names if not by_merger)
        yield from self._marks()
        if joined := [name for by_merger, name in names if by_merger]:
            yield _("Raisers of merged suggestions"), join_words(joined)
        if one.delegation:
            yield _("On behalf of"), one.delegation
        if self.handlings and one.kind == SuggestionKind.MOTION:
            yield _("Reviewing committee"), join_words(h.department for h in self.handlings)
        elif self.handlings:
            yield _("Lead unit"), join_words(h.department for h in self.handlings if h.leads)
        if helping := [h.department for h in self.handlings if not h.leads]:
            yield _("Supporting units"), join_words(helping)
        elif one.wished and not self.handlings:
            yield _("Preferred handling unit"), one.wished
        if self.due_on:
            yield _("Due"), self.due_on
        yield from self._waiting()

    def _waiting(self) -> Iterator[tuple[str, object]]:
        one = self.suggestion
        if one.state == State.ANSWERED and self.is_involved:
            rated = [each.made_at for signer in self.signers for each in signer.ratings.all() if each.turn == one.turn]
            if rated:
                first = timezone.localdate(min(rated))
                yield _("Other ratings are awaited until"), ratings_awaited_until(one, rules_of(one), first)

    @property
    def steps(self) -> list[dict[str, object]]:
        """The history, newest first."""
        found = self.suggestion.steps.select_related("by__user", "by__department", *WITH_RECORDING).order_by("-pk")
        seen = (
            found
            if self.is_involved
            else found.exclude(action="suggestion.rate").exclude(undone_action="suggestion.rate")
        )
        return [
            {
                "at": step.at,
                "what": name_of_step(step, STEPS),
                "who": step.by.department or step.by.user,
                "note": words_of_step(step) if self.is_involved or step.action not in NOTES else "",
                "recording": step.recording,
            }
            for step in seen
        ]

    @property
    def stages(self) -> list[dict[str, object]]:
        """Progress stages with the current one marked. Empty if the suggestion has left the normal workflow."""
        if self.suggestion.state in {State.LETTER, State.WITHDRAWN, State.CLOSED, State.EXPLAINED, State.MERGED}:
            return []
        line = (
            OF_MOTIONS
            if self.suggestion.kind == SuggestionKind.MOTION
            else AFTER_PROMISE
            if self.is_delivered
            else LINE
        )
        at = next((n for n, (states, _words) in enumerate(line) if self.suggestion.state in states), len(line))
        now = "late" if self.is_late else "now"
        return [
            {"label": words, "state": "done" if n < at else now if n == at else "next", "when": None}
            for n, (_states, words) in enumerate(line)
        ]

    @property
    def url(self) -> str:
        return reverse("suggestion", args=[self.suggestion.code])
