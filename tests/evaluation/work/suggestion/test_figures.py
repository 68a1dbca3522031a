"""The figures that 杭州 and 常州 published come out of cases like theirs."""

from collections.abc import Callable, Sequence
from datetime import date
from itertools import chain, repeat
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone, translation

from documents.papers import render
from evaluation.base.cases.models import Case, Promise
from evaluation.base.cases.states import Outcome
from evaluation.base.roster.models import Department, Membership
from evaluation.work.suggestion.actions.raisers import submit
from evaluation.work.suggestion.figures.yearly import Figures, system_of
from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.papers.yearly_report import handling_report
from evaluation.work.suggestion.states import State, SuggestionKind
from tests.factories import add_suggestion, hand_over, make_department, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import People, make_deputy, sign_in

YEAR = 2025
DAY = date(YEAR, 3, 1)
WORDS = ("Satisfied", "Basically satisfied", "Not satisfied")


def many(people: People, count: int, each: Callable[[int], dict[str, Any]]) -> list[Suggestion]:
    """So many accepted suggestions; `each` says what is particular about one."""
    cases = Case.objects.bulk_create(Case(congress=people.town, title=f"关于第{n}件事的建议") for n in range(count))
    usual = {"state": State.SOLVED, "accepted_on": DAY, "series": "十四届人大五次会议"}
    return [add_suggestion(case, people.term, **usual | each(n)) for n, case in enumerate(cases)]


def figures(people: People) -> dict[str, tuple[int, str]]:
    """“group: figure” → how many, and the share."""
    with translation.override("en"):
        blocks = Figures(people.town, YEAR).blocks()
    return {f"{block.title}: {line.words}": (line.count, line.share) for block in blocks for line in block.lines}


def of_parts(*parts: tuple[object, int]) -> list[Any]:
    return list(chain.from_iterable(repeat(value, count) for value, count in parts))


def handled(people: People, found: Sequence[Suggestion], classes: Sequence[str], leads: Sequence[Department]) -> None:
    """Answered a month later and found good by the first signer; all talked in person."""
    Handling.objects.bulk_create(
        Handling(suggestion=one, department=lead, leads=True) for one, lead in zip(found, leads, strict=True)
    )
    Reply.objects.bulk_create(
        Reply(suggestion=one, turn=1, letter=letter, class_words="类", by=people.insider, due_on=timezone.localdate())
        for one, letter in zip(found, classes, strict=True)
    )
    signers = Signer.objects.bulk_create(
        Signer(suggestion=one, mandate=people.deputy_mandate, leads=True) for one in found
    )
    Rating.objects.bulk_create(Rating(signer=s, turn=1, process="satisfied", result="satisfied") for s in signers)


@pytest.mark.slow
def test_the_figures_of_hangzhou(people: People) -> None:
    """Report of 29 December 2025: 401, of which 372 for the government, by classes 299, 55 and 18."""
    bureau, court = (Department.objects.create(congress=people.town, name=name) for name in ("城管局", "中级法院"))
    found = many(people, 401, lambda n: {"series": "闭会期间" if n < 10 else "五次会议", "met_on": DAY})
    classes = of_parts(("A", 299), ("B", 55), ("C", 18), ("A", 29))
    handled(people, found, classes, of_parts((bureau, 372), (court, 29)))
    seen = figures(people)
    assert seen["Received: Suggestions"] == (401, "")
    assert seen["Received: Between sessions"] == (10, "2.5%")
    assert seen["Handling units: Government departments"] == (372, "92.8%")
    of_government = {words[-3:-2]: found for words, found in seen.items() if "Replies: Government" in words}
    assert of_government == {"A": (299, "80.4%"), "B": (55, "14.8%"), "C": (18, "4.8%")}
    for words in ("Replied", "Replied on time", "Discussed in person"):
        assert seen[f"Handled: {words}"] == (401, "100.0%")
    assert seen["Satisfied with final outcome: What was achieved：Satisfied"] == (401, "100.0%")


