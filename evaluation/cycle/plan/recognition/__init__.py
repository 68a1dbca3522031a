"""Extracts a plan's rules from the text of an office's scheme (实施方案), without using Django or the clock.

Start with `recognise(clean(text), year)`, which tries one recogniser for each rule. A rule that the text does not state
is left out. If a passage has several readings, all are returned, so that the clerk can choose.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

from evaluation.cycle.plan.recognition import (
    afterwards,
    consequences,
    grading,
    items,
    limits,
    meeting,
    people,
    results,
    vocabulary,
)
from evaluation.cycle.plan.recognition.clauses import Unused
from evaluation.cycle.plan.recognition.demands import demanded
from evaluation.cycle.plan.recognition.findings import Fact, Finding, Recogniser, basis_of
from evaluation.cycle.plan.recognition.own_ballots import own_ballot
from evaluation.cycle.plan.recognition.own_reviews import review_schedule, reviewed
from evaluation.cycle.plan.recognition.own_sentences import own_sentences
from evaluation.cycle.plan.recognition.schedule import StageDays, rectify_within, schedule
from evaluation.cycle.plan.recognition.text import SchemeText, Sentence, clean, names_scheme
from evaluation.cycle.plan.recognition.unused import Account

__all__ = ["Fact", "Finding", "Recognised", "Sentence", "StageDays", "Unused", "basis_of", "clean", "recognise"]

# Each key is a parameter of the plan.
RECOGNISERS: Mapping[str, Recogniser] = {
    "legal_basis": items.basis,
    "approved_by": vocabulary.approved_by,
    "evaluators": vocabulary.evaluators,
    "reporting_level": people.reporting_level,
    "period": vocabulary.period,
    "stages": afterwards.stages,
    "demanded": demanded,
    "word_limit": limits.word_limit,
    "word_minimum": limits.word_minimum,
    "oral_share": people.oral_share,
    "written_on_ballot": vocabulary.written_on_ballot,
    "minutes_limit": limits.minutes_limit,
    "meeting_name": meeting.meeting_name,
    "invited": people.invited,
    "sequence": meeting.sequence,
    "scale": meeting.scale,
    "quorum": meeting.quorum,
    "blank_is": vocabulary.blank_is,
    "void_scope": vocabulary.void_scope,
    "own_line": vocabulary.own_line,
    "grading": grading.grading,
    "warnings": grading.warnings,
    "announce": results.announce,
    "published_later": results.published_later,
    "after_poor": consequences.after_poor,
    "poor_grades": consequences.poor_grades,
    "poor_votes": consequences.poor_votes,
    "reviewed_by": vocabulary.reviewed_by,
    "leader_collects": vocabulary.leader_collects,
    "office_takes_plans": vocabulary.office_takes_plans,
    "leadership_remarks": vocabulary.leadership_remarks,
    "channels": afterwards.channels,
    "use_of_result": afterwards.use_of_result,
    "commends": afterwards.commends,
    "report_to": results.report_to,
    "report_to_name": results.report_to_name,
    "coverage": people.coverage,
    "voters_about": people.voters_about,
    "voters_minimum": people.voters_minimum,
    "voters_share": people.voters_share,
    "by_constituency": vocabulary.by_constituency,
    "own_constituency_only": vocabulary.own_constituency_only,
    "objections": afterwards.objections,
    "sign_off": afterwards.sign_off,
    "objection_days": afterwards.objection_days,
    "feedback_days": afterwards.feedback_days,
    "measures_days": afterwards.measures_days,
    "measures_from_meeting": afterwards.measures_from_meeting,
    "measures_by": afterwards.measures_by,
    "rectify_within": rectify_within,
}
_ANY_YEAR, _MANY_RULES = 2025, 4
# These recognisers accept weak evidence, so they are skipped if one of the product's own sentences gave the rule.
_BY_WEAK_SIGNS = {"sequence", "reviewed_by", "meeting_name", "approved_by", "scale"}


@dataclass(frozen=True)
class Recognised:
    """Everything that was recognised in a scheme's text.

    `year` is the year that the text names, if any. `own` holds the sentences that this product itself generated.
    """

    text: SchemeText
    year: int | None
    rules: Mapping[str, Fact]
    items: Fact | None
    schedule: Mapping[str, StageDays]
    own: frozenset[Sentence]

    @property
    def schemes(self) -> tuple[str, ...]:
        """Return the titles of the schemes if the text holds more than one, or else an empty tuple.

        A part counts as a scheme if it has content items, or if it has several rules and is not an annex.
        """
        lines = self.text.text.split("\n")
        starts = [at for at, line in enumerate(lines) if names_scheme(line)]
        titles: list[str] = []
        for start, end in pairwise([*starts, len(lines)]) if len(starts) > 1 else ():
            part = recognise("\n".join(lines[start:end]), self.year or _ANY_YEAR)
            is_annex = bool(start) and lines[start - 1].startswith("附") and bool(titles)
            if part.items or (len(part.rules) >= _MANY_RULES and not is_annex):
                titles.append(lines[start])
        return tuple(titles) if len(titles) > 1 else ()

    @property
    def subjects(self) -> str:
        """Return the kind of subject if the text is a review's plan that this product generated, or else ""."""
        return reviewed(self.text)

    @cached_property
    def unused(self) -> tuple[Unused, ...]:
        """Return the clauses from which no rule, content item or date was taken."""
        listed = {sentence.line for sentence in self.items.findings[0].sentences} if self.items else set()
        whole = {sentence for sentence in self.text.sentences if sentence.line in listed} | self.own
        if self.subjects:
            whole |= {sentence for days in self.schedule.values() for sentence in days.sentences}
        return tuple(Account(self.text, self.rules, self.schedule, whole, RECOGNISERS).unused())


