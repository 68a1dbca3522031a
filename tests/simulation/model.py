"""The office as it should be. It knows the story and what people did, and nothing of the product."""

from dataclasses import dataclass, field
from datetime import date
from random import Random

FIRST_YEAR = 2027
USUAL_DAYS = ((10, 28), (11, 15), (11, 25), (11, 26), (12, 4))
GROUPS = ("第一代表小组", "第二代表小组")
CONSTITUENCIES = ("东岭选区", "西溪选区")
NAMES = ("安示春", "白示夏", "曹示秋", "丁示冬", "方示晨", "高示暮")
UNITS = ("茶厂", "粮站", "林场", "渔场", "果园", "砖窑")
GRADES = ("优秀", "称职", "基本称职", "不称职")
PLACES = ("村口", "桥头", "河边", "校门", "集市", "坡上")
TROUBLES = ("路灯坏了", "水渠堵了", "垃圾没人清", "道路有坑", "护栏松了", "井盖破了")
# only the office may read these
VOTERS_OWN_WORDS = "我是吕小宝的奶奶"
ILLNESS = "因胆结石住院"
SECOND_MEETING = "重新述职评议会"  # only those who may read the first result know of it
MOST_POINTS = 50  # for each of two criteria


@dataclass(eq=False)
class Deputy:
    number: int
    name: str
    group: str
    constituency: str
    unit: str
    leads: bool
    is_seated: bool = True

    def __repr__(self):
        return f"{self.name}({self.unit})"


@dataclass(eq=False)
class Remark:
    """Something said about a deputy, in the words in which it is passed on. No two have the same words."""

    text: str
    is_problem: bool
    is_own: bool = False  # found by the deputy after a poor result, and so in no letter
    has_measure: bool = False
    is_handed_in: bool = False
    is_done: bool = False

    @property
    def measure(self):
        return f"督促解决{self.text}一事"


@dataclass(eq=False)
class Turn:
    """One deputy's part in one year."""

    deputy: Deputy
    takes_part: bool = True
    is_written: bool = False
    is_rated: bool = True
    has_reported: bool = False
    is_reviewed: bool = False
    is_collected: bool = False
    is_heard: bool = False
    votes: tuple[int, ...] | None = None  # as typed: by grade, or the points of each criterion
    is_told: bool = False
    has_letter: bool = False
    second_votes: tuple[int, ...] | None = None  # at a second report
    remarks: list[Remark] = field(default_factory=list)
    brought: list[Remark] = field(default_factory=list)  # from the year of a deferral, until the office has read them

    @property
    def problems(self):
        return [remark for remark in self.remarks if remark.is_problem]


@dataclass
class Year:
    number: int
    is_held_late: bool = False
    left_open: list[Remark] = field(default_factory=list)  # by the year before
    turns: list[Turn] = field(default_factory=list)
    statements: list = field(default_factory=list)  # see `beyond_one_deputy.py`
    is_approved: bool = False
    is_published: bool = False
    has_commended: bool = False
    is_reported: bool = False
    is_sealed: bool = False

    @property
    def active(self):
        return [turn for turn in self.turns if turn.takes_part]

    @property
    def rated(self):
        return [turn for turn in self.active if turn.is_rated]

    @property
    def problems(self):
        return [problem for turn in self.active for problem in turn.problems]

    def turn_of(self, deputy):
        return next((turn for turn in self.turns if turn.deputy is deputy), None)

    def day(self, event):
        """A year on paper that is typed late keeps its days. People with accounts cannot act in the past."""
        days = ((12, 20), (12, 21), (12, 23), (12, 24), (12, 28)) if self.is_held_late else USUAL_DAYS
        return date(self.number, *days[("plan", "reports", "meeting", "told", "measures").index(event)])


