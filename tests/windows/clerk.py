"""A clerk and six voters who use the running site through its forms, as a browser without scripts does."""

import io
import re
from datetime import datetime
from urllib.parse import urljoin
from zoneinfo import ZoneInfo

import pypdf
import requests
from lxml import html

PASSWORD = "Qinghe-River-2026"
VOTERS = 6
PATIENCE = 900  # seconds; under qemu the first page takes minutes
STEP_FORMS = ("run/short/", "run/names/", "run/officers/", "run/step/", "results/announce/")
ANSWERS = {
    "count": VOTERS,
    "officer0": "简票",
    "no_relative": "on",
    "pin1": "482917",
    "pin2": "739154",
    "destroyed": "on",
}


class Visitor:
    def __init__(self, site):
        self.site, self.session = site, requests.Session()
        self.session.trust_env = False  # no proxy
        self.session.headers.update({"Accept": "text/html", "Connection": "close"})
        self.page = None

    def opens(self, path):
        return self._takes(self.session.get(urljoin(self.site, path), timeout=PATIENCE))

    def form(self, ending):
        """The first form of the page whose address ends so; None without one."""
        forms = (form for form in self.page.forms if form.method == "POST")
        return next(
            (form for form in forms if (form.action or self.page.base_url).split("?")[0].endswith(ending)), None
        )

    def sends(self, ending, **typed):
        form = self.form(ending)
        assert form is not None, f"no form {ending}: {self.words}"
        address = urljoin(self.page.base_url, form.action or "")
        return self._takes(self.session.post(address, dict(form.form_values()) | typed, timeout=PATIENCE))

    def posts(self, path, files=None, **typed):
        token = {"csrfmiddlewaretoken": self.session.cookies["csrftoken"]}
        return self._takes(self.session.post(urljoin(self.site, path), token | typed, files=files, timeout=PATIENCE))

    @property
    def words(self):
        return " ".join((self.page.xpath("//main") or [self.page])[0].text_content().split())

    def _takes(self, answer):
        if answer.headers["Content-Type"].startswith("text/html"):
            self.page = html.fromstring(answer.text, base_url=answer.url)
        assert answer.ok, f"{answer.status_code} at {answer.url}: {self.words}"
        return answer


def set_up(clerk):
    clerk.opens("/set-up/")
    clerk.sends("set-up/", name="青禾镇人民代表大会", user_name="何清", username="heqing", password=PASSWORD)


def sign_in(clerk, username="heqing", password=PASSWORD):
    clerk.opens("/")
    clerk.sends("", username=username, password=password)


def plan_a_meeting(clerk):
    """Returns its code."""
    clerk.opens("/hold/")
    today = datetime.now(ZoneInfo("Asia/Shanghai")).date()
    clerk.sends("hold/", day=today, place="三楼会议室", reporting="柳承安、石晚晴", voters=VOTERS, voting_by="phone")
    return re.search(r"/hold/(\w+)/", clerk.page.base_url)[1]


def hold_a_vote(clerk):
    """From the meeting's one page to its close. Returns the meeting's path, what was read out, and the ballot book."""
    meeting = plan_a_meeting(clerk)
    clerk.sends("phones/")
    printing = clerk.page.base_url
    vote = re.search(r"/votes/(\w+)/", printing)[1]
    # slips refuse 127.0.0.1; this name is only printed, and the voters come by 127.0.0.1
    clerk.posts(f"/meetings/{meeting}/hall/", address="http://hall.invalid")
    pdf = pypdf.PdfReader(io.BytesIO(clerk.posts(printing, count=VOTERS).content))
    slips = re.findall(r"\b(?:[2-9A-HJ-NP-Z]{4} ){3}[2-9A-HJ-NP-Z]{4}\b", " ".join(p.extract_text() for p in pdf.pages))
    assert len(slips) == VOTERS
    clerk.opens(printing)
    clerk.sends("slips/confirm/")

    read_out = ""
    for _step in range(30):
        clerk.opens(f"/meetings/{meeting}/run/")
        if not clerk.page.xpath("//li[@class='open']"):
            return f"/hold/{meeting}/", read_out, clerk.opens(f"/votes/{vote}/book/").content
        if clerk.page.xpath("//*[contains(@hx-get, 'step=close_vote')]"):
            while slips:
                cast(Visitor(clerk.site), vote, slips.pop())
            clerk.opens(f"/meetings/{meeting}/run/")
        read_out += "".join(clerk.page.xpath("//*[contains(@class, 'script')]//text()"))
        do_step(clerk)
    raise AssertionError(clerk.words)


def do_step(clerk):
    ending = next((ending for ending in STEP_FORMS if clerk.form(ending) is not None), None)
    assert ending, clerk.words
    answers = ANSWERS | ({"officer1": "王兰"} if ending == "run/names/" else {})
    fields = clerk.form(ending).inputs
    clerk.sends(ending, **{name: answer for name, answer in answers.items() if name in fields})


def cast(voter, vote, slip):
    voter.opens(f"/v/{vote}/")
    choices = voter.page.xpath("//input[@type='radio']")
    voter.sends("review/", **{choice.name: choice.get("value") for choice in reversed(choices)})
    voter.sends("cast/", slip=slip)
    assert voter.form("cast/") is None, voter.words


def back_up(clerk):
    """Returns the key and the file."""
    clerk.opens("/settings/backup/key/")
    clerk.sends("key/", password_again=PASSWORD)
    key = clerk.page.xpath("//input[@name='key']/@value")[0]
    clerk.posts("/settings/backup/key/keep/", key=key, kept="on")
    backup = clerk.posts("/settings/backup/", password_again=PASSWORD).content
    assert backup.startswith(b"age-encryption"), clerk.words
    return key, backup


def restore(clerk, key, backup):
    clerk.opens("/set-up/restore/")
    clerk.posts("/set-up/restore/", files={"file": ("duty.tar.gz.age", backup)}, key=key)
