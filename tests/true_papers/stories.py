"""What happened in five made-up offices: who did what on which day. Nothing here says how it was entered."""

from dataclasses import dataclass, field, replace
from datetime import date

ENTERED_ON = date(2026, 12, 29)
READ_ON = date(2027, 1, 12)  # the time to object, which runs from the entry, is over on every road
FIRST_GROUP, SECOND_GROUP = "第一代表小组", "第二代表小组"


@dataclass(frozen=True, slots=True)
class Subject:
    """`post`: a deputy's level, or who answers for a unit or project. `found`: problems that nobody else raised."""

    name: str
    post: str
    praise: str = ""
    problem: str = ""
    found: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Vote:
    """`rows`: by name, the votes for each mark and then the abstentions, on the valid ballots."""

    day: date
    present: int
    rows: dict[str, tuple[int, ...]]
    invalid: int = 0
    group: str = ""


@dataclass(frozen=True, slots=True)
class Story:
    """`says`: by kind of paper, what it must say. `never`: what no paper may say.

    `further`: a second rating or a run-off. `done_on`: the measures were carried out and signed off.
    `others`: the levels of deputies who neither report nor lead a group, of whom `heard_before` reported last year.
    """

    office: str
    level: str
    scheme: str
    subjects: tuple[Subject, ...]
    votes: tuple[Vote, ...]
    says: dict[str, tuple[str, ...]]
    never: tuple[str, ...] = ()
    rules: dict[str, object] = field(default_factory=dict)
    further: Vote | None = None
    others: tuple[str, ...] = ()
    heard_before: int = 0
    launched_on: date | None = None
    heard_on: date | None = None
    handed_in_on: date | None = None
    told_on: date | None = None
    planned_on: date | None = None
    measures_due: date | None = None
    done_on: date | None = None
    reported_on: date | None = None


def _day(month: int, day: int) -> date:
    return date(2026, month, day)


TOWN = Story(
    office="松溪镇人大",
    level="town",
    scheme="town",
    subjects=(
        Subject("闻书远", "district", "常到村里走访", "村卫生室常用药不全"),
        Subject("岑雨禾", "town", "帮助外来务工人员子女入学", "村口路灯坏了半年，反映后没有回音"),
        Subject("祁望山", "town", "调解纠纷有耐心", "校门口拥堵", ("参加小组活动不够", "提出建议偏少")),
        Subject("温若兰", "district", "推动修好了村道", "灌溉渠淤塞"),
        Subject("邵文清", "town", "热心照顾独居老人", "垃圾清运不及时"),
        Subject("霍知远", "town", "带动农户种茶增收", "公交班次太少"),
    ),
    votes=(
        Vote(
            _day(11, 25),
            31,
            {"闻书远": (22, 7, 1, 0, 0), "岑雨禾": (10, 18, 2, 0, 0), "祁望山": (4, 12, 9, 4, 1)},
            invalid=1,
            group=FIRST_GROUP,
        ),
        Vote(
            _day(11, 26),
            29,
            {"温若兰": (24, 5, 0, 0, 0), "邵文清": (15, 12, 2, 0, 0), "霍知远": (20, 8, 1, 0, 0)},
            group=SECOND_GROUP,
        ),
    ),
    others=("district",) * 4 + ("town",) * 6,
    heard_before=6,
    launched_on=_day(11, 2),
    heard_on=_day(11, 12),
    handed_in_on=_day(11, 18),
    told_on=_day(11, 28),
    planned_on=_day(12, 4),
    measures_due=date(2027, 3, 31),
    reported_on=_day(12, 9),
    says={
        "agenda": ("会后由代表小组组长向代表本人反馈",),
        "host_script": ("会后由代表小组组长向代表本人反馈",),
        "feedback_letter": (
            "三、选民肯定的方面",
            "制定整改方案，于2026年12月10日前送代表小组组长",
            "代表小组\n2026年11月28日",
        ),
        "meeting_summary": ("代表小组在三楼会议室召开",),
        "presidium_report": (
            "松溪镇人大主席团：",
            "2个代表小组分别召开",
            "2026年12月9日",
            "现有区、镇人大代表18名",
            "本年度述职6名，占代表总数的三分之一，其中区人大代表2名、镇人大代表4名",
            "已有12名代表述职，占66.7%",
            "意见12条，其中肯定性意见6条、问题和建议6条",
            "11月28日，代表小组组长向代表本人反馈",
            "按收回票数计，共180票次：优秀95票次、称职62票次，合计占87.2%",
            "问题8项，其中自查2项，均已制定整改措施",
            "按照《2026年区、镇人大代表述职评议工作实施方案》",
            "（一）会前撰写报告、征求意见。6名代表均按期提交",
            "6名代表均已于12月4日制定整改措施",
            "安排其余6名代表",
            "闻书远 | 第一代表小组 | 区人大代表",
            "祁望山 | 校门口拥堵 | 每月跟进一次",
        ),
        "news_brief": (
            "名人大代表向选民述职",
            "名镇人大代表向选民报告履职情况",
            "下一步，代表将对照意见制定整改措施",
            "会上，代表们围绕出席会议、提出建议、联系群众等方面逐一述职，选民代表以无记名方式进行了测评。",
        ),
    },
    never=("主席团于", "主席团在", "主席团召开", "办结数", "未在会上"),
)

