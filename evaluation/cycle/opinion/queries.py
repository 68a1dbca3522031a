"""Queries about opinions."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from datetime import date, timedelta
from typing import Any, NamedTuple

from django.db.models import Exists, Expression, F, Max, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.core.tables import number_of, word_filter
from evaluation.base.core.texts import bare
from evaluation.base.core.transitions import NOBODY
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.hooks import ALSO_COUNTED
from evaluation.cycle.opinion.models import CollectionClosing, Opinion, OpinionPoster, OwnTopic
from evaluation.cycle.opinion.rules import MOST_NAMED
from evaluation.cycle.opinion.states import TO_BE_READ, OpinionState
from evaluation.cycle.opinion.topics.proposing import TopicList, topic_list
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import current_closing, rules_of
from evaluation.cycle.plan.relations import cases_of, interested, is_no_subject, of, office, oneself, reviewer
from evaluation.cycle.plan.states import IN_FORCE, Participation, PlanState, Stage
from evaluation.cycle.plan.steps import has_step, with_step
from evaluation.cycle.plan.transitions import in_open_year

ARCHIVED = (PlanState.SEALED, PlanState.FINISHED)
CARRIED = Q(is_imported=True, collector=None)  # copied from the year in which the deputy did not report
LATEST_FIRST = (Coalesce("assessment__plan__year", "in_plan__year").desc(), "-pk")  # by ID alone, a city would be read
SETTLED_AFTER_SEALING = ~Q(later_state="")
_PUT_OFF = Q(
    assessment__mandate__isnull=False,
    assessment__participation__in=(Participation.DEFERRED, Participation.REPLACED),
    state__in=(OpinionState.KEPT, *TO_BE_READ),
) & ~Q(is_public=True, state=OpinionState.KEPT)  # a public matter is dealt with in its own year
TO_CARRY = _PUT_OFF & ~SETTLED_AFTER_SEALING


def opinions() -> QuerySet[Opinion]:
    """Opinions with what a line about one needs, in one query; a plan's rules are long and no line shows them."""
    lines = Opinion.objects.select_related("assessment__mandate__deputy", "assessment__plan", "topic")
    return lines.defer("assessment__plan__parameters")


def about_or_in(subjects: Iterable[Assessment | int], plans: Iterable[Plan | int]) -> Q:
    """Select the opinions about these subjects, and those about nobody in these plans.

    It is a union, because for an OR PostgreSQL reads the opinions of the whole city.
    """
    keys = Opinion.objects.order_by().values("pk")
    return Q(pk__in=keys.filter(assessment__in=subjects).union(keys.filter(in_plan__in=plans), all=True))


def in_plans(plans: Collection[Plan] | QuerySet[Plan]) -> Q:
    """Select the opinions of these plans, about a deputy or about nobody."""
    return about_or_in(Assessment.objects.filter(plan__in=plans).order_by(), plans)


def plan_is(*states: str) -> Q:
    """Select the opinions whose plan is in one of these states."""
    return Q(assessment__plan__state__in=states) | Q(in_plan__state__in=states)


def released() -> QuerySet[Opinion]:
    """The gate: all that a deputy, a unit, a paper or rectification learns of. Their `text` is the released wording."""
    return Opinion.objects.filter(state=OpinionState.KEPT)


def waiting() -> QuerySet[Opinion]:
    """What the office has still to read."""
    return Opinion.objects.filter(state__in=TO_BE_READ)


def raw_reader(by: Membership) -> Q:
    """Return the assessments of which this person reads what voters said before it is passed on.

    That is the office. Where the plan says so it is the named reviewer too, unless they are being evaluated.
    """
    readers = office(by)
    if by.role == Role.GROUP_LEADER and not cases_of(by):
        readers |= reviewer(by) & Q(plan__in=Plan.objects.filter(parameters__reviewer_reads__value=True).values("pk"))
    return readers


def handler(by: Membership) -> Q:
    """Return the opinions that this person may pass on or hold back: a reviewer only those that they typed."""
    return of(raw_reader)(by) | of(reviewer)(by) & Q(collector=by.pk) | _handler_without_subject(by)


def _handler_without_subject(by: Membership) -> Q:
    if by.role == Role.ORGANISER:
        return Q(in_plan__congress=by.congress_id)
    return Q(in_plan__isnull=False, collector=by.pk) if by.role == Role.GROUP_LEADER else NOBODY


