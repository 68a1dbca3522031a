"""The one page: what a meeting needs, with the usual answers chosen."""

import re
from collections.abc import Iterator
from datetime import date, datetime, time
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.limits import LongTextField
from documents.vocabulary import DEPUTY, reword
from evaluation.core.doubts import question
from evaluation.meeting.states import VotingBy
from evaluation.plan.actions.bare_names import TypedName, name_errors
from evaluation.plan.ballot_words import is_decision
from evaluation.plan.forms.ballot import USUAL_SCALE, BallotFields
from evaluation.plan.forms.people import as_typed, number_in, people_in
from evaluation.plan.forms.subjects import HELP, checked_subjects
from evaluation.plan.known_rules import CARDS, KNOWN, OWN, VOTES_ONLY
from evaluation.plan.parameters import PARAMETERS
from evaluation.plan.parties import seated_deputies, usual_evaluators
from evaluation.plan.schemes import usual_preset
from evaluation.plan.states import SUBJECTS, SubjectKind
from evaluation.plan.validation import LONGEST_GRADE
from evaluation.roster.forms.office import DATE
from evaluation.roster.models import Congress
from evaluation.single.outline import AS_IN_THE_PLAN, Outline

USUAL_SCALES = ("满意、基本满意、不满意", "优秀、称职、基本称职、不称职", "称职、基本称职、不称职", "满意、不满意")
OWN_SCALE = "own"
FEWEST_GRADES, MOST_GRADES = 2, 6
MOST_REPORTING, MOST_VOTERS = 60, 1000
FEWEST_VOTERS: int = PARAMETERS["smallest_group"].default
LONGEST_LIST = 30_000  # characters
DAYS_AHEAD = 366
USUAL_HOUR = time(9)
FOLDED = (
    "evaluators",
    "voters_name",
    "held_by",
    "minutes_limit",
    "blank_is",
    "void_scope",
    "leadership_remarks",
    "ballot_remarks",
)


def _label(name: str) -> Any:
    return PARAMETERS[name].label


def _help(name: str) -> Any:
    return PARAMETERS[name].help


def _as_in_plan(name: str, widget: type[forms.Widget] = forms.Select) -> forms.ChoiceField:
    return forms.ChoiceField(label=_label(name), choices=list(PARAMETERS[name].choices.items()), widget=widget)


