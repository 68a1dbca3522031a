"""What other modules keep and the archive files by reference: scans, evidence, and reports as they arrived."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import PurePath

from django.db.models import BigIntegerField, Case, Model, OuterRef, Q, QuerySet, Subquery, When
from django.utils.timezone import localdate

from documents.bundle import safe_name
from documents.vocabulary import reword, word_for
from evaluation.base.core.models import Recording, Scan
from evaluation.base.core.recording import recordings_of
from evaluation.cycle.archive.catalogue import meeting_name
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import own_steps_of
from evaluation.cycle.plan.papers.facts import vocabulary_of
from evaluation.cycle.rectification.evidence import as_handed_out
from evaluation.cycle.rectification.models import Evidence, Item, ListClosing
from evaluation.cycle.report.models import DutyReport, ReportOriginal, ReportVersion
from evaluation.cycle.report.papers import version_of_record
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result.models import Objection, Result, StepRecord, Talk

# what a recording about one deputy may be about, and the way from it to the assessment
TARGETS: dict[type[Model], str] = {
    Assessment: "pk",
    DutyReport: "assessment",
    Result: "assessment",
    Objection: "result__assessment",
    Talk: "result__assessment",
    Item: "assessment",
    ListClosing: "assessment",
}
# what a scan shows and with which paper it is filed: by the action that was recorded, else by the action's module
SCANNED = {
    "report": ("duty_report", "述职报告扫描件"),
    "report.accept_report": ("duty_report", "述职报告审核意见扫描件"),
    "report.return_report": ("duty_report", "述职报告审核意见扫描件"),
    "result": ("feedback_letter", "结果反馈材料扫描件"),
    "result.acknowledge_result": ("feedback_letter", "测评结果签收扫描件"),
    "result.raise_objection": ("objection_answer", "书面异议扫描件"),
    "result.answer_objection": ("objection_answer", "异议答复扫描件"),
    "result.record_talk": ("feedback_letter", "谈话记录扫描件"),
    "result.record_step": ("step_table", "环节材料"),
    "rectification": ("rectify_report", "整改材料扫描件"),
    "rectification.plan_item": ("rectify_plan", "整改措施扫描件"),
    "rectification.sign_off_item": ("rectify_report", "销号意见扫描件"),
    "opinion": ("opinion_summary", "征求意见材料扫描件"),
    "plan": ("deferral", "述职安排材料扫描件"),
}
PRIVATE = frozenset({"result.record_talk"})  # fewer people may read these scans than may download a bundle
WITHHELD = "另存，不入档案包"
NOT_ACCEPTED: dict[str, str] = {
    ReportState.SUBMITTED: "已提交，无审阅记录",
    ReportState.RETURNED: "已退回修改，未再提交",
}
TALLY = ("tally_sheet", "签字计票单扫描件")
OF_MEETING = ("meeting_record", "会议材料扫描件")


@dataclass(frozen=True, slots=True)
class Attachment:
    """One item of the index. `kind`: the paper whose folder and retention it shares. `row`: None if it has no file.

    `author`: empty for the office itself. `withheld`: listed and destroyed with the others, but in no bundle.
    """

    kind: str
    title: str
    author: str
    on: date | None
    row: Scan | Evidence | ReportOriginal | None
    remark: str = ""
    withheld: bool = False

    def file_name(self, number: int) -> str:
        """`number` tells attachments of one title apart."""
        ending = PurePath(self.row.name).suffix.lstrip(".").lower() if self.row else ""
        return safe_name(self.title[:70], f"{number:02d}", ending=ending if ending.isalnum() else "bin")

    def content(self) -> Iterator[bytes]:
        if isinstance(self.row, Evidence):
            yield as_handed_out(self.row.name, self.row.file)[1]
        elif self.row:
            with self.row.file.open("rb") as file:
                yield from file.chunks()


def attachments(plan: Plan, assessment: Assessment | None = None) -> list[Attachment]:
    """Those of the whole year, or of one deputy."""
    deputies = plan.assessments.filter(pk=assessment.pk) if assessment else plan.assessments.all()
    names = {about.pk: about.subject.name for about in deputies.select_related("mandate__deputy")}
    from_outside = ReportVersion.objects.filter(Q(on_paper=True) | Q(original__isnull=False))
    reports = DutyReport.objects.filter(assessment__in=deputies, pk__in=from_outside.values("report"))
    vocabulary = vocabulary_of(plan)
    attached = [
        _report(report, version, names[report.assessment_id], vocabulary)
        for report in reports.select_related("accepted__original").order_by("assessment__order", "pk")
        if (version := version_of_record(report)) and (version.on_paper or version.original)
    ]
    for recording, about in _scanned_about(deputies):
        kind, title = _filed_as(recording.action)
        attached += _scans(recording, kind, f"{reword(title, vocabulary)}（{names[about]}）")
    for talk in Talk.objects.filter(result__assessment__in=deputies, held=True).select_related("result"):
        attached.append(_talk_record(talk, names[talk.result.assessment_id]))
    corrected = Result.objects.filter(assessment__in=deputies, correction_given_on__isnull=False)
    attached += [of_corrected_result(result, names[result.assessment_id]) for result in corrected]
    if assessment is None:
        attached += _of_meetings(plan)
        attached += [each for step in own_steps_of(plan) for each in of_own_step(step)]
    for evidence in Evidence.objects.filter(item__assessment__in=deputies).select_related("item"):
        name = names[evidence.item.assessment_id]
        title = f"整改佐证材料（{name}）{PurePath(evidence.name).stem}"
        attached.append(Attachment("rectify_report", title, name, localdate(evidence.sent_at), evidence))
    return attached


def _scanned_about(deputies: QuerySet[Assessment]) -> Iterator[tuple[Recording, int]]:
    """The recordings that have scans, in the order of `TARGETS`, each with the key of its assessment."""
    targets = [
        model._default_manager.filter(**{f"{path}__in": deputies.values("pk")})  # noqa: SLF001 - documented
        for model, path in TARGETS.items()
    ]
    scanned = list(_with_scans(recordings_of(*targets)))
    for rows in targets:
        if own := [each for each in scanned if each.target_type == rows.model._meta.label_lower]:  # noqa: SLF001
            whose = dict(rows.values_list("pk", TARGETS[rows.model]))
            yield from ((recording, whose[recording.target_id]) for recording in own)


def count_files(plans: Sequence[Plan]) -> Counter[tuple[int, str]]:
    """(plan, kind of paper) → how many attachments have a file. Three queries, however many years there are."""
    to_plan = {model: "plan" if path == "pk" else f"{path}__plan" for model, path in TARGETS.items()} | {
        Meeting: "plan",
        StepRecord: "step__plan",
    }
    whose = Case(
        *(
            When(
                recording__target_type=model._meta.label_lower,  # noqa: SLF001 - documented
                then=Subquery(model._base_manager.filter(pk=OuterRef("recording__target_id")).values(path)[:1]),  # noqa: SLF001
            )
            for model, path in to_plan.items()
        ),
        output_field=BigIntegerField(),
    )
    scans = Scan.objects.filter(recording__congress__in={plan.congress_id for plan in plans}).annotate(plan=whose)
    files = Counter(
        (plan, _filed_as(action, of_meeting=target == "meeting.meeting")[0])
        for plan, target, action in scans.values_list("plan", "recording__target_type", "recording__action")
        if plan
    )
    evidence = Evidence.objects.filter(item__assessment__plan__in=plans).values_list(
        "item__assessment__plan", flat=True
    )
    originals = ReportOriginal.objects.filter(report__assessment__plan__in=plans)
    files.update((plan, "duty_report") for plan in originals.values_list("report__assessment__plan", flat=True))
    return files + Counter((plan, "rectify_report") for plan in evidence)


def _filed_as(action: str, *, of_meeting: bool = False) -> tuple[str, str]:
    """The kind of paper with which a scan is filed, and its title."""
    if of_meeting:
        return TALLY if action.startswith("result.") else OF_MEETING
    return SCANNED.get(action) or SCANNED.get(action.partition(".")[0], SCANNED["plan"])


def of_talk(talk: Talk) -> list[Attachment]:
    """The index's lines about one talk. Neither its notes nor its scans are in any bundle."""
    name, (kind, title) = talk.assessment.subject.name, SCANNED["result.record_talk"]
    scans = _scans(talk.recording, kind, f"{title}（{name}）") if talk.recording else ()
    return [*([_talk_record(talk, name)] if talk.held else []), *scans]


