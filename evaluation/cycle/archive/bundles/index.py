"""归档目录: a line for each paper and attachment of a bundle or a supplement."""

import re
from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from django.utils.dateparse import parse_date
from django.utils.timezone import localdate

from documents.bundle import IndexRow, archive_code
from documents.bundle.pdf import pages_of
from documents.facts import KINDS, ArchiveIndex, ArchiveRow
from documents.finals import lines_of_draft
from documents.papers import title_of
from evaluation.base.roster.office import signature_of
from evaluation.base.table_reader.cells import read_day
from evaluation.cycle.archive.bundles.attachments import Attachment, attachments, review_remarks
from evaluation.cycle.archive.bundles.of_record import (
    Place,
    meetings_in,
    name_in_bundle,
    named_files,
    papers,
    place_of,
    stem_of,
)
from evaluation.cycle.archive.bundles.retention import classes_of
from evaluation.cycle.archive.catalogue import meeting_name
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.filing.use import DELIVERED, SENT_AHEAD
from evaluation.cycle.archive.models import DeletedPlan, FinalVersion, KeptCopy, Paper, UpwardReport
from evaluation.cycle.archive.papers.addressee import addressee_of
from evaluation.cycle.archive.queries import last_return_at
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import round_of
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.parties import covering_body, holding_group, session_presidium, upward_parties
from evaluation.cycle.plan.queries import approval_of, rules_of
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.letters import letters_delivered

OF_ITEMS = frozenset({"rectify_plan", "rectify_report"})
BY_THE_DEPUTY = OF_ITEMS | {"duty_report"}
FROM_PAPER = "据代录内容生成，非本人原件"
PHOTOS = (".jpg", ".png", ".bmp", ".webp", ".heic")  # one page each
BODY = "RD"  # 机构代码 in a 档号. Added with a number: H single meeting, P review, B supplement, G correction
MADE_AFTERWARDS = "无留存件，归档时据记录补制"
MADE_AS_IT_STANDS = "归档时据变动后的记录补制"
SENT_UP = "上报-"  # before the name of a file that a county made for the city
FINAL_COUNTS = "以定稿为准"
UNDELIVERED = "未登记送达"


def _versions(plan: Plan) -> dict[int, str]:
    """By the key of each Word file that was made here: its place among the kept texts of its paper.

    Where several stand side by side, their names number them already.
    """
    seen, versions = Counter[Place](), {}
    made = plan.papers.filter(uploaded=False, final=None, file_name__endswith=".docx")
    made = made.exclude(kind="county_report", written_on__isnull=False)  # it went upward, and is another paper
    made = made.only("plan", "kind", "assessment", "meeting_code", "file_name", "final")
    named = {paper.pk: found[1] for paper in made if (found := re.search(r"（第(\d+)版）\.docx$", paper.file_name))}
    side_by_side = {place_of(paper) for paper in made if paper.pk in named}
    for paper in made:
        seen[place := place_of(paper)] += 1
        versions[paper.pk] = f"第{named.get(paper.pk, 1) if place in side_by_side else seen[place]}版"
    return versions


def index_rows(plan: Plan, *, of_correction: bool = False) -> Iterator[IndexRow]:
    """归档目录: one line a paper (its PDF is not another), numbered through each retention period.

    `of_correction`: for one that is about to be sealed. Earlier bundles are kept, so each has 档号 of its own.
    """
    filed, number = papers(plan), plan.bundles.exclude(corrects=None).count() + of_correction
    body = f"{_body(plan)}G{number}" if number else _body(plan)
    return _numbered(plan, filed, attachments(plan), body)


def supplement_rows(
    plan: Plan, filed: Sequence[Paper], attached: Sequence[Attachment], number: int
) -> Iterator[IndexRow]:
    return _numbered(plan, filed, attached, f"{_body(plan)}B{number}")


def _body(plan: Plan) -> str:
    """A year may hold several single meetings and reviews beside its plan, and no two papers share a 档号."""
    if plan.is_year:
        return BODY
    alike = {"process": plan.process, "congress": plan.congress_id, "year": plan.year}
    so_far = Plan.objects.filter(**alike, pk__lte=plan.pk).count()
    so_far += DeletedPlan.objects.filter(**alike, number__lte=plan.pk).count()
    return f"{BODY}{'P' if plan.is_review else 'H'}{so_far}"