class OutlineForm(BallotFields):
    """Its cleaned data are `outline` and `from_roster`."""

    title = forms.CharField(label=_("Meeting name"), max_length=120)
    day = forms.DateField(label=_("Meeting date"), widget=DATE)
    hour = forms.TimeField(label=_("Start time"), widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M"))
    place = forms.CharField(label=_("Place"), max_length=120)
    host_name = forms.CharField(label=_("Chair"), max_length=60, required=False)
    subjects = forms.ChoiceField(label=_("Kind of subject"), choices=list(SUBJECTS.items()), required=False)
    reporting = LongTextField(
        label=_("Who reports, or what is rated"),
        help_text=_("Type or paste names in speaking order. A post may follow a name. Units and projects: one a line."),
        longest=LONGEST_LIST,
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    voters = LongTextField(
        label=_("How many vote, or who"),
        help_text=_("A number is enough, such as 30. Or paste their names."),
        longest=LONGEST_LIST,
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    from_roster = forms.BooleanField(
        label=_("A name that is on the roster means that deputy, and counts as their report"), required=False
    )
    scale = forms.ChoiceField(
        label=_("Grades on the ballot"),
        choices=[*((scale, scale) for scale in USUAL_SCALES), (OWN_SCALE, _("Other grades"))],
        widget=forms.RadioSelect,
    )
    own_scale = forms.CharField(label=_("Other grades, best first"), max_length=150, required=False)
    rule = forms.ChoiceField(label=_("Grading rule"), widget=forms.RadioSelect)
    voting_by = forms.ChoiceField(label=_("Way of voting"), choices=VotingBy.choices, widget=forms.RadioSelect)
    announce = _as_in_plan("announce", forms.RadioSelect)
    evaluators = forms.ChoiceField(
        label=_label("evaluators"),
        choices=[("", _("As is usual")), *PARAMETERS["evaluators"].choices.items()],
        help_text=_(
            "Usual are the standing committee, and in a town voters. Deputies choose projects and rate town units."
        ),
        required=False,
    )
    voters_name = forms.CharField(
        label=_label("voters_name"), help_text=_help("voters_name"), max_length=20, required=False
    )
    held_by = forms.ChoiceField(
        label=_label("held_by"),
        choices=list(PARAMETERS["held_by"].choices.items()),
        help_text=_help("held_by"),
        required=False,
    )
    minutes_limit = forms.IntegerField(label=_label("minutes_limit"), min_value=0, max_value=120, required=False)
    blank_is = _as_in_plan("blank_is")
    void_scope = _as_in_plan("void_scope")
    leadership_remarks = forms.BooleanField(label=_label("leadership_remarks"), required=False)
    ballot_remarks = forms.BooleanField(label=_label("ballot_remarks"), required=False)

    def __init__(
        self,
        *args: Any,
        before: Outline | None = None,
        printed: bool = False,
        congress: Congress | None = None,
        **kwargs: Any,
    ) -> None:
        """`before`: the meeting that is being changed. `printed`: its slips are."""
        super().__init__(*args, **kwargs)
        self.before, self.printed, self.congress = before, printed, congress
        if congress and seated_deputies(congress).exists():
            self.fields["voters"].required = False
            self.fields["voters"].help_text = _(
                "A number is enough, such as 30. Or paste their names. If all deputies vote, leave it blank."
            )
        self.fields["subjects"].disabled = before is not None
        if before and before.subjects in HELP:
            self.fields["reporting"].help_text = HELP[SubjectKind(before.subjects)]
        rule: Any = self.fields["rule"]
        known = [(key, gettext("%(what)s: %(message)s") % _named(key)) for key in KNOWN]
        rule.choices = [(VOTES_ONLY, _("No rule: only the votes are reported")), *known]
        if before and before.rule == OWN:  # a further rating has the rule of its review
            rule.choices = [(OWN, _("The rule of the review")), *rule.choices]

    @property
    def folded(self) -> list[forms.BoundField]:
        return [self[name] for name in FOLDED]

    @property
    def is_unfolded(self) -> bool:
        return any(field.errors for field in self.folded)

    def clean_subjects(self) -> str:
        return str(self.cleaned_data["subjects"] or SubjectKind.DEPUTY)

    def clean_held_by(self) -> str:
        return str(self.cleaned_data["held_by"] or PARAMETERS["held_by"].default)

    def clean_reporting(self) -> tuple[TypedName, ...]:
        typed, subjects = self.cleaned_data["reporting"], self.cleaned_data.get("subjects", "")
        people = checked_subjects(typed, subjects) if subjects in HELP else _checked(people_in(typed))
        if len(people) > MOST_REPORTING:
            words = _("These are %(count)s names. One meeting takes up to %(most)s: hold two.")
            raise forms.ValidationError(words % {"count": len(people), "most": MOST_REPORTING})
        return people

    def clean_voters(self) -> int | tuple[TypedName, ...]:
        typed = self.cleaned_data["voters"]
        return self._counted(typed) if typed else ()

    def _counted(self, typed: str) -> int | tuple[TypedName, ...]:
        number = number_in(typed)
        people = _checked(people_in(typed)) if number is None else ()
        count = len(people) if number is None else number
        if not FEWEST_VOTERS <= count <= MOST_VOTERS:
            words = _("A secret vote here takes %(fewest)s to %(most)s voters, not %(count)s.")
            raise forms.ValidationError(words % {"fewest": FEWEST_VOTERS, "most": MOST_VOTERS, "count": count})
        return people or count

    def clean(self) -> dict[str, Any]:
        data, scale = self.cleaned_data, self._scale()
        ballot = self.chosen_ballot(scale or USUAL_SCALE, len(data.get("reporting", ())) or None)
        scale = ballot.scale(scale)
        data["rule"] = VOTES_ONLY if ballot.has_own_grades else data.get("rule", "")
        rule = KNOWN.get(data["rule"])
        if rule and not all(step["share"] for step in rule.facts(scale)["steps"]):
            self.add_error("rule", _("This rule does not cover so many grades. Choose another rule, or none."))
        if self.errors:
            return data
        decides = is_decision(data["subjects"], ballot.spec)
        data["evaluators"] = data["evaluators"] or usual_evaluators(
            self.congress.level if self.congress else "", about_deputies=data["subjects"] == DEPUTY, decides=decides
        )
        voters = data["voters"] or self._deputies(data["evaluators"], data["day"])
        if not voters:
            self.add_error("voters", _("Enter how many vote, or their names."))
            return data
        if data["title"] == _usual_title():
            data["title"] = data["title"].replace("代表述职评议会", "票决会") if decides else data["title"]
            data["title"] = reword(data["title"], data["subjects"])
        outline = Outline(
            subjects=data["subjects"],
            **{name: data[name] for name in ("title", "place", "host_name", "reporting", "voting_by", "rule")},
            **{name: data[name] for name in AS_IN_THE_PLAN} | {"minutes_limit": data["minutes_limit"] or 0},
            starts_at=timezone.make_aware(datetime.combine(data["day"], data["hour"])),
            voters=() if isinstance(voters, int) else voters,
            voter_count=voters if isinstance(voters, int) else 0,
            scale=scale,
            ballot=ballot,
        )
        known = set(_doubts(self.before)) if self.before else set()
        doubts = [doubt for doubt in _doubts(outline) if doubt not in known]
        if self.printed and self.before and not outline.has_vote_of(self.before):
            doubts.append(gettext("The printed slips stop working. I will destroy them and print new ones."))
        question(self, doubts)
        return {"outline": outline, "from_roster": data["from_roster"]}

    def _deputies(self, evaluators: str, day: date) -> tuple[TypedName, ...]:
        """Those who hold a seat that day, if it is they who vote and the roster has enough of them."""
        seated = seated_deputies(self.congress, day) if self.congress and evaluators == "deputies" else ()
        people = tuple(TypedName(deputy.distinct_name, deputy.employer_title) for deputy in seated)
        return people if FEWEST_VOTERS <= len(people) <= MOST_VOTERS else ()

    def _scale(self) -> tuple[str, ...]:
        chosen, own = self.cleaned_data.get("scale", ""), self.cleaned_data.get("own_scale", "")
        grades = tuple(filter(None, re.split(r"[、，,；;/\s]+", own if chosen == OWN_SCALE else chosen)))
        fitting = FEWEST_GRADES <= len(set(grades)) == len(grades) <= MOST_GRADES
        if chosen == OWN_SCALE and (not fitting or max(map(len, grades)) > LONGEST_GRADE):
            words = _("Enter %(fewest)s to %(most)s different short grades, separated by commas.")
            self.add_error("own_scale", words % {"fewest": FEWEST_GRADES, "most": MOST_GRADES})
        elif chosen != OWN_SCALE and own:
            self.add_error("own_scale", _("Choose “Other grades” to use these, or clear this field."))
        return grades if fitting else ()


def _named(rule: str) -> dict[str, object]:
    return dict(zip(("what", "message"), CARDS[rule], strict=True))


def _checked(people: list[TypedName]) -> tuple[TypedName, ...]:
    errors = list(name_errors(people, set())) if people else [gettext("No name was found here.")]
    if errors:
        raise forms.ValidationError(errors)
    return tuple(people)


def _doubts(outline: Outline) -> Iterator[str]:
    day = outline.starts_at.date()
    ahead = (day - timezone.localdate()).days
    if ahead < 0:
        yield gettext("The meeting has already been held, on %s.") % date_format(day)
    elif ahead > DAYS_AHEAD:
        yield gettext("The meeting is more than a year away, on %s.") % date_format(day)
    voters = {person.name for person in outline.voters}
    for name in (person.name for person in outline.reporting if person.name in voters):
        yield gettext("%s both reports and votes. (For two people, add a village or unit in brackets.)") % name


def _usual_title() -> str:
    return f"{timezone.localdate().year}年代表述职评议会"


def usual_answers(congress: Congress) -> dict[str, Any]:
    """The initial values for an office's first meeting."""
    usual = usual_preset(congress.level).parameters
    return {
        **{name: PARAMETERS[name].default for name in ("blank_is", "void_scope", "ballot_remarks")},
        "title": _usual_title(),
        "hour": USUAL_HOUR,
        "ballot_kind": "grade",
        "scale": "、".join(usual["scale"]["value"]),
        "rule": VOTES_ONLY,
        "voting_by": VotingBy.PAPER,
        "announce": "on_the_spot",
        "from_roster": True,
    }


def answers_of(outline: Outline) -> dict[str, Any]:
    """The initial values that show this meeting."""
    scale = "、".join(USUAL_SCALE if outline.ballot.has_own_grades else outline.scale)
    return {
        **outline.ballot.typed,
        **{name: getattr(outline, name) for name in ("title", "place", "host_name", "voting_by", "rule")},
        **{name: getattr(outline, name) for name in AS_IN_THE_PLAN},
        "minutes_limit": outline.minutes_limit or None,
        "day": outline.starts_at.date(),
        "hour": outline.starts_at.time(),
        "subjects": outline.subjects,
        "reporting": as_typed(outline.reporting),
        "voters": as_typed(outline.voters) or str(outline.voter_count),
        "scale": scale if scale in USUAL_SCALES else OWN_SCALE,
        "own_scale": "" if scale in USUAL_SCALES else scale,
        "from_roster": True,
    }


def answers_like(last: Outline) -> dict[str, Any]:
    """照上次办: all but the day. A year in the name moves on as far as the calendar has."""
    years = max(timezone.localdate().year - last.starts_at.year, 0)
    title = re.sub(r"20\d\d(?=年)", lambda year: str(int(year[0]) + years), last.title)
    hour = last.starts_at.time()  # midnight: the last meeting was recorded without its hour
    return answers_of(last) | {"title": title, "day": None, "hour": USUAL_HOUR if hour == time.min else hour}
