import pytest

from evaluation.plan.forms.people import as_typed, number_in, people_in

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
