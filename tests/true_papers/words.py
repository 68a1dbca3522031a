"""Words that a case rules out, words that it demands, its parties, and its archive."""

import csv
import re
from collections.abc import Iterator

from tests.true_papers import record as facts
from tests.true_papers.figures import MINUTES, Reader
from tests.true_papers.record import Record
from tests.true_papers.texts import Played, Text

VOTERS = {
    "committee": "组成人员|主席团成员",
    "voters": "选民(?!意见|对述职)|选区(?!选民意见)",
    "deputies": "(?:应到|由|人员：|出席：)[镇县市]?人大代表|人大代表到会",
    "colleagues": "干部职工",
    "public": "群众代表",
}
IN_PUBLIC = ("wall", "host_script", "meeting_record", "meeting_summary", "result_bulletin", "news_brief")
OF_THE_SOFTWARE = (
    "录入|系统|上传|下载|导入|导出|登录|账号|点击|页面|软件|数据库"
    "|补录|以纸质方式办理|处理意见未记录|（来源：|整改情况：.*（已办结）|意见记录。|各会场合计"
    r"|签字的计票单|登记[一两]次|尚待审阅|没有试投|不再更改|如实摘录|分\w+印(?:投票码|纸质票)"
)
WITH_RESULTS = ("result_sheet", "tally_sheet", "presidium_report")
WITH_ALL_NAMES = ("meeting_notice", "agenda", "host_script", "ballot", "blank_result_sheet", "meeting_record")
WITH_VOTERS = ("meeting_notice", "agenda", "host_script", "meeting_summary", "presidium_report", "feedback_letter")
WITH_THE_WAY = ("result_sheet", "meeting_record")
WITH_SCORES = ("result_sheet", *MINUTES, "feedback_letter", "result_bulletin", "presidium_report")
FORMS = ("blank_result_sheet", "tally_sheet")  # empty before the vote, and never archived so
MADE_AT_SEALING = "历次测评结果对照表|实施方案"  # nobody printed the one; a deferral changes the list in the other
# only downloaded, and then overtaken: by a deferral, and by the record that the plan was deployed on paper
OVERTAKEN = ("implementation_plan", "issuing_notice", "mobilisation_notice")
IN_WORDS = ("票册摘要", "测评情况", "票决情况")  # columns of the archive's results


def faults_in(record: Record, played: Played) -> list[str]:
    faults = [fault for text in played.texts for fault in _in_text(record, text)]
    kinds = {text.kind for text in played.texts}
    wanted = {*WITH_RESULTS, *WITH_ALL_NAMES, *WITH_VOTERS, "wall"}
    if (record.case.business, record.case.told) == ("yearly", "announced") and record.case.level != "town":
        wanted.remove("feedback_letter")  # that scheme has none
    wanted |= {"news_brief"}
    if record.case.decides:
        wanted |= {"decision_rules", *["decision_notice"] * (record.case.told == "announced")}
    elif record.case.subject != "deputy":
        wanted.add("cover_letter")
    faults += [f"no {kind}" for kind in sorted(wanted - kinds)]
    faults += _in_archive(record, played) if record.case.is_sealed else ()
    return list(dict.fromkeys(faults))


def _in_text(record: Record, text: Text) -> Iterator[str]:
    reader, whole = Reader(record, text).read(), "\n".join(text.lines)
    yield from reader.faults
    for why, pattern in _ruled_out(record, text):
        yield from (f"{text.kind}: {why}: {said}" for said in re.findall(f"[^。\n]*(?:{pattern})[^。\n]*", whole))
    for what, pattern in _demanded(record, text):
        if not re.search(pattern, whole, re.DOTALL):
            yield f"{text.kind}: does not give {what} ({pattern})"
    if text.about and reader.told != ({text.about} if text.kind != "cover_letter" else set()):
        yield f"{text.kind}: to {text.about}, with the figures of {reader.told}"
    if text.counted and text.kind in WITH_RESULTS and record.case.told == "announced":
        yield from (f"{text.kind}: no figures of {name}" for name in reader.box.rows.keys() - reader.told)
    if record.case.told == "private" and text.kind in IN_PUBLIC and reader.told:
        yield f"{text.kind}: a private result"
    if text.kind == "presidium_report":
        yield from _in_address(text)
        yield from _in_results_reported(record, text, reader)
    if text.kind == "decision_notice":
        yield from (
            f"{text.kind}: wrong about {name}" for name in record.rated if (name in whole) != record.is_chosen(name)
        )