def visible_to(by: Membership, plan: Plan | None = None) -> QuerySet[Opinion]:
    """The office sees all of its congress, and so does a `raw_reader`. Anybody else sees only their own entries.

    Deputies and reviewers read the summary table, without channel, date and collector. Of those who are evaluated
    with them, the office's own people see what is released.
    """
    plans = Plan.objects.filter(congress=by.congress_id).order_by()
    inside = opinions().filter(in_plans(plans.filter(pk=plan.pk) if plan else plans))
    if not is_no_subject(by):
        inside = inside.filter(
            ~of(oneself)(by), Q(state=OpinionState.KEPT) | Q(collector_id=by.pk) | ~of(interested)(by)
        )
    match by.role:
        case Role.ORGANISER:
            return inside
        case Role.GROUP_LEADER:
            may_read = plan is None or rules_of(plan).reviewer_reads
            read = list(read_by(by).order_by().values_list("pk", flat=True)) if may_read else []  # a list has an index
            return inside.filter(Q(assessment__in=read) | Q(collector_id=by.pk))
        case Role.COLLECTOR:
            return inside.filter(collector_id=by.pk)
        case _:
            return inside.none()


def read_by(by: Membership) -> QuerySet[Assessment]:
    """Return the deputies about whom this person reads raw words: see `raw_reader`. Never their own case."""
    return Assessment.objects.filter(raw_reader(by), ~interested(by))


def in_raw_words(by: Membership, typed: str) -> Q:
    """Select the reworded opinions whose own words hold these, as far as this person reads raw words."""
    is_read = Q(Exists(read_by(by).filter(pk=OuterRef("assessment")))) | _handler_without_subject(by)
    return word_filter("original__icontains", typed) & is_read


def reviewed_by(by: Membership) -> QuerySet[Assessment]:
    """The deputies whose opinions this person looks through: never the own, nor those of whoever is evaluated too."""
    return Assessment.objects.filter(_moderator(by))


def next_after(by: Membership, assessment: Assessment) -> Assessment | None:
    """The next deputy on the plan's list whose opinions this person looks through."""
    later = Q(order__gt=assessment.order) | Q(order=assessment.order, pk__gt=assessment.pk)
    listed = reviewed_by(by).filter(later, plan=assessment.plan_id, participation="active")
    return listed.select_related("mandate__deputy").first()


def waiting_for(by: Membership) -> QuerySet[Opinion]:
    """What this person can read and decide on now, also if the year was sealed or the deputy has left its list."""
    open_plans = Plan.objects.filter(congress=by.congress_id, state__in=(PlanState.RUNNING, *ARCHIVED)).order_by()
    return waiting().filter(in_plans(open_plans), handler(by), ~of(interested)(by))


def _moderator(by: Membership) -> Q:
    return reviewer(by) & ~interested(by)


def released_about(assessment: Assessment) -> QuerySet[Opinion]:
    """Return what the office has released about this subject."""
    return assessment.opinions.all() & released()


def summary(assessment: Assessment) -> list[tuple[str, int]]:
    """The lines of the summary table: (what was said, by how many), topics first, single opinions after."""
    return summaries([assessment])[assessment]


def summaries(assessments: Collection[Assessment]) -> dict[Assessment, list[tuple[str, int]]]:
    """The same for several, in one query. A deputy may read it: it has no channel, date, collector or code."""
    return {
        assessment: [(line.words, line.times) for line in lines]
        for assessment, lines in summaries_with_wordings(assessments).items()
    }


class SummaryLine(NamedTuple):
    """`words`: a group's title, or a single opinion. `wordings`: what the deputy reads under a title."""

    words: str
    times: int
    wordings: list[str]
    is_public: bool = False


def summaries_with_wordings(assessments: Collection[Assessment]) -> dict[Assessment, list[SummaryLine]]:
    """`summaries`, each group with those of its opinions that were released with their wording. One query."""
    rows = released().filter(assessment__in=assessments)
    rows = rows.order_by(F("topic__order").asc(nulls_last=True), "topic_id", "pk")
    columns = "assessment", "topic", "topic__title", "text", "shows_wording", "is_public"
    members: dict[tuple[int, int, str, bool], list[str]] = defaultdict(list)
    first: dict[tuple[int, str], str] = {}
    for about, topic, title, text, is_shown, is_public in rows.values_list(*columns):
        words = title if topic else first.setdefault((about, bare(text)), text)
        members[about, topic, words, is_public].append(text if topic and is_shown else "")
    lines: dict[int, list[SummaryLine]] = defaultdict(list)
    for (about, _line, words, is_public), texts in members.items():
        lines[about].append(SummaryLine(words, len(texts), _besides(words, texts), is_public))
    return {assessment: lines[assessment.pk] for assessment in assessments}


