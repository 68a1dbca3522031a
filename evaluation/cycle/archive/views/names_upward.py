"""The button that names the addressee's own deputies in the report upward, or stops naming them."""

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.archive.actions.wording import choose_names_upward
from evaluation.cycle.archive.views.reading import plan_of


@require_POST
def names_upward(request: MemberRequest, code: str) -> HttpResponse:
    with_names = request.POST.get("names") == "yes"
    choose_names_upward(plan=plan_of(request, code), with_names=with_names, by=request.membership)
    pages = [reverse(name, args=[code]) for name in ("report_upward", "correct_upward")]
    back = request.POST.get("back")
    return redirect(back if back in pages else reverse("write_paper", args=[code, "upward"]))
