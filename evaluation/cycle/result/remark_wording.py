"""The words in which a ballot comment is passed on."""

from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.texts import clean_text
from evaluation.cycle.result.models import VoterRemark

LONGEST_REMARK = 300


def reword(remark: VoterRemark, text: str) -> None:
    """People's numbers are masked even so. The row is not saved. Raises TextTooLong."""
    own_words, remark.text = remark.own_words, without_numbers(clean_text(text, LONGEST_REMARK))
    remark.original = "" if remark.text == own_words else own_words
