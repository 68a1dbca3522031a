"""Actions on voters' opinions: collecting, correcting, reading and releasing them."""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import F, Max
from django.utils import timezone
from django.utils.translation import gettext as _

from documents.errors import Refusal
from documents.names import unmarked
from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_events
from evaluation.base.core.codes import new_private_code, private_code_digest
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.free_text.submissions import LONGEST, looks_like_spam
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import (
    THE_OFFICE,
    check_event_day,
    check_not_before,
    discard_recording,
    event_day_error,
    happened_at,
    owner_of,
    recording,
    recording_of,
    recordings_of,
)
from evaluation.base.core.texts import clean_text
from evaluation.base.core.todos import refresh
from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.names import meant_by
from evaluation.cycle.opinion import checks
from evaluation.cycle.opinion.checks import check_channel, check_collected, check_open
from evaluation.cycle.opinion.errors import (
    BodyMissing,
    BuiltOn,
    CarriesItem,
    ChannelNotInPlan,
    CollectionOpen,
    NotCollected,
    RowErrors,
    TitleMissing,
    UnknownCode,
)
from evaluation.cycle.opinion.marking import Marker
from evaluation.cycle.opinion.models import CollectionClosing, Opinion, OpinionPoster, OpinionTopic, OwnTopic
from evaluation.cycle.opinion.queries import (
    CARRIED,
    TO_CARRY,
    built_on,
    closing_of,
    handler,
    is_cited,
    last_heard,
    last_look_up_day,
    opinions,
    recent_posts,
    released_about,
    waiting,
    within_reach,
)
from evaluation.cycle.opinion.rules import FLOOD, LONGEST_CELL, LONGEST_TITLE, NO_OPINION, says_nothing
from evaluation.cycle.opinion.states import Channel, Nature, OpinionState, fields_of
from evaluation.cycle.opinion.topics.proposing import split_words
from evaluation.cycle.opinion.transitions import (
    ADD,
    ADD_WORDS,
    ARRANGE,
    CLOSE,
    CORRECT,
    IMPORT,
    MAKE_POSTER,
    POST_UP,
    PUT_BACK,
    REFER,
    RELEASE,
    REMOVE_WORDS,
    REOPEN,
    RESTORE,
    REWORD,
    SET_ASIDE,
    SHOW_REPORTS,
)
from evaluation.cycle.plan.actions.common import close, lock_assessments, reopen
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.plan.subjects import subject_name


@action(ADD)
def add_opinion(
    *,
    assessment: Assessment,
    channel: str,
    heard_on: date,
    text: str,
    by: Membership,
    tags: Sequence[str] = (),
    is_problem: bool = False,
    place: str = "",
    nature: str = "",
) -> Logged[Opinion]:
    """Write down what was heard about a deputy. No raiser's name is asked for. It waits until it is released.

    `nature`: what it is said to be, a value of `Nature`; it takes the place of `is_problem`.
    Raises NotCollected, CollectionClosed, ChannelNotInPlan, EmptyText, TooLong.
    """
    check_collected(assessment)
    opinion = _new_opinion(assessment, Heard(channel, heard_on, text, place, nature), by)
    opinion.tags = [tag.strip() for tag in tags if tag.strip()]
    opinion.is_problem = fields_of(nature).get("is_problem", is_problem)
    opinion.save()
    return Logged(opinion, {"channel": channel}, opinion)


@dataclass(frozen=True, slots=True)
class Heard:
    """One of the opinions that `add_opinions` writes down. The fields are the arguments of `add_opinion`."""

    channel: str
    heard_on: date
    text: str
    place: str = ""
    nature: str = ""


@action(ADD)
def add_opinions(*, assessment: Assessment, heard: Sequence[Heard], by: Membership) -> Logged[list[Opinion]]:
    """Do `add_opinion` for many about one deputy, with its refusals and its line in the log for each."""
    check_collected(assessment)
    made = Opinion.objects.bulk_create([_new_opinion(assessment, one, by) for one in heard])
    for channel in dict.fromkeys(opinion.channel for opinion in made):
        log_events(by, ADD.name, [opinion for opinion in made if opinion.channel == channel], channel=channel)
    return Logged(made, facts=None)


