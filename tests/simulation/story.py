"""What is drawn for an office: its scheme, and what happens to it.

Rules of a plan that are left out, and why:

- names, addressees, legal basis, period, invitees, leaders' remarks, order of the meeting, use of results, scale and
  warnings change what is printed, and nobody's work;
- limits on words, minutes and attendance, the quorum and how blanks count change a sum, which has tests of its own;
- days for measures, reminders, escalation, look-up and retention move a date;
- receipts, key cards, the smallest group, several halls, a deputy's own row and `reviewer_reads` matter at the vote on
  phones or to comments from it, and these offices vote on paper;
- `reporting_level` filters the roster; an election among projects is no year of deputies.
"""

from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import combinations, product

from hypothesis import HealthCheck, Phase, given, seed, settings
from hypothesis import strategies as st

# road → value → what a clerk would say. The first value is the plainest: a failing story shrinks towards it.
ROADS = {
    "evaluators": {
        "voters": "Voters evaluate.",
        "committee": "The presidium evaluates.",
        "deputies": "The deputies evaluate.",
        "public": "Members of the public evaluate.",
    },
    "held_by": {
        "usual": "",
        "session": "A session of the congress holds the meeting.",
        "organiser": "The presidium holds the meeting.",
        "groups": "Each group holds its meeting.",
    },
    "constituency": {
        "no": "",
        "meets": "Each constituency has its own meeting.",
        "rates_its_own": "Voters rate only their own constituency's deputies.",
    },
    "approved_by": {
        "nobody": "",
        "presidium": "The presidium approves the plan.",
        "committee": "The committee approves the plan.",
        "chairs": "The chairpersons approve the plan.",
    },
    "coverage": {
        "two_years": "Half of the deputies report each year.",
        "once_a_term": "Everybody reports once a term.",
        "every_year": "Everybody reports every year.",
        "unstated": "The scheme does not say how often a deputy reports.",
    },
    "written": {
        "no": "",
        "rated": "One deputy reports in writing, and is rated.",
        "unrated": "One deputy reports in writing, and is not rated.",
    },
    "ballot": {
        "grade": "",
        "criteria": "The ballot asks for a grade on two criteria and overall.",
        "score": "The ballot asks for points.",
        "for_against": "The ballot asks for or against.",
    },
    "grading": {"votes": "", "majority": "More than half of the votes decide the grade."},
    "announce": {"private": "Results are told in private.", "on_the_spot": "Results are announced in the hall."},
    "published_later": {"no": "", "yes": "Results are published afterwards."},
    "opinions": {
        "no": "",
        "visits": "We collect opinions on visits.",
        "poster": "We collect opinions on visits and by a poster.",
    },
    "public_matters": {
        "no": "",
        "yes": "Voters also raise public matters, with two deputies at once or with none, and one accusation.",
    },
    "feedback": {"yes": "", "no": "There is no stage of feedback."},
    "rectification": {"no": "There is no rectification.", "yes": "Problems are rectified."},
    "demanded": {"all": "", "none": "The scheme names no review, no report upward and no archive."},
    "reviewed_by": {"office": "", "group_leader": "Group leaders review.", "person": "A named person reviews."},
    "peers_review": {"no": "", "yes": "Those who report may review each other."},
    "hands_over_letters": {"yes": "", "no": "No letter needs to be handed over."},
    "objections": {
        "no": "",
        "five_days": "A deputy has five days to object.",
        "no_deadline": "A deputy may object at any time.",
    },
    "sign_off": {"no": "", "yes": "Each measure is signed off."},
    "after_poor": {
        "nothing": "",
        "talk": "A poor result is followed by a talk.",
        "report_again": "After a poor result the deputy reports again.",
        "second_report": "After a poor result the deputy reports again within six months.",
    },
    "commends": {"no": "", "yes": "Outstanding deputies are chosen."},
    "own_step": {
        "no": "",
        "appraisal": "The presidium gives each deputy a written appraisal.",
        "report_back": "Each group reports back to its voters within three months.",
        "for_poor": "Those with a poor result take a course within thirty days.",
    },
    "other_level": {
        "no": "",
        "some": "Some of the deputies are the district's, whose term is its own.",
        "outlasts": "All are the district's deputies, and stay in office through the town's change of term.",
    },
    "start": {"in_time": "", "late": "I type in the first year at the end of December."},
    "accounts": {"no": "Everything reaches me on paper.", "yes": "Deputies and leaders have accounts."},
    "namesakes": {"no": "", "yes": "Two deputies have the same name."},
    "deferral": {"no": "", "yes": "One deputy is ill, and is deferred."},
    "resignation": {
        "no": "",
        "before_meeting": "One deputy resigns before the meeting.",
        "between_years": "One deputy resigns between the years.",
    },
    "slip": {
        "no": "",
        "tally_corrected": "I mistype a tally, and correct it.",
        "tally_withdrawn": "I mistype a tally, withdraw it and type it again.",
        "feedback_taken_back": "I record a feedback too early, and take it back.",
    },
    "measures": {"done": "", "left_open": "The first year's measures are not carried out."},
}
# pairs that no plan can have
CONTRADICTIONS = (frozenset({("announce", "private"), ("feedback", "no")}),)
SIZES = {"deputies": range(4, 7), "voters": range(5, 8), "luck": range(100)}
FAR_APART = 8  # values; Hypothesis likes to vary one story a little, which would play the same roads again
PLAINEST = {name: next(iter(values)) for name, values in (ROADS | SIZES).items()}


