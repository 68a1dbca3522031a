"""Hints shown to the author before submitting a suggestion. Pure and advisory: they never block submission.

Sources: the rules on what does not qualify (上海 art. 8, 北京 art. 12), and the mistakes listed in a township's
training material: several issues on one form, only one sentence, no request.
"""

from collections.abc import Iterator

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

A_SENTENCE = 20  # characters
SEVERAL = ("以及", "、", "；")
REQUESTS = ("请", "建议", "希望", "应", "增", "修", "改", "设", "建", "加强", "完善", "尽快")
NO_SUGGESTION: tuple[tuple[tuple[str, ...], Promise], ...] = (
    (
        ("我家", "我本人", "我的亲属"),
        _("This seems to be about you or your family, which does not qualify as a suggestion."),
    ),
    (
        ("我单位", "我公司", "我厂"),
        _("This seems to be about your own employer, which does not qualify as a suggestion."),
    ),
    (
        ("判决", "起诉", "上诉", "执行庭"),
        _("This seems to be about a court case. Deputies do not handle individual cases."),
    ),
    (("举报", "控告", "申诉"), _("This seems to be an accusation or appeal. Send it to the petition office.")),
    (("中标", "招标"), _("This seems to be about a tender. You cannot recommend a bidder.")),
)


def reminders(title: str, situation: str, proposal: str) -> Iterator[str | Promise]:
    """Yield possible problems, in reading order."""
    if any(sign in title for sign in SEVERAL):
        yield _("More than one issue? Write a suggestion for each, as they go to different units.")
    if len(situation) < A_SENTENCE:
        yield _("The background is only one sentence. Places, dates and figures will help the handling unit.")
    if not any(word in proposal for word in REQUESTS):
        yield _("There is no clear request. What should be done?")
    text = title + situation + proposal
    yield from (words for signs, words in NO_SUGGESTION if any(sign in text for sign in signs))
