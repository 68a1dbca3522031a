"""What goes into a bundle or a supplement: kept papers, attachments, ballot books, tables, and their index."""

import re
from collections import Counter
from collections.abc import Callable, Container, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date

from django.db.models import BooleanField, ExpressionWrapper, Q, QuerySet
from django.utils.timezone import localdate

from documents.bundle import BundleEntry, Folder, IndexRow, archive_code, safe_name
from documents.bundle.pdf import normalised, pages_of
from documents.facts import KINDS, ArchiveIndex, ArchiveRow
from documents.facts.words import words_of
from documents.papers import title_of
from evaluation.archive.attachments import Attachment, attachments
from evaluation.archive.catalogue import meeting_name
from evaluation.archive.data_tables import attendance_table, items_table, results_table
from evaluation.archive.finals import current_finals, superseded_prints
from evaluation.archive.models import OF_A_FINAL, FinalVersion, KeptCopy, Paper, UpwardReport
from evaluation.archive.register import content_of as content_of  # noqa: PLC0414 - released under this path
from evaluation.archive.register import filed_papers, handed_out
from evaluation.archive.retention import classes_of
from evaluation.archive.templating import render_own
from evaluation.archive.use import SENT_AHEAD
from evaluation.meeting.models import Meeting
from evaluation.meeting.states import MeetingState
from evaluation.plan.models import Plan
from evaluation.plan.paper_registry import Entry
from evaluation.plan.papers import round_of, vocabulary_of
from evaluation.plan.parties import session_presidium, upward_parties
from evaluation.plan.queries import approval_of, rules_of
from evaluation.rectification.models import Item
from evaluation.roster.office import signature_of
from voting.book import verifier
from voting.models import Poll
from voting.queries.results import book_bytes, book_name, totals_bytes, totals_name
from voting.states import SIGNED

# generated from the count or the register, so they are filed beside their final version; other drafts give way to it
KEPT_BESIDE = frozenset({"zero_report", "tally_sheet", "result_sheet", "dispatch_sheet"})
OF_ITEMS = frozenset({"rectify_plan", "rectify_report"})
BY_THE_DEPUTY = OF_ITEMS | {"duty_report"}
FROM_PAPER = "据代录内容生成，非本人原件"
PHOTOS = (".jpg", ".png", ".bmp", ".webp", ".heic")  # one page each
MAY_BECOME_JPEG = (".webp", ".heic")  # by losing their position
BODY = "RD"  # 机构代码 in a 档号; a single meeting adds H and its number, a review P, a supplement B and its own
MADE_AFTERWARDS = "无留存件，归档时据记录补制"
MADE_AS_IT_STANDS = "归档时据变动后的记录补制"
FINAL_COUNTS = "以定稿为准"

Place = tuple[str, int | None, str, str]  # kind, deputy, meeting, and the number among several


def papers(plan: Plan) -> list[Paper]:
    """Kept papers in the order of the year; of several makings of one paper the last counts."""
    last = {(paper.kind, paper.file_name): paper for paper in papers_in(filed_papers(plan))}
    kinds, meetings = list(KINDS), ["", *_meetings(plan).order_by("starts_at", "pk").values_list("code", flat=True)]

    def sort_key(paper: Paper) -> tuple[int, int, int, str]:
        order = paper.assessment.order if paper.assessment else 0
        return kinds.index(paper.kind), order, meetings.index(paper.meeting_code), paper.file_name

    sent = set(plan.copies_kept.filter(is_sent=True).values_list("paper", flat=True))
    return sorted(_of_record(list(last.values()), sent), key=sort_key)


