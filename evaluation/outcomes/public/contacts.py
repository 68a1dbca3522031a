"""How voters reach a deputy: on a contact card (联系卡), a public page or a station's screen."""

from collections.abc import Collection
from dataclasses import dataclass

from evaluation.base.roster.models import Mandate
from evaluation.outcomes.public.states import Part

ON_CARDS = (Part.DEPUTIES, Part.POSTS, Part.PHOTOGRAPHS, Part.PHONES)  # printing them is the office's decision


@dataclass(frozen=True, slots=True)
class Contact:
    """A deputy with no more than they agreed to and the office shows."""

    mandate: Mandate
    post: str = ""
    phone: str = ""
    words: str = ""
    has_photo: bool = False


def contact_of(mandate: Mandate, parts: Collection[str]) -> Contact:
    profile = getattr(mandate.deputy, "profile", None)
    if profile is None or Part.DEPUTIES not in parts:
        return Contact(mandate)
    return Contact(
        mandate,
        post=mandate.deputy.employer_title if profile.shows_post and Part.POSTS in parts else "",
        phone=profile.phone if Part.PHONES in parts else "",
        words=profile.words if Part.PHOTOGRAPHS in parts else "",
        has_photo=bool(profile.photo) and Part.PHOTOGRAPHS in parts,
    )
