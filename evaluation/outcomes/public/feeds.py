"""Atom feeds for the public site."""

from datetime import datetime, time
from typing import Any
from urllib.parse import urljoin

from django.contrib.auth.decorators import login_not_required
from django.contrib.syndication.views import Feed
from django.http import HttpRequest, HttpResponse
from django.template.defaultfilters import linebreaksbr
from django.urls import reverse
from django.utils.feedgenerator import Atom1Feed
from django.utils.translation import gettext as _
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from documents.characters import one_line, printable
from evaluation.base.core.calendar import SHANGHAI
from evaluation.outcomes.public.articles import without_marks
from evaluation.outcomes.public.models import Article, Site
from evaluation.outcomes.public.queries import articles_of, receptions_of, replies_of, site_of
from evaluation.outcomes.public.states import Part
from evaluation.work.station.models import Reception
from evaluation.work.suggestion.models import Reply

LATEST = 30


class PlainAtomFeed(Atom1Feed):
    """Titles and summaries are given as typed text. Django marks a summary as HTML, so it is escaped here."""

    def __init__(self, title: str, *args: Any, author_name: str, **options: Any) -> None:
        options["author_name"] = one_line(author_name)
        super().__init__(one_line(title), *args, **options)

    def add_item(self, title: str, link: str, description: str, *args: Any, **options: Any) -> None:
        summary = linebreaksbr(printable(description), autoescape=True)
        super().add_item(one_line(title), link, summary, *args, **options)


class PublicFeed(Feed):  # type: ignore[type-arg]  # Feed is not generic at run time
    """The feed for one section. Returns 404 while the section is disabled."""

    feed_type = PlainAtomFeed
    part: Part
    address: str  # of the feed itself, and so its ID

    def get_object(self, request: HttpRequest, congress: str) -> Site:
        self.address = request.build_absolute_uri(request.path)
        return site_of(congress, self.part)

    def feed_guid(self) -> str:
        return self.address

    def author_name(self, site: Site) -> str:
        return str(site.congress)

    def title(self, site: Site) -> str:
        return f"{site.congress} · {self.part.label}"

    def link(self, site: Site) -> str:
        return reverse("public_home", args=[site.congress.code])


class NewsFeed(PublicFeed):
    part = Part.NEWS

    def items(self, site: Site) -> Any:
        return articles_of(site.congress).select_related("congress")[:LATEST]

    def item_title(self, item: Article) -> str:
        return item.title

    def item_description(self, item: Article) -> str:
        return without_marks(item.text)[:300]

    def item_link(self, item: Article) -> str:
        return reverse("public_article", args=[item.congress.code, item.code])

    def item_updateddate(self, item: Article) -> datetime | None:
        return item.published_at


class AnswersFeed(PublicFeed):
    """The latest replies to suggestions."""

    part = Part.SUGGESTIONS

    def items(self, site: Site) -> Any:
        replies = replies_of(site.congress).select_related("suggestion__congress", "suggestion__approval")
        return replies.order_by("-pk")[:LATEST]

    def item_title(self, item: Reply) -> str:
        return _("Replied: %(title)s") % {"title": item.suggestion.approval.title}

    def item_description(self, item: Reply) -> str:
        return item.suggestion.approval.shown(item.text)

    def item_link(self, item: Reply) -> str:
        return reverse("public_suggestion", args=[item.suggestion.congress.code, item.suggestion.code])

    def item_guid(self, item: Reply) -> str:
        """A second reply to the same suggestion is an entry of its own."""
        return urljoin(self.address, self.item_link(item)) + (f"#reply-{item.turn}" if item.turn > 1 else "")

    def item_updateddate(self, item: Reply) -> datetime:
        return item.made_at


class ReceptionsFeed(PublicFeed):
    part = Part.STATIONS

    def items(self, site: Site) -> Any:
        return receptions_of(site.congress)[:LATEST]

    def item_title(self, item: Reception) -> str:
        return f"{item.activity.begins_at.astimezone(SHANGHAI):%m-%d %H:%M} {item.station}"

    def item_description(self, item: Reception) -> str:
        return f"{item.activity.title}\n{item.activity.place}"

    def item_link(self, item: Reception) -> str:
        return f"{reverse('meet', args=[item.station.code])}#{item.pk}"

    def item_updateddate(self, item: Reception) -> datetime | None:
        return datetime.combine(item.announced_on, time(), SHANGHAI) if item.announced_on else None


@login_not_required
@cache_control(public=True, max_age=300)
@require_safe
def feed(request: HttpRequest, congress: str, kind: type[PublicFeed]) -> HttpResponse:
    return kind()(request, congress=congress)
