"""Ballots that offices have published, ready to pick. `source` says which values are ours."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True, slots=True)
class KnownBallot:
    """`typed`: the fields of `forms.ballot.BallotFields`. The source is kept in plans, so it is Chinese."""

    title: Promise
    source: str
    typed: Mapping[str, Any]


KNOWN_BALLOTS = {
    "five_criteria": KnownBallot(
        _("Five criteria and an overall grade"),
        "本系统提供的示例，无出处",
        {"ballot_kind": "criteria", "criteria": "德\n能\n勤\n绩\n廉", "overall": True},
    ),
    "ranked_grades": KnownBallot(
        _("One grade, ranked within each grade"),
        "参照焦作市2016年做法",
        {"ballot_kind": "grade", "ranked": True},
    ),
    "four_scores": KnownBallot(
        _("Four scores, and the last three are named"),
        "参照常德市2019年做法；各项满分为本系统所设",
        {"ballot_kind": "score", "criteria": "政务服务 25\n行政执法 25\n依法履职 25\n监督管理 25", "last": 3},
    ),
    "banded_scores": KnownBallot(
        _("Six scores, with a grade for the total"),
        "参照津市市2016年做法；各项满分和“基本称职”一档为本系统所设",
        {
            "ballot_kind": "score",
            "criteria": "德 20\n能 20\n勤 15\n绩 25\n廉 10\n学 10",
            "bands": "优秀 90以上\n称职 70-90\n基本称职 60-70\n不称职 60以下",
        },
    ),
    "trimmed_scores": KnownBallot(
        _("Four scores out of 100, without the five highest and lowest"),
        "参照杭州市拱墅区2022年做法；项目名称和取平均分为本系统所设",
        {
            "ballot_kind": "score",
            "criteria": "政治素质 100\n业务能力 100\n工作实绩 100\n廉洁自律 100",
            "averaged": True,
            "trim": 5,
            "void_all_full": True,
            "void_all_same": True,
        },
    ),
    "weighted_groups": KnownBallot(
        _("Three weighted groups, with the first eight and last two named"),
        "参照郑州市二七区2015年做法；百分制为本系统所设",
        {
            "ballot_kind": "score",
            "criteria": "综合评分 100",
            "seats": 8,
            "last": 2,
            "voter_groups": "常委会组成人员 15\n人大代表 70\n群众 15",
        },
    ),
    "each_project": KnownBallot(
        _("For or against each project"),
        "参照东阳市2017年民生实事表决做法；过半数的要求为本系统所设",
        {"ballot_kind": "for_against", "majority": "due"},
    ),
    "eight_projects": KnownBallot(
        _("Choose eight projects"),
        "参照张寨镇民生实事票决做法（10选8）",
        {"ballot_kind": "choose", "seats": 8},
    ),
}