def of_own_step(step: OwnStep) -> list[Attachment]:
    """Return the files of the records on an office's own step."""
    records, (kind, title) = step.records.all(), SCANNED["result.record_step"]
    whose = records.select_related("assessment__mandate__deputy", "group").in_bulk()
    return [
        attachment
        for recording in _with_scans(recordings_of(records))
        for attachment in _scans(recording, kind, f"{step.name}{title}（{whose[recording.target_id]}）")
    ]


def _talk_record(talk: Talk, name: str) -> Attachment:
    return Attachment("feedback_letter", f"约谈记录（{name}）", "", talk.day, None, WITHHELD, withheld=True)


def of_corrected_result(result: Result, name: str) -> Attachment:
    """Return the index's line about the giving of a corrected result."""
    title = f"更正后的测评结果反馈记录（{name}）"
    return Attachment("feedback_letter", title, "", result.correction_given_on, None, "仅登记反馈日期")


def _with_scans(recordings: QuerySet[Recording]) -> QuerySet[Recording]:
    return recordings.filter(pk__in=Scan.objects.values("recording")).prefetch_related("scans")


def _scans(recording: Recording, kind: str, title: str) -> Iterator[Attachment]:
    scans, withheld = recording.scans.all(), recording.action in PRIVATE
    entered = f"{recording.entered_by.user.name}{'代录' if recording.owner else '补录'}"
    for page, scan in enumerate(scans, 1):
        notes = (
            entered,
            f"第{page}件，共{len(scans)}件" if len(scans) > 1 else "",
            WITHHELD if withheld else "",
        )
        remark = "；".join(filter(None, notes))
        yield Attachment(kind, title, recording.owner, recording.happened_on, scan, remark, withheld)


def _of_meetings(plan: Plan) -> Iterator[Attachment]:
    """With the further ratings of a review."""
    meetings = Meeting.objects.filter(Q(plan=plan) | Q(plan__in=plan.copies.single_meetings()))
    for recording in _with_scans(recordings_of(meetings)):
        kind, title = _filed_as(recording.action, of_meeting=True)
        yield from _scans(recording, kind, f"{title}（{meeting_name(meetings.get(pk=recording.target_id))}）")


def _report(report: DutyReport, version: ReportVersion, name: str, vocabulary: str) -> Attachment:
    """One that arrived as a file or on paper."""
    title = f"{word_for('report', vocabulary)}（{name}）"
    form = "原件" if version.original else "纸质已交，无电子文本"
    remark = "；".join(filter(None, (form, NOT_ACCEPTED.get(report.state))))
    return Attachment("duty_report", title, name, localdate(version.saved_at), version.original, remark)


def review_remarks(plan: Plan) -> dict[int | None, str]:
    """By assessment: what the index says of a report that was submitted and not accepted."""
    reports = DutyReport.objects.filter(assessment__plan=plan, state__in=list(NOT_ACCEPTED))
    return {about: NOT_ACCEPTED[state] for about, state in reports.values_list("assessment", "state")}
