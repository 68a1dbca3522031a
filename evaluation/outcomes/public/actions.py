"""Actions that control what the office and deputies publish."""

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, NotRequired, TypedDict, Unpack

from django.db import transaction
from django.utils import timezone

from documents.errors import Refusal
from evaluation.base.core.forms.photos import shrunk, small_photo
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action, allowed
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.core.undoing.taking_back import delete_files
from evaluation.base.roster.models import Congress, Deputy, Membership
from evaluation.outcomes.public.errors import NoPhotograph, PreviewOutdated
from evaluation.outcomes.public.models import Approval, Article, Picture, Profile, Site
from evaluation.outcomes.public.preview import version_of
from evaluation.outcomes.public.states import Part
from evaluation.outcomes.public.transitions import AGREE, APPROVE, DELETE, EDIT, SWITCH, WITHHOLD, WRITE
from evaluation.work.suggestion.actions.office import publish
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.transitions import PUBLISH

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
    column: NotRequired[str]


@action(WRITE)
def write_article(
    *, congress: Congress, by: Membership, photos: Sequence[File[bytes]] = (), **content: Unpack[Content]
) -> Logged[Article]:
    article = _save(Article(congress=congress), content)
    _add_pictures(article, photos)
    return Logged(article, {"public": content["is_public"]}, article)


@action(EDIT)
def edit_article(
    *,
    article: Article,
    by: Membership,
    photos: Sequence[File[bytes]] = (),
    removed: Collection[int] = (),
    **content: Unpack[Content],
) -> Logged[Article]:
    """Edit or unpublish an article. Only the office can see drafts. `removed` are numbers of its pictures."""
    _add_pictures(article, photos)  # first, so that a new one does not get the caption of one that goes
    for picture in article.pictures.filter(number__in=removed):
        transaction.on_commit(partial(picture.image.storage.delete, picture.image.name or ""))
        picture.delete()
    return Logged(_save(article, content), {"public": content["is_public"]})


@action(DELETE)
def delete_article(*, article: Article, by: Membership, reason: str = "") -> Logged[None]:
    """Delete it with its photos. One that is public needs a reason. Raises ReasonMissing."""
    facts = {"title": article.title, "reason": given_reason(reason, is_needed=article.published_at is not None)}
    delete_files(article.pictures.all(), "image")
    Article.objects.filter(pk=article.pk).delete()
    return Logged(None, facts)


def _add_pictures(article: Article, photos: Sequence[File[bytes]]) -> None:
    last = max(article.pictures.values_list("number", flat=True), default=0)
    for number, (image, _taken_on) in enumerate(list(shrunk(photos)), last + 1):
        Picture(article=article, number=number).image.save("picture.jpg", image)


def _save(article: Article, content: Content) -> Article:
    for name, value in content.items():
        if name != "is_public":
            setattr(article, name, value)
    article.published_at = (article.published_at or timezone.now()) if content["is_public"] else None
    article.save()
    return article


@action(AGREE)
def save_profile(
    *, deputy: Deputy, by: Membership, words: str, shows_post: bool, photo: File[bytes] | None = None, phone: str = ""
) -> Logged[Profile]:
    """Save the profile details that the deputy consents to publish. Raises NoPhotograph."""
    profile = Profile.objects.filter(deputy=deputy).first() or Profile(deputy=deputy)
    profile.words, profile.shows_post = clean_text(words, 300), shows_post
    profile.phone = clean_text(phone, 30)
    profile.agreed_on, profile.agreed_by = timezone.localdate(), by
    if photo:
        try:
            small = small_photo(photo)
        except Refusal as refusal:
            raise NoPhotograph(why=refusal.why, **refusal.facts) from refusal  # type: ignore[arg-type]
        profile.photo.save("deputy.jpg", small, save=False)
    profile.save()
    return Logged(profile, {}, profile)


@action(AGREE)
def withdraw_profile(*, deputy: Deputy, by: Membership) -> Logged[Deputy]:
    """Delete the profile, leaving only the mandatory information public."""
    Profile.objects.filter(deputy=deputy).delete()
    return Logged(deputy)


@action(APPROVE)
def approve_suggestion(
    *, suggestion: Suggestion, by: Membership, hidden: Collection[str] = (), with_replies: bool = True, seen: str = ""
) -> Logged[Approval]:
    """Publish the suggestion as it is now, with the `hidden` passages masked. A later reply needs its own approval.

    `with_replies`: also publish its new replies and promises. `seen`: the version in the preview.
    Raises PreviewOutdated.
    """
    if seen and seen != version_of(suggestion):
        raise PreviewOutdated
    approval = _decision(suggestion, by, is_public=True)
    approval.hidden = "\n".join(sorted(hidden))
    approval.title = approval.shown(suggestion.title)
    if with_replies:
        approval.turn = suggestion.turn
        approval.last_promise = max(suggestion.promises.values_list("pk", flat=True), default=0)
    approval.save()
    is_shown = Site.objects.filter(congress=suggestion.congress_id, parts__has_key=Part.SUGGESTIONS.value).exists()
    if is_shown and approval.turn and allowed(by, PUBLISH, suggestion):
        publish(suggestion=suggestion, by=by)
    return Logged(approval, {"turn": approval.turn, "masked": len(hidden)})


@action(WITHHOLD)
def withhold_suggestion(*, suggestion: Suggestion, by: Membership, hidden: Collection[str] = ()) -> Logged[Approval]:
    """Keep the suggestion and its replies off the public pages, or take them down. `hidden` is kept for later."""
    approval = _decision(suggestion, by, is_public=False)
    approval.hidden = "\n".join(sorted({*approval.hidden.splitlines(), *hidden}))
    approval.turn = approval.last_promise = 0
    approval.save()
    return Logged(approval)


def _decision(suggestion: Suggestion, by: Membership, *, is_public: bool) -> Approval:
    approval = Approval.objects.filter(suggestion=suggestion).first() or Approval(suggestion=suggestion)
    approval.is_public, approval.by = is_public, by
    approval.version, approval.seen_turn = suggestion.lock_version, suggestion.turn
    return approval