def papers_in(filed: Sequence[Paper]) -> list[Paper]:
    """Those that count among these files of one plan. A PDF counts as the Word file before it does.

    Left out: what was printed and then printed anew, and what was printed for the hall of a cancelled meeting.
    """
    cancelled = Meeting.objects.filter(state=MeetingState.CANCELLED).values("code")
    unused = Q(is_replaced=True) | (Q(meeting_code__in=cancelled) & ~Q(kind__in=SENT_AHEAD))
    copies = KeptCopy.objects.filter(plan=filed[0].plan_id, is_form=False) if filed else KeptCopy.objects.none()
    copies = copies.exclude(OF_A_FINAL)
    counts = list(copies.values_list("paper", ExpressionWrapper(Q(is_sent=True) | ~unused, BooleanField())))
    gone = {number for number, _counts in counts} - {number for number, does in counts if does}
    counting, word = list[Paper](), dict[tuple[str, str], Paper]()
    for paper in filed:
        if paper.file_name.endswith(".docx"):
            word[paper.kind, _stem(paper)] = paper
        if (paper if paper.uploaded else word.get((paper.kind, _stem(paper)), paper)).pk not in gone:
            counting.append(paper)
    newest = {(paper.kind, _stem(paper)): paper.pk for paper in counting if paper.file_name.endswith(".docx")}
    return [
        paper
        for paper in counting
        if paper.uploaded or paper.file_name.endswith(".docx") or paper.pk > newest.get((paper.kind, _stem(paper)), 0)
    ]


def _meetings(plan: Plan) -> QuerySet[Meeting]:
    """With the further ratings of a review."""
    return Meeting.objects.filter(Q(plan=plan) | Q(plan__in=plan.copies.single_meetings()))


def _of_record(filed: list[Paper], sent: set[int]) -> Iterator[Paper]:
    """Without withdrawn final versions and the drafts that a final version replaced. What was issued always stays."""
    issued = [paper for paper in filed if hasattr(paper, "letter") or paper.pk in sent]
    issued_finals, issued_names = {paper.final_id for paper in issued}, {_stem(paper) for paper in issued}
    replaced_at = {
        place_of(paper): paper.made_at
        for paper in sorted(filed, key=lambda paper: paper.made_at)
        if paper.final and not paper.final.withdrawn_because and paper.kind not in KEPT_BESIDE
    }
    originals = {paper.kind for paper in filed if paper.uploaded and not paper.final}  # the office's own scheme
    for paper in filed:
        if paper.kind in originals and not paper.uploaded and _stem(paper) not in issued_names:
            continue
        if paper.final:
            if not paper.final.withdrawn_because or paper.final_id in issued_finals:
                yield paper
            continue
        replaced = replaced_at.get(place_of(paper))
        if replaced is None or paper.made_at > replaced or paper.uploaded or _stem(paper) in issued_names:
            yield paper


def _stem(paper: Paper) -> str:
    return paper.file_name.rpartition(".")[0]


def place_of(paper: Paper) -> Place:
    """Which paper of the year a file is, even after a name was corrected."""
    number = re.search(r"(\d*)(?:（第\d+版）)?\.\w+$", paper.final.draft_name if paper.final else paper.file_name)
    return paper.kind, paper.assessment_id, paper.meeting_code, number[1] if number else ""


def place_for(entry: Entry) -> Place:
    """The place of the files that are made of it."""
    number = entry.key.rpartition("-")[2]
    about = entry.assessment.pk if entry.assessment else None
    return entry.kind, about, entry.meeting_code, number if number.isdecimal() and not entry.meeting_code else ""


