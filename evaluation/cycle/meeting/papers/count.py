"""The papers of the vote: ballot, blank sheets for the count, and the certificate of the empty box."""

from django.utils import timezone

from documents.facts import (
    Ballot,
    BlankResultSheet,
    GradeCell,
    TallyRow,
    TallySheet,
    Totals,
    ZeroReport,
)
from documents.facts.words import words_of
from documents.speaking import in_chinese
from documents.statements.ballot import what_was_printed
from documents.vocabulary import DEPUTY
from evaluation.cycle.meeting.count.paper_tables import ballot_grid, blank_results_grid, counting_grid
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.officers import SCRUTINY, blank_signers, signers
from evaluation.cycle.meeting.presenters.people import own_line
from evaluation.cycle.meeting.proceedings.paper_facts import offers_phones, on_ballot, trial_ballots, where
from evaluation.cycle.meeting.proceedings.spelling import correction_note
from evaluation.cycle.meeting.queries import (
    poll_of,
    rules_of,
)
from evaluation.cycle.meeting.states import MeetingState, VotingBy
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.plan.wording import how_decided
from voting.models import Poll
from voting.queries.figures import Printing, issued_by_channel, printings, spares_used

COUNTING_WORDS: dict[str, str] = {VotingBy.PAPER: "人工计票", VotingBy.PHONE: "电子计票", VotingBy.BOTH: "电子计票"}
NOT_COUNTED = Totals(due=0, present=0, issued=0, returned=0, valid=0, invalid=0)


def ballot(meeting: Meeting, kind: type[Ballot] = Ballot) -> Ballot:
    """民主测评票; HalfBallot on half a sheet, and RunOffBallot with its names left blank."""
    with in_chinese():
        own = own_line(meeting)
    # once it has been used, a ballot printed anew must say where it differs from the one that people marked
    used = meeting.state == MeetingState.CLOSED
    rated = on_ballot(meeting)
    return kind(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        correction=correction_note(meeting, [row.name for row in rated]) if used else "",
        reporting=rated,
        grid=ballot_grid(rules_of(meeting), [row.name for row in rated]),
        remarks=rules_of(meeting).ballot_remarks,
        own_line=own,
    )


def blank_tally_sheet(meeting: Meeting) -> TallySheet:
    """计票统计表 with empty cells, for counting by hand in 正 strokes."""
    grades = rules_of(meeting).scale
    rows = tuple(
        TallyRow(name=row.name, cells=tuple(GradeCell(grade=grade, count=0) for grade in grades))
        for row in on_ballot(meeting)
    )
    return TallySheet(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        totals=NOT_COUNTED,
        rows=rows,
        grid=counting_grid(rules_of(meeting), [row.name for row in rows]),
        counted=False,
        signers=blank_signers(meeting, poll_of(meeting)),
        beside_phones=meeting.voting_by == VotingBy.BOTH,
    )


def blank_result_sheet(meeting: Meeting) -> BlankResultSheet:
    """测评结果报告单 with empty cells, to be signed and read out in the hall."""
    rules, rated = rules_of(meeting), on_ballot(meeting)
    with in_chinese():
        rule = how_decided(rules)
    return BlankResultSheet(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        rated=rated,
        grid=blank_results_grid(rules, [row.name for row in rated], vocabulary_of(meeting.plan)),
        rule=rule,
        counting=COUNTING_WORDS.get(meeting.voting_by, ""),
        signers=blank_signers(meeting, poll_of(meeting)),
    )


def printing_words(poll: Poll) -> str:
    """Each printing that still counts: when, by whom, how many; after the first also before whom and why."""
    return "；".join(_printing(printing) for printing in printings(poll) if printing.state != "void")


def reprint_words(poll: Poll) -> str:
    """Those that needed a scrutineer and a reason."""
    return "；".join(_printing(each) for each in printings(poll) if each.state != "void" and each.witness)


def _printing(printing: Printing) -> str:
    at = timezone.localtime(printing.at)
    counts = (("投票码", printing.slips), ("纸质票", printing.paper))
    kinds = "、".join(f"{name}{count}张" for name, count in counts if count)
    words = f"{at.month}月{at.day}日{at.hour}时{at.minute:02d}分{printing.by}印{kinds}"
    return f"{words}，监票人{printing.witness}在场，原因：{printing.reason}" if printing.witness else words


def leftover_words(poll: Poll, vocabulary: str = DEPUTY) -> str:
    """印制=发出+代投用去+销毁, and how many are missing for which reason."""
    paper = poll.printed_figures
    issued = sum(issued_by_channel(poll).values())
    ballot = words_of(vocabulary).ballot
    what = what_was_printed(ballot, by_phone=offers_phones(poll), on_paper=bool(poll.printed_paper))
    used = spares_used(poll)
    for_paper = f"代投纸质票用去投票码{used}张，" if used else ""
    words = f"共印制{what}{paper.printed}张，发出{issued}张，{for_paper}当众销毁{paper.destroyed - used}张"
    return f"{words}，缺少{paper.missing}张，原因：{poll.missing_reason}。" if paper.missing else f"{words}。"


def zero_report(meeting: Meeting, poll: Poll) -> ZeroReport:
    """零票证明, once the box was opened."""
    at = timezone.localtime(poll.events.filter(action="open_poll").latest("pk").at)
    return ZeroReport(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        time=f"{at.hour}时{at.minute:02d}分",
        questions=tuple(subject.title for subject in poll.subjects()),
        trial_ballots=trial_ballots(poll),
        slips=poll.printed_figures.printed,
        printing=printing_words(poll),
        reprints=reprint_words(poll),
        digest=poll.frozen_sha256,
        by_phone=offers_phones(poll),
        on_paper=bool(poll.printed_paper),
        signers=signers(poll, SCRUTINY),
    )