class Office:
    def __init__(self, story):
        self.story = story
        loses_two = story.deferral == "yes" and story.resignation == "before_meeting"
        size = max(story.deputies, 5) if loses_two or story.written != "no" else story.deputies
        size = 6 if loses_two and story.written != "no" else size
        self.deputies = [self._deputy(number, size) for number in range(size)]
        self.years = []

    def _deputy(self, number, size):
        """Groups take turns. The last of each leads it. A constituency has deputies of both groups."""
        name = NAMES[0 if number == 1 and self.story.namesakes == "yes" else number]
        constituency = CONSTITUENCIES[(number + 1) // 2 % 2]
        return Deputy(number, name, GROUPS[number % 2], constituency, UNITS[number], leads=number >= size - 2)

    @property
    def year(self):
        return self.years[-1]

    @property
    def is_first_year(self):
        return len(self.years) == 1

    def begin_year(self):
        is_late = not self.years and (self.story.start, self.story.accounts) == ("late", "yes")
        self.years.append(Year(FIRST_YEAR + len(self.years), is_late, self.open_measures))

    def named_in(self, words, among=None):
        """Return the deputies whom these words name. A namesake is known by unit, group or constituency."""
        named = [deputy for deputy in among or self.deputies if deputy.name in words]
        twins = [deputy for deputy in named if sum(other.name == deputy.name for other in named) > 1]
        for mark in ("unit", "group", "constituency"):
            if marked := [deputy for deputy in twins if getattr(deputy, mark) in words]:
                return [deputy for deputy in named if deputy in marked or deputy not in twins]
        return named

    # -- what happens in the world

    @property
    def scale(self):
        return {"score": (), "for_against": ("赞成", "反对")}.get(self.story.ballot, GRADES)

    def true_votes(self, turn):
        """Return the signed sheet's row. The first deputy does badly in the first year; nobody else does."""
        voters, chance = self.story.voters, Random(f"{self.story.luck} {self.year.number} {turn.deputy}")  # noqa: S311
        if not self.scale:
            return tuple(chance.randint(30 * voters, MOST_POINTS * voters - 1) for _criterion in range(2))
        most = chance.randint(voters // 2 + 1, voters)
        counts = [most] + [0] * (len(self.scale) - 1)
        for _ballot in range(voters - most):
            counts[chance.randrange(1, len(counts))] += 1
        return tuple(counts[::-1] if self.is_first_year and turn.deputy.number == 0 else counts)

    def mistyped(self, votes):
        """Return a row with one vote in the wrong column, so that it still adds up."""
        typed, most = list(votes), votes.index(max(votes))
        typed[most] -= 1
        typed[most - 1] += 1
        return tuple(typed)

    def said_about(self, turn, where):
        """Return what is said on "visits", by "poster" or in the "hall". The second deputy is only praised."""
        place, order = PLACES[turn.deputy.number], 3 * (len(self.years) - 1) + ("visits", "poster", "hall").index(where)
        if turn.deputy.number == 1:
            return [Remark(f"{place}{TROUBLES[order]}，已帮忙解决", is_problem=False)]
        problem = Remark(f"{place}{TROUBLES[order]}", is_problem=True)
        wish = Remark(f"希望第{order + 1}季度多到{place}走走", is_problem=False)
        return [problem] if where == "poster" else [problem, wish]

    def own_problem(self, turn):
        return Remark(f"{PLACES[turn.deputy.number]}一带走访太少", is_problem=True, is_own=True)

    def count(self, turn, votes):
        turn.is_heard, turn.votes = True, votes
        turn.is_told = turn.is_told or self.story.announce == "on_the_spot"

    # -- what follows from it

    @property
    def stages(self):
        optional = {"征求意见": self.story.opinions, "结果反馈": self.story.feedback, "整改": self.story.rectification}
        optional["评选优秀代表"] = self.story.commends
        optional["审阅报告"] = "yes" if self.story.demanded == "all" else "no"
        return {stage: value != "no" for stage, value in optional.items()}

    @property
    def wants_letters(self):
        story = self.story
        return (story.announce, story.feedback, story.hands_over_letters) == ("on_the_spot", "yes", "yes")

    def may_be_over(self, stage):
        """Return whether people have done what the stage demands."""
        year = self.year
        is_counted = all(turn.votes for turn in year.rated)
        is_told = all(turn.is_told and (turn.has_letter or not self.wants_letters) for turn in year.rated)
        is_rectified = all(
            problem.is_done if self.story.sign_off == "yes" else problem.has_measure for problem in year.problems
        )
        return {
            "部署": year.is_published,
            "撰写述职报告": all(turn.has_reported for turn in year.active),
            "审阅报告": all(turn.is_reviewed for turn in year.active),
            "征求意见": all(turn.is_collected or turn.is_heard for turn in year.rated),
            "述职评议会议": is_counted,
            "结果反馈": is_counted and is_told,
            "整改": is_counted and is_rectified,
            "评选优秀代表": year.has_commended,
            "归档": year.is_sealed,
            "上报": year.is_reported,
        }.get(stage, True)

    @property
    def remarks(self):
        return [remark for year in self.years for turn in year.turns for remark in turn.remarks]

    @property
    def open_measures(self):
        return [remark for remark in self.remarks if remark.has_measure and not remark.is_done]

    def only_stuck_in(self, words):
        """Return whether the open problems in these words all have a measure that nobody will carry out."""
        named = [each for each in self.remarks if each.is_problem and not each.is_done and each.text in words]
        return bool(named) and all(each.has_measure and not self.may_finish(each) for each in named)

    def raised(self, turn):
        return len(self.listed_problems(turn))

    def listed_problems(self, turn):
        """Return the turn's own problems, and last year's whose measures were still open."""
        before = None if self.is_first_year else self.years[0].turn_of(turn.deputy)
        carried = [problem for problem in before.problems if problem in self.year.left_open] if before else []
        return [*turn.problems, *carried]

    def may_finish(self, problem):
        """Return whether the measure gets carried out at all."""
        return self.story.measures == "done" or problem.is_handed_in or problem not in self.years[0].problems

    def times_heard(self, deputy):
        """A written report on which nobody votes counts once it is accepted."""
        turns = (turn for year in self.years for turn in year.active if turn.deputy is deputy)
        return sum(turn.is_heard or (turn.is_reviewed and not turn.is_rated) for turn in turns)

    def did_poorly(self, deputy):
        turn = self.years[0].turn_of(deputy)
        return bool(turn and turn.votes and self.scale and 2 * turn.votes[-1] > self.story.voters)

    def owes_second_report(self, turn):
        is_poor = self.is_first_year and self.did_poorly(turn.deputy)
        return self.story.after_poor == "second_report" and is_poor and turn.is_told and turn.second_votes is None

    def must_be_proposed(self, deputy):
        """Return True or False, or None where the scheme leaves the choice to the office."""
        if not deputy.is_seated:
            return False
        if self.story.coverage == "every_year":
            return True
        if self.is_first_year:
            return None
        return not self.times_heard(deputy) or (self.story.after_poor == "report_again" and self.did_poorly(deputy))

    def put_on_list(self, deputies):
        """What was said about a deferred deputy comes along."""
        self.year.turns = [Turn(deputy) for deputy in deputies]
        for before in () if self.is_first_year else self.years[0].turns:
            if not before.takes_part and (turn := self.year.turn_of(before.deputy)):
                turn.brought, before.remarks = before.remarks, []

    @property
    def figures(self):
        """Return all that the figures depend on, so that they are compared again when it changes."""
        turns = [(turn.takes_part, turn.votes, turn.is_told, len(turn.remarks)) for turn in self.year.turns]
        return turns, [(remark.has_measure, remark.is_done) for remark in self.remarks]
