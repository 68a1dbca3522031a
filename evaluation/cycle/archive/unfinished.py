"""What a year still waits for, before it is sealed: read from the rows of the deputies, like everybody's to-dos."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date
from operator import attrgetter
from typing import NamedTuple

from django.db.models import BooleanField, Exists, ExpressionWrapper, F, OuterRef, Q
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from evaluation.base.core.todos import title_of, todos_in, wanted
from evaluation.base.core.wording import join_words, labelled
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.filing.use import had_feedback
from evaluation.cycle.archive.hooks import CHECKS_BEFORE_SEALING
from evaluation.cycle.archive.queries import off_the_ballot, open_further_ratings, without_result
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.outstanding import still_collecting, still_waiting
from evaluation.cycle.opinion.queries import TO_CARRY, deputy_in_office
from evaluation.cycle.opinion.states import TO_BE_READ
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.own_steps.declaring import own_steps_of
from evaluation.cycle.plan.queries import rules_of, taking_part
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification import todos as rectification
from evaluation.cycle.rectification.matters.todos import still_asked
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.rectification.queries import OUTSTANDING, with_disputes
from evaluation.cycle.rectification.states import DONE
from evaluation.cycle.report import todos as report
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.queries import REVISION_OWED
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result import todos as result
from evaluation.cycle.result.letters import unrated_with_letter
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.own_steps.parts import open_parts
from evaluation.cycle.result.own_steps.todos import RECORD as RECORD_OWN_STEP
from evaluation.cycle.result.queries import awaits_first_letter, last_day_to_object, letter_follows
from evaluation.cycle.result.raised.gathering import spoken
from evaluation.cycle.result.states import ResultState

# without these the papers of the year would lack something
FIRST = (rectification.WORD, report.DRAFT, report.REVIEW, result.GIVE_RESULT, result.ANSWER)
# prefixes of the to-dos that stay open after sealing. Sealing ends all others, once the clerk has confirmed it
GOES_ON = ("rectification.", "outcome.talk", "outcome.decide", "outcome.second_report")
REPLIES = {result.ACKNOWLEDGE.name, result.ACKNOWLEDGE_REPLY.name, result.TELL_AGAIN.name}  # see `still_heard`
OF_PROBLEMS = {kind.name for kind in (rectification.DECIDE, rectification.APPROVE)}
OF_REPORTS = {kind.name for kind in report.KINDS}
NAMED = 6


class Awaited(NamedTuple):
    """What has to be done before sealing, and on which page. `codes`: those of its subjects, by their names."""

    what: str
    page: str
    codes: dict[str, str]


@dataclass(frozen=True, slots=True)
class Unfinished:
    """One line for each thing that is still to be done, with the people and the last day.

    `first` must be done before sealing, `running` is cut off by it, and `going_on` continues after it.
    """

    first: list[str]
    running: list[str]
    going_on: list[str] = field(default_factory=list)
    pages: dict[str, list[tuple[str, str]]] = field(default_factory=dict)  # a line of `first` → (words, address)

    @property
    def first_with_pages(self) -> list[tuple[str, list[tuple[str, str]]]]:
        return [(line, self.pages.get(line, [])) for line in self.first]


def unfinished(plan: Plan, *, stored: bool = False, reader: Membership | None = None) -> Unfinished:
    """What has to be done before sealing, and what sealing would cut off.

    stored  only `first`, from the to-dos as they were last written: enough for the year's page, and much quicker
    reader  learns of no dispute about an item of their own
    """
    left = _of_plan(plan, reader, stored=stored)
    for what, page, codes in (awaited for source in CHECKS_BEFORE_SEALING.values() for awaited in source(plan)):
        left.first.append(line := _line(what, dict.fromkeys(codes)))
        left.pages[line] = _links(page, codes)
    for further in open_further_ratings(plan):  # they are sealed with it
        if Result.objects.filter(assessment__plan=further).exists():
            own = _of_plan(further, reader, stored=stored)
            left.first.extend(labelled(further.title, line) for line in own.first)
            left.pages.update({labelled(further.title, line): links for line, links in own.pages.items()})
            left.running.extend(labelled(further.title, line) for line in own.running)
            left.going_on.extend(labelled(further.title, line) for line in own.going_on)
        elif not stored:
            left.running.append(labelled(_("Meetings that were not closed, and so have no minutes"), further.title))
    return left


def _links(page: str, codes: dict[str, str]) -> list[tuple[str, str]]:
    return [(name, reverse(page, args=[code])) for name, code in list(codes.items())[:NAMED]]


def _of_plan(plan: Plan, reader: Membership | None, *, stored: bool) -> Unfinished:
    waits = ExpressionWrapper(Q(pk__in=without_result().filter(plan=plan).values("pk")), BooleanField())
    owes_revision = Exists(DutyReport.objects.filter(REVISION_OWED, assessment=OuterRef("pk")))
    active = taking_part(plan).values_list("pk", waits, subject_name(), "code", owes_revision)
    reporting = {pk: name for pk, _waits, name, _code, _owes in active}
    codes = {name: code for _pk, _waits, name, code, _owes in active}
    returned = {pk for pk, *_others, owes in active if owes}
    written = todos_in(period_of(plan)).filter(subject_type="plan.assessment").order_by("subject_id")
    columns = "kind", "subject_id", "expires_on"
    todos = written.values_list(*columns) if stored else map(attrgetter(*columns), wanted(Assessment, reporting))
    names: dict[str, dict[str, date | None]] = defaultdict(dict)
    closings = ListClosing.objects.filter(assessment__plan=plan, reopened_at=None)
    closed = set(closings.values_list("assessment", flat=True))  # what they left open goes on by itself
    late: dict[str, str] = {}  # problems that came after the closing cannot be decided once that is sealed
    for kind_name, about, expires_on in todos:
        if about in closed and about in reporting and kind_name == rectification.DECIDE.name:
            late[reporting[about]] = codes[reporting[about]]
        goes_on = about in closed and kind_name.startswith("rectification.") and kind_name != rectification.WORD.name
        is_returned = about in returned and kind_name in OF_REPORTS  # see `still_owed`
        if about in reporting and not (goes_on or is_returned):
            names[kind_name][reporting[about]] = expires_on
    pages = {
        _line(kind.title, names[kind.name]): _links(kind.page, {name: codes[name] for name in names[kind.name]})
        for kind in FIRST
        if kind.name in names
    }
    if late:
        pages[_line(rectification.DECIDE.title, dict.fromkeys(late))] = _links(rectification.DECIDE.page, late)
    if missing := sum(row[1] for row in active):
        line = _("Deputies without a result: %(count)s") % {"count": missing}
        pages[line] = [(plan.title, reverse("plan", args=[plan.code]))]
    first = list(pages)
    if stored:
        return Unfinished(first, [], pages=pages)
    before = {kind.name for kind in FIRST} | REPLIES
    running = [
        _line(title_of(name), people)
        for name, people in names.items()
        if name not in before and not name.startswith(GOES_ON)
    ]
    if meetings := list(plan.meetings.filter(state=MeetingState.UNDER_WAY).values_list("title", flat=True)):
        running.append(labelled(_("Meetings that were not closed, and so have no minutes"), join_words(meetings)))
    running += still_collecting(taking_part(plan)) + _unread_remarks(plan)
    if tied := _tied(plan):
        running.append(_line(_("Tied, and no run-off has decided it"), dict.fromkeys(tied)))
    unlisted = {name: None for kind in (rectification.LIST, rectification.PLAN) for name in names.get(kind.name, ())}
    planning = [_line(rectification.PLAN.title, dict(unlisted))] if unlisted else []
    others = [
        _line(title_of(name), people)
        for name, people in names.items()
        if name in OF_PROBLEMS or (name.startswith(GOES_ON) and not name.startswith("rectification."))
    ]
    too_late = _("%(waiting)s. Read them first: after sealing they can only be referred or set aside.")
    unread = [too_late % {"waiting": line} for line in still_waiting(plan.assessments.all(), nobody_in=[plan])]
    continuing = [*still_heard(plan), *unread, *_opinions_to_carry(plan), *going_on(plan, reader), *planning, *others]
    return Unfinished(first, running, still_owed(plan) + continuing + _left_undecided(plan), pages)


def still_owed(plan: Plan) -> list[str]:
    """Return a line each for the returned reports, corrected results and own steps that outlast the sealing."""
    own = todos_in(period_of(plan)).filter(subject_type="plan.assessment", subject_id=OuterRef("pk"))
    owing = DutyReport.objects.filter(REVISION_OWED, assessment__plan=plan).values("assessment")
    is_returned = Exists(own.filter(kind__in=OF_REPORTS, subject_id__in=owing))
    is_corrected = Exists(own.filter(kind=result.TELL_AGAIN.name))
    rows = taking_part(plan).order_by("order", "pk").values_list(subject_name(), is_returned, is_corrected)
    lists = (
        (
            _("Reports that were returned, and are not yet accepted"),
            [name for name, returned, _corrected in rows if returned],
        ),
        (result.TELL_AGAIN.title, [name for name, _returned, corrected in rows if corrected]),
        (RECORD_OWN_STEP.title, [step.name for step in own_steps_of(plan) if open_parts(step)]),
    )
    return [_line(what, dict.fromkeys(names)) for what, names in lists if names]


def _left_undecided(plan: Plan) -> list[str]:
    """Return a line about the problems of those whose mandate has ended, or none."""
    names = dict(plan.assessments.filter(participation=Participation.WITHDRAWN).values_list("pk", subject_name()))
    kind = rectification.DECIDE_FOR_LEAVER
    asked = [names[todo.subject_id] for todo in wanted(Assessment, names) if todo.kind == kind.name]
    return [_line(kind.title, dict.fromkeys(asked))] if asked else []


def _unread_remarks(plan: Plan) -> list[str]:
    """Return a line about the remarks from the hall that wait for the office, or none. No to-do names them."""
    remarks = spoken().filter(agenda_item__assessment__plan=plan, state__in=TO_BE_READ)
    names = list(remarks.values_list(subject_name("agenda_item__assessment__"), flat=True))
    what = _("Remarks from the hall (%(count)s) that wait to be checked") % {"count": len(names)}
    return [_line(what, dict.fromkeys(names))] if names else []


def _opinions_to_carry(plan: Plan) -> list[str]:
    """Return lines about what `carry_over_opinions` will copy into a later year, and criticism that gets no year."""
    opinions = Opinion.objects.filter(TO_CARRY, assessment__plan=plan).order_by("assessment__order")
    rows = list(opinions.values_list(subject_name("assessment__"), deputy_in_office(), "is_problem"))
    moving = [name for name, in_office, _is_problem in rows if in_office]
    staying = [name for name, in_office, is_problem in rows if is_problem and not in_office]
    move = _("Opinions (%(count)s) that move to the person's next yearly plan that collects opinions, to be read again")
    kinds = (move, moving), (_("Opinions left open for want of a report: %(count)s"), staying)
    return [_line(what % {"count": len(names)}, dict.fromkeys(names)) for what, names in kinds if names]


def _tied(plan: Plan) -> list[str]:
    spec = rules_of(plan).ballot
    if not (spec.seats or spec.last):
        return []
    results = Result.objects.filter(assessment__plan=plan).select_related("assessment__mandate__deputy")
    placed = ((each.assessment, each.standing) for each in results.order_by("assessment__order", "pk"))
    return [about.subject.name for about, standing in placed if standing and None in (standing.chosen, standing.last)]


def still_heard(plan: Plan) -> list[str]:
    """Who has not been told their result, who may still object, and whose objection has no answer."""
    untold, may_object, no_letter, disputed = (dict[str, date | None]() for _list in range(4))
    is_heard = has_step(plan, Stage.FEEDBACK) and rules_of(plan).objections
    begins_with_letter = awaits_first_letter(plan) and rules_of(plan).objection_days
    results = Result.objects.filter(assessment__plan=plan, assessment__participation=Participation.ACTIVE)
    results = results.prefetch_related("handovers") if letter_follows(plan) else results
    for each in results.select_related("assessment__mandate__deputy").order_by("assessment__order", "pk"):
        each.assessment.plan = plan
        name, last = each.assessment.subject.name, last_day_to_object(each)
        if each.state == ResultState.GRADED and Stage.FEEDBACK not in plan.on_paper:
            untold[name] = None
        elif each.state == ResultState.DISPUTED:
            disputed[name] = None
        elif (
            is_heard
            and each.state in {ResultState.ANNOUNCED, ResultState.FED_BACK}
            and (not last or last >= localdate())
        ):
            (no_letter if begins_with_letter and not last else may_object)[name] = last
    lists = (
        (_("Not yet told their result"), untold),
        (_("Can still object to their result"), may_object),
        (_("No letter handed over yet; if you seal now, the time to object runs from the result's entry"), no_letter),
        (result.ANSWER.title, disputed),
    )
    return [_line(what, people) for what, people in lists if people]


def without_letter(plan: Plan) -> list[Assessment]:
    """Who only heard their result in the hall, or has opinions but no vote: the archive makes no letter for them."""
    if Stage.FEEDBACK in plan.on_paper or not has_step(plan, Stage.FEEDBACK):
        return []
    unrated = unrated_with_letter(taking_part(plan).filter(pk__in=off_the_ballot()))
    heard = taking_part(plan).filter(
        Q(result__state=ResultState.ANNOUNCED, result__notified_at__isnull=False, result__feedback_text="")
        | Q(pk__in=[about.pk for about in unrated if not had_feedback(about)])
    )
    kept = plan.papers.filter(kind="feedback_letter", assessment__isnull=False, is_obsolete=False)
    lacking = heard.exclude(pk__in=kept.values("assessment")).exclude(review_steps__step="letter")
    return list(lacking.filter(result__handovers=None).select_related("mandate__deputy").order_by("order", "pk"))


def without_report(plan: Plan) -> list[str]:
    """Who was to hand in a report here and has not: the archive holds no draft."""
    if Stage.DRAFTING in plan.on_paper or not has_step(plan, Stage.DRAFTING):
        return []
    lacking = taking_part(plan).filter(report__state=ReportState.DRAFTING, report__accepted=None)
    return list(lacking.order_by("order", "pk").values_list(subject_name(), flat=True))


def going_on(plan: Plan, reader: Membership | None = None) -> list[str]:
    """A line for the open items, with the last day if each has one, and one for the disputes that await an answer."""
    listed = with_disputes(Item.objects.filter(assessment__plan=plan), reader).filter(OUTSTANDING)
    listed = listed.order_by(F("due_on").asc(nulls_first=True), "pk")
    found = list(listed.values_list("due_on", subject_name("assessment__"), "state", F("awaits_ruling")))
    rows = [(due_on, name) for due_on, name, state, _waits in found if state not in DONE]
    people = {name: due_on if rows[0][0] else None for due_on, name in rows}
    disputed = dict.fromkeys(name for _due_on, name, _state, waits in found if waits)
    lines = (
        (_("Open rectification items (%(count)s)") % {"count": len(rows)}, people),
        (rectification.RULE.title, disputed),
    )
    return [_line(what, who) for what, who in lines if who] + _open_matters(plan)


def _open_matters(plan: Plan) -> list[str]:
    """Return a line that names the matters that units still have, and one if there are entries that none has."""
    with_units, has_unassigned = still_asked(plan)
    lines = []
    if with_units:
        names = join_words(dict.fromkeys(f"{title}（{unit}）" for title, unit in with_units))
        lines.append(labelled(_("Assigned matters that are not done (%(count)s)") % {"count": len(with_units)}, names))
    if has_unassigned:
        lines.append(_("Some opinions on public matters are not assigned yet"))
    return lines


def _line(what: object, people: dict[str, date | None]) -> str:
    """A last day stands before the names only if it is everybody's."""
    days = set(people.values())
    last = days.pop() if len(days) == 1 else None
    who = join_words([_until(name, None if last else day) for name, day in list(people.items())[:NAMED]])
    if len(people) > NAMED:
        who = _("%(names)s and others (%(count)s people in total)") % {"names": who, "count": len(people)}
    if last is None:
        return _("%(what)s: %(who)s") % {"what": what, "who": who}
    return _("%(what)s, until %(day)s: %(who)s") % {"what": what, "day": date_format(last), "who": who}


def _until(name: str, day: date | None) -> str:
    return _("%(who)s (until %(day)s)") % {"who": name, "day": date_format(day)} if day else name