def wordings_beside(opinions: Iterable[int | None]) -> dict[int, list[str]]:
    """The ID of an opinion, such as `item.opinion_id` → what the deputy reads under the title of its group. One query.

    One that is in no group, is not released, or whose group shows only its title, is left out.
    """
    shown = Q(topic__opinions__state=OpinionState.KEPT, topic__opinions__shows_wording=True)
    rows = released().filter(shown, pk__in=[pk for pk in opinions if pk]).order_by("topic__opinions__pk")
    texts: dict[tuple[int, str], list[str]] = defaultdict(list)
    for pk, title, text in rows.values_list("pk", "topic__title", "topic__opinions__text"):
        texts[pk, title].append(text)
    return {pk: wordings for (pk, title), said in texts.items() if (wordings := _besides(title, said))}


def _besides(title: str, texts: Iterable[str]) -> list[str]:
    return [text for text in dict.fromkeys(texts) if text not in {"", title}]


def topics_of_office(congress_id: int) -> TopicList:
    """The usual topics, with what this congress has added."""
    return topic_list(tuple(OwnTopic.objects.filter(congress=congress_id).values_list("title", "words", "is_public")))


def is_cited(rows: QuerySet[Any]) -> bool:
    """Whether a later stage refers to one of them, as a rectification item does."""
    return any(cited_among(rows))


def cited_among(rows: QuerySet[Any]) -> Iterator[int]:
    """The IDs of those that a later stage refers to."""
    links: list[Any] = list(rows.model._meta.get_fields(include_hidden=True))  # noqa: SLF001 - Django documents it
    for link in links:
        if link.auto_created and not link.concrete:
            citing: QuerySet[Any] = QuerySet(link.related_model).filter(**{f"{link.field.name}__in": rows})
            yield from citing.values_list(link.field.name, flat=True)


def built_on(rows: QuerySet[Opinion]) -> set[int]:
    """The IDs of those that a later stage refers to, or to whose group it does."""
    near = Opinion.objects.filter(Q(pk__in=rows.values("pk")) | Q(topic__in=rows.values("topic")))
    cited = Opinion.objects.filter(pk__in=set(cited_among(near)))
    return set(rows.filter(Q(pk__in=cited) | Q(topic__in=cited.values("topic"))).values_list("pk", flat=True))


def is_collecting(plan: Plan) -> bool:
    """Return whether the collection about any deputy of the plan is open. Until then one about nobody can come in."""
    collects = plan.state == PlanState.RUNNING and has_step(plan, Stage.OPINIONS)
    return collects and not_closed(plan.assessments.filter(participation=Participation.ACTIVE)).exists()


def closing_of(assessment: Assessment) -> CollectionClosing | None:
    """The closing of the collection about a deputy; None while it is open."""
    return current_closing(CollectionClosing, assessment)


def last_heard(*assessments: Assessment) -> date | None:
    """The day of the last opinion about any of them. One that is set aside or carried over does not count."""
    heard = Opinion.objects.filter(~CARRIED, assessment__in=assessments).exclude(state=OpinionState.SET_ASIDE)
    day: date | None = heard.aggregate(last=Max("heard_on"))["last"]
    return day


def not_closed(assessments: QuerySet[Assessment]) -> QuerySet[Assessment]:
    """Those of them whose collection nobody has closed."""
    return assessments.exclude(Exists(current_closings()))


def current_closings() -> QuerySet[CollectionClosing]:
    """Return, for a query of assessments, the closing that holds for each."""
    return CollectionClosing.objects.filter(assessment=OuterRef("pk"), reopened_at=None)


def collector(by: Membership) -> Q:
    """Collectors and leaders write down what is said of their group; a collector without a group, of everybody."""
    if by.role not in {Role.COLLECTOR, Role.GROUP_LEADER}:
        return office(by)
    inside = Q(plan__congress=by.congress_id)
    if by.group_id is not None:
        return reviewer(by) | inside & Q(group=by.group_id)
    return inside if by.role == Role.COLLECTOR else NOBODY


def within_reach(by: Membership) -> QuerySet[Assessment]:
    """The deputies who report this year and are this person's to collect about, each with `is_closed`."""
    running = Assessment.objects.filter(collector(by), *(condition.holds for condition in in_open_year("")))
    found = running.select_related("plan", "mandate__deputy", "group", "reviewer__user")
    return found.defer("plan__parameters").annotate(is_closed=Exists(current_closings()))


@once_per_page
def collecting(by: Membership) -> list[Plan]:
    """The running plans of the congress that collect opinions."""
    running = Plan.objects.filter(congress_id=by.congress_id, state=PlanState.RUNNING)
    return list(running.filter(with_step(Stage.OPINIONS, "pk")))


def collectable(by: Membership, plans: Collection[Plan] | None = None) -> QuerySet[Assessment]:
    """Those about whom this person may write down opinions now: the plan collects, and nobody has closed it.

    plans  those that collect, if they are known already
    """
    return not_closed(within_reach(by).filter(plan__in=collecting(by) if plans is None else plans))


