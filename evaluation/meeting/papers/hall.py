"""From a meeting to the papers for the hall, and from its vote to the papers of the count."""

from collections import Counter
from dataclasses import replace

from django.utils import timezone

from documents.facts import (
    Agenda,
    AttendeeRow,
    Ballot,
    BlankResultSheet,
    DeputyRow,
    GradeCell,
    HostScript,
    MeetingNotice,
    NameCards,
    OutcomeRow,
    Round,
    SignInSheet,
    TallyRow,
    TallySheet,
    Totals,
    ZeroReport,
)
from documents.speaking import in_chinese
from documents.vocabulary import reword
from evaluation.meeting.ballot_papers import ballot_grid, blank_results_grid, counting_grid
from evaluation.meeting.models import Meeting, line_of, on_agenda
from evaluation.meeting.presenters.officers import SCRUTINY, blank_signers, officers_of, signers
from evaluation.meeting.presenters.outcome import outcomes_of
from evaluation.meeting.presenters.people import others_words, own_line
from evaluation.meeting.proceedings import silent_at
from evaluation.meeting.queries import (
    agenda_of,
    attendance_of,
    enough_present,
    fewest_present,
    poll_of,
    rated_on,
    rules_of,
    slips_printed,
)
from evaluation.meeting.recorded import hour_is_known
from evaluation.meeting.spelling import correction_note, officer_names
from evaluation.meeting.standing_words import spoken
from evaluation.meeting.standings import Standing
from evaluation.meeting.states import MeetingState, Presence, VotingBy
from evaluation.plan.papers import ballot_facts, deputy_row, post_words, round_of, votes_words
from evaluation.plan.wording import how_decided
from voting.models import Poll
from voting.queries.figures import Printing, issued_by_channel, printings
from voting.queries.results import certified_tally
from voting.states import SIGNED, Role

SEQUENCE_WORDS = {
    "report": "听取代表述职报告",
    "questions": "提问和评议",
    "vote": "无记名民主测评",
    "leadership": "领导点评",
}
COUNTING_WORDS: dict[str, str] = {VotingBy.PAPER: "人工计票", VotingBy.PHONE: "系统计票", VotingBy.BOTH: "系统汇总"}
NOON = 12
SPARE_LINES = 3  # on the sign-in sheet of a single meeting, for whoever was not expected
MOST_POSTS = 4  # kinds of guests that are named one by one
NOT_COUNTED = Totals(due=0, present=0, issued=0, returned=0, valid=0, invalid=0)


def clock_words(meeting: Meeting) -> str:
    """上午9:00; "" where only the day is known."""
    if not hour_is_known(meeting):
        return ""
    local = timezone.localtime(meeting.starts_at)
    half, hour = ("上午", local.hour) if local.hour < NOON else ("下午", local.hour - NOON or NOON)
    return f"{half}{hour}:{local.minute:02d}"


def where(meeting: Meeting) -> dict[str, object]:
    """The fields that every paper of a meeting begins with."""
    on = timezone.localtime(meeting.starts_at).date()
    shared = round_of(meeting.plan, [item.assessment for item in agenda_of(meeting)])
    if meeting.adds_to_id:
        rules, is_group = rules_of(meeting), bool(meeting.voter_group)
        shared = replace(shared, **ballot_facts(rules), announced=rules.announce == "on_the_spot", is_part=is_group)
    return {
        "round": shared,
        "made_on": on,
        "title": meeting.title,
        "on": on,
        "place": meeting.place,
    }


def reporting(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in agenda_of(meeting))


def in_writing(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in agenda_of(meeting) if item.written)


def on_ballot(meeting: Meeting) -> tuple[DeputyRow, ...]:
    return tuple(deputy_row(item.assessment) for item in rated_on(meeting))


def deputies_note(meeting: Meeting) -> str:
    """The note on corrected names for a paper that names the deputies, the chair and the officers."""
    deputies = [item.subject.plain_name for item in agenda_of(meeting)]
    return correction_note(meeting, [*deputies, meeting.host_name, *(name for _role, name in officer_names(meeting))])


def _agenda(meeting: Meeting) -> tuple[str, ...]:
    rules = rules_of(meeting)
    outcome = "宣布测评结果" if rules.announce == "on_the_spot" else "说明测评结果会后反馈"
    words = SEQUENCE_WORDS | ({"report": "听取整改情况报告"} if meeting.plan.rates_again else {})
    items = [reword(words[part], meeting.plan.subjects) for part in rules.sequence]
    at = items.index(SEQUENCE_WORDS["vote"]) + 1 if SEQUENCE_WORDS["vote"] in items else len(items)
    return ("清点到会人数，通过监票人、计票人", *items[:at], outcome, *items[at:])