def _ruled_out(record: Record, text: Text) -> Iterator[tuple[str, str]]:
    case = record.case
    voters = "" if case.boxes == "weighted" else case.voters
    yield "other voters", "|".join(pattern for kind, pattern in VOTERS.items() if kind != voters)
    yield "the body twice", "(?:常委会|委员会|人大) ?[县市]人大常委会"
    yield "a placeholder", r"上一级人大常委会：|\{\{|None|会后补录"
    yield (
        "another level",
        f"监督法|(?<!{record.above}人大)(?<!及其)常委会|常务委员会" if case.level == "town" else "主席团",
    )
    yield "a post that nobody entered", r"负责人\d+人"
    yield "the software", OF_THE_SOFTWARE
    if text.kind not in {"result_sheet", "tally_sheet"}:
        yield from [("how the totals were typed", "逐张登记|人工计票")] * text.counted
    if text.kind == "news_brief":
        chosen = case.decides and case.told == "announced"
        of_units = case.subject in {"department", "matter"} and not case.decides
        named = [name for name in record.rated if of_units or (chosen and record.is_chosen(name))]
        yield from (("a name", name) for name in record.invited if name not in named)
        yield from [("a private result, or a judgement of people", "获评")] * (case.told == "private" or not of_units)
    yield "a comment that nobody has read", f"{facts.COMMENT}|未予转告"
    yield "another subject", "|".join(_of_other_subjects(record, text))
    if text.box is not record.run_off:
        yield "another ballot", "|".join(_of_other_ballots(record))
    yield from (("another method", pattern) for pattern in _of_other_ways(record, text))
    if case.told == "private":
        yield "said to be announced", "当场宣布|已在会上宣布|会上曾宣布"
    elif text.box in (None, record.boxes[0]):
        yield "said to be private", "[不未]在(?:会上|现场)[公宣]布"
    else:
        yield "said of one box, and untrue of the result", "结果[不未]在会上[公宣]布"
    if text.counted:
        yield "still waits for the joint count", "待合并计票|另行合并计票"
    if record.absent and text.counted and text.kind != "presidium_report":
        yield "somebody who stayed away", f"{record.absent}(?![^。\n]*未参加)"
    if case.mishap != "corrected":
        yield "a correction that was not made", "已更正|日更正"


def _of_other_subjects(record: Record, text: Text) -> Iterator[str]:
    subject = record.case.subject
    yield from (name for names in facts.SUBJECTS.values() for name in names if name not in record.invited)
    yield from (name for name in record.invited if text.about and name != text.about)
    if subject != "deputy":
        yield "述职代表|[名该]代表|代表本人|向选民|选区"
    if subject in {"department", "matter"}:
        yield "述职|您"
    if record.case.decides:
        yield "测评|评议|整改|改进"


def _of_other_ballots(record: Record) -> Iterator[str]:
    ballot = record.case.ballot
    grades = {*record.grades, *(facts.BANDS if record.has_bands else ())}
    yield from (f"“{grade}”" for grade in ("满意", "不满意", *facts.BANDS, "反对") if grade not in grades)
    if ballot != "score":
        yield "打分|满分"
    if not record.has_score:
        yield "得分"
    if ballot in {"for_against", "choose"} or (ballot == "score" and not record.has_bands):
        yield "等次"
    if ballot not in {"for_against", "choose"}:
        yield "赞成"


def _of_other_ways(record: Record, text: Text) -> Iterator[str]:
    is_own = text.kind in {"tally_sheet", "zero_report"} or not text.counted or text.box not in (None, record.boxes[0])
    ways = {box.way for box in ([text.box or record.boxes[0]] if is_own else record.boxes)}
    if not ways & {"phone", "mixed"}:
        yield "手机投票|手机票|扫码|扫描|投票码"
    if ways == {"phone"}:
        yield from ["票箱已当众打开"] * (text.kind == "zero_report")
        yield "纸质"
    if ways == {"recorded"} and text.counted:
        yield "电子计票|逐张"
    if "recorded" not in ways and text.counted:
        yield "人工计票"
    if "recorded" in ways and len(ways) > 1:
        yield "(?<!本会场)收回票全部为手机|本次..为(?:手机|人工|纸质投票，)"
        yield from ["本次..为纸质"] * (ways != {"paper", "recorded"})
    if ways == {"mixed"} and record.case.business == "single":
        yield "每人一张"


