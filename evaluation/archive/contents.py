"""What goes into a bundle: kept papers, ballot books, tables, and the index of what was filed."""

from collections.abc import Callable, Iterable, Iterator

from django.utils.timezone import localdate
from django.utils.translation import override

from documents.bundle import BundleEntry, Folder, IndexRow, archive_code, safe_name, table
from documents.bundle.pdf import normalised, pages_of
from documents.facts import KINDS, ArchiveIndex, ArchiveRow
from documents.papers import title_of
from evaluation.archive.catalogue import meeting_name
from evaluation.archive.models import Paper
from evaluation.archive.register import filed_papers
from evaluation.archive.retention import classes_of
from evaluation.archive.templating import render_own
from evaluation.meeting.models import Attendee, Meeting
from evaluation.meeting.states import MeetingState, Presence
from evaluation.plan.models import Plan
from evaluation.plan.papers import round_of
from evaluation.rectification.models import Item
from evaluation.rectification.papers import STATE_WORDS
from evaluation.rectification.states import ItemState
from evaluation.result.models import Result
from evaluation.roster.office import signature_of
from voting.book import verifier
from voting.models import Poll
from voting.queries.results import book_bytes, book_name, totals_bytes, totals_name
from voting.states import SIGNED

PRESENCE_WORDS = {
    Presence.EXPECTED: "未到",
    Presence.PRESENT: "到会",
    Presence.LEAVE: "请假",
    Presence.ABSENT: "缺席",
}


def papers(plan: Plan) -> list[Paper]:
    """Kept papers in the order of the year; of several makings of one paper the last counts."""
    last = {(paper.kind, paper.file_name): paper for paper in filed_papers(plan)}
    kinds, meetings = list(KINDS), ["", *plan.meetings.order_by("starts_at", "pk").values_list("code", flat=True)]

    def sort_key(paper: Paper) -> tuple[int, int, int, str]:
        order = paper.assessment.order if paper.assessment else 0
        return kinds.index(paper.kind), order, meetings.index(paper.meeting_code), paper.file_name

    return sorted(last.values(), key=sort_key)


def bundle_entries(plan: Plan) -> Iterator[BundleEntry]:
    """Every file of the bundle; each is read when the writer asks for it."""
    for paper in papers(plan):
        stem, _dot, ending = paper.file_name.rpartition(".")
        yield BundleEntry(KINDS[paper.kind].folder, safe_name(stem, ending=ending), _content(paper))
    for poll in polls(plan):
        yield BundleEntry.of(Folder.BALLOT_BOOK, book_name(poll), book_bytes(poll))
        yield BundleEntry.of(Folder.BALLOT_BOOK, totals_name(poll), totals_bytes(poll))
    yield BundleEntry.of(Folder.BALLOT_BOOK, "verify.py", verifier())
    yield BundleEntry(Folder.INDEX, "归档目录.docx", lambda: (render_own(plan.congress, archive_index(plan)),))
    yield BundleEntry(Folder.TABLES, "参会人员.csv", lambda: _attendance(plan))
    yield BundleEntry(Folder.TABLES, "测评结果.csv", lambda: _results(plan))
    yield BundleEntry(Folder.TABLES, "整改事项.csv", lambda: _items(plan))


def _content(paper: Paper) -> Callable[[], Iterable[bytes]]:
    """A PDF carries the moment of its making; without it the same year gives the same bytes."""
    if paper.file_name.endswith(".pdf"):
        return lambda: (normalised(content_of(paper)),)
    return lambda: (content_of(paper),)


def content_of(paper: Paper) -> bytes:
    with paper.file.open("rb") as file:
        return bytes(file.read())


def polls(plan: Plan) -> Iterator[Poll]:
    """The certified votes of the plan's meetings."""
    codes = Meeting.objects.filter(plan=plan).exclude(poll_code="").values_list("poll_code", flat=True)
    yield from Poll.objects.filter(code__in=list(codes), state__in=SIGNED).order_by("code")


