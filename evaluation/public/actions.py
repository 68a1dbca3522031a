"""Actions that control what the office and deputies publish."""

from collections.abc import Collection
from datetime import date
from typing import TYPE_CHECKING, TypedDict, Unpack

from django.core.files.base import ContentFile
from django.utils import timezone

from documents.photographs import UnreadablePhotograph, shrink
from evaluation.core.texts import clean_text
from evaluation.core.transitions import Logged, action
from evaluation.public.errors import NoPhotograph
from evaluation.public.models import Article, Profile, Site
from evaluation.public.transitions import AGREE, EDIT, SWITCH, WRITE
from evaluation.roster.models import Congress, Deputy, Membership

if TYPE_CHECKING:
    from django.core.files.base import File


@action(SWITCH)
def switch_parts(*, congress: Congress, by: Membership, parts: Collection[str]) -> Logged[Site]:
    """Enable exactly these sections. Those already public keep their publication date."""
    site, _made = Site.objects.get_or_create(congress=congress)
    today = timezone.localdate().isoformat()
    site.parts = {part: site.parts.get(part, today) for part in parts}
    site.save()
    return Logged(site, {"parts": " ".join(sorted(site.parts))}, site)


class Content(TypedDict):
    kind: str
    title: str
    text: str
    index_number: str
    issuer: str
    document_number: str
    dated_on: date | None
    in_force: bool
    fulfils: str
    is_public: bool


@action(WRITE)
def write_article(*, congress: Congress, by: Membership, **content: Unpack[Content]) -> Logged[Article]:
    article = _save(Article(congress=congress), content)
    return Logged(article, {"public": content["is_public"]}, article)


@action(EDIT)
def edit_article(*, article: Article, by: Membership, **content: Unpack[Content]) -> Logged[Article]:
    """Edit or unpublish an article. Only the office can see drafts."""
    return Logged(_save(article, content), {"public": content["is_public"]})


def _save(article: Article, content: Content) -> Article:
    for name, value in content.items():
        if name != "is_public":
            setattr(article, name, value)
    article.published_at = (article.published_at or timezone.now()) if content["is_public"] else None
    article.save()
    return article


@action(AGREE)
def save_profile(
    *, deputy: Deputy, by: Membership, words: str, shows_post: bool, photo: "File[bytes] | None" = None
) -> Logged[Profile]:
    """Save the profile details that the deputy consents to publish. Raises NoPhotograph."""
    profile = Profile.objects.filter(deputy=deputy).first() or Profile(deputy=deputy)
    profile.words, profile.shows_post = clean_text(words, 300), shows_post
    profile.agreed_on, profile.agreed_by = timezone.localdate(), by
    if photo:
        try:
            small = shrink(photo.read())
        except UnreadablePhotograph as error:
            raise NoPhotograph(name=photo.name) from error
        profile.photo.save("deputy.jpg", ContentFile(small.jpeg), save=False)
    profile.save()
    return Logged(profile, {}, profile)


@action(AGREE)
def withdraw_profile(*, deputy: Deputy, by: Membership) -> Logged[Deputy]:
    """Delete the profile, leaving only the mandatory information public."""
    Profile.objects.filter(deputy=deputy).delete()
    return Logged(deputy)