STREET = replace(
    TOWN,
    office="江湾区人大常委会柳岸街道工作委员会",
    subjects=tuple(replace(subject, post="district") for subject in TOWN.subjects[:3]),
    votes=TOWN.votes[:1],
    others=(),
    rules={"reporting_level": ["district"], "sign_off": True, "objections": True},
    handed_in_on=_day(11, 23),
    done_on=_day(12, 8),
    says={"presidium_report": ("江湾区人大常委会：", "江湾区人大常委会柳岸街道工作委员会", "已办结5项", "祁望山 | ")},
    never=("工作委员会常委会", "工作委员会主席团", "工作委员会办公室", "主席团", "按期提交"),
)

COUNTY = Story(
    office="云岚县人大常委会",
    level="county",
    scheme="county",
    subjects=(Subject("柳承安", "city"), Subject("石晚晴", "city"), Subject("孟知远", "city")),
    votes=(Vote(_day(11, 27), 31, {"柳承安": (28, 3, 0, 0), "石晚晴": (20, 9, 1, 1), "孟知远": (25, 4, 2, 0)}),),
    launched_on=_day(8, 10),
    handed_in_on=_day(10, 28),
    reported_on=_day(12, 9),
    says={
        "result_bulletin": ("2026年11月27日",),
        "meeting_summary": ("测评结果已当场宣布",),
        "result_sheet": ("本报告单经签字后，由主持人当场宣布",),
    },
    never=("未在会上宣布",),
)

REVIEW = Story(
    office="云岚县人大常委会",
    level="county",
    scheme="department",
    subjects=(
        Subject("县教育局", "温知远", "窗口服务有改进", "乡村学校音体美教师配备不足"),
        Subject("县水利局", "江晚舟", "汛期值守到位", "部分村供水不稳定"),
    ),
    votes=(Vote(_day(6, 25), 31, {"县教育局": (26, 4, 1, 0), "县水利局": (5, 6, 20, 0)}),),
    further=Vote(_day(10, 29), 30, {"县水利局": (20, 9, 1, 0)}),
    launched_on=_day(4, 20),
    heard_on=_day(5, 12),
    handed_in_on=_day(6, 2),
    told_on=_day(6, 30),
    planned_on=_day(7, 8),
    measures_due=_day(9, 20),
    done_on=_day(9, 15),
    reported_on=_day(11, 5),
    says={"presidium_report": ("2026年10月29日，对县水利局再次进行",), "feedback_letter": ("2026年6月",)},
)

_IN_FAVOUR = {"供水管网改造": 50, "操场、校舍翻建": 40, "老年食堂建设": 33, "停车场、充电桩建设": 33}
DECISION = Story(
    office="松溪镇人大",
    level="town",
    scheme="",
    subjects=tuple(Subject(name, "") for name in _IN_FAVOUR),
    votes=(Vote(_day(12, 18), 56, {name: (votes, 56 - votes, 0) for name, votes in _IN_FAVOUR.items()}),),
    further=Vote(_day(12, 18), 56, {"老年食堂建设": (31, 25, 0), "停车场、充电桩建设": (24, 32, 0)}),
    launched_on=_day(12, 10),
    says={
        "decision_notice": ("松溪镇人大主席团", "老年食堂建设", "2026年12月18日"),
        "news_brief": ("供水管网改造、“操场、校舍翻建”、老年食堂建设",),
    },
)

STORIES = {"town": TOWN, "street": STREET, "county": COUNTY, "review": REVIEW, "decision": DECISION}