def _demanded(record: Record, text: Text) -> Iterator[tuple[str, str]]:
    case, kind = record.case, text.kind
    if kind in WITH_ALL_NAMES:
        yield "the names in their order", ".*".join(record.rated if text.counted else record.invited)
    if kind in WITH_VOTERS:
        called = VOTERS[case.voters] if case.voters != "deputies" else "人大代表"
        yield "who votes", record.boxes[0].name if case.boxes == "weighted" else called
    if kind in WITH_THE_WAY:
        way = {"phone": "手机扫码投票", "mixed": "手机扫码和纸质", "paper": "纸质投票", "recorded": "人工计票"}
        way["recorded"] = way["recorded"] if kind == "result_sheet" else "纸质投票"
        yield "the method", way[(text.box or record.boxes[0]).way]
    if kind in {"meeting_notice", "agenda", "meeting_record", "meeting_summary", "result_sheet"}:
        yield "the place", facts.PLACE
    if kind in {"result_sheet", "meeting_record"} and text.box is not None:
        yield "who counted", facts.SCRUTINEER if not case.has_poll or kind == "meeting_record" else "监票人"
    if kind in MINUTES and text.box is record.boxes[0] and case.ballot == "for_against":
        yield "the rule and the votes needed", "赞成票须.*至少须得赞成票"
    if (
        kind in WITH_SCORES
        and case.boxes == "weighted"
        and text.box in (None, record.boxes[0])
        and case.told == "announced"
    ):
        yield "the scores behind a weighted one", "加权。[^。]*评审团有效评分"
    if (
        kind == "result_sheet"
        and case.ballot == "criteria"
        and case.boxes != "weighted"
        and text.box is not record.run_off
    ):
        yield "the votes on each criterion", "各项得票如下"
    if kind == "host_script" and case.way == "mixed" and case.business == "single":
        yield "how the codes are handed out", "[领抽]取.{0,4}投票码"


def _in_address(report: Text) -> Iterator[str]:
    """No body writes to itself, and no congress to its own presidium or committee."""
    addressee = next(line for line in report.lines if line.endswith("：")).removesuffix("：")
    heads = [line.removesuffix("文件") for line in report.lines if line.endswith("文件")]
    signer = next(line for line in reversed(report.lines) if re.fullmatch(r"\w*(?:人大|人民代表大会)\D*", line))
    senders = {_short(sender) + organ for sender in (signer, *heads) for organ in ("", "主席团", "常委会")}
    if "人大" not in _short(addressee) or _short(addressee) in senders:
        yield f"{report.kind}: from {signer} ({''.join(heads)}) to {addressee}"


def _in_results_reported(record: Record, report: Text, reader: Reader) -> Iterator[str]:
    """The office's own body is told who did badly; no other learns whose a private result is."""
    addressee, whole = next(line for line in report.lines if line.endswith("：")), "".join(report.lines)
    if not addressee.startswith(record.office):
        if record.case.told == "private" and (reader.told or any(name in whole for name in record.rated)):
            yield f"{report.kind}: private results by name, to {addressee}"
        return
    lowest = (tuple(facts.BANDS) if record.has_bands else record.grades)[-1:]
    for name in record.rated:
        grade = record.grade(record.joint, name)
        if grade and (grade in lowest) != bool(re.search(f"被评为“{grade}”的有：[^。]*{name}", whole)):
            yield f"{report.kind}: wrong about whether {name} did badly"


def _short(body: str) -> str:
    return body.replace("人民代表大会", "人大").replace("常务委员会", "常委会")


def _in_archive(record: Record, played: Played) -> Iterator[str]:
    """Each paper is there as it was handed over, and any other is owned up to; the tables agree with the record."""
    kept = [text for text in played.texts if text.kind != "wall" and (text.counted or text.kind not in FORMS)]
    kept = [text for text in kept if not (record.absent and text.kind in OVERTAKEN)]
    papers = {name: lines for name, lines in played.sealed.items() if name.endswith(".docx") and "归档目录" not in name}
    yield from (f"archive: lacks {text.kind} as handed over" for text in kept if text.lines not in papers.values())
    handed = {text.lines for text in kept}
    made = [name for name, lines in papers.items() if lines not in handed]
    yield from (f"archive: never handed over: {name}" for name in made if not re.search(MADE_AT_SEALING, name))
    yield from (
        f"archive: {name} lists a deputy who was deferred"
        for name in made
        if "实施方案" in name and record.absent in "".join(papers[name])
    )
    tables = {name.rpartition("/")[2]: lines for name, lines in played.sealed.items() if name.endswith(".csv")}
    if (owned := sum("补制" in row for row in tables["归档目录.csv"])) != len(made):
        yield f"archive: {len(made)} papers were made at sealing, and its index says so of {owned}"
    away = facts.VOTER_NAMES[record.boxes[0].heads.present - 4 : record.boxes[0].heads.due - 4]
    for row in csv.DictReader(tables["参会人员.csv"]):
        if row["到会情况"] == "未到" and not (record.case.has_poll and row["姓名"] in {*away, record.absent}):
            yield f"archive: {row['姓名']} is said not to have come"
    results = next(lines for name, lines in tables.items() if name.endswith("结果.csv"))
    columns = [at for at, heading in enumerate(results[0].split(",")) if heading not in IN_WORDS]
    rows = [[row[at] for at in columns] for row in csv.reader(results)]
    yield from Reader(record, Text("archive", tuple(map(" | ".join, rows)), counted=True)).read().faults