def closable(by: Membership) -> QuerySet[Assessment]:
    """Those whose collection is open and this person's to close."""
    taking_part = reviewed_by(by).filter(participation="active", plan__in=collecting(by))
    return not_closed(taking_part).select_related("plan", "mandate__deputy")


def open_about(poster: OpinionPoster) -> list[Assessment]:
    """The deputies for whom a poster stands and about whom opinions are still collected."""
    active = not_closed(Assessment.objects.filter(plan=poster.plan, participation="active"))
    if poster.assessment_id:
        active = active.filter(pk=poster.assessment_id)
    elif poster.constituency_id:
        active = active.filter(mandate__constituency_id=poster.constituency_id)
    return list(active.select_related("mandate__deputy"))


def with_public_report(poster: OpinionPoster) -> QuerySet[Assessment]:
    """Those whose accepted report the form of this poster may link to. One that exists only on paper has no text."""
    if not poster.shows_reports:
        return Assessment.objects.none()
    accepted = Q(report__state="accepted", report__accepted__on_paper=False)
    return Assessment.objects.filter(accepted, pk__in=[about.pk for about in open_about(poster)])


def other_posters(poster: OpinionPoster) -> list[OpinionPoster]:
    """Where the form about one deputy leads on to: the poster of the whole plan, or else those of the others."""
    if not poster.assessment_id:
        return []
    others = not_closed(Assessment.objects.filter(plan=poster.plan_id, participation="active"))
    others = others.exclude(pk=poster.assessment_id)
    hanging = OpinionPoster.objects.filter(plan=poster.plan_id, closed_at=None, constituency=None)
    joint = hanging.filter(Exists(others), assessment=None).first()
    if joint:
        return [joint]
    return list(hanging.filter(assessment__in=others).select_related("assessment__mandate__deputy")[:MOST_NAMED])


def with_heard(assessments: QuerySet[Assessment]) -> QuerySet[Assessment]:
    """Each with `heard`: how many opinions count for the deputy, and `unread`: how many wait."""
    return assessments.annotate(heard=number_heard(), unread=number_of(waiting(), "assessment"))


def number_heard() -> Expression:
    """Return, for `annotate` on assessments, how many opinions were collected about each and not set aside."""
    counts = Q(~Q(state=OpinionState.SET_ASIDE), *(also() for also in ALSO_COUNTED.values()), _connector=Q.OR)
    return number_of(Opinion.objects.filter(counts), "assessment")


def open_poster(code: str) -> OpinionPoster | None:
    """The poster of an anonymous form that still takes opinions."""
    return (
        OpinionPoster.objects.filter(code=code, closed_at=None, plan__state="running")
        .select_related("plan__congress", "assessment__mandate__deputy", "constituency")
        .first()
    )


def recent_posts(poster: OpinionPoster, day: date) -> int:
    """How many opinions came in over one poster on one day: many at once are a flood."""
    found = Opinion.objects.filter(in_plans([poster.plan]), channel="web", heard_on=day)
    if poster.assessment_id:
        found = found.filter(assessment_id=poster.assessment_id)
    return found.count()


def last_look_up_day(opinion: Opinion) -> date:
    """Until when its private code works."""
    return opinion.made_on + timedelta(days=Rules.of(opinion.plan.parameters).anonymous_lookup_days)


def problems_put_off(by: Membership) -> QuerySet[Opinion]:
    """Criticism of deputies who were deferred or replaced, until a later year has read it."""
    copies = later_copies().filter(~Q(state__in=TO_BE_READ) | TO_CARRY)
    return visible_to(by).filter(TO_CARRY, ~Exists(copies), is_problem=True, assessment__plan__state__in=IN_FORCE)


def later_copies() -> QuerySet[Opinion]:
    """Return, as a subquery over opinions, what later years took over about the same deputy."""
    return Opinion.objects.filter(
        CARRIED,
        assessment__mandate__deputy=OuterRef("assessment__mandate__deputy"),
        assessment__plan__year__gt=OuterRef("assessment__plan__year"),
        assessment__plan__state__in=IN_FORCE,
    )


def put_off_in_archive() -> Q:
    """Select the released criticism, settled since or not, that a sealed year put off and no later one took over."""
    is_sealed = Q(state=OpinionState.KEPT, assessment__plan__state__in=ARCHIVED)
    return _PUT_OFF & is_sealed & Q(~Exists(later_copies()), is_problem=True)


def deputy_in_office() -> Exists:
    """Select the opinions whose deputy has a seat, in whichever term, and so may still report."""
    return Exists(Mandate.objects.filter(not_ended(), deputy=OuterRef("assessment__mandate__deputy")))