def recognise(text: str, year: int) -> Recognised:
    """Return the rules, content items and dates in a text from `clean`. The dates are moved to `year`."""
    scheme = SchemeText(text)
    listed = tuple(items.content_items(scheme))
    lines = frozenset(sentence.line for each in listed for sentence in each.sentences)
    by_parameter, own = _findings(scheme, lines)
    return Recognised(
        text=scheme,
        year=scheme.year,
        rules={key: Fact(tuple(findings)) for key, findings in by_parameter.items() if findings},
        items=Fact(listed) if listed else None,
        schedule=review_schedule(scheme, year) if reviewed(scheme) else schedule(SchemeText(text, lines), year),
        own=own,
    )


def _findings(scheme: SchemeText, listed: frozenset[int]) -> tuple[dict[str, list[Finding]], frozenset[Sentence]]:
    """Return the findings for each parameter, and the sentences that this product itself generated.

    `listed` holds the numbers of the paragraphs that list what deputies report on.
    """
    ballot, marking = own_ballot(scheme)
    grades = tuple(ballot["scale"].value) if "scale" in ballot else ()
    by_parameter, own = own_sentences(SchemeText(scheme.text, withheld=frozenset(marking), grades=grades))
    by_parameter |= {key: [finding] for key, finding in ballot.items()}
    own |= marking
    if any(group["weight"] != "0" for finding in by_parameter.get("voter_groups", ()) for group in finding.value):
        by_parameter.pop("voters_name", None)  # that finding is only the names of the groups
    rest = SchemeText(scheme.text, withheld=scheme.headings | own, grades=grades)
    offered = {
        "stages": SchemeText(scheme.text, listed, rest.withheld),  # a report's content items are not stages
        "demanded": SchemeText(scheme.text, listed),
        "channels": SchemeText(scheme.text, listed, scheme.headings),
        # the headings are included, because an agenda consists of them
        "sequence": SchemeText(scheme.text, withheld=frozenset(own)),
    }
    for key, recogniser in RECOGNISERS.items():
        if key not in by_parameter.keys() & _BY_WEAK_SIGNS:
            by_parameter.setdefault(key, []).extend(recogniser(offered.get(key, rest)))
    taken = {finding.sentences for finding in by_parameter["poor_votes"] if finding.value}
    by_parameter["warnings"] = [
        finding for finding in by_parameter["warnings"] if finding.value or finding.sentences not in taken
    ]
    if len(by_parameter["stages"]) > 1:
        by_parameter["stages"] = [afterwards.all_stages(by_parameter["stages"])]
    return by_parameter, frozenset(own)
