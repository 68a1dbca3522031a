"""Finds remarks in the hall and comments on ballots, and all that was referred. Opinions have their own list."""

from django.db.models import Q
from django.urls import reverse

from evaluation.base.core.pages.site_map import Hit
from evaluation.base.core.tables import word_filter
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import handler, read_by, reviewed_by
from evaluation.cycle.opinion.states import ABOUT_NOBODY, OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.gathering import SOURCES, Raised, RaisedState, everything_raised

_MOST_SUBJECTS = 200  # well above what a page of results shows


def search_raised(by: Membership, typed: str) -> list[Hit]:
    """Return the hits, the latest year first. A reviewer finds what was passed on; the office, raw words too."""
    in_text = word_filter("text__icontains", typed)
    spoken = Remark.objects.filter(in_text | word_filter("wording__icontains", typed))
    written = VoterRemark.objects.filter(in_text | word_filter("original__icontains", typed))
    matching = Q(pk__in=spoken.values("agenda_item__assessment")) | Q(pk__in=written.values("assessment"))
    reviewed = reviewed_by(by).filter(matching).select_related("plan", "mandate__deputy", "result")
    subjects = list(reviewed.order_by("-plan__year", "order", "pk")[:_MOST_SUBJECTS])
    if not subjects:
        return []
    numbers = [about.pk for about in subjects]
    read, gathered = set(read_by(by).filter(pk__in=numbers).values_list("pk", flat=True)), everything_raised(numbers)
    hits = []
    for about in subjects:
        reads_raw = about.pk in read
        for raised in gathered[about.pk]:
            texts = _readable(raised, reads_raw=reads_raw)
            if text := next((text for text in texts if typed.casefold() in text.casefold()), ""):
                hits.append(_hit(text, about, raised, reads_raw=reads_raw))
    return hits


def referrals(by: Membership, *, all_years: bool = False) -> list[tuple[str, Hit]]:
    """Return each referred thing of which this person reads the raw words, after the body that got it."""
    is_referred = Q(state=OpinionState.REFERRED)  # the value of all three tables
    opinion_is_referred = is_referred | Q(later_state=OpinionState.REFERRED)
    read = read_by(by).filter(Q() if all_years else Q(plan__state=PlanState.RUNNING))
    opinions = Opinion.objects.filter(opinion_is_referred, assessment__in=read.order_by())  # not a whole city's
    has_one = (
        Q(pk__in=opinions.values("assessment"))
        | Q(pk__in=Remark.objects.filter(is_referred).values("agenda_item__assessment"))
        | Q(pk__in=VoterRemark.objects.filter(is_referred).values("assessment"))
    )
    subjects = list(
        read.filter(has_one).select_related("plan", "mandate__deputy").order_by("-plan__year", "order", "pk")
    )
    gathered = everything_raised([about.pk for about in subjects], opinion_is_referred) if subjects else {}
    about_subjects = [
        (raised.reason, _hit(raised.origin.text, about, raised, reads_raw=True))
        for about in subjects
        for raised in gathered[about.pk]
        if raised.state == RaisedState.REFERRED or (isinstance(raised.origin, Opinion) and raised.origin.referred_to)
    ]
    unaddressed = Opinion.objects.filter(opinion_is_referred, handler(by), in_plan__congress=by.congress_id)
    unaddressed = unaddressed.filter(Q() if all_years else Q(in_plan__state=PlanState.RUNNING))
    return [*about_subjects, *map(_referral_about_nobody, unaddressed.select_related("in_plan"))]


def _referral_about_nobody(opinion: Opinion) -> tuple[str, Hit]:
    facts = [opinion.subject_name, opinion.plan.year, SOURCES[opinion.channel]]
    page = reverse("opinion_sheet", args=[opinion.plan.code], query={"about": ABOUT_NOBODY})
    return opinion.state_reason, Hit(opinion.text, page, " · ".join(map(str, facts)))


def _hit(text: str, about: Assessment, raised: Raised, *, reads_raw: bool) -> Hit:
    facts = [about.subject.name, about.plan.year, *[SOURCES[raised.source]] * reads_raw]
    return Hit(text, _page_of(about, reads_raw=reads_raw), " · ".join(map(str, facts)))


def _readable(raised: Raised, *, reads_raw: bool) -> list[str]:
    origin = raised.origin
    if isinstance(origin, Opinion):
        return []
    if not reads_raw:
        return [raised.wording]
    return [raised.wording, origin.text, *([origin.original] if isinstance(origin, VoterRemark) else [])]


def _page_of(about: Assessment, *, reads_raw: bool) -> str:
    """The office's page follows each thing to its end."""
    if reads_raw:
        return reverse("moderate_opinions", args=[about.code])
    if hasattr(about, "result"):
        return reverse("result", args=[about.code])
    return reverse("year_of", args=[about.plan.code])
