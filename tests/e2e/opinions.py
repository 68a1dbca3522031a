"""A clerk reads what voters sent, row by row on the sheet."""

from datetime import date

from evaluation.cycle.opinion.models import Opinion
from tests.e2e.givens import report_being_written

# words in an opinion → its handling, and the reason or the receiving body
PUT_AWAY = {
    "红包": ("转交", "纪委"),
    "狗屁": ("不采纳", "辱骂"),
    "饭桶": ("不采纳", "辱骂"),
    "无抵押": ("不采纳", "广告"),
}


def arrive(people, texts, **said):
    about = report_being_written(people)
    Opinion.objects.bulk_create(
        Opinion(assessment=about, channel="visit", heard_on=date(2026, 11, 8), text=text, state="unread", **said)
        for text in texts
    )
    return about


def reads_each_row(clerk, cells_for=lambda _text: {}):
    """Put away what cannot go to a deputy, strike out each clause with a mark, tick the rest, and save.

    `cells_for` gives, for an opinion's text, what she types into the other cells of its row.
    """
    for row in clerk.page.locator("table.grid > tbody:has([name$='-passes']:not(:checked))").element_handles():
        text = row.query_selector("[name$='-text']").input_value()
        handling = next((handling for words, handling in PUT_AWAY.items() if words in text), None)
        cells = dict(zip(("outcome", "reason"), handling, strict=True)) if handling else cells_for(text)
        if handling and (more := row.query_selector("[aria-expanded=false]")):  # an accusation comes unfolded
            more.click()
        marked = [mark.inner_text() for mark in row.query_selector_all("mark")]
        plain = "，".join(clause for clause in text.split("，") if not any(words in clause for words in marked))
        for column, typed in (cells | {"text": plain} if marked and plain and not handling else cells).items():
            row.query_selector(f"[name$='-{column}']").fill(typed)
        if not handling:
            row.query_selector("[name$='-passes']").press("Space")
    return clerk.presses("保存并通过")
