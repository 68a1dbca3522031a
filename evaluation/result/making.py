"""From a signed count to the rows of results: that of a poll, or a recorded tally."""

from datetime import datetime, time
from itertools import pairwise
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_noop

from documents.speaking import in_chinese
from evaluation.core.notices import announce
from evaluation.meeting.recorded import graded, rows_of
from evaluation.meeting.tally_models import RecordedTally
from evaluation.plan.models import Assessment
from evaluation.plan.parameters import Rules
from evaluation.plan.wording import rule_words, warnings_words
from evaluation.result.errors import AlreadyNotified
from evaluation.result.models import GradeCount, Result
from evaluation.result.queries import IN_PUBLIC
from evaluation.result.states import ResultState
from evaluation.roster.models import Membership
from voting.errors import ResultAltered
from voting.specs import CertifiedTally, QuestionTally
from voting.states import Channel

CORRECTED = gettext_noop("Your result for %(year)s was corrected. Read it again: your time to object starts anew.")
WITHDRAWN = gettext_noop("Your result for %(year)s was entered by mistake and has been withdrawn.")


def from_poll(assessment: Assessment, count: CertifiedTally, asked: QuestionTally, rules: Rules) -> tuple[Result, bool]:
    """The result, and whether it is new. Raises AlreadyNotified, ResultAltered."""
    known = Result.objects.select_for_update().filter(assessment=assessment).first()
    if known is not None and known.poll_code == count.code:
        return _as_signed(assessment, count, asked), False
    if known is not None and known.state != ResultState.GRADED:
        raise AlreadyNotified
    return _store(assessment, count, asked, rules, None), True


def from_tally(tally: RecordedTally, rules: Rules, by: Membership) -> list[tuple[Result, bool]]:
    """The same for each row. Whoever knew other figures is told again. Raises AlreadyNotified, ResultAltered."""
    count, made = graded(tally), []
    for row, asked in zip(rows_of(tally), count.questions, strict=True):
        known = Result.objects.select_for_update().filter(assessment=row.assessment).first()
        if known is not None and known.tally_id == tally.pk:
            made.append((_as_signed(row.assessment, count, asked), False))
            continue
        notified = known is not None and known.state != ResultState.GRADED
        if known is not None and notified and known.tally_id is None:
            raise AlreadyNotified
        result = _store(row.assessment, count, asked, rules, tally)
        follow_tally(result, tally, rules, by, notified=notified)
        if notified and tally.corrects and figures_in(tally.corrects, asked.ref) != figures_in(tally, asked.ref):
            notify_again(result, tally, rules, by)
        made.append((result, True))
    return made


def follow_tally(result: Result, tally: RecordedTally, rules: Rules, by: Membership, *, notified: bool) -> None:
    """The day on which all were told stands on the entry."""
    if tally.notified_on and (not notified or _was_notified_with_all(result, tally)):
        _mark_notified(result, tally, rules, by)


def figures_in(tally: RecordedTally, code: str) -> tuple[object, ...] | None:
    """All that an entry says about one deputy's votes; None if it has no such row."""
    columns = "counts", "figures", "abstained", "invalid", "recused", "recused_absent"
    row = tally.rows.filter(assessment__code=code).values_list(*columns)
    totals = tally.due, tally.present, tally.issued, tally.returned, tally.invalid
    return next(((*totals, *cells) for cells in row), None)


def corrections_for(result: Result) -> list[RecordedTally]:
    """The corrections that changed this deputy's figures, the earliest first."""
    if result.tally is None or result.tally.corrects_id is None:
        return []
    code, entries = result.assessment.code, RecordedTally.objects.filter(meeting=result.tally.meeting_id)
    return [entry for former, entry in pairwise(entries) if figures_in(former, code) != figures_in(entry, code)]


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


def _mark_notified(result: Result, tally: RecordedTally, rules: Rules, by: Membership) -> None:
    day = tally.notified_on or timezone.localdate()
    result.notified_entered_at = result.notified_entered_at or result.notified_at or timezone.now()
    result.notified_at = max(timezone.make_aware(datetime.combine(day, time.min)), tally.meeting.starts_at)
    if result.state == ResultState.GRADED:
        result.state, result.notified_by = _notified_state(rules), by
    result.save(update_fields=["state", "notified_at", "notified_entered_at", "notified_by"])


def notify_again(result: Result, tally: RecordedTally, rules: Rules, by: Membership) -> None:
    """The correction answers an open objection, so that the deputy can object to the new figures."""
    now = timezone.now()
    answer = f"测评结果已更正。更正原因：{tally.reason}"
    result.objections.filter(answered_at=None).update(answer=answer, answered_at=now, answered_by=by)
    result.state, result.notified_entered_at, result.acknowledged_at = _notified_state(rules), now, None
    result.publication = None  # the new figures were not published
    result.save(update_fields=["publication", "state", "notified_entered_at", "acknowledged_at"])
    link = reverse("result", args=[result.assessment.code])
    notify_deputy(result.assessment, f"result.corrected:{tally.pk}", CORRECTED, link)


def _store(
    assessment: Assessment, count: CertifiedTally, asked: QuestionTally, rules: Rules, tally: RecordedTally | None
) -> Result:
    counts = dict(zip(count.scale, asked.grades, strict=True))
    result, _made = Result.objects.update_or_create(
        assessment=assessment, defaults={**_figures(count, asked), **_words(counts, asked, rules), "tally": tally}
    )
    store_counts(result, counts)
    return _as_signed(assessment, count, asked)


def store_counts(result: Result, counts: dict[str, int]) -> None:
    result.grades.all().delete()
    GradeCount.objects.bulk_create(
        GradeCount(result=result, order=order, grade=name, count=votes)
        for order, (name, votes) in enumerate(counts.items(), start=1)
    )


def _as_signed(assessment: Assessment, count: CertifiedTally, asked: QuestionTally) -> Result:
    """The result as the database holds it now. Raises ResultAltered if that is not what was signed."""
    result = Result.objects.filter(assessment=assessment, **_figures(count, asked)).first()
    counts = list(zip(count.scale, asked.grades, strict=True))
    if result is None or list(result.grades.values_list("grade", "count")) != counts:
        raise ResultAltered
    result.assessment = assessment
    return result


def _figures(count: CertifiedTally, asked: QuestionTally) -> dict[str, str | int]:
    own = {"base": asked.base, "grade": asked.grade, "abstained": asked.abstain, "invalid_rows": asked.invalid}
    return ballot_figures(count) | own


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


def _words(counts: dict[str, int], asked: QuestionTally, rules: Rules) -> dict[str, str]:
    """The rule as applied, and what the plan says beside such votes.

    What goes on a paper is in the office's language, whoever presses the button.
    """
    with in_chinese():
        return {
            "rule_text": rule_words(rules.grading) if rules.grading else "",
            "warnings": warnings_words([each for each in rules.warnings if each.applies(counts, asked.bases)]),
        }
