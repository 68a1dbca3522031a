"""What a paper is of no use without: a ballot without names, an empty agenda."""

from collections.abc import Collection

from documents.templates.errors import WHOLE_FILE, ErrorKind, TemplateError

# “a|b”: either will do
REQUIRED: dict[str, tuple[str, ...]] = {
    "meeting_notice": ("会议日期", "会议地点"),
    "invitation": ("受邀人员", "会议日期", "会议地点"),
    "duty_report": ("正文",),
    "report_collection": ("各篇报告", "报告原文|正文"),
    "agenda": ("议程",),
    "host_script": ("述职代表|口头述职代表|述职主持词|主持程序",),
    "sign_in_sheet": ("参会人员",),
    "name_cards": ("座签姓名",),
    "name_plates": ("座签姓名",),
    "ballot": ("述职代表", "姓名", "测评等次"),
    "half_ballot": ("述职代表", "姓名", "测评等次"),
    "tally_sheet": ("各代表", "姓名", "各等次"),
    "blank_result_sheet": ("测评代表", "姓名", "测评等次"),
    "result_sheet": ("各代表", "姓名", "各等次", "收回票数"),
    "result_bulletin": ("测评情况", "姓名"),
    "feedback_letter": ("姓名|姓名称谓|受文人", "各等次票数|结果表述|得票情况"),
    "objection_answer": ("姓名|姓名称谓|受文人", "答复内容"),
    "rectify_notice": ("整改事项",),
    "rectify_plan": ("整改事项",),
    "rectify_report": ("整改事项",),
    "rectify_ledger": ("整改事项",),
    "matters_letter": ("主送单位", "交办事项"),
}


def find_missing(kind: str, used: Collection[str]) -> list[TemplateError]:
    """An error for each fact that the template of this kind has to print and does not."""
    missing = (names.partition("|")[0] for names in REQUIRED.get(kind, ()) if not set(names.split("|")) & set(used))
    return [TemplateError(ErrorKind.MISSING, f"{{{{{name}}}}}", WHOLE_FILE) for name in missing]
