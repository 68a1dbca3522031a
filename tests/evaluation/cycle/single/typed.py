"""The one page, as a clerk fills it in."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.forms.doubts import tick_for
from evaluation.cycle.meeting.models import Fault, Meeting
from tests.golden.reading_back import lines_of

NAMES = ("柳承安", "石晚晴", "乔本", "孟知远", "夏青禾", "高望舒")


def day(days):
    return timezone.localdate() + timedelta(days=days)


def answers(**changed):
    return {
        "title": "代表述职评议会",
        "day": day(1),
        "hour": "09:00",
        "place": "镇政府三楼会议室",
        "reporting": "、".join(NAMES),
        "voters": "30",
        "scale": "满意、基本满意、不满意",
        "rule": "votes",
        "voting_by": "paper",
        "announce": "on_the_spot",
        "evaluators": "voters",
        "blank_is": "abstain",
        "void_scope": "row",
        "ballot_remarks": "on",
        "from_roster": "on",
    } | changed


def confirming(client, address, data):
    """Send the form, and again with a tick for whatever it asks. A correction blames the signed sheet."""
    page = client.post(address, data)
    if page.status_code == 422 and "fault" in page.context["form"].errors:
        data = data | {"fault": Fault.SHEET}
        page = client.post(address, data)
    if page.status_code == 422 and "confirmed" in page.context["form"].fields:
        ticks = [tick_for(doubt) for _tick, doubt in page.context["form"].fields["confirmed"].choices]
        page = client.post(address, data | {"confirmed": ticks})
    assert page.status_code == 302, (page.context["form"].errors, page.context["refusal"])
    return page


def hold(client, **changed):
    confirming(client, reverse("hold_meeting"), answers(**changed))
    return Meeting.objects.latest("pk")


def revise(client, meeting, **changed):
    confirming(client, reverse("revise_meeting", args=[meeting.code]), answers(**changed))
    return Meeting.objects.get(pk=meeting.pk)


def sheet(meeting, *rows, **changed):
    """The totals page with the votes of its first rows."""
    codes = meeting.deputies.values_list("assessment__code", flat=True)
    cells = {f"{code}-{at}": votes for code, row in zip(codes, rows, strict=False) for at, votes in enumerate(row)}
    return (
        cells
        | {
            "title": meeting.title,
            "held_on": day(0),
            "place": meeting.place,
            "due": 30,
            "present": 29,
            "issued": 29,
            "returned": 28,
            "scrutineers": "简票、王兰",
            "notified": "at_meeting",
        }
        | changed
    )


def words_in(response):
    assert response.status_code == 200
    return "\n".join(lines_of(response.content)).replace("\u3000", "")


def pack(client, meeting):
    return words_in(client.get(reverse("meeting_pack", args=[meeting.code])))


def paper(client, meeting, kind):
    return words_in(client.get(reverse("paper", args=[meeting.plan.code, f"{kind}-{meeting.code}"])))


def figures_read(client, meeting, table):
    """Upload a table of ballots, confirm its preview, and return the figures with which the form is filled in."""
    preview = client.post(reverse("upload_tally", args=[meeting.code]), {"table": table}).url
    page = client.get(preview).context["page"]
    assert page.reading.is_settled, page.reading.findings.all
    form = client.post(preview, {"confirm": page.digest}, follow=True).context["form"]
    return {name: form[name].value() for name, figure in form.read.items() if figure is not None and name != "issued"}
