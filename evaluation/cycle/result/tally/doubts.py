"""What is unlikely on a signed tally sheet, and what a correction of it leaves without its reason."""

from collections.abc import Iterator

from django.db.models import Min
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import format_html, format_html_join
from django.utils.translation import gettext as _

from documents.spelling import comparable
from documents.statements.shortfalls import Shortfall
from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.count.joint import group_counts, joint_count, moot_run_offs, shortfalls_of
from evaluation.cycle.meeting.count.shortfalls import accepted, decided_at
from evaluation.cycle.meeting.count.standing_words import placing
from evaluation.cycle.meeting.models import Meeting, RecordedTally
from evaluation.cycle.meeting.queries import agenda_of
from evaluation.cycle.meeting.recorded import graded_totals
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.relations import reader
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.report.models import ReportVersion
from evaluation.cycle.result.follow_up.queries import talks_visible_to
from evaluation.cycle.result.grading.poor_results import is_poor_result
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.tally.signed_sheet import SignedSheet
from evaluation.cycle.result.tally.typing_mistakes import changed_subjects, downloads_in_doubt
from voting.specs import CertifiedTally


def new_doubts(sheet: SignedSheet, before: SignedSheet | None, plan: Plan, meeting: Meeting | None) -> list[str]:
    """`before`: the sheet that is being corrected. What was unlikely in it is not questioned again."""
    known = set(doubts_in(before, plan)) if before else set()
    undone = doubts_in_correction(sheet, meeting) if before and meeting else ()
    is_as_before = before and before.totals == sheet.totals
    copied = same_as_other_halls(sheet, meeting) if meeting and not is_as_before else ()
    unfit = () if is_as_before else _unfit_abstentions(sheet, rules_at(meeting) if meeting else rules_of(plan))
    early = _before_the_tie(sheet, meeting) if meeting else ()
    return [doubt for doubt in (*doubts_in(sheet, plan), *undone, *copied, *early, *unfit) if doubt not in known]


def doubts_about_downloads(sheet: SignedSheet, before: SignedSheet | None, meeting: Meeting) -> Iterator[str]:
    """Ask whoever calls a change a mere slip whether the papers that were downloaded with it stayed in the office."""
    former = meeting.tallies.last()
    changed = changed_subjects(before, sheet) if before else None
    if former and changed != set() and (titles := downloads_in_doubt(former, changed)):
        words = _(
            "These documents were downloaded with the wrong figures, and were given to nobody: %s. "
            "If somebody has one, choose the second answer under “What was wrong with the earlier entry?”."
        )
        yield words % join_words(titles)


def _unfit_abstentions(sheet: SignedSheet, rules: Rules) -> Iterator[str]:
    rows = sheet.totals.rows
    if rules.ballot.kind != "choose" or len(marked := {sum(row.grades) for row in rows}) != 1:
        return
    ballots, votes = marked.pop(), sum(row.grades[0] for row in rows)
    if not ballots <= votes <= ballots * (rules.ballot.seats or len(rows)):
        words = _(
            "%(votes)s votes in favour cannot come from %(ballots)s ballots with a choice. Check the abstentions."
        )
        yield words % {"votes": votes, "ballots": ballots}


def _before_the_tie(sheet: SignedSheet, meeting: Meeting) -> Iterator[str]:
    first = meeting.adds_to if meeting.run_off_seats else None
    if first and sheet.held_on < (day := timezone.localdate(first.starts_at)):
        yield _("The run-off is dated before the first vote, %(day)s.") % {"day": date_format(day)}


def same_as_other_halls(sheet: SignedSheet, meeting: Meeting) -> Iterator[str]:
    if meeting.run_off_seats or not rules_of(meeting.plan).voter_groups:
        return
    own = graded_totals(meeting, sheet.totals, [deputy.assessment for deputy in sheet.deputies])
    for part in group_counts(meeting.adds_to or meeting):
        if part.count and part.meeting != meeting and _votes(part.count) == _votes(own):
            yield _("Every figure is the same as that of “%s”, although these are other ballots.") % part.group.name


def _votes(count: CertifiedTally) -> dict[str, object]:
    return {each.ref: each.outcome.count.scores or each.outcome.count.lines for each in count.subjects}