def bundle_entries(plan: Plan) -> Iterator[BundleEntry]:
    """Every file of the bundle; each is read when the writer asks for it."""
    filed, superseded = papers(plan), {copy.paper_id for copy in superseded_prints(plan)}
    old = {(paper.kind, _stem(paper)) for paper in filed if paper.pk in superseded}
    yield from supplement_entries(filed, attachments(plan), old)
    certified = list(polls(plan))
    for poll in certified:
        yield BundleEntry.of(Folder.BALLOT_BOOK, book_name(poll), book_bytes(poll))
        yield BundleEntry.of(Folder.BALLOT_BOOK, totals_name(poll), totals_bytes(poll))
    if certified:
        yield BundleEntry.of(Folder.BALLOT_BOOK, "verify.py", verifier())
    yield BundleEntry(Folder.INDEX, "归档目录.docx", lambda: (render_own(plan.congress, archive_index(plan)),))
    yield BundleEntry(Folder.TABLES, "参会人员.csv", lambda: attendance_table(plan))
    yield BundleEntry(Folder.TABLES, f"{words_of(vocabulary_of(plan)).vote}结果.csv", lambda: results_table(plan))
    yield BundleEntry(Folder.TABLES, "整改事项.csv", lambda: items_table(plan))


def supplement_entries(
    filed: Iterable[Paper], attached: Iterable[Attachment], old: Container[tuple[str, str]] = ()
) -> Iterator[BundleEntry]:
    """The files of these papers and attachments, each in its folder. `old`: kind and stem of superseded prints."""
    for paper in filed:
        name = handed_out(paper)[0] if paper.file_name.endswith(MAY_BECOME_JPEG) else paper.file_name
        stem, _dot, ending = name.rpartition(".")
        stem = f"{stem[:70]}（旧稿）" if (paper.kind, stem) in old else stem
        yield BundleEntry(KINDS[paper.kind].folder, safe_name(stem, ending=ending), _content(paper))
    alike = Counter[str]()
    for attachment in attached:
        if attachment.row and not attachment.withheld:
            alike[name := attachment.file_name(0).casefold()] += 1
            yield BundleEntry(KINDS[attachment.kind].folder, attachment.file_name(alike[name]), attachment.content)


def _content(paper: Paper) -> Callable[[], Iterable[bytes]]:
    """A PDF made here carries the moment of its making; without it the same year gives the same bytes."""
    if paper.file_name.endswith(".pdf") and not paper.uploaded:
        return lambda: (normalised(content_of(paper)),)
    return lambda: (handed_out(paper)[1],)


def polls(plan: Plan) -> Iterator[Poll]:
    """The certified votes of the plan's meetings."""
    codes = _meetings(plan).exclude(poll_code="").values_list("poll_code", flat=True)
    yield from Poll.objects.filter(code__in=list(codes), state__in=SIGNED).order_by("code")


def index_rows(plan: Plan) -> Iterator[IndexRow]:
    """归档目录: one line a paper (its PDF is not another), numbered through each retention period."""
    return _numbered(plan, papers(plan), attachments(plan), _body(plan))


def supplement_rows(
    plan: Plan, filed: Sequence[Paper], attached: Sequence[Attachment], number: int
) -> Iterator[IndexRow]:
    return _numbered(plan, filed, attached, f"{_body(plan)}B{number}")


def _body(plan: Plan) -> str:
    """A year may hold several single meetings and reviews beside its plan, and no two papers share a 档号."""
    if plan.is_year:
        return BODY
    so_far = Plan.objects.filter(process=plan.process, congress=plan.congress_id, year=plan.year, pk__lte=plan.pk)
    return f"{BODY}{'P' if plan.is_review else 'H'}{so_far.count()}"


def _numbered(plan: Plan, filed: Sequence[Paper], attached: Sequence[Attachment], body: str) -> Iterator[IndexRow]:
    rows, issuer = [*_paper_rows(plan, filed)], signature_of(plan.congress)
    rows += [
        (each.kind, IndexRow("", "", each.author or issuer, each.title, _digits(each.on, plan), remark=each.remark))
        for each in attached
    ]
    kinds, classes, numbers = list(KINDS), classes_of(plan), Counter[str]()
    for kind, row in sorted(rows, key=lambda pair: kinds.index(pair[0])):
        period = classes[KINDS[kind].retention].code
        numbers[period] += 1
        code = archive_code(fonds=fonds_of(plan), year=plan.year, period=period, body=body, item=numbers[period])
        yield replace(row, code=code)