def _new_opinion(assessment: Assessment, heard: Heard, by: Membership) -> Opinion:
    check_channel(assessment, heard.channel)
    return Opinion(
        assessment=assessment,
        channel=heard.channel,
        heard_on=heard.heard_on,
        text=checks.clean_text(heard.text),
        place=heard.place.strip(),
        collector_id=(owner_of(by) or THE_OFFICE).member_id or by.pk,
        **fields_of(heard.nature),
        **_first_state(heard.text),
    )


@action(MAKE_POSTER)
def make_poster(
    *,
    plan: Plan,
    by: Membership,
    assessment: Assessment | None = None,
) -> Logged[OpinionPoster]:
    """Open an anonymous form for one deputy or for the whole plan; its address is printed as a QR.

    Raises ChannelNotInPlan, and NotCollected or CollectionClosed for a deputy about whom nothing is collected.
    """
    if assessment is not None:
        POST_UP.check(by, assessment)
    if Channel.WEB not in Rules.of(plan.parameters).channels:
        raise ChannelNotInPlan(channel=Channel.WEB.label)
    if assessment is not None:
        check_open(assessment)
    poster = OpinionPoster.objects.create(plan=plan, assessment=assessment)
    return Logged(poster, about=poster)


@action(SHOW_REPORTS)
def show_reports(*, poster: OpinionPoster, by: Membership, shown: bool = True) -> Logged[OpinionPoster]:
    """Let whoever opens its form read the accepted reports, for as long as it takes opinions; or end that."""
    poster.shows_reports = shown
    poster.save(update_fields=["shows_reports"])
    return Logged(poster, {"shown": shown})


@dataclass(frozen=True, slots=True)
class Posted:
    """An anonymous opinion and the private code, which is told once and kept nowhere."""

    opinion: Opinion
    private_code: str


@atomic_action
def post_opinion(
    *,
    poster: OpinionPoster,
    assessment: Assessment,
    text: str,
    by: Membership,
    is_problem: bool = False,
    nature: str = "",
    sent_once: str = "",
) -> Posted:
    """Keep an opinion from the anonymous web form; `by` is the system's own membership.

    The row is the only record: an audit line would tell the time of day, and so, with a server's log, the person.
    It waits until it is released. What looks like spam or comes in a flood is flagged; nothing sincere is dropped.
    `nature`: as for `add_opinion`. `sent_once`: the form's `sending_key`.
    Raises NotCollected, CollectionClosed, EmptyText, TooLong.
    """
    if poster.closed_at is not None or poster.plan_id != assessment.plan_id:
        raise NotCollected
    lock_assessments(assessment)
    if earlier := posted_before(sent_once):
        return earlier
    check_open(assessment)
    today = timezone.localdate()
    why = looks_like_spam(text) or ("flood" if recent_posts(poster, today) >= FLOOD else "")
    code = new_private_code(sent_once)
    opinion = Opinion.objects.create(
        assessment=assessment,
        channel=Channel.WEB,
        heard_on=today,
        text=checks.clean_text(text),
        **({"is_problem": is_problem} | fields_of(nature)),
        **_first_state(text, flagged=why),
        code_digest=private_code_digest(code),
    )
    return Posted(opinion, code)


def posted_before(sending_key: str) -> Posted | None:
    """Return the opinion and the code that the same form gave when it was first sent."""
    if not sending_key:
        return None
    code = new_private_code(sending_key)
    parts = parts_of(code)
    return Posted(parts[0], code) if parts else None


@dataclass(frozen=True, slots=True)
class OpinionRow:
    """One row of the list (征求意见表) as read from the sheet; `row` is the number that the sheet shows."""

    row: int
    deputy: str
    channel: str
    heard_on: date | None
    text: str
    place: str = ""
    is_problem: bool = False
    is_no_problem: bool = False  # the list says so in words
    is_praise: bool = False  # it stands in a column for praise