def meeting_notice(meeting: Meeting) -> MeetingNotice:
    """会议通知."""
    facts = round_of(meeting.plan, [item.assessment for item in agenda_of(meeting)])
    figures = attendance_of(meeting)
    return MeetingNotice(
        **(where(meeting) | {"made_on": None}),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        addressee=_addressee(meeting, facts),
        time=clock_words(meeting),
        reporting=reporting(meeting),
        agenda=_agenda(meeting),
        attending=f"{facts.audience}{figures.due}人" if figures.due else facts.audience,
        invited=guests_words(meeting),
        written=in_writing(meeting),
        has_groups=_has_groups(meeting),
        by_phone=meeting.voting_by in {VotingBy.PHONE, VotingBy.BOTH},
        paper_too=meeting.voting_by == VotingBy.BOTH,
    )


def _has_groups(meeting: Meeting) -> bool:
    """Whether deputies' groups have a part in it: a single meeting is held by the office alone."""
    return not meeting.plan.is_single_meeting and meeting.plan.congress.groups.exists()


def _addressee(meeting: Meeting, facts: Round) -> str:
    """Everybody whom the notice asks for something."""
    rated = reword("各述职代表", facts.subjects)
    if not facts.by_committee:
        groups = "各代表小组，" if _has_groups(meeting) else ""
        return (f"{meeting.group.name}，" if meeting.group else groups) + f"各选民代表、{rated}"
    return f"{facts.organiser}各组成人员，{rated}" + ("，各列席单位" if guests_words(meeting) else "")


def agenda(meeting: Meeting) -> Agenda:
    """会议议程."""
    return Agenda(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        time=clock_words(meeting),
        host=meeting.host_name,
        items=_agenda(meeting),
        written=in_writing(meeting),
        correction=deputies_note(meeting),
        reporting=reporting(meeting),
    )


def host_script(meeting: Meeting) -> HostScript:
    """主持词: with the figures as far as they are known, and the outcome only once it is announced."""
    rules, figures, poll = rules_of(meeting), attendance_of(meeting), poll_of(meeting)
    officers, silent = officers_of(poll), silent_at(meeting)
    with in_chinese():
        rule = how_decided(rules)
        own = own_line(meeting)
    issued, returned, valid, invalid = read_out(poll)
    return HostScript(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        host=meeting.host_name,
        due=figures.due,
        quorum=fewest_present(meeting, figures.due),
        written=in_writing(meeting),
        silent=tuple(row for row in reporting(meeting) if row.name in silent),
        written_unrated=not rules.written_on_ballot,
        correction=deputies_note(meeting),
        reporting=reporting(meeting),
        present=figures.present if enough_present(meeting, figures) else 0,  # else the blank, and both sentences
        guests=guests_words(meeting, present=bool(figures.present)),
        chief="、".join(officers.get(Role.CHIEF, [])),
        scrutineers="、".join(officers.get(Role.SCRUTINEER, [])),
        tellers="、".join(officers.get(Role.TELLER, [])),
        by_phone=_by_phone(poll) if slips_printed(meeting) else meeting.voting_by != VotingBy.PAPER,
        phone_only=meeting.voting_by == VotingBy.PHONE and not (poll and poll.printed_paper),
        own_line=own,
        tried=bool(_trial_ballots(poll)),
        leader=_leader(meeting),
        rule=rule,
        issued=issued,
        returned=returned,
        valid=valid,
        invalid=invalid,
        outcomes=outcome_rows(meeting),
    )


def outcome_rows(meeting: Meeting) -> tuple[OutcomeRow, ...]:
    """What is announced about each deputy; nothing before it is, and nothing where it is told in private."""
    joint = "合并计票，" if rules_of(meeting).voter_groups else ""  # the ballots named beside it are this hall's
    return tuple(
        OutcomeRow(
            name=outcome.name,
            counts=joint + standing_votes(outcome.standing)
            if outcome.standing
            else votes_words(outcome.counts, outcome.abstained, outcome.invalid),
            grade=outcome.grade,
        )
        for outcome in outcomes_of(meeting)
    )


def standing_votes(standing: Standing) -> str:
    """`votes_words` for any other ballot."""
    with in_chinese():
        return spoken(standing)


def _leader(meeting: Meeting) -> str:
    """The chairman of the committee, with the post, if exactly one is expected; otherwise the pen names who speaks."""
    heads = meeting.attendees.filter(title__regex=r"(^|常委会)主任$")
    return "".join(f"{head.title}{head.name}" for head in heads) if len(heads) == 1 else ""


def _by_phone(poll: Poll | None) -> bool:
    """Unless only paper ballots were printed: the papers do not speak of a square code that nobody has."""
    if poll is None or not poll.printed_paper:
        return True
    return poll.batches.filter(trial=False, voided=False, count__gt=0).exists()