def _paper_rows(plan: Plan, filed: Sequence[Paper]) -> Iterator[tuple[str, IndexRow]]:
    """Each with its kind, and without its 档号. The index does not list itself."""
    meetings, sent = _meeting_names(plan), UpwardReport.objects.filter(plan=plan).first()
    recorded = Item.objects.filter(assessment__plan=plan, steps__recording__isnull=False)
    from_paper = set(recorded.values_list("assessment", flat=True))
    printed = {(paper.kind, paper.file_name): paper for paper in filed if paper.file_name.endswith(".pdf")}
    author_of, finals = _authors(plan, sent), current_finals(plan)
    issued = plan.letters.filter(number__isnull=False, withdrawn_because="").select_related("number")
    letters = {letter.key: letter for letter in issued}
    files_of, listed = Counter(paper.final_id for paper in filed), set[int]()
    copies = {copy.paper_id: copy for copy in plan.copies_kept.filter(is_form=False).defer("lines")}
    signed = [copies[paper.pk] for paper in filed if paper.final_id and paper.pk in copies]
    overtaken = {copy.key for copy in signed if copy.outdated_digest and not copy.is_replaced}
    beside_final = {copy.pk: FINAL_COUNTS for copy in copies.values() if _gives_way(copy, finals, overtaken)}
    beside_final |= {
        copy.pk: f"印出后情况有变，{FINAL_COUNTS}" for copy in superseded_prints(plan) if copy.pk in beside_final
    }
    left = {
        place_of(paper)
        for paper in filed
        if paper.pk in copies and (not paper.final_id or copies[paper.pk].key in overtaken)
    }
    for paper in filed:
        final, letter = paper.final, getattr(paper, "letter", None)
        about = paper.assessment.subject.name if paper.assessment else ""
        day, number = paper.written_on, ""
        if paper.kind == "archive_index" or paper.final_id in listed:
            continue
        if final:
            listed.add(final.pk)
            letter = letter or (letters.get(final.key) if final == finals.get(final.key) else None)
            title, remark = final.title, _final_remark(final, paper, finals.get(final.key))
            pages = files_of[final.pk] if paper.file_name.endswith(PHOTOS) else None
        elif paper.uploaded:
            title, remark, pages = plan.title, "上传原件", None
            day = approval.decided_on if (approval := approval_of(plan)) else day
        elif paper.file_name.endswith(".docx"):
            beside = printed.get((paper.kind, f"{_stem(paper)}.pdf"))
            title = title_about(paper.kind, content_of(paper), about or meetings.get(paper.meeting_code, ""))
            pages = pages_of(content_of(beside)) if beside else None
            has_left = letter or paper.pk in copies or paper.kind == "dispatch_sheet" or (sent and sent.paper == paper)
            remark = "" if has_left else MADE_AS_IT_STANDS if place_of(paper) in left else MADE_AFTERWARDS
            remark = FROM_PAPER if paper.kind in OF_ITEMS and paper.assessment_id in from_paper else remark
        else:
            continue
        copy = copies.get(paper.pk)
        of_copy = beside_final.get(copy.pk) if copy and not final else None
        remark = "；".join(filter(None, (remark, of_copy or _copy_remark(copy, paper, overtaken))))
        if sent and paper.kind == "presidium_report":
            day, number = day or sent.reported_on, sent.document_number
        yield (
            paper.kind,
            IndexRow(
                code="",
                document_number=str(letter.number) if letter else number,
                author=about if paper.kind in BY_THE_DEPUTY else author_of(paper),
                title=title,
                date=_digits(day, plan),
                pages=pages,
                remark=f"已撤回：{letter.withdrawn_because}" if letter and letter.withdrawn_because else remark,
            ),
        )