def test_the_figures_of_changzhou(people: People) -> None:
    """Report of 28 October 2025: 281 by fields; 30 joint papers became 4 motions and 26 suggestions."""
    fields = {
        "财政经济": 62,
        "农业农村": 17,
        "社会建设": 30,
        "教科文卫": 58,
        "环资城建": 73,
        "监察司法": 20,
        "其他": 21,
    }
    named = of_parts(*fields.items())
    supervised = of_parts(("chair", 9), ("committee", 25), ("", 247))
    many(people, 281, lambda n: {"field": named[n], "was_motion": n < 26, "supervision": supervised[n]})
    many(people, 4, lambda _n: {"kind": SuggestionKind.MOTION, "state": State.CONCLUDED})
    seen = figures(people)
    assert {words[16:]: found[0] for words, found in seen.items() if words.startswith("By policy area: ")} == fields
    assert (seen["Received: Raised as motions"][0], seen["Received: Motions"][0]) == (26, 4)
    assert [seen[f"Handled: Key suggestions supervised by {who}"][0] for who in ("chairpersons", "committees")] == [
        9,
        25,
    ]


def test_the_least_content_signer_speaks_for_a_suggestion(people: People) -> None:
    """At first one of two was not satisfied, after the second answer both nearly were; the other one was rated once."""
    twice, once = many(people, 2, lambda _n: {})
    second = make_deputy(people.town, people.term, "联名人")
    first, joint, other = (
        Signer.objects.create(suggestion=one, mandate=mandate, leads=mandate == people.deputy_mandate)
        for one, mandate in ((twice, people.deputy_mandate), (twice, second), (once, people.deputy_mandate))
    )
    said = ((first, 1, "satisfied"), (joint, 1, "not"), (first, 2, "basically"), (joint, 2, "satisfied"))
    for signer, turn, result in (*said, (other, 1, "satisfied")):
        Rating.objects.create(signer=signer, turn=turn, process="satisfied", result=result)
    seen = {words.partition("：")[::2]: found[0] for words, found in figures(people).items() if "achieved" in words}
    at_first, in_the_end = (
        f"Satisfied {when}: What was achieved" for when in ("with first reply", "with final outcome")
    )
    assert [seen[at_first, words] for words in WORDS] == [1, 0, 1]
    assert [seen[in_the_end, words] for words in WORDS] == [1, 1, 0]


@pytest.mark.slow
def test_a_promise_that_is_late_stands_in_the_report(people: People, signed_in: Callable[[Membership], Client]) -> None:
    one, secret, kept = many(people, 3, lambda n: {"state": State.PROMISED, "is_confidential": n == 1})
    for about, outcome in ((one, Outcome.OPEN), (secret, Outcome.OPEN), (kept, Outcome.KEPT)):
        Promise.objects.create(case=about, text=f"更换路灯{about.pk}", due_on=DAY, outcome=outcome)
    assert figures(people)["Promises: Not delivered on time"] == (2, "66.7%")
    printed = "\n".join(lines_of(render(handling_report(people.town, YEAR))))
    assert f"更换路灯{one.pk}" in printed
    assert f"更换路灯{secret.pk}" not in printed
    client = signed_in(people.presidium)
    assert "66.7%" in client.get(reverse("handling_report"), {"show": "promises"}).content.decode()
    assert client.get(reverse("handling_report"), {"format": "xlsx"}).headers["Content-Disposition"].endswith(".xlsx")


def test_a_department_is_known_by_its_name() -> None:
    names = ("区人民法院", "区检察院", "区人大城建环保委员会", "团委", "交通运输局")
    assert [system_of(name) for name in names] == ["court", "procuratorate", "congress", "party", "government"]


@pytest.mark.slow
def test_the_page_of_figures_follows_every_step(people: People) -> None:
    browser, roads = sign_in(people.insider), make_department(people.insider)
    for number in (1, 2):
        submitted = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        hand_over(submitted, people.insider, roads, number=number)
        assert browser.get("/suggestions/report/").context["heads"][0]["value"] == number
