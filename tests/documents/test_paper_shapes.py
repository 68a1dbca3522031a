"""Each paper reads like its kind, and none like the software."""

import re
from dataclasses import replace

import pytest

from documents.facts import PAPERS
from documents.papers import render
from documents.samples import SCHEMES, sample
from documents.statements.result import votes_required
from documents.statements.scores import GroupScores, ScoresBehind, scores_explained
from documents.wording import wording
from tests.golden.reading_back import lines_of
from tests.true_papers.words import OF_THE_SOFTWARE


def said(kind, **changes):
    return "\n".join(lines_of(render(replace(sample(kind), **changes))))


@pytest.mark.parametrize("kind", PAPERS)
def test_no_paper_has_a_word_of_the_software(kind):
    """Every branch of its outline, and both samples. tests/true_papers holds the statements to the same words."""
    texts = [re.sub(r"\{\{[^{}]*\}\}", "", wording(kind))]
    texts += [line for scheme in SCHEMES for line in lines_of(render(sample(kind, scheme)))]
    assert re.findall(f".{{0,9}}(?:{OF_THE_SOFTWARE})", "\n".join(texts)) == []


def test_the_summary_gives_outcomes_and_the_record_keeps_the_detail():
    detail = ("方既白向", "还有两个村", "出差")
    assert [words in said("meeting_record") for words in detail] == [True] * 3
    assert [words in said("meeting_summary") for words in detail] == [False] * 3
    assert "没有提问" not in said("meeting_summary", spoken=())
    typed = said(
        "meeting_summary", typed_sections=(("views", "会议认为，报告实在。"), ("demands", "会议要求，按期整改。"))
    )
    assert re.search(
        "二、评议和提问\n.*\n会议认为，报告实在。\n三、民主测评\n(?:.*\n)+四、会议要求\n会议要求，按期", typed
    )


def test_a_trimmed_score_says_how_many_scores_stand_behind_it():
    rows = [
        ScoresBehind(name, (GroupScores(valid),), trim=5, has_parts=True) for name, valid in (("甲", 27), ("乙", 11))
    ]
    assert scores_explained(rows).endswith("直接算出得分。甲：有效评分27份（计入17份）；乙：有效评分11份（计入1份）。")
    assert "甲：有效评分27份" in scores_explained([rows[0]._replace(is_one_of_more=True)])


def test_votes_needed_are_given_by_name_only_where_they_differ():
    assert votes_required([("甲", 12), ("乙", 12)]) == "按此办法，至少须得赞成票12张。"
    assert votes_required([("甲", 12), ("乙", 11)]) == "按此办法，甲至少须得赞成票12张；乙至少须得赞成票11张。"


def test_a_bulletin_of_a_session_has_its_signer_in_its_title():
    signer = "云岭镇第五届人民代表大会第三次会议主席团"
    shared = replace(sample("result_bulletin", "town").round, at_session=True, issuer=signer)
    assert (
        said("result_bulletin", round=shared, title="第五届人大第三次会议")
        .replace("\n", "")
        .startswith(f"{signer}关于")
    )


def test_a_brief_drops_a_typed_paragraph_about_somebody_whose_result_turned_poor():
    text = said("news_brief", poor=("周启明",), typed_sections=(("highlights", "周 启明谈了供水。\n大家关心校车。"),))
    assert ("启明" in text, "校车" in text) == (False, True)