def _numbered(plan: Plan, filed: Sequence[Paper], attached: Sequence[Attachment], body: str) -> Iterator[IndexRow]:
    rows, issuer = [*_paper_rows(plan, filed)], signature_of(plan.congress)
    rows += [
        (
            each.kind,
            IndexRow(
                "", "", each.author or issuer, each.title, _digits(each.on, plan), remark=each.remark, file_name=name
            ),
        )
        for each, name in named_files(attached)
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
    versions, unreviewed, delivered = _versions(plan), review_remarks(plan), letters_delivered(plan)
    files_of, listed = Counter(paper.final_id for paper in filed), set[int]()
    copies = {copy.paper_id: copy for copy in plan.copies_kept.filter(is_form=False).defer("lines")}
    signed = [copies[paper.pk] for paper in filed if paper.final_id and paper.pk in copies]
    overtaken = {copy.key for copy in signed if copy.outdated_digest and not copy.is_replaced}
    beside_final = {copy.pk: FINAL_COUNTS for copy in copies.values() if _gives_way(copy, finals, overtaken)}
    left = {
        place_of(paper)
        for paper in filed
        if paper.pk in copies and (not paper.final_id or copies[paper.pk].key in overtaken)
    }
    for paper in filed:
        final, letter = paper.final, getattr(paper, "letter", None)
        about = paper.assessment.subject.name if paper.assessment else ""
        day, number = _day_of(paper), ""
        if paper.kind == "archive_index" or paper.final_id in listed:
            continue
        if final:
            listed.add(final.pk)
            letter = letter or (letters.get(final.key) if final == finals.get(final.key) else None)
            title, remark = final.title, _final_remark(final, paper, finals.get(final.key))
            pages = files_of[final.pk] if paper.file_name.endswith(PHOTOS) else None
        elif paper.kind == "county_report" and (paper.uploaded or paper.file_name.endswith(".xlsx")):
            title, day = _title_and_day(plan, paper)
            remark, pages = "定稿" if paper.uploaded else MADE_AFTERWARDS, None
        elif paper.uploaded:
            title, remark, pages = plan.title, "上传原件", None
            day = approval.decided_on if (approval := approval_of(plan)) else day or _day_under_scheme(plan)
        elif paper.file_name.endswith(".docx"):
            beside = printed.get((paper.kind, f"{stem_of(paper)}.pdf"))
            title = title_about(paper.kind, content_of(paper), about or meetings.get(paper.meeting_code, ""))
            pages = pages_of(content_of(beside)) if beside else None
            has_left = letter or paper.pk in copies or paper.kind == "dispatch_sheet" or (sent and sent.paper == paper)
            remark = "" if has_left else MADE_AS_IT_STANDS if place_of(paper) in left else MADE_AFTERWARDS
            remark = FROM_PAPER if paper.kind in OF_ITEMS and paper.assessment_id in from_paper else remark
        else:
            continue
        remark = _sent_up_remark(plan, paper) or remark
        copy = copies.get(paper.pk)
        of_review = unreviewed.get(paper.assessment_id, "") if paper.kind == "duty_report" and not final else ""
        of_copy = beside_final.get(copy.pk) if copy and not final else None
        of_copy = of_copy or _copy_remark(copy, paper)
        remark = "；".join(filter(None, (remark, of_review, of_copy, _delivery_remark(paper, delivered))))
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
                file_name=name_in_bundle(paper),
                version=f"定稿第{final.number}版" if final else versions.get(paper.pk, ""),
            ),
        )


def _day_of(paper: Paper) -> date | None:
    """A sum that was made for the bundle dates from its making."""
    is_sum = paper.kind == "county_report" and not paper.uploaded
    return paper.written_on or (localdate(paper.made_at) if is_sum else None)


def _day_under_scheme(plan: Plan) -> date | None:
    """Return the day that stands alone in the last line of the office's own scheme."""
    scheme = own_scheme(plan)
    return parse_date(read_day(scheme.text.rpartition("\n")[2]) or "") if scheme else None


def _sent_up_remark(plan: Plan, paper: Paper) -> str:
    """Nobody records whether a download was sent. One that a return has overtaken may well not have been."""
    if paper.kind != "county_report" or not paper.file_name.startswith(SENT_UP):
        return ""
    if paper.uploaded:
        return "上报件，定稿"
    came = last_return_at(plan)
    return "供上报下载，其后又收到下级统计表" if came and paper.made_at < came else "上报件，下载时留存"


def _title_and_day(plan: Plan, paper: Paper) -> tuple[str, date | None]:
    """Of a file on a county's sum: those of the final version that it copies, else its own."""
    signed = Paper.objects.filter(final__congress=plan.congress_id, kind=paper.kind, sha256=paper.sha256)
    own = stem_of(paper).removeprefix(SENT_UP), _day_of(paper)
    return signed.values_list("final__title", "written_on").last() or own


