from typing import Protocol

from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Channel(TextChoices):
    VISIT = "visit", _("Visit")
    FORUM = "forum", _("Forum")
    STATION = "station", _("Liaison station")
    TELEPHONE = "telephone", _("Phone")
    WEB = "web", _("Anonymous web form")
    MEETING = "meeting", _("At the meeting")
    SURVEY = "survey", pgettext_lazy("a channel", "Survey")


NOBODY_IN_PARTICULAR = _("No deputy")  # in place of a name
ABOUT_NOBODY = "none"  # in place of the code of an assessment, in addresses and forms


class OpinionState(TextChoices):
    QUARANTINED = "quarantined", _("Held for review")
    KEPT = "kept", pgettext_lazy("opinion", "Released")
    SET_ASIDE = "set_aside", _("Set aside")
    UNREAD = "unread", pgettext_lazy("opinion", "Not read yet")
    REFERRED = "referred", pgettext_lazy("opinion", "Referred")


TO_BE_READ = (OpinionState.UNREAD, OpinionState.QUARANTINED)


class Nature(TextChoices):
    """What an opinion is, the weightiest first. A group is what the weightiest of its opinions is."""

    UNDECIDED = "undecided", pgettext_lazy("opinion", "Not decided")  # nobody has said
    PROBLEM = "problem", pgettext_lazy("opinion", "Problem of conduct")  # the subject's own, to be rectified
    PUBLIC = "public", pgettext_lazy("opinion", "Public matter")  # for a unit to deal with
    OTHER = "other", pgettext_lazy("opinion", "General opinion")
    PRAISE = "praise", pgettext_lazy("opinion", "Praise")


DECIDED = (Nature.PROBLEM, Nature.PUBLIC, Nature.OTHER, Nature.PRAISE)
# words that call an opinion a problem, and do not say whose it is
ANY_PROBLEM = (
    *("问题", "反映问题", "存在问题", "批评", "批评意见", "不足"),
    *("建议", "意见建议", "批评建议", "问题建议", "问题和建议", "问题或建议"),
)
# what an office's own table may call the kinds
NATURE_WORDS = {
    **dict.fromkeys((*ANY_PROBLEM, "履职问题", "代表履职问题"), Nature.PROBLEM.value),
    **dict.fromkeys(("公共事项", "公共事务", "民生事项", "民生问题"), Nature.PUBLIC.value),
    **dict.fromkeys(("一般意见", "意见", "其他", "其他意见"), Nature.OTHER.value),
    **dict.fromkeys(("表扬", "肯定", "肯定性意见"), Nature.PRAISE.value),
}


class Sorted(Protocol):
    """An opinion, a remark in the hall or a comment on a ballot, as far as its kind goes."""

    @property
    def is_problem(self) -> bool: ...
    @property
    def is_public(self) -> bool: ...
    @property
    def is_praise(self) -> bool | None: ...


def nature_of(row: Sorted, *, is_undecided: bool) -> Nature:
    """Return the kind that these fields say. `is_undecided` tells an unstated kind from a general opinion."""
    if row.is_problem:
        return Nature.PROBLEM
    if row.is_public:
        return Nature.PUBLIC
    if row.is_praise:
        return Nature.PRAISE
    return Nature.UNDECIDED if is_undecided else Nature.OTHER


def fields_of(nature: str) -> dict[str, bool]:
    """The fields of an opinion that say this; none where nobody has said anything."""
    if nature not in DECIDED:
        return {}
    return {
        "is_problem": nature == Nature.PROBLEM,
        "is_public": nature == Nature.PUBLIC,
        "is_praise": nature == Nature.PRAISE,
    }
