"""A hurried clerk lives through two years. She opens home, follows the main button and saves the form behind it."""

from collections import Counter, defaultdict
from datetime import date, datetime, time, timedelta
from urllib.parse import urljoin
from zoneinfo import ZoneInfo

from django.utils import timezone

from tests.golden.todo_log import open_todos
from tests.simulation import answers, checks, mishaps
from tests.simulation.installation import install
from tests.simulation.missing_stages import words_on
from tests.simulation.model import FIRST_YEAR, Office
from tests.simulation.page import FaultError, expect, route_of, words_of
from workflows.jobs.run import run_due

MOST_STEPS = 120  # in a year, of everybody together
MOST_PAGES = 4  # between the main button and a form
MOST_WEEKS = 3  # of waiting with nothing to do
NO_TASKS = ("copy_plan", "hold_meeting", "year_charts")  # what home offers to somebody who has nothing to do
TRUE_OF_HER_DAYS = ("不在方案安排", "会议已于")
OF_MEASURES = ("progress_sheet", "list_items", "list_of_items", "item")
# work that waits for its day
DAYS = {
    "report_sheet": "reports",
    "opinion_sheet": "reports",
    "hold_meeting": "reports",
    "record_tally": "meeting",
    "record_held_meeting": "meeting",
    "telling_sheet": "told",
    "measures_sheet": "measures",
    "decide_problems": "measures",
    "progress_sheet": "measures",
    "report_upward": "measures",
    "seal_bundle": "measures",
}


class RefusedError(Exception):
    """The plan's pages refused rules that contradict each other, and named the cause."""


