"""Chinese words of two characters are found on both databases."""

import pytest

from evaluation.base.cases.models import Case, CaseText
from evaluation.base.core.free_text.search import TextSearch, pairs_of
from tests.people import People


def test_a_text_is_kept_as_pairs_of_characters() -> None:
    assert set(pairs_of("农村道路，Ｇ107线").split()) == {"农村", "村道", "道路", "路", "g107", "线"}


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("路灯", {"路灯", "both"}),
        ("路灯 柳湾", {"路灯"}),
        ("农村道路", {"roads"}),
        ("道路农村", set()),
        ("灯", {"路灯", "both"}),
        ("阿依古丽·买买提", {"both"}),
        ("wifi", {"roads"}),
        ("g1", {"roads"}),
        ("，", set()),
        ("'\"*)(", set()),
        ("路灯'); --%\\", {"路灯", "both"}),
    ],
)
def test_words_are_found(people: People, typed: str, found: set[str]) -> None:
    texts = {
        "路灯": "柳湾村主路十二盏路灯坏了七盏",
        "roads": "农村道路G107没有WiFi",
        "both": "阿依古丽·买买提：校门口没有路灯",
    }
    for title, text in texts.items():
        case = Case.objects.create(congress=people.town, title=title)
        CaseText.objects.create(case=case, pairs=pairs_of(text))
    assert set(Case.objects.filter(matching(CaseText, typed)).values_list("title", flat=True)) == found


def test_a_changed_text_is_found_by_its_new_words_alone(people: People) -> None:
    case = Case.objects.create(congress=people.town, title="路灯")
    for text in ("路灯坏了", "古树名木"):
        CaseText.objects.update_or_create(case=case, defaults={"pairs": pairs_of(text)})
    assert Case.objects.filter(matching(CaseText, "古树")).exists()
    assert not Case.objects.filter(matching(CaseText, "路灯")).exists()
    case.delete()
    assert not Case.objects.filter(matching(CaseText, "古树")).exists()


def matching(model, typed, *within):
    return TextSearch(model, typed, within).matches()
