"""English words are longer than Chinese ones. On a desk, a title or a column's heading shows each of them whole."""

from django.urls import reverse

from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.evaluation.outcomes.figures.county.office import County
from tests.factories import make_assessment, make_plan, make_result

BROKEN_WORDS = """(headings) => headings.flatMap((heading) => {
  const broken = [], range = document.createRange();
  const texts = document.createTreeWalker(heading, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    for (const word of texts.currentNode.data.matchAll(/[A-Za-z]+/g)) {
      range.setStart(texts.currentNode, word.index);
      range.setEnd(texts.currentNode, word.index + word[0].length);
      const parts = range.getClientRects();
      if (parts.length > 1 || parts[0]?.right > heading.getBoundingClientRect().right) broken.push(word[0]);
    }
  }
  return broken;
})"""


def broken_words(visitor):
    return visitor.page.locator("h1, thead th").evaluate_all(BROKEN_WORDS)


def test_a_countys_sum(people, desk):
    County(people).gets(people.town, LevelFigures("district", 4, 2), LevelFigures("town", 40, 8), names=(0, 3))
    clerk = desk(people.superior, language="en").opens(reverse("subordinates")).sees("Meetings held")
    assert broken_words(clerk) == []


def test_a_sheet_with_a_column_of_ticks(people, desk):
    plan = make_plan(people.town)
    make_result(make_assessment(plan, people.deputy_mandate), ("优秀", 28), grade="优秀")
    clerk = desk(people.insider, language="en").opens(reverse("telling_sheet", args=[plan.code])).sees("Result told")
    assert broken_words(clerk) == []
