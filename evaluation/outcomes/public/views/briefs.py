"""A meeting's 信息 becomes a news item."""

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from documents.facts import NewsBrief
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.forms.sections import LONGEST_LINE
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.archive.views.sections import paper_to_write
from evaluation.outcomes.public import actions
from evaluation.outcomes.public.states import ArticleKind
from evaluation.outcomes.public.transitions import WRITE


@require_POST
def brief_as_news(request: MemberRequest, code: str, key: str) -> HttpResponse:
    """Open it as a draft, to add photos and publish. Asked again, the same text opens the same item."""
    by = request.membership
    plan, entry = paper_to_write(by, code, key)
    draft = make_draft(by.congress, entry)
    brief = draft.facts
    if not isinstance(brief, NewsBrief):
        raise Http404
    WRITE.check(by, by.congress)
    title = brief.headline[:LONGEST_LINE]
    article = by.congress.articles.filter(title=title, text=brief.text).first()
    if article is None:
        with transaction.atomic():
            keep_printed(plan, [draft], by)
            article = actions.write_article(
                congress=by.congress,
                by=by,
                kind=ArticleKind.NEWS,
                title=title,
                text=brief.text,
                index_number="",
                issuer=brief.round.issuer[:80],
                document_number="",
                dated_on=brief.made_on,
                in_force=True,
                fulfils="",
                is_public=False,
            )
        messages.success(request, _("The news item is a draft until you publish it."))
    return redirect("edit_article", article.code)