@action(IMPORT)
def import_opinions(*, plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> Logged[list[Opinion]]:
    """Take over a list of opinions as a whole. A row that is already there (same deputy, date and words) is left alone.

    Raises RowErrors with the row, column and reason of every error; then nothing is saved.
    """
    homes = homes_in(plan, by)
    lock_assessments(*(homes[name] for name in {row.deputy for row in rows} & homes.keys()))
    errors: list[tuple[int, str, str]] = []
    found = [_read(plan, row, homes, by, errors) for row in rows]
    if errors:
        raise RowErrors(errors)
    stored = Opinion.objects.filter(assessment__in={opinion.assessment_id for opinion in found if opinion})
    for row, opinion in zip(rows, found, strict=True):
        if opinion and row.is_no_problem and not row.is_problem:
            opinion.is_praise = row.is_praise
    known = {_identity(opinion) for opinion in stored.only("assessment", "heard_on", "text", "original")}
    made = [opinion for opinion in found if opinion is not None and _identity(opinion) not in known]
    Opinion.objects.bulk_create(made)
    return Logged(made, {"rows": len(rows), "made": len(made)})


def homes_in(plan: Plan, by: Membership) -> dict[str, Assessment]:
    """Whom this person may write about, by the printed name, and by the plain one where the plan has it only once."""
    homes = {about.subject.name: about for about in within_reach(by).filter(plan=plan)}
    if not any("（" in name for name in homes):
        return homes
    people = Counter(map(unmarked, taking_part(plan).values_list(subject_name(), flat=True)))
    return {unmarked(name): about for name, about in homes.items() if people[unmarked(name)] == 1} | homes


def errors_in(plan: Plan, rows: Sequence[OpinionRow], by: Membership) -> list[tuple[int, str, str]]:
    """What `import_opinions` would refuse: (row, column, reason)."""
    homes = homes_in(plan, by)
    errors: list[tuple[int, str, str]] = []
    for row in rows:
        _read(plan, row, homes, by, errors)
    return errors


def _read(
    plan: Plan, row: OpinionRow, homes: dict[str, Assessment], by: Membership, errors: list[tuple[int, str, str]]
) -> Opinion | None:
    """Every cell is checked, so that one round of corrections is enough."""
    assessment = homes.get(row.deputy)
    reasons = {
        "代表": _refusal_of(check_open, assessment) if assessment else _not_reporting(row.deputy, homes, by),
        "方式": _wrong_channel(plan, row.channel),
        "日期": _wrong_day(row.heard_on),
        "意见": _refusal_of(_whole, row.text),
    }
    errors += [(row.row, column, reason) for column, reason in reasons.items() if reason]
    if assessment is None or row.heard_on is None or any(reasons.values()):
        return None
    return Opinion(
        assessment=assessment,
        channel=row.channel,
        heard_on=row.heard_on,
        text=_whole(row.text),
        place=row.place,
        is_problem=row.is_problem,
        collector=by,
        is_imported=True,
        **_first_state(row.text),
    )


def _first_state(text: str, flagged: str = "") -> dict[str, str]:
    """Return the state of a new opinion. It waits to be read, unless it only says that there is none."""
    if says_nothing(text):
        return {"state": OpinionState.SET_ASIDE, "state_reason": NO_OPINION}
    return {"state": OpinionState.QUARANTINED if flagged else OpinionState.UNREAD, "state_reason": flagged}


def _whole(text: str) -> str:
    """One long opinion does not hold up a list."""
    return checks.clean_text(text, LONGEST_CELL)


def _refusal_of(check: Callable[[Any], object], value: object) -> str:
    try:
        check(value)
    except Refusal as refusal:
        return str(refusal)
    return ""


def _not_reporting(name: str, homes: Mapping[str, Assessment], by: Membership) -> str:
    if by.group_id and by.role != Role.ORGANISER:
        reason = _("No deputy with this name is reporting in your group this year.")
    else:
        reason = _("No deputy with this name is reporting under this plan.")
    _namesakes, similar = meant_by(name, {about.subject.name for about in homes.values()})
    if similar:
        return _("%(reason)s Similar names: %(names)s.") % {"reason": reason, "names": join_words(similar)}
    return reason


def _wrong_channel(plan: Plan, channel: str) -> str:
    channels = Rules.of(plan.parameters).channels
    if channel in channels:
        return ""
    refusal = ChannelNotInPlan(channel=Channel(channel).label if channel in Channel.values else channel)
    listed = join_words(Channel(each).label for each in channels if each in Channel.values and each != Channel.WEB)
    return _("%(reason)s Choose from: %(choices)s.") % {"reason": refusal, "choices": listed or "—"}


def _wrong_day(day: date | None) -> str:
    if day is None:
        return _("The date is not recognised. Use the format 2026-11-08.")
    return event_day_error(day)


def _identity(opinion: Opinion) -> tuple[int, date, str]:
    return opinion.assessment_id, opinion.heard_on, opinion.own_words


# -- Putting right a slip in an entry, such as the wrong deputy.


@action(CORRECT)
def correct_opinion(
    *,
    opinion: Opinion,
    by: Membership,
    assessment: Assessment | None = None,
    text: str | None = None,
    nature: str = "",
    channel: str = "",
    heard_on: date | None = None,
    place: str | None = None,
) -> Logged[Opinion]:
    """Change what is given, also after the collection was closed. One that now has marks waits for a look.

    The log names the fields, with the former deputy and day, but no words.
    Raises BuiltOn, NotCollected, ChannelNotInPlan, EmptyText, TooLong, DayInFuture, DayTooEarly.
    """
    if built_on(opinion.assessment.opinions.filter(pk=opinion.pk)):
        raise BuiltOn
    former, about = opinion.assessment, assessment or opinion.assessment
    given: dict[str, object] = {
        "assessment": about,
        "text": opinion.text if text is None else checks.clean_text(text, LONGEST_CELL),
        "channel": channel or opinion.channel,
        "heard_on": heard_on or opinion.heard_on,
        "place": opinion.place if place is None else place.strip(),
        **fields_of(nature),
    }
    changed = {name: value for name, value in given.items() if getattr(opinion, name) != value}
    if not changed:
        return Logged(opinion, facts=None)
    if about != former:
        _check_move(former, about, by)
        recordings_of(opinion).update(about=about.subject.name)
    if "channel" in changed:
        check_channel(about, channel)
    if heard_on:
        check_event_day(heard_on)
    facts: Facts = {"fields": ", ".join(changed), "former": former.subject.name, "day": opinion.heard_on.isoformat()}
    last_days = {one: last_heard(one) for one in (former, about)}
    _change(opinion, changed)
    for one, day in last_days.items():
        _redate_closing(one, day, by)
    refresh(Assessment, [former.pk])
    return Logged(opinion, facts)


def _check_move(former: Assessment, about: Assessment, by: Membership) -> None:
    if about.plan_id != former.plan_id:
        raise NotCollected
    lock_assessments(former, about)
    RELEASE.check(by, about)


def _change(opinion: Opinion, changed: dict[str, object]) -> None:
    """A group is about one deputy and of one kind."""
    for name, value in changed.items():
        setattr(opinion, name, value)
    if changed.keys() & {"assessment", "is_problem", "is_praise"}:
        opinion.topic = None
    is_other_text = opinion.state == OpinionState.KEPT and changed.keys() & {"assessment", "text"}
    if is_other_text and Marker(opinion.assessment)(opinion.text):
        opinion.state, opinion.shows_wording = OpinionState.UNREAD, False
    opinion.save()


def _redate_closing(about: Assessment, last_before: date | None, by: Membership) -> None:
    """A collection that ended with its last opinion still does, and none ends before it."""
    closing, last = closing_of(about), last_heard(about)
    if closing is None or last is None:
        return
    closed_on = timezone.localdate(closing.closed_at)
    if closed_on < last or (last < closed_on == last_before and closing.turn == 1):
        closed_at = happened_at(recording(by, on=last))
        OpinionPoster.objects.filter(assessment=about, closed_at=closing.closed_at).update(closed_at=closed_at)
        Recording.objects.filter(pk=closing.recording_id or 0).update(happened_on=last)
        closing.closed_at = closed_at
        closing.save(update_fields=["closed_at"])


# -- The gate: releasing, rewording, referring and setting aside, and the way back from each.


@action(RELEASE)
def release_opinions(*, assessment: Assessment, opinions: Sequence[Opinion], by: Membership) -> Logged[list[Opinion]]:
    """Release those of them that wait, and return them. `by` has read each. People's numbers are masked."""
    chosen = {opinion.pk for opinion in opinions}
    unread = waiting().filter(handler(by), assessment=assessment).only("text", "original")
    read = [row for row in unread if row.pk in chosen]
    Opinion.objects.filter(pk__in=[row.pk for row in read]).update(
        state=OpinionState.KEPT, state_reason="", shows_wording=True
    )
    for row in read:
        row.state, row.state_reason, row.shows_wording = OpinionState.KEPT, "", True
        if without_numbers(row.text) != row.text:
            _word(row, row.text)
    return Logged(read, {"opinions": len(read)} if read else None)


@action(REWORD)
def reword_opinion(*, opinion: Opinion, text: str, by: Membership) -> Logged[Opinion]:
    """Say in which words it is passed on. People's numbers are masked even so. Raises EmptyText, TooLong."""
    _word(opinion, checks.clean_text(text, LONGEST_CELL))
    if opinion.state == OpinionState.KEPT:
        opinion.shows_wording = True
        opinion.save(update_fields=["shows_wording"])
    return Logged(opinion)


def _word(opinion: Opinion, text: str) -> None:
    own_words, opinion.text = opinion.own_words, without_numbers(text)
    opinion.original = "" if opinion.text == own_words else own_words
    opinion.save(update_fields=["text", "original"])


@action(RESTORE)
def restore_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take a rewording back. The voter's own words wait again, with their marks."""
    opinion.text, opinion.original = opinion.own_words, ""
    opinion.save(update_fields=["text", "original"])
    return Logged(_because(opinion, ""))


@action(REFER)
def refer_opinion(*, opinion: Opinion, body: str, by: Membership) -> Logged[Opinion]:
    """Record that it went to another body, which its code then names. The deputy learns nothing. Raises BodyMissing."""
    if not body.strip():
        raise BodyMissing
    if not REFER.moves(opinion):
        return Logged(_settle_after_sealing(opinion, OpinionState.REFERRED, body))
    return Logged(_because(_out_of_topic(opinion), body))


@action(PUT_BACK)
def put_back_opinion(*, opinion: Opinion, by: Membership) -> Logged[Opinion]:
    """Take back a release, a referral or a setting aside: it waits again."""
    if not PUT_BACK.moves(opinion):
        return Logged(_settle_after_sealing(opinion, "", ""))
    return Logged(_because(opinion, ""))


@action(SET_ASIDE)
def set_aside_opinion(*, opinion: Opinion, reason: str, by: Membership) -> Logged[Opinion]:
    """Set an opinion aside with a reason: it stays on record, and counts only if a letter gave it."""
    if not SET_ASIDE.moves(opinion):
        return Logged(_settle_after_sealing(opinion, OpinionState.SET_ASIDE, reason))
    return Logged(_because(_out_of_topic(opinion), reason))


def _settle_after_sealing(opinion: Opinion, later_state: str, reason: str) -> Opinion:
    opinion.later_state, opinion.state_reason = later_state, clean_text(reason, 200)
    opinion.save(update_fields=["later_state", "state_reason"])
    return opinion


def _out_of_topic(opinion: Opinion) -> Opinion:
    """Its code must not show what becomes of the others."""
    opinion.topic = None
    opinion.save(update_fields=["topic"])
    return opinion


def _because(opinion: Opinion, reason: str) -> Opinion:
    opinion.state_reason, opinion.shows_wording = clean_text(reason, 200), False
    opinion.save(update_fields=["state_reason", "shows_wording"])
    return opinion


@dataclass(frozen=True, slots=True)
class Placing:
    """Where some opinions stand in the summary, and what they are.

    nature   undecided: each stays what it is
    title    None: they stay where they are
    topic    the id of the line that gets the title; None: a new one
    """

    opinions: Sequence[int]
    nature: Nature
    title: str | None = None
    topic: int | None = None
    stand_alone: bool = False


@action(ARRANGE)
def arrange_opinions(
    *, assessment: Assessment, placings: Sequence[Placing], by: Membership
) -> Logged[list[int | None]]:
    """Group, move, merge and title opinions, and say what they are. It releases none. Returns each placing's topic.

    An emptied topic stays stored, and no list shows it. Raises CarriesItem, TitleMissing, TextTooLong.
    """
    topics = {topic.pk: topic for topic in assessment.topics.all()}
    standing = assessment.opinions.exclude(state__in=[OpinionState.SET_ASIDE, OpinionState.REFERRED])
    movable = standing.filter(handler(by))
    grouped = dict(standing.exclude(topic=None).values_list("pk", "topic"))
    homes: list[int | None] = []
    for placing in placings:
        values: dict[str, object] = {**fields_of(placing.nature)}
        topic = None
        if placing.title is not None:
            _check_links(placing, grouped)
            topic = topics.get(placing.topic or 0) or OpinionTopic(assessment=assessment, order=len(topics) + 1)
            _entitle(topic, placing.title)
            topics[topic.pk] = topic
        if topic or placing.stand_alone:
            values |= {"topic": topic, "stands_alone": topic is None}
        movable.filter(pk__in=placing.opinions).update(**values)
        homes.append(topic.pk if topic else None)
    return Logged(homes, {"opinions": sum(len(placing.opinions) for placing in placings)} if placings else None)


def _check_links(placing: Placing, grouped: Mapping[int, int]) -> None:
    """An item answers the topic of the one opinion that it names, so it would go along and answer the wrong one."""
    moving = set(placing.opinions)
    staying = {topic for number, topic in grouped.items() if number not in moving} - {placing.topic}
    leaving = [number for number in moving if grouped.get(number) in staying]
    if leaving and is_cited(Opinion.objects.filter(pk__in=leaving)):
        raise CarriesItem


def _entitle(topic: OpinionTopic, typed: str) -> None:
    title = without_numbers(clean_text(typed, LONGEST_TITLE))
    if not title:
        raise TitleMissing
    if title != topic.title:
        topic.title = title
        topic.save()


# -- An office's own additions to the list of topics.


@action(ADD_WORDS)
def add_topic_words(
    *, congress: Congress, title: str, words: str, by: Membership, replaces: str = ""
) -> Logged[OwnTopic]:
    """Add words to a topic, which is new if no topic has the title. `replaces` is the title of a corrected entry."""
    OwnTopic.objects.filter(congress=congress, title=replaces).delete()
    topic, _is_new = OwnTopic.objects.get_or_create(congress=congress, title=clean_text(title, LONGEST_TITLE))
    topic.words = " ".join(split_words(f"{topic.words} {clean_text(words, LONGEST)}"))
    topic.save(update_fields=["words"])
    return Logged(topic, {"title": topic.title})


@action(REMOVE_WORDS)
def remove_topic_words(*, congress: Congress, title: str, by: Membership) -> Logged[None]:
    """Take back all that the office added under this title."""
    removed, _by_model = OwnTopic.objects.filter(congress=congress, title=title).delete()
    return Logged(None, {"title": title} if removed else None)


@action(CLOSE)
def close_collection(*, assessment: Assessment, by: Membership) -> Logged[Assessment]:
    """End the collection about one deputy: nothing more comes in, and its posters come down.

    Closing what is closed changes nothing. Raises NotCollected where the plan has no such stage.
    """
    closing = close(CollectionClosing, assessment, by)
    if closing is None:
        discard_recording(by)
        return Logged(assessment, facts=None)
    if recording := recording_of(by):
        check_not_before(by, last_heard(assessment), _("That is the day of the last opinion."))
        reopened = assessment.collectionclosings.aggregate(last=Max("reopened_at"))["last"]
        check_not_before(by, reopened, _("That is the day on which the collection was reopened."))
        closing.recording = recording
        closing.save(update_fields=["recording"])
    OpinionPoster.objects.filter(assessment=assessment, closed_at=None).update(closed_at=closing.closed_at)
    return Logged(assessment, {"kept": released_about(assessment).count()})


@action(REOPEN)
def reopen_collection(*, assessment: Assessment, reason: str, by: Membership) -> Logged[Assessment]:
    """Open a collection again that was closed by mistake or too early; the posters that came down hang again.

    Honest only until the meeting at which the deputy reports is ready: its papers carry what was collected.
    Raises CollectionPast, CollectionOpen, ReasonMissing.
    """
    closing = reopen(CollectionClosing, assessment, reason, by)
    if closing is None:
        raise CollectionOpen(name=assessment.subject.name)
    OpinionPoster.objects.filter(assessment=assessment, closed_at=closing.closed_at).update(closed_at=None)
    return Logged(assessment, {"turn": closing.turn})


# -- Opinions follow a deputy who did not report in the year in which they were collected.


_COPIED = ("channel", "heard_on", "place", "text", "original", "tags", "is_problem", "is_praise")


@atomic_action
def carry_over_opinions(*, assessments: Sequence[Assessment], by: Membership) -> list[Opinion]:
    """Copy the standing opinions about each of these who was deferred or replaced when last listed; return the copies.

    The earlier year stays as it is. The copies keep their days, and wait to be read.
    """
    plan = assessments[0].plan
    done = set(Opinion.objects.filter(CARRIED, assessment__in=assessments).values_list("assessment", flat=True))
    coming = {about.subject.deputy_id: about for about in assessments if about.pk not in done}
    earlier = Assessment.objects.filter(
        plan__congress=plan.congress_id,
        plan__year__lt=plan.year,
        plan__state__in=IN_FORCE,
        plan__subjects=plan.subjects,
        mandate__deputy__in=coming,
    )
    last = dict(earlier.order_by("plan__year", "pk").values_list("mandate__deputy", "pk"))
    left = Opinion.objects.filter(TO_CARRY, assessment__in=last.values())
    copies = Opinion.objects.bulk_create(
        Opinion(assessment=coming[row.pop("deputy")], state=OpinionState.UNREAD, is_imported=True, **row)
        for row in left.values(*_COPIED, deputy=F("assessment__mandate__deputy"))
    )
    if copies:
        log_events(by, ADD.name, copies)
        refresh(Assessment, {copy.assessment_id for copy in copies})
    return copies


def look_up(code: str, part: int | None = None) -> Opinion:
    """The opinion of a private code. Of one that was split: this part, from 1, or the first that names a problem.

    Raises UnknownCode for a wrong code or after the plan's time for it.
    """
    parts = parts_of(code)
    chosen = parts[part - 1 : part] if part else sorted(parts, key=lambda opinion: not opinion.is_problem)
    if not chosen or timezone.localdate() > last_look_up_day(chosen[0]):
        raise UnknownCode
    return chosen[0]


def parts_of(code: str) -> list[Opinion]:
    """Return the opinion of a private code and what was split off it, whether or not the code has expired."""
    return list(opinions().filter(code_digest=private_code_digest(code)).order_by("pk"))
