"""What stands for a suggestion where its title may not, and who reads the notes in its history."""

from collections.abc import Callable

from django import forms
from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from evaluation.base.core import references
from evaluation.base.core.free_text import personal_details
from evaluation.base.core.free_text.marks import Mark, marks_in
from evaluation.work.suggestion.models import Signer, Suggestion
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.states import SuggestionKind
from evaluation.work.suggestion.wording import PUBLIC_STEPS

# Steps whose words are read only by the office, the presidium, the signers and the handling units.
NOTES = frozenset(
    f"suggestion.{name}"
    for name in (
        "return",
        "take_back",
        "give_back",
        "give_opinion",
        "record_contact",
        "ask_for_time",
        "handle_again",
        "rate",
        "reopen",
        "take_back_step",
    )
)
VOTER_READS = frozenset(PUBLIC_STEPS) - NOTES  # on the page of their look-up code

# A signer whom the merging of a confidential suggestion added. Such a merger is now refused, but older ones exist.
SIGNED_IN_CONFIDENCE = Q(leads=False) & Q(
    Exists(
        Signer.objects.filter(
            suggestion__merged_into=OuterRef("suggestion"),
            suggestion__is_confidential=True,
            mandate=OuterRef("mandate"),
            signed_at=OuterRef("signed_at"),
        )
    )
)


def neutral_name(suggestion: Suggestion) -> str:
    """In Chinese, like the title for which it stands."""
    kind = "议案" if suggestion.kind == SuggestionKind.MOTION else "建议"
    return f"{suggestion.series}第{suggestion.number}号{kind}" if suggestion.number else f"代表{kind}"


def title_on_record(suggestion: Suggestion) -> str:
    """The title for duty records, which more people read than a confidential suggestion."""
    return neutral_name(suggestion) if suggestion.is_confidential else suggestion.title


def marker_of(suggestion: Suggestion) -> Callable[[str], list[Mark]]:
    """Return what marks its texts. Its signers are spared, and so is an illness unless voters raised the matter."""
    signers = list(suggestion.signers.values_list("mandate__deputy__name", flat=True))
    return lambda text: [
        mark for mark in marks_in(text, spare=signers) if suggestion.from_voters or mark.kind != "health"
    ]


def details_in(suggestion: Suggestion) -> list[str]:
    """Passages that may identify a person, and those taken word for word from a voter's concern."""
    text = f"{suggestion.title}\n{suggestion.situation}\n{suggestion.proposal}"
    spans = [(mark.start, mark.end) for mark in marker_of(suggestion)(text)]
    for words in suggestion.concerns.values_list("text", flat=True):
        spans += personal_details.places_of(text, personal_details.echoed(text, words))
    return list(dict.fromkeys(run for run, is_marked in personal_details.pieces(text, spans) if is_marked))


def without_voters_numbers(suggestion: Suggestion, *texts: str) -> tuple[str, ...]:
    """The numbers of the voter who raised it stay at the station, whoever types them again."""
    for phone, words in suggestion.concerns.values_list("phone", "text") if suggestion.pk else ():
        texts = tuple(personal_details.without_numbers_of(text, phone, words) for text in texts)
    return texts


def say_who_reads(form: forms.Form, action: str, suggestion: Suggestion) -> None:
    """Add to the help of each field for running text who will read it."""
    if suggestion.is_confidential:
        readers = _("Read by the office, the signers and the handling units.")
    elif action in NOTES or action == "suggestion.treat_as_letter":
        readers = _("Read by the office, the presidium, the signers and the handling units.")
    elif action == "suggestion.answer":
        readers = _("Read by all deputies, and by the public if the office approves.")
    else:
        readers = _("Read by everyone who can open this suggestion.")
    if suggestion.from_voters and not suggestion.is_confidential and action in VOTER_READS:
        readers += " " + _("The voter who raised it reads it too.")
    for field in form.fields.values():
        if isinstance(field.widget, forms.Textarea):
            field.help_text = f"{field.help_text} {readers}".strip()


references.register(references.PrivateTitles(Suggestion, visible_to, neutral_name))
