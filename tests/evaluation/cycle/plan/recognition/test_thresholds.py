"""On which side of a share a deputy stands, and what holds exactly on it."""

import pytest

from evaluation.cycle.plan.recognition import clean, recognise


def _rules(sentence):
    return recognise(clean(f"测评分称职、基本称职、不称职三个等次。{sentence}"), 2026).rules


@pytest.mark.parametrize(
    ("words", "op"),
    [
        *((words, "<") for words in ("达不到", "没有达到", "未能达到", "不能达到", "没达到", "不够", "未满")),
        *((words, "<") for words in ("小于", "未获得", "不及", "未及")),
        *((words, "<=") for words in ("没有超过", "未能超过", "超不过", "不高于", "没过")),
    ],
)
def test_a_share_that_is_missed_is_never_read_as_reached(words, op):
    rules = _rules(f"称职和基本称职票合计{words}到会人数三分之二的，由主席约谈。")
    assert (rules["poor_votes"].value, "warnings" in rules) == ({"op": op, "share": "2/3", "base": "present"}, False)


def test_good_votes_in_unknown_words_are_not_taken_for_poor_ones():
    assert _rules("称职和基本称职票难以达到到会人数三分之二的，由主席约谈。")["poor_votes"].options == ()


@pytest.mark.parametrize("blame", ["由主席约谈", "予以通报批评", "给予提醒", "予以告诫", "予以通报"])
def test_many_good_votes_bring_no_blame(blame):
    assert _rules(f"称职和基本称职票难以达到到会人数三分之二的，{blame}。")["warnings"].options == ()


def test_many_good_votes_may_bring_praise():
    assert _rules("称职票超过到会人数90%的，予以通报表扬。")["warnings"].value[0]["words"] == "予以通报表扬"


@pytest.mark.parametrize(
    ("words", "op"),
    [
        ("称职票低于有效票60%（含60%）", "<="),
        ("称职票低于有效票60%(含)", "<="),
        ("称职票在有效票60%以下（不含本数）", "<"),
        ("称职票在有效票60%（含）以下", "<="),
        ("不称职票超过有效票三分之一（含三分之一）", ">="),
        ("不称职票达到有效票三分之一以上（不包括三分之一）", ">"),
        ("不称职票占有效票半数以上（含本数，下同）", ">="),
        ("不称职票超过有效票三分之一（含委托票）", ">"),
    ],
)
def test_a_bracket_says_whether_the_exact_share_counts(words, op):
    read = _rules(f"{words}的，由主席约谈。")["poor_votes"]
    assert (read.is_certain, read.value["op"]) == (True, op)


def test_a_bracket_holds_in_a_grading_rule_and_a_quorum_too():
    rules = _rules(
        "称职票超过有效票80%（含）的为称职，超过60%的为基本称职，其余为不称职。应到人数三分之二以上（不含）出席方可举行。"
    )
    assert [step["op"] for step in rules["grading"].value["steps"]] == [">=", ">"]
    assert rules["quorum"].value["op"] == ">"