def doubts_in(sheet: SignedSheet, plan: Plan) -> Iterator[str]:
    day, rated = date_format(sheet.held_on), [deputy.assessment for deputy in sheet.deputies]
    first, last = schedule_of(plan).get(Stage.MEETING, (sheet.held_on, sheet.held_on))
    is_planned = plan.is_single_meeting or first <= sheet.held_on <= last
    if not is_planned and sheet.held_on != stages_on_paper(plan).get(Stage.MEETING):
        days = {"day": day, "first": date_format(first), "last": date_format(last)}
        yield _("The meeting was on %(day)s, although the plan has it between %(first)s and %(last)s.") % days
    versions = ReportVersion.objects.filter(report__assessment__in=rated, submitted=True).order_by()
    handed_in = dict(versions.values_list("report__assessment").annotate(first=Min("saved_at")))
    late = [
        about for about in rated if about.pk in handed_in and timezone.localdate(handed_in[about.pk]) > sheet.held_on
    ]
    if late:
        words = _("The meeting was on %(day)s, before the duty reports of %(names)s were submitted.")
        yield words % {"day": day, "names": join_words(about.subject.name for about in late)}
    signers = {comparable(name) for name in (*sheet.scrutineers, *sheet.tellers, sheet.chief)}
    for subject in (about.subject for about in rated):
        if signers & {comparable(subject.plain_name), comparable(subject.name)}:
            words = _("%(name)s signed as scrutineer or teller, and is rated on this sheet.")
            yield words % {"name": subject.plain_name}


def doubts_in_correction(sheet: SignedSheet, meeting: Meeting) -> Iterator[str]:
    """What this sheet would undo: who is chosen or among the last, and a run-off that was held."""
    first, rated = meeting.adds_to or meeting, [deputy.assessment for deputy in sheet.deputies]
    if rules_of(meeting.plan).is_plain_vote:
        return
    instead = {meeting.pk: graded_totals(meeting, sheet.totals, rated)}
    before, after = joint_count(first), joint_count(first, instead)
    if before is None or after is None:
        return
    changes = []
    for about in dict.fromkeys((*(item.assessment for item in agenda_of(first)), *rated)):
        was, now = (
            placing(each[about.code]) if about.code in each else "" for each in (before.standings, after.standings)
        )
        if was != now:
            places = {"was": was or _("no place"), "now": now or _("no place")}
            changes.append(_("%(name)s: from “%(was)s” to “%(now)s”") % {"name": about.subject.name, **places})
    if changes:
        yield _("This correction changes the outcome. %s.") % join_clauses(changes)
    if set(moot_run_offs(first, instead)) - set(moot_run_offs(first)):
        yield _("The run-off that was held will no longer count. The documents will say so.")


def new_shortfalls(sheet: SignedSheet, meeting: Meeting) -> list[Shortfall]:
    """Those that this correction brings to light after the results were made."""
    first, rated = decided_at(meeting), [deputy.assessment for deputy in sheet.deputies]
    if not results_of(first.adds_to or first).exists():
        return []
    known = {each.key for each in shortfalls_of(first)}
    going_on, after = accepted(first), shortfalls_of(first, {meeting.pk: graded_totals(meeting, sheet.totals, rated)})
    fresh = (each for each in after if each.kind != "group")
    return [each for each in fresh if each.by_law or each.key not in known | going_on]


def rated_poorly(tally: RecordedTally) -> set[int]:
    """The assessments whose result by this tally is poor."""
    rules, results = rules_of(tally.meeting.plan), tally.results.prefetch_related("grades")
    return {result.assessment_id for result in results if is_poor_result(result, rules)}


def left_standing(assessments: set[int], by: Membership) -> Iterator[str]:
    """For each of these deputies who has talks or items: a sentence of HTML with links to them."""
    for about in Assessment.objects.filter(reader(by), pk__in=assessments).select_related("mandate__deputy"):
        talks = talks_visible_to(by).filter(result__assessment=about).values_list("day", flat=True)
        links = [(reverse("talks", args=[about.code]), f"{_('Talk records')} {date_format(day)}") for day in talks]
        links += [(reverse("item", args=[item.code]), item.title) for item in about.items.filter(came_from=None)]
        if links:
            words = _("%(name)s's result is no longer poor. Check these entries, and delete any made by mistake:")
            listed = format_html_join(" · ", '<a href="{}">{}</a>', links)
            yield format_html("{} {}", words % {"name": about.subject.name}, listed)
