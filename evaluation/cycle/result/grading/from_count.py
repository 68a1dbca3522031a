"""From a signed count to the rows of results: one way for every ballot, by a poll or a recorded tally."""

from datetime import date, datetime, time
from itertools import pairwise
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from documents.speaking import in_chinese
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.count.corrections import figures_in
from evaluation.cycle.meeting.count.joint import JointCount
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.wording import how_decided, warnings_words
from evaluation.cycle.result.errors import AlreadyNotified
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.cycle.result.queries import IN_PUBLIC, fed_back_on, meeting_of, notified_on
from evaluation.cycle.result.states import ResultState
from voting.count.outcomes import SubjectCount
from voting.errors import ResultAltered
from voting.specs import CertifiedTally
from voting.states import Channel

CORRECTED = gettext_noop("Your result for %(year)s was corrected. Read it again: your time to object starts anew.")
WITHDRAWN = gettext_noop("Your result for %(year)s was entered by mistake and has been withdrawn.")
SUMMED = ("due", "present", "issued", "returned", "valid", "invalid", "by_paper", "by_phone")
Entries = tuple[RecordedTally | None, RecordedTally | None]  # of the first meeting, and the one that has come in


def make_result(
    assessment: Assessment, joint: JointCount, rules: Rules, entries: Entries, by: Membership | None
) -> tuple[Result, bool]:
    """The result, and whether it is new. Whoever knew other figures is told again, in the name of `by`.

    Raises AlreadyNotified, ResultAltered.
    """
    standing, (tally, entered) = joint.standings[assessment.code], entries
    figures = figures_of(joint.counts, standing, rules)
    known = Result.objects.select_for_update().filter(assessment=assessment).first()
    if known is not None and _counts_used(known) == joint.sources:
        return _as_signed(assessment, figures, standing), False
    notified = known is not None and known.state != ResultState.GRADED
    if known is not None and notified and known.poll_code != figures["poll_code"]:
        raise AlreadyNotified
    is_changed = known is not None and not _holds(known, figures | {"signed_by": known.signed_by}, standing)
    words = _words(standing, joint.counted[assessment.code], rules)
    stored, _made = Result.objects.update_or_create(
        assessment=assessment, defaults={**figures, **words, "tally": tally, "counts_used": joint.sources}
    )
    store_counts(stored, standing.counts)
    result = _as_signed(assessment, figures, standing)
    states_telling = tally and tally.notified_on and (not notified or _was_notified_with_all(result, tally))
    if by and tally and states_telling and (known is None or known.tally_id != tally.pk):
        _mark_notified(result, tally, rules, by, entered_at=(entered or tally).recorded_at)
    if by and notified and is_changed and entered and entered.is_correction:
        notify_again(result, entered, rules, by)
    elif by and notified and is_changed and entered and entered.corrects_id:
        _notify_of_slip(result, entered)
    return result, True


def _counts_used(result: Result) -> str:
    """Earlier releases kept none for one plain grade."""
    return result.counts_used or (f"tally:{result.tally_id}" if result.tally_id else f"poll:{result.poll_code}")


def corrections_for(result: Result) -> list[RecordedTally]:
    """The corrections that changed this deputy's figures, the earliest first."""
    return [entry for entry in changes_for(result) if entry.is_correction]


def changes_for(result: Result) -> list[RecordedTally]:
    """The same with the slips of the typing."""
    if result.tally is None or result.tally.corrects_id is None:
        return []
    code, entries = result.assessment.code, RecordedTally.objects.filter(meeting=result.tally.meeting_id)
    return [entry for former, entry in pairwise(entries) if figures_in(former, code) != figures_in(entry, code)]


def told_again_on(result: Result) -> date | None:
    """The day on which figures were corrected that the deputy knew; None if none were."""
    moments = _corrected_since_told(result)
    return timezone.localdate(moments[-1]) if moments else None


