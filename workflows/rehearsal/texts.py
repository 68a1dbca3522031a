"""What made-up people write. Short sentences put together by the seed."""

from dataclasses import dataclass
from random import Random

OPENINGS = ("当选代表以来，我始终牢记选民和群众的嘱托，", "当选代表以来，在大家的支持下，我坚持依法履职，")
# a word of the content item → heading and sentence of the report; the first that fits
THEMES = (
    ("方针政策", "学习贯彻党的方针政策", "参加集中学习{n}次，结合履职为群众宣讲政策{m}场。"),
    ("宪法", "宣传贯彻宪法和法律法规", "参加普法宣传{n}次，带头执行人大及其常委会的决议决定。"),
    ("公德", "遵守公德，勤勉尽责", "自觉遵守社会公德和廉洁纪律，调解邻里纠纷{m}件。"),
    ("出席", "出席会议，认真审议", "按时出席历次人民代表大会会议，审议发言{m}次。"),
    ("本职", "立足本职，发挥模范带头作用", "坚持在岗位上当表率，带动身边{n}人参加志愿服务。"),
    ("闭会", "参加闭会期间的代表活动", "参加视察、调研和执法检查{n}次，提出意见{m}条。"),
    ("视察", "参加视察、调研和监督活动", "参加集中视察和专题调研{n}次，提出意见{m}条。"),
    ("联络站", "进站接待，反映社情民意", "到代表联络站接待群众{n}人次，反映社情民意{m}条。"),
    ("联系", "密切联系群众，反映意见要求", "走访群众{n}户，反映意见要求{m}条，多数已有答复。"),
    ("乡村", "助力乡村全面振兴", "联系{m}个村，帮助销售农产品，协调修缮村道{m}处。"),
    ("建议", "提出议案、建议", "提出建议{m}件，推动解决了一批群众关心的问题。"),
    ("廉洁", "遵纪守法，廉洁自律", "严格遵守法律和纪律，自觉接受群众监督。"),
    ("培训", "参加培训，提高履职能力", "参加代表培训{m}次，围绕选区情况开展调查研究。"),
)
# heading → what a town's deputy tells after the figures; one is drawn
IN_A_TOWN = {
    "遵守公德，勤勉尽责": ("两家为宅基地争了三年，我上门五趟，总算握手言和。", "村里办红白喜事，我带头不摆排场。"),
    "出席会议，认真审议": ("审议预算时，我问了村道养护的钱花在哪里。", "讨论时我提出，先修学校门口那一段路。"),
    "进站接待，反映社情民意": (
        "大家说得最多的是吃水和路灯，我都记在本子上报给了镇里。",
        "有几位老人来问养老认证，我上门帮他们办了。",
    ),
    "提出议案、建议": ("河口村的水渠清了淤，两百亩田赶上了插秧。", "柳湾村的危桥已经加固，班车又开进了村。"),
}
SHORTCOMINGS = (
    "联系群众还不够经常",
    "建议的质量有待提高",
    "调研不够深入",
    "参加培训偏少",
    "办理结果反馈不够及时",
)
NUMERALS = "一二三四五六七八九十"

# opinion, tag, whether it names a problem of the deputy's own
OPINIONS = (
    ("希望代表多到村里走走，听听大家的想法。", "联系群众", True),
    ("在外打工的人也想提意见，能不能约个时间视频。", "联系群众", False),
    ("接待日时间可以安排在傍晚，方便上班的人。", "联系群众", False),
    ("路灯问题反映后解决得很快，感谢代表。", "基础设施", False),
    ("村口的路一下雨就积水，请代表催一催。", "基础设施", False),
    ("代表建议办理的结果应当告诉提意见的人。", "建议办理", False),
    ("去年提的校车问题还没有答复。", "建议办理", True),
    ("河道清理希望继续督促。", "环境卫生", False),
    ("垃圾清运比以前及时多了。", "环境卫生", False),
    ("天一旱就停水，老人要到邻村去挑。", "基础设施", False),
    ("赶集日学校门口堵得走不动，孩子过马路不安全。", "基础设施", False),
    ("选他当了代表，还没见过他的面。", "联系群众", True),
)
PROBLEMS = ("接待日安排与群众作息不合", "建议办理结果反馈不及时", "河道清理后续督促不够", "参加代表培训偏少")
AS_A_PROBLEM = {  # the office's wording
    "希望代表多到村里走走，听听大家的想法。": "到村走访偏少",
    "选他当了代表，还没见过他的面。": "与选民见面偏少",
    "去年提的校车问题还没有答复。": "校车问题未及时答复",
}
OBJECTION = "请说明弃权票是否计入基数。"
REMARKS = ("履职积极主动，希望继续保持。", "希望多听取年轻人的意见。", "工作扎实，群众认可。", "希望多到基层走访。")
COMMENTS = (
    "履职积极主动，联系选民密切，希望继续保持。",
    "工作扎实，反映问题及时，希望进一步提高建议质量。",
    "认真负责，群众认可，希望多听取年轻人的意见。",
)


@dataclass(frozen=True, slots=True)
class Spoken:
    """What is said to a deputy at the meeting, and the answer. Whoever asks names no problem."""

    text: str
    answer: str
    problem: bool = False


SPOKEN = (
    Spoken("今后打算怎样扩大走访覆盖面？", "按片区排出走访计划，逐月公开。"),
    Spoken("建议办理中遇到的最大困难是什么？", "主要是跨部门协调，将请人大牵头督办。"),
    Spoken("走访覆盖面有待扩大。", "诚恳接受，今后每季度走遍所联系的村居。", problem=True),
    Spoken("对已提建议的跟踪督办不够。", "诚恳接受，今后逐件建立台账，办结一件反馈一件。", problem=True),
)


def is_prose(paragraph: str) -> bool:
    """Whether a paragraph of a paper is running text, not a heading, an address or a note."""
    return paragraph.endswith("。") and "，" in paragraph and not paragraph.startswith(("姓名更正", "特此", "以上"))


def report(chance: Random, items: list[str], *, in_town: bool = False) -> str:
    """A duty report that speaks about every content item, and of shortcomings at its end."""
    lines = [f"{chance.choice(OPENINGS)}认真履行代表职责。现将有关情况报告如下。"]
    asked = [item for item in items if "不足" not in item]
    for number, item in zip(NUMERALS, asked, strict=False):
        heading, deed = next(((title, deed) for word, title, deed in THEMES if word in item), (item, "已按要求完成。"))
        told = chance.choice(IN_A_TOWN[heading]) if in_town and heading in IN_A_TOWN else ""
        lines += [f"{number}、{heading}", deed.format(n=chance.randint(12, 40), m=chance.randint(2, 9)) + told]
    lines.append(f"{NUMERALS[len(asked)]}、存在的不足和改进措施")
    lines.append(f"一是{'；二是'.join(chance.sample(SHORTCOMINGS, 2))}。今后将逐项改进，努力做到让群众满意。")
    return "\n".join(lines)


# step of the run sheet → who speaks, and the main points
SPEECHES = {
    "investigation": ("调查组组长祝样泉", "调查组听取了情况介绍，查阅了有关资料，走访了部分群众。"),
    "pledge": ("", "诚恳接受评议意见，逐项制定措施，按期报告整改情况。"),
    "leadership": ("祝样泉", "要把会上提出的意见一条一条落实好，办理结果及时向群众反馈。"),
}