def index_rows(plan: Plan) -> Iterator[IndexRow]:
    """归档目录: one line a paper (its PDF is not another), numbered through each retention period."""
    numbers: dict[str, int] = {}
    filed = papers(plan)
    meetings = {meeting.code: meeting_name(meeting) for meeting in plan.meetings.select_related("plan", "group")}
    printed = {(paper.kind, paper.file_name): paper for paper in filed if paper.file_name.endswith(".pdf")}
    classes, issuer = classes_of(plan), signature_of(plan.congress)
    for paper in filed:
        if not paper.file_name.endswith(".docx"):
            continue
        period = classes[KINDS[paper.kind].retention].code
        numbers[period] = numbers.get(period, 0) + 1
        beside = printed.get((paper.kind, paper.file_name.removesuffix(".docx") + ".pdf"))
        about = paper.assessment.mandate.deputy.distinct_name if paper.assessment else ""
        letter = getattr(paper, "letter", None)
        yield IndexRow(
            code=archive_code(fonds=fonds_of(plan), year=plan.year, period=period, body="RD", item=numbers[period]),
            document_number=str(letter.number) if letter else "",
            author=about if paper.kind in {"duty_report", "rectify_plan", "rectify_report"} else issuer,
            title=_title(paper, about or meetings.get(paper.meeting_code, "")),
            date=f"{paper.written_on:%Y%m%d}" if paper.written_on else f"{plan.year}0000",  # no day is known
            pages=pages_of(content_of(beside)) if beside else None,
            remark=f"已撤回：{letter.withdrawn_because}" if letter and letter.withdrawn_because else "",
        )


def _title(paper: Paper, about: str) -> str:
    """题名: the title that the paper bears, and whom or which meeting it is about where the title does not say so."""
    title = title_of(content_of(paper)) or KINDS[paper.kind].name
    return title if not about or about in title else f"{title}（{about}）"


def archive_index(plan: Plan) -> ArchiveIndex:
    """归档文件目录 as a paper: the same lines as the table."""
    rows = tuple(
        ArchiveRow(
            reference=row.code,
            number=row.document_number,
            responsible=row.author,
            title=row.title,
            on=row.date,
            secrecy=row.secrecy,
            pages=row.pages or 0,
            note=row.remark,
        )
        for row in index_rows(plan)
    )
    classes = classes_of(plan)
    years = sorted({classes[KINDS[paper.kind].retention].years for paper in papers(plan)}, key=lambda n: (n > 0, -n))
    periods = "、".join(f"{count}年" if count else "永久" for count in years)
    return ArchiveIndex(round=round_of(plan), made_on=localdate(), retention=periods, rows=rows)


def fonds_of(plan: Plan) -> str:
    """全宗号: the congress's code until the archives bureau has given one."""
    return plan.congress.fonds_number or plan.congress.code.replace("-", "")


def _attendance(plan: Plan) -> Iterator[bytes]:
    held = Meeting.objects.filter(plan=plan).exclude(state=MeetingState.CANCELLED)
    people = Attendee.objects.filter(meeting__in=held).select_related("meeting__plan")
    with override("zh-hans"):
        rows = [
            (
                person.meeting.title,
                person.name,
                person.title,
                person.capacity,
                "是" if person.votes else "否",
                PRESENCE_WORDS[Presence(person.presence)],
                person.leave_reason,
            )
            for person in people.order_by("meeting__starts_at", "meeting", "order", "pk")
        ]
    return table(("会议", "姓名", "单位及职务", "参会身份", "参加测评", "到会情况", "请假事由"), rows)


def _results(plan: Plan) -> Iterator[bytes]:
    results = list(
        Result.objects.filter(assessment__plan=plan)
        .select_related("assessment__mandate__deputy")
        .prefetch_related("grades")
        .order_by("assessment__order", "pk")
    )
    grades = [grade.grade for grade in results[0].grades.all()] if results else []
    ballots = ("应到人数", "实到人数", "发出票数", "收回票数", "有效票数", "无效票数")
    headings = ("姓名", *grades, "弃权", "无效", *ballots, "等次", "票册摘要")
    rows = (
        (
            result.assessment.mandate.deputy.distinct_name,
            *(grade.count for grade in result.grades.all()),
            result.abstained,
            result.invalid_rows,
            result.due,
            result.present,
            result.issued,
            result.returned,
            result.valid,
            result.invalid,
            result.grade,
            result.book_digest,
        )
        for result in results
    )
    return table(headings, rows)


def _items(plan: Plan) -> Iterator[bytes]:
    items = Item.objects.filter(assessment__plan=plan).select_related("assessment__mandate__deputy").order_by("pk")
    rows = (
        (
            item.assessment.mandate.deputy.distinct_name,
            item.problem,
            item.measure,
            item.responsible,
            item.due_on or "",
            STATE_WORDS[ItemState(item.state)],
        )
        for item in items
    )
    return table(("代表", "问题", "整改措施", "责任人", "完成时限", "办理结果"), rows)
