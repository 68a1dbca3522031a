"""The views for a user's notices, the call list, stuck jobs, group chat bots and the mail test."""

from functools import partial
from itertools import groupby

from django.conf import settings
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.notices import mark_read
from evaluation.base.core.references import texts_of
from evaluation.base.core.tables import render_list
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.transitions import CREATE_CONGRESS
from evaluation.cycle.plan.states import IN_FORCE
from workflows.notices import actions, group_chat, mail, transitions, trying
from workflows.notices.forms import GroupChatForm, RecipientForm
from workflows.notices.presenters import CallLine, NoticeLine, stuck_lines
from workflows.notices.queries import calls_open_to, group_chats, my_notices, roles_of, stuck_work, todos_of_reminders
from workflows.notices.tables import CallsTable
from workflows.overview.chat_texts import ChatTexts

A_PAGE = 30


@require_safe
def list_notices(request: MemberRequest) -> HttpResponse:
    page = Paginator(my_notices(request.membership), A_PAGE).get_page(request.GET.get("page"))
    by = request.membership
    texts = texts_of(list(page), roles_of(by.user_id, by.congress_id))
    facts = {
        "page_obj": page,
        "lines": list(map(NoticeLine, page, texts, strict=True)),
        "any_unread": any(notice.read_at is None for notice in page),
        "calls": _people_to_call(by) if transitions.MAKE_CALL.role_may(by) else None,
        "stuck": stuck_work(by).count() if transitions.SEND_AGAIN.role_may(by) else None,
        "chats": group_chats(by).count() if transitions.ADD_CHAT.role_may(by) else None,
    }
    return render(request, "notices/list_notices.html", facts)


def _people_to_call(by: Membership) -> int:
    return calls_open_to(by).order_by().values("notice__user").distinct().count()


@require_POST
def open_notice(request: MemberRequest, number: int) -> HttpResponse:
    """Mark the notice as read and redirect to its link."""
    notice = get_object_or_404(my_notices(request.membership), pk=number)
    mark_read(notice)
    return redirect(notice.link if notice.link.startswith("/") else "list_notices")


@require_POST
def read_notices(request: MemberRequest) -> HttpResponse:
    my_notices(request.membership).filter(read_at__isnull=True).update(read_at=timezone.now())
    return redirect("list_notices")


@require_safe
@only_who_may(transitions.MAKE_CALL)
def list_calls(request: MemberRequest) -> HttpResponse:
    """Show the printable list of whom to call and what to say."""
    calls = list(calls_open_to(request.membership))
    texts = dict(zip(calls, texts_of([call.notice for call in calls], [request.membership]), strict=True))
    people = (list(own) for _person, own in groupby(calls, key=lambda call: (call.notice.user_id, call.phone)))
    congress, todos = request.membership.congress, todos_of_reminders(call.notice for call in calls)
    chat, lines = ChatTexts(congress, congress.plans.filter(state__in=IN_FORCE)), []
    for own in people:
        due = [todos[call.notice_id] for call in own if call.notice_id in todos]
        lines.append(CallLine(own, [texts[call] for call in own], chat.for_person(own[0].notice.user.name, due)))
    facts = {"chat_text": chat.for_group(todos.values())}
    return render_list(request, CallsTable(lines), "notices/list_calls.html", facts)


@require_POST
@only_who_may(transitions.MAKE_CALL)
def make_call(request: MemberRequest, number: int) -> HttpResponse:
    """Mark a call as made, together with the same person's other calls listed in the POST field `also`."""
    open_calls = calls_open_to(request.membership)
    call = get_object_or_404(open_calls, pk=number)
    also = [pk for pk in request.POST.getlist("also") if pk.isdecimal()]
    for made_call in [call, *open_calls.filter(pk__in=also, notice__user=call.notice.user_id).exclude(pk=number)]:
        actions.make_call(call=made_call, by=request.membership)
    return redirect("list_calls")


@require_safe
@only_who_may(transitions.SEND_AGAIN)
def list_stuck(request: MemberRequest) -> HttpResponse:
    page = Paginator(stuck_work(request.membership), A_PAGE).get_page(request.GET.get("page"))
    return render(request, "notices/list_stuck.html", {"page_obj": page, "lines": stuck_lines(list(page))})


@require_POST
@only_who_may(transitions.SEND_AGAIN)
def send_again(request: MemberRequest, number: int) -> HttpResponse:
    job = get_object_or_404(stuck_work(request.membership), pk=number)
    actions.send_again(job=job, by=request.membership)
    messages.success(request, _("The job will be retried."))
    return redirect("list_stuck")


@require_POST
@only_who_may(transitions.RESOLVE_JOB)
def resolve_job(request: MemberRequest, number: int) -> HttpResponse:
    job = get_object_or_404(stuck_work(request.membership), pk=number)
    actions.resolve_job(job=job, by=request.membership)
    return redirect("list_stuck")


@only_who_may(transitions.ADD_CHAT)
def list_group_chats(request: MemberRequest) -> HttpResponse:
    return answer(
        request,
        partial(actions.add_group_chat, congress=request.membership.congress),
        GroupChatForm(posted(request)),
        template="notices/list_group_chats.html",
        facts={"chats": group_chats(request.membership)},
        then=redirect("list_group_chats"),
    )


@require_POST
@only_who_may(transitions.END_CHAT)
def end_group_chat(request: MemberRequest, number: int) -> HttpResponse:
    chat = get_object_or_404(group_chats(request.membership), pk=number)
    actions.end_group_chat(chat=chat, by=request.membership)
    return redirect("list_group_chats")


@require_POST
@only_who_may(transitions.END_CHAT)
def try_group_chat(request: MemberRequest, number: int) -> HttpResponse:
    chat = get_object_or_404(group_chats(request.membership), pk=number)
    trying.try_group_chat(chat=chat, by=request.membership)
    if group_chat.is_gateway(chat.address):
        messages.info(request, _("The gateway answered. Only the group chat shows whether it passed the message on."))
    else:
        messages.success(request, _("The bot accepted the test message. Look for it in the group chat."))
    return redirect("list_group_chats")


@require_http_methods(["GET", "POST"])
@only_who_may(CREATE_CONGRESS)
def try_mail(request: MemberRequest) -> HttpResponse:
    server = mail.server_address()
    return answer(
        request,
        trying.try_mail,
        RecipientForm(posted(request), initial={"address": request.user.email}),
        template="notices/try_mail.html",
        facts={"server": server, "sender": settings.DEFAULT_FROM_EMAIL},
        message=_("The mail server accepted the test message. Look for it in the inbox and the spam folder."),
        then=redirect("try_mail"),
    )
