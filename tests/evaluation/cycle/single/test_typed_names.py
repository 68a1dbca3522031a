import pytest
from django.urls import reverse

from evaluation.cycle.meeting.queries import unresolved_namesakes
from evaluation.cycle.plan.forms.people import as_typed, number_in, people_in
from tests.evaluation.cycle.single.typed import answers, hold, revise

OTHERS = [family + given for family in "柳石孟夏" for given in ("承安", "晚晴", "知远")]
THREE = [("柳承安", ""), ("乔本", ""), ("石晚晴", "")]
WITH_POSTS = [("柳承安", "青山村党支部书记"), ("乔本", "教师")]


@pytest.mark.parametrize(
    ("typed", "people"),
    [
        ("柳承安\r\n乔本\r\n\r\n石晚晴\r\n", THREE),
        ("柳承安、乔本，石晚晴。", THREE),
        ("柳承安 乔\u3000本 石晚晴", THREE),
        ("1.柳承安 2.乔本 3.石晚晴", THREE),
        ("姓名\n柳承安\t乔本\t石晚晴", THREE),
        ("述职代表：柳承安、乔本、石晚晴", THREE),
        ("述职代表名单\n柳承安\n乔本\n石晚晴（女）", THREE),
        ("序号\t姓名\t性别\t职务\n1\t柳承安\t男\t青山村党支部书记\n2\t乔 本\t女\t教师\t13800000000", WITH_POSTS),
        ("柳承安 青山村党支部书记\n乔本 教师", WITH_POSTS),
        ("柳承安（青山村党支部书记）、乔本(教师)", WITH_POSTS),
        ("柳承安，青山村党支部书记；乔本，教师", WITH_POSTS),
        ("柳承安 高级教师\n乔本 村长", [("柳承安", "高级教师"), ("乔本", "村长")]),
        ("王伟（教师）、王伟（石桥村）", [("王伟（教师）", ""), ("王伟（石桥村）", "")]),
        ("王伟（石桥村） 教师", [("王伟（石桥村）", "教师")]),
        ("王伟（石桥村）、王伟（青山村）", [("王伟（石桥村）", ""), ("王伟（青山村）", "")]),
        (
            "柳承安、阿依古丽、阿依努尔·买买提、欧阳修文",
            [("柳承安", ""), ("阿依古丽", ""), ("阿依努尔·买买提", ""), ("欧阳修文", "")],
        ),
    ],
)
def test_names_are_read_as_offices_write_them_and_read_back_the_same(typed, people):
    assert people_in(typed) == people
    assert people_in(as_typed(people_in(typed))) == people


@pytest.mark.parametrize(
    ("typed", "number"), [("30", 30), (" ３０人\n", 30), ("30名", 30), ("-3", None), ("1.柳承安", None)]
)
def test_a_number_of_voters(typed, number):
    assert number_in(typed) == number


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reporting", "voters", "lines", "asked"),
    [
        ("乔本", "王芳（中心小学）、王芳（西岭村）", {"王芳（中心小学）": False, "王芳（西岭村）": False}, ""),
        ("乔本", "王芳（中心小学）、王芳（实验小学）", {"王芳（中心小学）": False, "王芳（实验小学）": False}, ""),
        ("王芳（中心小学） 教师", "王芳（中心小学）、王芳", {"王芳（中心小学）": True, "王芳": False}, "既述职"),
        ("王芳（中心小学）", "王芳（实验小学）", {"王芳（中心小学）": True, "王芳（实验小学）": False}, ""),
        ("王芳", "王芳（西岭村）", {"王芳": True, "王芳（西岭村）": False}, "不是同一人"),
    ],
)
def test_names_that_are_told_apart_in_brackets_are_two_people(people, signed_in, reporting, voters, lines, asked):
    clerk, typed = signed_in(people.insider), {"reporting": reporting, "voters": "、".join((voters, *OTHERS))}
    if asked:
        assert asked in clerk.post(reverse("hold_meeting"), answers(**typed)).text
    meeting = hold(clerk, **typed)
    assert meeting.state == "ready"
    assert {line.name: line.reports for line in meeting.attendees.filter(name__startswith="王芳")} == lines
    assert not unresolved_namesakes(revise(clerk, meeting, **typed | {"voters": f"{typed['voters']}、何清"}))


@pytest.mark.parametrize("job", ["村医", "客运司机", "司机", "电工", "农民", "文书", "支书", "农技员", "个体工商户"])
def test_a_job_after_a_name_is_no_person(job):
    typed = f"柳承安（杨湾村） {job}\n乔 本 {job}\n石晚晴\t{job}"
    assert people_in(typed) == [("柳承安（杨湾村）", job), ("乔本", job), ("石晚晴", job)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reporting", "asked"),
    [
        ("柳承安 绣娘\n乔本 教师", "绣娘"),
        ("柳承安，绣娘\n乔本，教师", "绣娘"),
        ("柳承安 高管\n乔本 教师\n石晚晴", "高管"),
        ("柳承安 阿依古丽", "阿依古丽"),
        ("柳承安 石晚晴\n乔本 孟知远\n夏青禾", ""),
        ("柳承安 石晚晴 阿依古丽", ""),
        ("柳承安、阿依古丽", ""),
    ],
)
def test_a_word_that_may_be_a_post_is_asked_about_before_it_becomes_a_person(people, signed_in, reporting, asked):
    clerk = signed_in(people.insider)
    page = clerk.post(reverse("hold_meeting"), answers(reporting=reporting))
    assert page.status_code == (422 if asked else 302)
    if asked:
        assert f"“{asked}”是另一个人，不是柳承安的职务" in page.text
        assert hold(clerk, reporting=reporting).deputies.filter(assessment__name=asked).exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    "typed",
    [
        "{}\n罗刚 副市长 列席",
        "{}\n罗刚 副市长（列席）",
        "{}、罗刚（副市长，列席）",
        "13\t罗刚\t列席\t副市长\n{}",
        "{}\n列席人员：\n罗刚 副市长",
        "一、列席人员（1人）\n罗刚：副市长\n二、出席人员：{}",
    ],
)
def test_a_pasted_guest_attends_without_a_vote(clerk, typed):
    voters = typed.format("\n".join(OTHERS))
    meeting = revise(clerk, hold(clerk, reporting="乔本", voters=voters), reporting="乔本", voters=voters)
    assert [person.name for person in meeting.attendees.filter(votes=True)] == OTHERS
    assert list(meeting.attendees.filter(name="罗刚").values_list("title", "votes")) == [("副市长", False)]
    assert "副市长罗刚" in clerk.get(reverse("single_meeting", args=[meeting.code])).text


@pytest.mark.slow
def test_a_remark_that_may_be_meant_for_a_whole_line_is_asked_about(clerk):
    voters = "\n".join([*OTHERS, "李明、罗刚列席"])
    assert "李明参加测评" in clerk.post(reverse("hold_meeting"), answers(reporting="乔本", voters=voters)).text
