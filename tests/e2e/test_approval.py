"""The clerk approves a suggestion for the public pages, and a reader without an account finds no name in it."""

from django.urls import reverse

from evaluation.outcomes.public.actions import switch_parts
from evaluation.outcomes.public.states import Part
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import hand_over, make_department, make_suggestion


def test_the_clerk_masks_what_the_marks_missed(people, phone, desk) -> None:
    by = people.insider
    switch_parts(congress=people.town, by=by, parts=Part.values)
    situation = "柳湾路18号3栋502室刘大海反映，他是低保户，楼前没有坡道。电话0710-5550199。"
    draft = make_suggestion(people.deputy, title="关于加装坡道的建议", situation=situation, from_voters=True)
    hand_over(submit(suggestion=draft, by=people.deputy), by, make_department(by))

    phone(by).opens(reverse("list_approvals")).presses("关于加装坡道的建议").sees("公开后显示为")
    office = desk(by).opens("/").sees("建议公开审核").opens(reverse("list_approvals")).presses("关于加装坡道的建议")
    office.writes("其他需要隐去的文字", "低保户\n刘大海").presses("更新预览").sees("他是×××").presses("同意公开")

    reader = phone(scripted=False).opens(reverse("public_suggestions", args=[people.town.code]))
    reader.presses("关于加装坡道的建议").sees("柳湾路×××反映，他是×××，楼前没有坡道。电话×××。")
