"""The list of grounds (退出清单), each with its source. They are printed on papers, so they are Chinese."""

from dataclasses import dataclass

from documents.statements.mandates import LAW
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.outcomes.appraisal.rules import USUAL_POOR_YEARS
from evaluation.outcomes.succession.models import GroundList

APPRAISAL, POOR_YEARS, POOR_RESULT, ABSENT = "appraisal", "poor_years", "poor_result", "absent"
WATCHED = frozenset({APPRAISAL, POOR_YEARS, POOR_RESULT, ABSENT})  # the records can show these
MOVED, TRANSFERRED, DIED = "moved", "transferred", "died"
# 代表法 art. 62: these end the mandate, whatever the deputy or the office wishes
BY_LAW = {
    ABSENT: "未经批准两次不出席本级人民代表大会会议",
    MOVED: "迁出本行政区域",
    TRANSFERRED: "调离本行政区域",
    "recalled": "被罢免",
    "nationality": "丧失中华人民共和国国籍",
    "political_rights": "依照法律被剥夺政治权利",
    "capacity": "丧失行为能力",
    DIED: "去世",
}
NAMED_IN_PUBLIC = frozenset({MOVED, TRANSFERRED, DIED})  # a public notice tells of no misconduct and no illness


@dataclass(frozen=True, slots=True)
class Ground:
    key: str
    text: str
    source: str

    @property
    def is_watched(self) -> bool:
        return self.key in WATCHED


class Grounds:
    """An office's list. How many poor years count is set in the rules of its latest appraisal.

    A list that was given another number keeps it (`own_years`) until the office gives it up.
    """

    def __init__(self, congress_id: int) -> None:
        stored = GroundList.objects.filter(congress=congress_id).first() or GroundList()
        rules = Appraisal.objects.filter(congress=congress_id).values_list("data", flat=True).first()
        self.congress_id = congress_id
        self.has_appraisal = rules is not None
        self.own_years = stored.poor_years
        self.appraisal_years: int = (rules or {}).get("poor_years", USUAL_POOR_YEARS)
        self.poor_years = self.own_years or self.appraisal_years
        self.own = [Ground(**fields) for fields in stored.own]
        self.all = [*_usual(self.poor_years), *self.own]
        self.used = {ground.key: ground for ground in self.all if ground.key not in stored.unused}


def _usual(poor_years: int) -> list[Ground]:
    return [
        Ground(
            POOR_YEARS,
            f"届内连续{poor_years}年考核不合格",
            "参照重庆市荣昌区做法（届内连续两年低于60分），《公民导刊》2020年第7期",
        ),
        Ground(APPRAISAL, "年度考核确定为应当约谈", "本单位的年度考核办法"),
        Ground(POOR_RESULT, "述职测评结果较差", "本单位的述职评议实施方案"),
        Ground("health", "因身体等原因长期不能正常履职", "参照重庆市荣昌区古昌镇做法，《公民导刊》2020年第7期"),
        Ground("own_wish", "本人提出辞职", "《中华人民共和国全国人民代表大会和地方各级人民代表大会选举法》第五十五条"),
        *(Ground(key, text, f"{LAW}第六十二条（属于代表资格终止的情形）") for key, text in BY_LAW.items()),
    ]