def _trial_ballots(poll: Poll | None) -> int:
    """How many ballots were cast on trial and wiped before the vote: what the host says and the certificate agree."""
    trial = poll.events.filter(action="end_trial").last() if poll else None
    return int(trial.facts.get("trial_cast", 0)) if trial else 0


def read_out(poll: Poll | None) -> tuple[int, int, int, int]:
    """Issued, returned, valid and invalid ballots, once the scrutineers have signed them; zeros before."""
    if poll is None or poll.state not in SIGNED:
        return 0, 0, 0, 0
    total = certified_tally(poll).total
    return total.issued, total.returned, total.valid, total.invalid


def guests_words(meeting: Meeting, *, present: bool = False) -> str:
    """Who attends without a vote, by post: 乡镇人大主席15人. Many different posts are summed up.

    `present`: only those who have come.
    """
    guests = meeting.attendees.filter(votes=False, staff=False).exclude(on_agenda())
    if present:
        guests = guests.filter(presence=Presence.PRESENT)
    posts = Counter(guests.values_list("title", flat=True))
    if not posts:
        return ""
    if "" in posts or len(posts) > MOST_POSTS:
        return f"有关方面负责人{posts.total()}人"
    return "、".join(f"{post}{count}人" for post, count in posts.items())


def sign_in_sheet(meeting: Meeting) -> SignInSheet:
    """签到册."""
    listed = list(meeting.attendees.all())
    posts = {line_of(item.assessment, listed): post_words(item.assessment) for item in agenda_of(meeting)}
    figures = attendance_of(meeting)
    with in_chinese():
        unnamed = figures.due - sum(person.votes for person in listed)
        people = (AttendeeRow(name="", kind=str(meeting.voting_capacity.label)),) * unnamed + tuple(
            AttendeeRow(
                name="" if person.is_numbered else person.name,
                post=person.title or posts.get(person, ""),
                kind=person.capacity,
            )
            for person in listed
        )
        return SignInSheet(
            **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
            people=people + (AttendeeRow(name=""),) * (SPARE_LINES if meeting.plan.is_single_meeting else 0),
            correction=correction_note(meeting),
            due=figures.due,
            others=others_words(figures),
        )


def name_cards(meeting: Meeting, kind: type[NameCards] = NameCards) -> NameCards:
    """座签 of everybody expected; NamePlates for stands."""
    names = tuple(person.name for person in meeting.attendees.order_by("order", "pk") if not person.is_numbered)
    return kind(round=round_of(meeting.plan), made_on=None, names=names)


def ballot(meeting: Meeting, kind: type[Ballot] = Ballot) -> Ballot:
    """民主测评票; HalfBallot on half a sheet."""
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
        grid=blank_results_grid(rules, [row.name for row in rated]),
        rule=rule,
        counting=COUNTING_WORDS.get(meeting.voting_by, ""),
        signers=blank_signers(meeting, poll_of(meeting)),
    )


def printing_words(poll: Poll) -> str:
    """Each printing that still counts: when, by whom, how many; after the first also before whom and why."""
    return "；".join(_printing(printing) for printing in printings(poll) if printing.state != "void")


def _printing(printing: Printing) -> str:
    at = timezone.localtime(printing.at)
    counts = (("投票码", printing.slips), ("纸质票", printing.paper))
    kinds = "、".join(f"{name}{count}张" for name, count in counts if count)
    words = f"{at.month}月{at.day}日{at.hour}时{at.minute:02d}分{printing.by}印{kinds}"
    return f"{words}，监票人{printing.witness}在场，原因：{printing.reason}" if printing.witness else words


def leftover_words(poll: Poll) -> str:
    """印制=发出+销毁, and how many are missing for which reason."""
    paper = poll.printed_figures
    issued = sum(issued_by_channel(poll).values())
    what = "测评票" if not _by_phone(poll) else "投票码和纸质测评票" if poll.printed_paper else "投票码"
    words = f"共印制{what}{paper.printed}张，发出{issued}张，当众销毁{paper.destroyed}张"
    return f"{words}，缺少{paper.missing}张，原因：{poll.missing_reason}。" if paper.missing else f"{words}。"


def zero_report(meeting: Meeting, poll: Poll) -> ZeroReport:
    """零票证明, once the box was opened."""
    at = timezone.localtime(poll.events.filter(action="open_poll").latest("pk").at)
    return ZeroReport(
        **where(meeting),  # type: ignore[arg-type]  # the fields that all papers of a meeting share
        time=f"{at.hour}时{at.minute:02d}分",
        questions=tuple(subject.title for subject in poll.subjects()),
        trial_ballots=_trial_ballots(poll),
        slips=poll.printed_figures.printed,
        printing=printing_words(poll),
        digest=poll.frozen_sha256,
        by_phone=_by_phone(poll),
        signers=signers(poll, SCRUTINY),
    )