def _authors(plan: Plan, sent: UpwardReport | None) -> Callable[[Paper], str]:
    """责任者: the body whose name stands under a paper. A 发文稿纸 is that of its letter."""
    shared = round_of(plan)
    reporter = upward_parties(plan, sent.addressee if sent else "").sender
    by_kind = {"presidium_report": reporter, "investigation_report": f"{shared.organiser}调查组"}
    upward = plan.letters.filter(key="upward", number__isnull=False).select_related("number")
    sheets = {f"发文稿纸（{letter.number}）" for letter in upward}
    rules, titles = rules_of(plan), _meetings(plan).values_list("code", "title")
    presidiums = {code: session_presidium(plan.congress, rules, title) for code, title in titles}
    if plan.is_single_meeting and len(signers := set(presidiums.values())) == 1:
        by_kind |= dict.fromkeys(("result_bulletin", "feedback_letter"), signers.pop() or shared.issuer)

    def author_of(paper: Paper) -> str:
        calls_it = paper.kind in {*SENT_AHEAD, "reply_slip"}
        issuer = ("" if calls_it else presidiums.get(paper.meeting_code)) or shared.issuer
        of_report = paper.final.key == "sheet-upward" if paper.final else _stem(paper) in sheets
        return reporter if of_report else by_kind.get(paper.kind, issuer)

    return author_of


def _gives_way(copy: KeptCopy, finals: Container[str], overtaken: set[str]) -> bool:
    """Whether it was only printed, and its paper has a final version that is still right."""
    return copy.key in finals and copy.key not in overtaken and not (copy.is_sent or copy.is_replaced)


def _copy_remark(copy: KeptCopy | None, paper: Paper, overtaken: set[str]) -> str:
    """`overtaken`: the keys of outdated final versions. What was printed before one of them is outdated too."""
    if copy is None:
        return ""
    if copy.is_replaced:
        return "已另报更正件" if copy.is_sent and copy.outdated_digest else ""
    if copy.is_accepted:
        return f"发出后情况有变，不另更正：{copy.accepted_because}"
    if copy.is_sent:
        return "发出后情况有变，尚未更正" if copy.outdated_digest else ""
    if not (copy.outdated_digest or copy.key in overtaken):
        return ""
    return "定稿后情况有变，与现有记录不符" if paper.final_id else "印出后情况有变"


def _meeting_names(plan: Plan) -> dict[str, str]:
    """By code: the title alone, which its papers bear, unless another meeting has the same."""
    meetings = list(_meetings(plan).select_related("plan", "group"))
    titles = Counter(meeting.title for meeting in meetings)
    return {meeting.code: meeting_name(meeting) if titles[meeting.title] > 1 else meeting.title for meeting in meetings}


def _final_remark(final: FinalVersion, first: Paper, current: FinalVersion | None) -> str:
    form = "定稿扫描件" if first.file_name.endswith((*PHOTOS, ".tif")) else "定稿"
    return form if final == current else f"{form}，已另有新稿"


def _digits(day: date | None, plan: Plan) -> str:
    return f"{day:%Y%m%d}" if day else f"{plan.year}0000"  # no day is known


def title_about(kind: str, word: bytes, about: str) -> str:
    """题名: the title that a generated paper bears, and whom or which meeting it is about unless the title says so."""
    title = title_of(word) or KINDS[kind].name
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
    kinds = {paper.kind for paper in papers(plan)} | {attachment.kind for attachment in attachments(plan)}
    years = sorted({classes[KINDS[kind].retention].years for kind in kinds}, key=lambda n: (n > 0, -n))
    periods = "、".join(f"{count}年" if count else "永久" for count in years)
    return ArchiveIndex(round=round_of(plan), made_on=localdate(), retention=periods, rows=rows)


def fonds_of(plan: Plan) -> str:
    """全宗号: the congress's code until the archives bureau has given one."""
    return plan.congress.fonds_number or plan.congress.code.replace("-", "")