class Desk:
    """One office at work: the people at the product, and the model beside it."""

    def __init__(self, story, clock):
        self.story, self.clock, self.office, self.steps, self.people = story, clock, Office(story), [], []
        self.move_to(date(FIRST_YEAR, 12, 20) if story.start == "late" else date(FIRST_YEAR, 10, 28))
        self.people = install(self.office)
        self.clerk = self.people[0]
        self.will_mistype, self.mistyped = story.slip.startswith("tally"), None
        self.unread = []  # (turn, remark) from the poster
        self.happened, self.last_page = set(), None
        self.todos_seen = set()
        self.true_doubts = set(TRUE_OF_HER_DAYS)  # words of the doubts that she may be asked to confirm
        self.plan_codes = {}  # by the year
        self.recorded = defaultdict(set)  # for whom an own step is on record, by the year and the step's name

    @property
    def year(self):
        return self.office.year

    @property
    def today(self):
        return timezone.localdate()

    def move_to(self, day):
        self.clock.move_to(datetime.combine(day, time(15), ZoneInfo("Asia/Shanghai")))
        for person in self.people:
            person.goes_home()

    def wait_until(self, day):
        is_later = day > self.today
        if is_later:
            self.move_to(day)
            run_due()
        return is_later

    def _wait_for(self, address):
        event = DAYS.get(route_of(address))
        return bool(event) and self.wait_until(self.year.day(event))

    def pass_on(self, turn, remark):
        self.unread.remove((turn, remark))
        turn.remarks.append(remark)

    def once(self, event):
        """Return True the first time that this is asked in a year."""
        is_new = (self.year.number, event) not in self.happened
        self.happened.add((self.year.number, event))
        return is_new

    def play(self):
        for _year in range(2):
            self.play_year()
            checks.at_the_years_end(self)
            mishaps.after_the_year(self)

    def play_year(self):
        self.office.begin_year()
        self.wait_until(self.year.day("plan"))
        self.turns, self.year_address, self.compared, self.seen = {}, None, None, Counter()
        self._publish()
        self._see_the_year_through()

    def save(self, person, page, notes=None):
        """Fill in the page's form and save it. Where it names a field as missing, fill that in and try once more."""
        notes = answers.fill_in(self, person, page) if notes is None else notes
        route, button = page.route, words_of(page.main)
        self.steps.append(f"{self.today} {person.name}: {button} ({page.address})")
        is_saved, following = page.save()
        if not is_saved and following.form is not None and (faulty := following.faulty_controls()):
            expect(
                all(c is not None for c in faulty), f"{route} demands a field that it does not show", following.refusal
            )
            for name in {control.get("name") for control in faulty if not any(following[control.get("name")])}:
                answers.make_up(self, following, name)
            if doubts := following.fields("confirmed") and following.choices("confirmed"):
                others = [words for words in doubts.values() if not any(true in words for true in self.true_doubts)]
                expect(not others, f"{route} doubts what is true", repr(others))
                following.fill("confirmed", *doubts)
            is_saved, following = following.save()
        elif (
            not is_saved and "请核对后再保存" in following.refusal
        ):  # without scripts, a chosen rule is first spelled out
            is_saved, following = following.save()
        self.last_page = following
        if not is_saved and route == "edit_plan" and self.story.contradictions and "结果反馈" in following.refusal:
            raise RefusedError(following.refusal)
        expect(is_saved, f"{route} cannot be saved by {button}", following.refusal or following.words[:300])
        for note in notes:
            note()
        run_due()
        self.todos_seen |= open_todos()
        checks.nothing_private_on(self, person, following)
        return following

    def _home(self, person):
        page = person.opens("/")
        return self.save(person, page) if page.fields("again") else page

    def _form_behind(self, person, page):
        """Follow the main buttons from this page to the first form."""
        for _page in range(MOST_PAGES):
            self.last_page = page
            expect(page.status == 200, f"the main button leads to an error at {page.route}", str(page.status))
            checks.nothing_private_on(self, person, page)
            if page.form is not None:
                return page
            if page.main is None:  # a list: the first of its problems that asks for something, or else its closing
                items = (person.opens(address) for address in page.links("item"))
                page = next((item for item in items if item.form is not None and not self._is_stuck(item)), page)
                if page.form is not None or page.turn_to("办结本年清单"):
                    return page
            expect(page.main is not None, f"the main button leads to {page.route}, which has none", page.words[:300])
            page = person.opens(urljoin(page.address, page.main.get("href")))
        raise FaultError(f"the main buttons lead to no form from {page.route}")

    def _publish(self):
        clerk, page = self.clerk, self._home(self.clerk)
        if self.office.is_first_year:  # a new office is first offered a single meeting
            page = clerk.opens(page.link("制定并发布方案"))
        else:
            expect(
                page.main is not None and "开始下一年度" in words_of(page.main), "the next year is not the main button"
            )
        for _step in range(15):
            page = self._form_behind(clerk, page)
            if page.route == "edit_grading" and self.story.ballot != "grade" and self.once("ballot"):
                page = clerk.opens(page.link("其他票种"))
            if (
                page.route == "publish_plan"
                and self.story.written != "no"
                and len(self.year.turns) > 1
                and self.once("written")
            ):
                page = clerk.opens(page.links("choose_delivery")[0])
            if page.route in {"edit_schedule", "choose_deputies", "publish_plan"}:
                expect(not (said := words_on(page, self.story)), f"{page.route} speaks of a missing stage", repr(said))
            if page.route == "edit_plan":
                answers.rules(self, page)
            page = self.save(clerk, page)
            if page.route == "year_of":
                break
        expect(page.route == "year_of", "the plan is never published", page.words[:300])
        expect(not self.story.contradictions, "rules that contradict each other are published")
        expect(self.year.is_approved or self.story.approved_by == "nobody", "a plan is published without its approval")
        self.year.is_published, self.year_address = True, page.address
        for row in page.table("述职报告"):
            (deputy,) = self.office.named_in(words_of(row["代表"]))
            self.turns[row["代表"].xpath("a/@href")[0].split("/")[2]] = self.year.turn_of(deputy)
        checks.after_a_step(self, page)

    def _see_the_year_through(self):
        begun, weeks = len(self.steps), 0
        while True:
            expect(len(self.steps) - begun < MOST_STEPS, "the year does not end")
            home = self._home(self.clerk)
            checks.only_wanted_work(self, self.clerk, home)
            taken = len(self.steps)
            page = mishaps.before_a_step(self) or self._others_work(home) or self._work(self.clerk, home)
            if page is None and not (
                page := self._others_work() or self._record_held_meeting(home) or self._take_offer()
            ):
                if self.year.is_sealed and self.year.is_reported:
                    return
                self.last_page, weeks = home, weeks + 1
                expect(weeks <= MOST_WEEKS, "nobody has anything to do, and the year is not over", home.words[:300])
                self.steps.append(f"{self.today} a week passes")
                self.wait_until(self.today + timedelta(weeks=1))
            if len(self.steps) > taken:
                checks.after_a_step(self, page)

    def _record_held_meeting(self, home):
        """Where the meeting is a leader's task, home offers the clerk to enter its signed sheet."""
        if all(turn.votes for turn in self.year.rated) or not home.link("补录计票结果"):
            return None
        self.wait_until(self.year.day("meeting"))
        return self.save(self.clerk, self.clerk.opens(home.link("补录计票结果")))

    def _take_offer(self):
        """Nobody asks her to report upward or to seal. She does both from the year's page, once all else is done."""
        if self.story.demanded == "all" or not all(turn.votes for turn in self.year.rated):
            return None
        year = self.clerk.opens(self.year_address)
        offered = [*year.links("report_upward"), *year.links("seal_bundle")]
        if not offered or not all(
            self.office.may_be_over(stage)
            for stage in ("述职评议会议", "结果反馈")
            if self.office.stages.get(stage, True)
        ):
            return None
        self._wait_for(offered[0])
        return self.save(self.clerk, self.clerk.opens(offered[0]))

    def _others_work(self, clerks_home=None):
        """Let the others do what they are asked: those for whom the clerk's home waits, or without it everybody."""
        last = None
        for person in self.people[1:]:
            if person.deputy and not person.deputy.is_seated:
                continue
            if clerks_home is None or person.membership.user.name in clerks_home.words.partition("待他人办理")[2]:
                home = self._home(person)
                checks.only_wanted_work(self, person, home)
                last = self._work(person, home) or last
        return last

    def _work(self, person, home):
        """Do the first task of this home page, and return the page at which it ends; None if there is no task."""
        page = self._first_task(person, home)
        if page is None:
            return None
        if page.route == "single_meeting" and self.wait_until(self.year.day("meeting")):
            return page  # its main button prints the papers until the day comes
        page = self._form_behind(person, page)
        if self._wait_for(page.address):
            return page
        if detour := mishaps.before_a_form(self, person, page):
            return detour
        self.seen[state := (person, page.address, page.words)] += 1
        expect(self.seen[state] <= 2, f"saving {page.route} gets nobody any further", page.words[:300])
        page = self.save(person, page)
        return self.save(person, page) if page.fields("covered") else page  # a report is handed in on a second page

    def _is_stuck(self, page):
        return page.route in OF_MEASURES and self.office.only_stuck_in(page.words)

    def _passes_over(self, person, page):
        """The vote is on paper, so leaders leave their meetings to the clerk. Public matters wait for their day."""
        if page.route == "matters_sheet":
            return True
        return self._is_stuck(page) or (person is not self.clerk and page.address.startswith(("/meetings/", "/hold/")))

    def _first_task(self, person, home):
        """Return the main button's page. Only next year's plan and measures that nobody carries out are passed over."""
        if home.form is not None:  # an answer by one button, or a task in another role
            page = home.save()[1] if home.main.get("name") == "membership" else home
            return None if self._passes_over(person, page) else page
        main = [] if home.main is None else [urljoin("/", home.main.get("href"))]
        for address in [*main, *home.links(within="//main//section[h2='其他待办' or div/h2]")]:
            if route_of(address) in NO_TASKS and "plan=" not in address:
                continue
            if self._wait_for(address) and person is not self.clerk:  # another day begins in their first role
                return self._first_task(person, self._home(person))
            page = person.opens(address)
            if not self._passes_over(person, page):
                return page
        return None