def _corrected_since_told(result: Result) -> list[datetime]:
    told, again = result.notified_at, result.notified_entered_at
    if not (told and again and told < again):
        return []
    return [entry.recorded_at for entry in corrections_for(result) if told < entry.recorded_at <= again]


def time_to_plan_from(
    result: Result, letter_day: date | None = None, number: int = 0, *, on: date | None = None
) -> date | None:
    """The days for planning measures run from the result that counts, and anew from each further letter that asks.

    Nobody plans any after sealing. `number`: as that letter counts them. `letter_day`: its day, if it has one.
    `on`: the day of another paper, which knows of no later letter.
    """
    moments = _corrected_since_told(result)
    if moments and result.assessment.plan.state != PlanState.RUNNING:
        first = result.assessment.plan.bundles.first()
        moments = [moment for moment in moments if first is None or moment <= first.sealed_at]
    since = timezone.localdate(moments[-1]) if moments else _first_day_to_plan(result, letter_day)
    if since is None or number == 1:
        return since
    if number:
        return max(since, letter_day or timezone.localdate())
    days = (further.day for further in list(result.handovers.all())[1:] if further.asks_for_plan)
    return max([since, *(day for day in days if on is None or day <= on)])


def unrated_time_to_plan_from(beside: Result | None, letter_day: date | None = None) -> date | None:
    """The same for a deputy who is not rated, by the `result_beside` them. Its corrections do not count."""
    return _first_day_to_plan(beside, letter_day) if beside else letter_day


def counts_from_letter(rules: Rules) -> bool:
    """Whether the days for planning measures begin with the letter that follows an announcement."""
    return rules.letter_follows and bool(rules.measures_days) and not rules.measures_from_meeting


def _first_day_to_plan(result: Result, letter_day: date | None) -> date | None:
    """That of the feedback; of the meeting where the scheme says so, unless its days were over before the feedback."""
    told, rules = notified_on(result), rules_of(result.assessment.plan)
    if counts_from_letter(rules):
        return fed_back_on(result, letter_day)
    meeting = meeting_of(result.assessment) if told and rules.measures_from_meeting else None
    held = timezone.localdate(meeting.starts_at) if meeting else None
    return held if told and held and (told - held).days < rules.measures_days else told


def notify_deputy(assessment: Assessment, key: str, text: str, link: str = "") -> None:
    accounts = assessment.subject.accounts.filter(ended_at=None)
    announce(
        congress_id=assessment.plan.congress_id,
        to=set(accounts.values_list("user", flat=True)),
        key=f"{key}:{assessment.pk}",
        text=text,
        facts={"year": assessment.plan.year},
        link=link,
    )


def _notified_state(rules: Rules) -> ResultState:
    return ResultState.ANNOUNCED if rules.announce == IN_PUBLIC else ResultState.FED_BACK


def _was_notified_with_all(result: Result, tally: RecordedTally) -> bool:
    """Whether the day of this result is the one that the correction changes."""
    before = tally.corrects.notified_on if tally.corrects else None
    return before != tally.notified_on and before == timezone.localdate(result.notified_at)


def _mark_notified(result: Result, tally: RecordedTally, rules: Rules, by: Membership, *, entered_at: datetime) -> None:
    """Take over the day on which the tally says that all were told. It was entered with the figures, not after them."""
    day = tally.notified_on or timezone.localdate()
    result.notified_entered_at = result.notified_entered_at or result.notified_at or entered_at
    result.notified_at = max(timezone.make_aware(datetime.combine(day, time.min)), tally.meeting.starts_at)
    if result.state == ResultState.GRADED:
        result.state, result.notified_by = _notified_state(rules), by
    result.save(update_fields=["state", "notified_at", "notified_entered_at", "notified_by"])


