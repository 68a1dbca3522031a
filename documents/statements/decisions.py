"""The rules of a 票决, and its announcement."""

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING, assert_never

from documents.statements.ballot import left_blank, who_votes
from documents.statements.count import day_words
from documents.statements.parts import in_a_row
from documents.statements.plan import purpose
from documents.statements.proceedings import met
from documents.statements.result import AS_CORRECTED, will_be_told

if TYPE_CHECKING:
    from documents.facts import DecisionNotice, DecisionRules
    from documents.statements.chair import Voting

_FOR_THE_PEOPLE = re.compile(r"(\d{4}年度?)?(?:[省市县区镇乡]?政府|[省市县区镇乡]级?)?民生实事")


def projects_called(*names: str, sources: Iterable[str] = ()) -> str:
    """From what the office calls its vote. A session may choose for either year, so none is added.

    `sources`: whose practice the ballot follows. A year in one is not that of these projects.
    """
    names = (*names, *("民生实事" for source in sources if "民生实事" in source))
    named = filter(None, map(_FOR_THE_PEOPLE.search, names))
    return max((f"{match[1] or ''}民生实事项目" for match in named), key=len, default="")


def articles(rules: DecisionRules) -> tuple[str, ...]:
    shared = rules.round
    said = (
        f"{purpose(shared)}，制定本办法。",
        f"提交票决的{rules.called.removesuffix('项目')}候选项目共{len(rules.projects)}个：{in_a_row(rules.projects)}。",
        who_votes(shared),
        f"到会{shared.voters.called}达到规定的{rules.quorum}人，方可进行票决。" if rules.quorum else "",
        _way(rules.voting) + shared.marking + left_blank(shared),
        "收回票数不多于发出票数的，票决有效；多于发出票数的，票决无效，重新进行。",
        rules.rule,
        f"监票、计票人员的名单由会议通过，{shared.words.party}的人员不担任监票、计票工作。",
        will_be_told(shared),
        *rules.text_of("further").split("\n"),
    )
    return tuple(filter(None, said))


def _way(voting: Voting) -> str:
    match voting:
        case "paper":
            return "票决使用纸质表决票。"
        case "phone":
            return "票决使用手机扫码投票。"
        case "both":
            return "票决可用手机扫码投票，也可填写纸质表决票，每人只用一种。"
        case "undecided":
            return ""
        case _:
            assert_never(voting)


def decided(notice: DecisionNotice) -> str:
    shared = notice.round
    corrected = f"计票记录曾作更正，{AS_CORRECTED}。" if shared.is_corrected else ""
    held = f"{day_words(notice.on)}，{met(shared, notice.title)}。{corrected}"
    called = f"为{notice.called}" if notice.called else ""
    return f"{held}经{shared.counted_voters.called}票决，确定下列项目{called}："
