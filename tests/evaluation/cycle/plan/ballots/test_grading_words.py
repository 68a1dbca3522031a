"""The rule of an office as a sentence, in both languages."""

from fractions import Fraction

import pytest
from django.utils.translation import override

from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.ballots.words import share_words, threshold_words
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.wording import rule_words
from voting.count.rules import GradingRule

SCALE = ("满意", "基本满意", "不满意")
ENGLISH = (
    "votes for “满意” make up more than half of the ballots returned: 满意; "
    "votes for “满意” and “基本满意” combined make up more than half of the ballots returned: 基本满意; "
    "otherwise: 不满意."
)
CHINESE = {
    "majority": "“满意”票超过收回票数半数的，评定为“满意”；“满意”“基本满意”票合计超过收回票数半数的，评定为“基本满意”；"
    "其余评定为“不满意”。",
    "both_ends": "“满意”票超过收回票数半数的，评定为“满意”；“不满意”票超过收回票数半数的，评定为“不满意”；"
    "其余评定为“基本满意”。",
    "worst_first": "“不满意”票超过收回票数三分之一的，评定为“不满意”；“满意”票超过收回票数半数的，评定为“满意”；"
    "其余评定为“基本满意”。",
    "most_votes": "以得票最多的等次为测评结果（票数相同的，另行研究确定）。",
    "zhenhai": "“满意”票超过全体组成人员半数的，评定为“满意”；"
    "“满意”“基本满意”票合计超过全体组成人员半数的，评定为“基本满意”；其余评定为“不满意”。",
    "pass_mark": "“满意”票达到收回票数三分之二的，评定为“满意”；"
    "“满意”“基本满意”票合计达到收回票数三分之二的，评定为“基本满意”；其余评定为“不满意”。",
    "dawu": "“满意”票达到收回票数80%的，评定为“满意”；“满意”票达到收回票数半数的，评定为“基本满意”；"
    "其余评定为“不满意”。",
}


@pytest.mark.parametrize("known", KNOWN)
def test_every_known_rule_is_a_sentence(known: str) -> None:
    with override("zh-hans"):
        assert rule_words(GradingRule.of(KNOWN[known].facts(SCALE))) == CHINESE[known]


def test_the_rule_is_a_sentence_in_english_too() -> None:
    with override("en"):
        assert rule_words(GradingRule.of(KNOWN["majority"].facts(SCALE))) == ENGLISH


def test_the_quorum_is_a_phrase() -> None:
    with override("en"):
        assert (
            threshold_words(Rules.of(presets()["county"].parameters).quorum)
            == "more than half of the people due to attend"
        )


@pytest.mark.parametrize(
    ("share", "words"), [("1/2", "半数"), ("2/3", "三分之二"), ("4/5", "80%"), ("333/1000", "33.3%"), ("2/7", "7分之2")]
)
def test_a_share_is_worded_exactly(share: str, words: str) -> None:
    with override("zh-hans"):
        assert share_words(Fraction(share)) == words