@dataclass(frozen=True)
class Story:
    """`unusual` holds the values that are not the plainest. Every road and size is read as an attribute."""

    unusual: tuple[tuple[str, str | int], ...] = ()

    @classmethod
    def of(cls, values):
        return cls(tuple((name, values[name]) for name, plain in PLAINEST.items() if values.get(name, plain) != plain))

    @classmethod
    def read(cls, code):
        """Return the story of a `code`. Raises ValueError for an unknown road or value."""
        values = dict(part.split("=") for part in code.split(",") if part != "plain")
        for name, value in values.items():
            if value not in map(str, (ROADS | SIZES).get(name, ())):
                raise ValueError(f"No story has {name}={value}. See ROADS in {__name__}.")
        return cls.of({name: int(value) if name in SIZES else value for name, value in values.items()})

    def __getattr__(self, name):
        if name not in PLAINEST:
            raise AttributeError(name)
        return dict(self.unusual).get(name, PLAINEST[name])

    @property
    def code(self):
        return ",".join(f"{name}={value}" for name, value in self.unusual) or "plain"

    def __str__(self):
        sentences = (ROADS[road][getattr(self, road)] for road in ROADS)
        return " ".join([f"{self.voters} people vote at a meeting.", *filter(None, sentences)])

    @property
    def pairs(self):
        return set(map(frozenset, combinations(((road, getattr(self, road)) for road in ROADS), 2)))

    @property
    def contradictions(self):
        return self.pairs.intersection(CONTRADICTIONS)

    def without(self, names):
        return replace(self, unusual=tuple(pair for pair in self.unusual if pair[0] not in names))


def all_pairs():
    values = ([(road, value) for value in ROADS[road]] for road in ROADS)
    return {frozenset(pair) for one, other in combinations(values, 2) for pair in product(one, other)}


def stories():
    values = {name: st.sampled_from(list(values)) for name, values in (ROADS | SIZES).items()}
    return st.fixed_dictionaries(values).map(Story.of)


@cache
def draw(count, from_seed):
    """Return so many stories. Until every pair of values is in one, each is steered towards the missing pairs."""
    drawn = {}

    @seed(from_seed)
    @settings(
        max_examples=20 + 6 * count, phases=[Phase.generate], database=None, suppress_health_check=list(HealthCheck)
    )
    @given(stories())
    def collect(story):
        if all(len(set(story.unusual) ^ set(other.unusual)) >= FAR_APART for other in drawn):
            drawn[story] = None

    collect()
    chosen, missing = [], all_pairs()
    for story in list(drawn)[::-1][:count]:  # Hypothesis begins with the plainest
        if not story.contradictions & missing:  # a refused plan plays nothing else: once is enough
            story = _steered(story, missing - set(CONTRADICTIONS))  # noqa: PLW2901
        chosen.append(story)
        missing -= story.contradictions or story.pairs
    return chosen


def _steered(story, missing):
    """Return the story with one missing pair, and each other value changed where that adds more of them."""
    fixed = dict(min(map(sorted, missing), default=()))
    values = PLAINEST | dict(story.unusual) | fixed

    def gain(road, value):
        pairs = {frozenset({(road, value), (other, values[other])}) for other in ROADS if other != road}
        return not pairs.intersection(CONTRADICTIONS), len(pairs & missing), value == values[road]

    for road, choices in ROADS.items():
        if road not in fixed:
            values[road] = max(choices, key=partial(gain, road))
    return Story.of(values)