def notify_again(result: Result, tally: RecordedTally, rules: Rules, by: Membership) -> None:
    """The correction answers an open objection, so that the deputy can object to the new figures."""
    now = tally.recorded_at
    answer = f"测评结果已更正。更正原因：{tally.reason.rstrip('。.')}。"
    result.objections.filter(answered_at=None).update(answer=answer, answered_at=now, answered_by=by)
    result.state, result.notified_entered_at, result.acknowledged_at = _notified_state(rules), now, None
    result.publication = None  # the new figures were not published
    result.corrected_at, result.correction_given_on, result.correction_waiver = now, None, ""
    of_correction = ["corrected_at", "correction_given_on", "correction_waiver"]
    result.save(update_fields=["publication", "state", "notified_entered_at", "acknowledged_at", *of_correction])
    link = reverse("result", args=[result.assessment.code])
    notify_deputy(result.assessment, f"result.corrected:{tally.pk}", CORRECTED, link)


def _notify_of_slip(result: Result, tally: RecordedTally) -> None:
    """Whoever has an account could have read the wrong figures there, and gets the full time to object."""
    if result.assessment.subject.accounts.filter(ended_at=None).exists():
        result.notified_entered_at = tally.recorded_at
        result.save(update_fields=["notified_entered_at"])
        link = reverse("result", args=[result.assessment.code])
        notify_deputy(result.assessment, f"result.corrected:{tally.pk}", CORRECTED, link)


def store_counts(result: Result, counts: dict[str, int]) -> None:
    result.grades.all().delete()
    GradeCount.objects.bulk_create(
        GradeCount(result=result, order=order, grade=name, count=votes)
        for order, (name, votes) in enumerate(counts.items(), start=1)
    )


def _as_signed(assessment: Assessment, figures: dict[str, Any], standing: Standing) -> Result:
    """The result as the database holds it now. Raises ResultAltered if that is not what was signed."""
    result = Result.objects.filter(assessment=assessment).first()
    if result is None or not _holds(result, figures, standing):
        raise ResultAltered
    result.assessment = assessment
    return result


def _holds(result: Result, figures: dict[str, Any], standing: Standing) -> bool:
    has_votes = list(result.grades.values_list("grade", "count")) == list(standing.counts.items())
    return has_votes and all(getattr(result, name) == figure for name, figure in figures.items())


def figures_of(counts: list[CertifiedTally], standing: Standing, rules: Rules) -> dict[str, Any]:
    """The fields of a result that follow from the signed counts. One plain grade needs no standing."""
    ballots, line = [ballot_figures(count) for count in counts], standing.deciding
    return {
        **ballots[0],
        **{name: sum(each[name] for each in ballots) for name in SUMMED},
        "base": line.base,
        "abstained": line.abstained,
        "invalid_rows": line.invalid,
        "grade": standing.grade,
        "standing_json": None if rules.is_plain_vote else standing.as_json(),
    }


def ballot_figures(count: CertifiedTally) -> dict[str, Any]:
    """The fields that all results of one count share."""
    returned = {channel.name: channel.returned for channel in count.channels}
    return {
        "poll_code": count.code,
        "book_digest": count.book_sha256,
        "round_number": count.round,
        "due": count.due,
        "present": count.present,
        "issued": count.total.issued,
        "returned": count.total.returned,
        "valid": count.total.valid,
        "invalid": count.total.invalid,
        "by_paper": returned.get(Channel.PAPER, 0) if count.code else count.total.returned,
        "by_phone": returned.get(Channel.SLIP, 0),
        "signed_by": "、".join(count.signed_by),
    }


def _words(standing: Standing, counted: SubjectCount, rules: Rules) -> dict[str, str]:
    """The rule as applied, and what the plan says beside such votes; in Chinese, whoever presses the button.

    Without an overall grade all criteria count together, so each person counts once for each.
    """
    lines = counted.bases[-1:] if rules.ballot.overall else counted.bases
    bases = {base: sum(line[base] for line in lines) for base in (lines[0] if lines else ())}
    with in_chinese():
        warnings = warnings_words([each for each in rules.warnings if bases and each.applies(standing.counts, bases)])
        return {"rule_text": how_decided(rules), "warnings": warnings}
