"""Blanks what could tell who raised a concern, once it is no longer needed."""

from datetime import timedelta
from typing import Final

from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from evaluation.base.cases.models import Step
from evaluation.base.core.free_text.personal_details import without_numbers_of
from evaluation.work.station.models import Concern
from evaluation.work.station.states import WAITING

LOOK_UP_TIME: Final = timedelta(days=365)  # in which a voter may come back to a closed concern and be called


def forget_senders() -> None:
    """Blank the checksums of network addresses of earlier days: they only count one day's messages."""
    Concern.objects.exclude(sender="").filter(made_on__lt=timezone.localdate()).update(sender="")


def forget_phone_numbers() -> None:
    """Blank the number of each concern that waits for nobody, and whose last step is older than the look-up time."""
    of_the_concern = Q(case=OuterRef("pk")) | Q(case=OuterRef("taken_up_as"))
    recent_steps = Step.objects.filter(of_the_concern, at__gt=timezone.now() - LOOK_UP_TIME)
    closed = Concern.objects.exclude(phone="").exclude(state__in=WAITING).filter(~Exists(recent_steps))
    for concern in closed:
        _forget_phone_number(concern)


@transaction.atomic
def _forget_phone_number(concern: Concern) -> None:
    """Also mask it in the texts: without the number, pages could no longer hide it there from other readers."""
    for step in concern.steps.exclude(words=""):
        step.words = without_numbers_of(step.words, concern.phone)
        step.save(update_fields=["words"])
    concern.text, concern.phone = without_numbers_of(concern.text, concern.phone), ""
    concern.save(update_fields=["text", "phone"])