def _authors(plan: Plan, sent: UpwardReport | None) -> Callable[[Paper], str]:
    """责任者: the body whose name stands under a paper. A 发文稿纸 is that of its letter."""
    shared = round_of(plan)
    reporter = upward_parties(plan, sent.addressee if sent else addressee_of(plan)).sender
    by_kind = {"presidium_report": reporter, "investigation_report": f"{shared.organiser}调查组"}
    by_kind["cover_letter"] = covering_body(plan.congress)
    upward = plan.letters.filter(key="upward", number__isnull=False).select_related("number")
    sheets = {f"发文稿纸（{letter.number}）" for letter in upward}
    rules, titles = rules_of(plan), meetings_in(plan).values_list("code", "title")
    presidiums = {code: session_presidium(plan.congress, rules, title) for code, title in titles}
    if plan.is_single_meeting and len(signers := set(presidiums.values())) == 1 and (presidium := signers.pop()):
        by_kind |= dict.fromkeys(("result_bulletin", "feedback_letter", "cover_letter"), presidium)

    def author_of(paper: Paper) -> str:
        if paper.kind == "county_report" and not paper.file_name.startswith(SENT_UP):
            return shared.work_office
        calls_it = paper.kind in {*SENT_AHEAD, "reply_slip"}
        issuer = ("" if calls_it else presidiums.get(paper.meeting_code)) or shared.issuer
        of_report = paper.final.key == "sheet-upward" if paper.final else stem_of(paper) in sheets
        return reporter if of_report else _signing_group(paper, plan, rules) or by_kind.get(paper.kind, issuer)

    return author_of


def _signing_group(paper: Paper, plan: Plan, rules: Rules) -> str:
    """Return the group whose name stands under a feedback letter, as its file has it; else nothing."""
    about = paper.assessment
    if paper.kind != "feedback_letter" or about is None or paper.final_id or paper.uploaded:
        return ""
    group = holding_group(plan if about.plan_id == plan.pk else about.plan, rules, about.group)
    return group if group and group in lines_of_draft(content_of(paper)) else ""


def _gives_way(copy: KeptCopy, finals: Container[str], overtaken: set[str]) -> bool:
    """Whether it was neither issued nor reported, and its paper has a final version that is still right."""
    is_issued = copy.is_sent and not copy.final_step
    return copy.key in finals and copy.key not in overtaken and not (is_issued or copy.is_replaced)


def _copy_remark(copy: KeptCopy | None, paper: Paper) -> str:
    """Return the note on a paper that was given out or uploaded, and was replaced or outdated since."""
    if copy is None:
        return ""
    if copy.is_replaced:
        return _replaced_remark(copy, paper) if copy.is_sent else ""
    if copy.is_sent and copy.is_accepted:
        return f"发出后情况有变，不另更正：{copy.accepted_because}"
    if copy.is_sent:
        return "发出后情况有变，尚未更正" if copy.outdated_digest else ""
    return "定稿后情况有变，与现有记录不符" if paper.final_id and copy.outdated_digest else ""


def _delivery_remark(paper: Paper, delivered: Mapping[int, int]) -> str:
    """Return the note on a letter whose delivery nobody recorded. `delivered`: see `letters_delivered`."""
    if paper.kind not in DELIVERED or (count := delivered.get(paper.assessment_id or 0)) is None:
        return ""
    *_place, number = place_of(paper)
    return UNDELIVERED if int(number or 1) > count else ""


def _replaced_remark(sent: KeptCopy, paper: Paper) -> str:
    if sent.final_step:
        return "已另有更正件"
    is_print = not (paper.final_id or hasattr(paper, "letter"))  # releases up to 0.6.0 left these two kinds
    if is_print and sent.kind in DELIVERED:
        return "登记交办时的印件"
    if is_print and sent.kind == "result_bulletin":
        return "前次公布时的印件"
    return "已另报更正件" if sent.outdated_digest else ""


def _meeting_names(plan: Plan) -> dict[str, str]:
    """By code: the title alone, which its papers bear, unless another meeting has the same."""
    meetings = list(meetings_in(plan).select_related("plan", "group"))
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


def archive_index(plan: Plan, *, of_correction: bool = False) -> ArchiveIndex:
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
            file_name=row.file_name,
            version="" if f"（{row.version}）" in row.file_name else row.version,
        )
        for row in index_rows(plan, of_correction=of_correction)
    )
    classes = classes_of(plan)
    kinds = {paper.kind for paper in papers(plan)} | {attachment.kind for attachment in attachments(plan)}
    years = sorted({classes[KINDS[kind].retention].years for kind in kinds}, key=lambda n: (n > 0, -n))
    periods = "、".join(f"{count}年" if count else "永久" for count in years)
    return ArchiveIndex(round=round_of(plan), made_on=localdate(), retention=periods, rows=rows)


def fonds_of(plan: Plan) -> str:
    """全宗号: the congress's code until the archives bureau has given one."""
    return plan.congress.fonds_number or plan.congress.code.replace("-", "")
