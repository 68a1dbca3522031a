"""The one page: what a meeting needs, with the usual answers chosen."""

import re
from collections.abc import Mapping
from copy import copy
from datetime import date, datetime
from typing import Any

from django import forms
from django.utils import timezone
from django.utils.text import format_lazy
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField, NumberField, TimeOfDayField
from documents.forms.limits import LongTextField
from documents.names import unmarked
from documents.speaking import speaking_of
from documents.strokes import stroke_key
from documents.vocabulary import DEPUTY, PEOPLE, reword
from evaluation.base.core.forms.doubts import question
from evaluation.base.core.lists.name_order import without_strokes
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.forms.meeting import DetailFields
from evaluation.cycle.meeting.models import DETAIL_NAMES, Meeting
from evaluation.cycle.meeting.states import VotingBy
from evaluation.cycle.plan.actions.bare_names import TypedName, name_errors, roster_names
from evaluation.cycle.plan.ballots.known_rules import CARDS, KNOWN, OWN, VOTES_ONLY
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.plan.forms.ballot import ELECTIONS, USUAL_SCALE, BallotFields
from evaluation.cycle.plan.forms.parameter_fields import ShareField
from evaluation.cycle.plan.forms.people import (
    KnownNames,
    guests_apart,
    number_in,
    people_in,
    perhaps_guests,
    perhaps_posts,
    told_apart,
    written_apart,
)
from evaluation.cycle.plan.forms.subjects import HELP, checked_subjects, name_doubts
from evaluation.cycle.plan.kinds import BASES, OPERATORS
from evaluation.cycle.plan.parameters import PARAMETERS
from evaluation.cycle.plan.parties import evaluators_under, is_session, seated_deputies, voting_members
from evaluation.cycle.plan.states import SUBJECTS, SubjectKind
from evaluation.cycle.plan.validation import LONGEST_GRADE
from evaluation.cycle.single.corrections import correction_doubts
from evaluation.cycle.single.doubts import (
    BY_ITS_NAME,
    holder_doubts,
    is_session_by_name,
    new_doubts,
    organisers_namesakes,
    session_doubts,
)
from evaluation.cycle.single.outline import AS_IN_THE_PLAN, Outline
from voting.count.kinds import BallotSpec
from voting.count.rules import Threshold
from voting.count.scoring import BallotRuleError
from voting.spec_errors import in_words

USUAL_SCALES = ("满意、基本满意、不满意", "优秀、称职、基本称职、不称职", "称职、基本称职、不称职", "满意、不满意")
OWN_SCALE, OWN_SHARE = "own", "share"
FEWEST_GRADES, MOST_GRADES = 2, 6
MOST_REPORTING, MOST_VOTERS = 60, 1000
FEWEST_VOTERS: int = PARAMETERS["smallest_group"].default
LONGEST_LIST = 30_000  # characters
_ONE_SHARE = _("One share only. For one per grade, start from “Plans” or “Work reviews”.")
_NOT_PROJECTS = _(
    "This vote is on deputies, not projects. "
    "(For projects, choose “Reports or projects” under “Who or what is rated”. It cannot be changed later.)"
)
FOLDED = (
    "held_by",
    "minutes_limit",
    "blank_is",
    "void_scope",
    "leadership_remarks",
    "commenting_leader",
    "ballot_remarks",
    "objections",
    "sign_off",
)


def _label(name: str) -> Any:
    return PARAMETERS[name].label


def _help(name: str) -> Any:
    return PARAMETERS[name].help


def _as_in_plan(name: str, widget: type[forms.Widget] = forms.Select) -> forms.ChoiceField:
    return forms.ChoiceField(label=_label(name), choices=list(PARAMETERS[name].choices.items()), widget=widget)


def are_people(subjects: str) -> bool:
    """Tell whether the names of this kind of subject are read as those of people."""
    return subjects not in HELP or subjects == SubjectKind.OFFICIAL


class DetailsForm(DetailFields):
    """When, where and who: what every meeting asks, whoever sets its rules."""

    title = forms.CharField(label=_("Meeting name"), max_length=120)
    day = DayField(label=_("Meeting date"))
    hour = TimeOfDayField(label=_("Start time"))
    place = forms.CharField(label=_("Place"), max_length=120)
    reporting = LongTextField(
        label=_("Who reports, or what is rated"),
        help_text=_(
            "Names in speaking order; a post may follow. Units, projects: one a line, “name: who is in charge”."
        ),
        longest=LONGEST_LIST,
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    voters = LongTextField(
        label=_("How many vote, or who"),
        help_text=_("A number is enough, such as 30. Or paste their names."),
        longest=LONGEST_LIST,
        widget=forms.Textarea(attrs={"rows": 6}),
    )
    voting_by = forms.ChoiceField(label=_("Way of voting"), choices=VotingBy.choices, widget=forms.RadioSelect)
    guests: tuple[TypedName, ...] = ()  # those among the pasted voters who are marked 列席
    written: frozenset[str] | None = None  # the names that are marked 书面述职
    _known = KnownNames(())

    def _know_names(self, congress_id: int | None, before: Outline | None) -> None:
        """Have the roster's names recognised, and the marks that the meeting being changed gave to namesakes."""
        if self.is_bound:
            shown = [person.name for person in (*before.reporting, *before.voters)] if before else []
            marked = [name for name in shown if name != unmarked(name)]
            self._known = KnownNames([*marked, *(roster_names(congress_id) if congress_id else ())])

    def _typed(self, field: str) -> str:
        return self._known.hidden(self.data.get(field, "")[:LONGEST_LIST])

    @property
    def subject_kind(self) -> str:
        """Of those who report. It decides how their names are read."""
        return SubjectKind.DEPUTY

    def clean_reporting(self) -> tuple[TypedName, ...]:
        typed, subjects = self.cleaned_data["reporting"], self.subject_kind
        typed = typed if subjects in HELP else self._known.hidden(typed)
        typed, places = written_apart(typed) if are_people(subjects) else (typed, None)
        people = checked_subjects(typed, subjects) if subjects in HELP else self._people(typed, beside="voters")
        if places is not None:
            self.written = frozenset(person.name for at, person in enumerate(people) if at in places)
        if len(people) > MOST_REPORTING:
            words = _("These are %(count)s names. One meeting takes up to %(most)s: hold two.")
            raise forms.ValidationError(words % {"count": len(people), "most": MOST_REPORTING})
        return people

    def clean_voters(self) -> int | tuple[TypedName, ...]:
        typed = self.cleaned_data["voters"]
        return self._counted(self._known.hidden(typed)) if typed else ()

    def outline_fields(self, voters: int | tuple[TypedName, ...]) -> dict[str, Any]:
        """Its cleaned data as an `Outline` takes them, but for who reports."""
        data = self.cleaned_data
        return {
            **{name: data[name] for name in ("title", "place", *DETAIL_NAMES, "voting_by")},
            "starts_at": timezone.make_aware(datetime.combine(data["day"], data["hour"])),
            "voters": () if isinstance(voters, int) else voters,
            "voter_count": voters if isinstance(voters, int) else 0,
            "guests": tuple(Invitee(name, post) for name, post in self.guests),
            "written": self.written,
        }

    def post_doubts(self) -> list[str]:
        """What must be confirmed of each word that is taken for a person and may be a post, and of a doubtful 列席."""
        words = gettext("“%(word)s” is another person, not the post of %(name)s. (For a post, put a colon before it.)")
        reporting, voters = self._typed("reporting"), self._typed("voters")
        doubts = [
            words % {"name": name, "word": word}
            for typed in (written_apart(reporting)[0] if are_people(self.subject_kind) else "", guests_apart(voters)[0])
            for name, word in perhaps_posts(typed)
        ]
        doubts += name_doubts(self.cleaned_data.get("reporting", ()), self.subject_kind)
        if names := join_words(perhaps_guests(voters)):
            doubts.append(gettext("These people vote: %s. (Put each guest on a line of their own.)") % names)
        return [self._known.restored(doubt) for doubt in doubts]

    def _people(self, typed: str, *, beside: str) -> tuple[TypedName, ...]:
        others, _written = written_apart(self._typed(beside))
        people = [TypedName(*map(self._known.restored, person)) for person in people_in(typed, beside=others)]
        people = [person._replace(name=self._known.spellings.of(person.name)) for person in people]
        return _checked(told_apart(people), self._known.names)

    def _counted(self, typed: str) -> int | tuple[TypedName, ...]:
        number = number_in(typed)
        names, guests = guests_apart(typed)
        listed = self._people(names, beside="reporting") if number is None else ()
        people = tuple(person for at, person in enumerate(listed) if at not in guests)
        self.guests = tuple(person for person in listed if person not in people)
        count = len(people) if number is None else number
        if not FEWEST_VOTERS <= count <= MOST_VOTERS:
            words = _("A secret vote here takes %(fewest)s to %(most)s voters, not %(count)s.")
            raise forms.ValidationError(words % {"fewest": FEWEST_VOTERS, "most": MOST_VOTERS, "count": count})
        return people or count


class OutlineForm(DetailsForm, BallotFields):
    """Its cleaned data are `outline` and `from_roster`."""

    subjects = forms.ChoiceField(label=_("Who or what is rated"), choices=list(SUBJECTS.items()), required=False)
    from_roster = forms.BooleanField(
        label=_("A name that is on the roster means that deputy, and counts as their report"), required=False
    )
    by_strokes = forms.BooleanField(label=_("Put the names in the order of their strokes"), required=False)
    scale = forms.ChoiceField(
        label=_("Grades on the ballot"),
        choices=[*((scale, scale) for scale in USUAL_SCALES), (OWN_SCALE, _("Other grades"))],
        widget=forms.RadioSelect,
    )
    own_scale = forms.CharField(label=_("Other grades, best first"), max_length=150, required=False)
    rule = forms.ChoiceField(label=_("Grading rule"), widget=forms.RadioSelect)
    usual_rules = (VOTES_ONLY, "majority")  # the page folds the others
    share = ShareField(
        label=_("Our own threshold"),
        help_text=format_lazy(
            "{} {}",
            _("Such as 60% or 2/3. The best grade is given whose votes, with those for better ones, reach it."),
            _ONE_SHARE,
        ),
        max_length=12,
        required=False,
    )
    share_op = forms.ChoiceField(
        label=_("More than or at least"), choices=list(OPERATORS.items()), initial=">=", required=False
    )
    share_base = forms.ChoiceField(label=_("Out of"), choices=list(BASES.items()), required=False)
    announce = _as_in_plan("announce", forms.RadioSelect)
    evaluators = forms.ChoiceField(
        label=_label("evaluators"),
        choices=[("", _("As is usual")), *PARAMETERS["evaluators"].choices.items()],
        help_text=_("Usually whoever holds the meeting. In a town, voters rate deputies, and deputies all else."),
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
    minutes_limit = NumberField(label=_label("minutes_limit"), min_value=0, max_value=120, required=False)
    blank_is = _as_in_plan("blank_is")
    void_scope = _as_in_plan("void_scope")
    leadership_remarks = forms.BooleanField(label=_label("leadership_remarks"), required=False)
    ballot_remarks = forms.BooleanField(label=_label("ballot_remarks"), required=False)
    objections = forms.BooleanField(label=_label("objections"), required=False)
    sign_off = forms.BooleanField(label=_label("sign_off"), required=False)

    def __init__(
        self,
        *args: Any,
        before: Outline | None = None,
        printed: bool = False,
        congress: Congress | None = None,
        decides: bool = False,
        meeting: Meeting | None = None,
        **kwargs: Any,
    ) -> None:
        """`before`: the `meeting` that is being changed. `printed`: its slips are. `decides`: it is to be a 票决."""
        super().__init__(*args, **kwargs)
        self.before, self.printed, self.congress, self.meeting = before, printed, congress, meeting
        self._know_names(congress.pk if congress else None, before)
        self.level = congress.level if congress else ""
        if congress:
            self._offer_roster(congress)
        self.decides = is_decision(before.subjects, before.ballot.spec) if before else decides
        self.has_other_voters = False
        is_sent_so = self.data.get("subjects") == SubjectKind.MATTER and self.data.get("ballot_kind") in ELECTIONS
        if not (before or decides) and is_sent_so:
            self.decides = True
            self._drop_proposed_voters()
        if self.decides:
            self._ask_who_holds()
            if self.initial.get("evaluators") == self._usual_evaluators(self.initial, decides=True):
                self.initial = {**self.initial, "evaluators": ""}  # so that they follow a change of holder
        subjects: Any = self.fields["subjects"]
        subjects.disabled = before is not None
        with speaking_of(DEPUTY):  # each kind under its own name, whichever the page speaks of
            subjects.choices = [(kind, str(name)) for kind, name in SUBJECTS.items()]
        kind = before.subjects if before else SubjectKind.MATTER if self.decides else ""
        if kind in HELP:
            self.fields["reporting"].help_text = HELP[SubjectKind(kind)]
        rule: Any = self.fields["rule"]
        known = [(key, gettext("%(what)s: %(message)s") % _named(key)) for key in KNOWN]
        rule.choices = [
            (VOTES_ONLY, _("No rule: only the votes are reported")),
            *known,
            (OWN_SHARE, _("Our own threshold")),
        ]
        if before and before.rule == OWN and not before.threshold:
            rule.choices = [(OWN, CARDS[OWN][0]), *rule.choices]

    @property
    def has_other_rule(self) -> bool:
        """Return whether a folded grading rule is chosen, or a threshold of the office's own is entered."""
        return (self["rule"].value() or VOTES_ONLY) not in self.usual_rules or bool(self["share"].value())

    def _offer_roster(self, congress: Congress) -> None:
        field, members = self.fields["voters"], voting_members(congress).count()
        if members >= FEWEST_VOTERS:
            words = gettext(
                "A number, such as 30, or their names. "
                "Left blank, the roster's %(count)s members vote, or its deputies where they do."
            )
            field.required, field.help_text = False, words % {"count": members}
        elif seated_deputies(congress).exists():
            field.required = False
            field.help_text = _(
                "A number is enough, such as 30. Or paste their names. If all deputies vote, leave it blank."
            )

    def _usual_evaluators(self, answers: Mapping[str, Any], *, decides: bool) -> str:
        held_by, title = answers.get("held_by", BY_ITS_NAME), answers.get("title", "")
        about_deputies = answers.get("subjects") == DEPUTY
        return evaluators_under(held_by, title, self.level, about_deputies=about_deputies, decides=decides)

    def _drop_proposed_voters(self) -> None:
        """Ask anew if the page became a 票决 while its fold held the voters of another kind of meeting."""
        sent, proposed = self.data, self.initial.get("evaluators")
        if proposed and sent.get("evaluators") == proposed and "held_by" in sent and "asks_who_votes" not in sent:
            held_by = sent["held_by"]
            at_session = is_session(sent.get("title", ""), held_by=held_by, evaluators="deputies", is_weighted=False)
            answers: Any = copy(sent)
            answers["evaluators"] = ""
            answers["held_by"] = "session" if at_session else "organiser" if held_by == "organiser" else ""
            self.data, self.has_other_voters = answers, True

    def _ask_who_holds(self) -> None:
        """Quorum and majority depend on it, so the page insists on an answer."""
        field: Any = self.fields["held_by"]
        keeps_usual = BY_ITS_NAME in (self.initial.get("held_by"), self.data.get("held_by"))
        field.widget = forms.RadioSelect(attrs={"required": True})
        offered = {"session", "organiser", *([BY_ITS_NAME] if keeps_usual else [])}
        field.choices = [choice for choice in field.choices if choice[0] in offered]
        field.help_text = _(
            "At a session two thirds of those expected must attend, and the presidium signs. There and in a standing "
            "committee, a project needs the votes of more than half of those expected, whatever is set below. "
            "In a run-off the most votes win."
        )
        majority: Any = self.fields["majority"]
        majority.choices = [("", _("As the law requires (see above)")), *majority.choices[1:]]

    @property
    def folded(self) -> list[forms.BoundField]:
        return [self[name] for name in FOLDED if not (self.decides and name == "held_by")]

    @property
    def is_unfolded(self) -> bool:
        return any(field.errors for field in self.folded)

    @property
    def subject_kind(self) -> str:
        """Not from the cleaned data: the names are cleaned first."""
        return str(self.before.subjects if self.before else self["subjects"].data)

    def clean_subjects(self) -> str:
        return str(self.cleaned_data["subjects"] or SubjectKind.DEPUTY)

    def clean_held_by(self) -> str:
        return str(self.cleaned_data["held_by"] or PARAMETERS["held_by"].default)

    def clean(self) -> dict[str, Any]:
        data, scale = self.cleaned_data, self._scale()
        ballot = self.chosen_ballot(scale or USUAL_SCALE, len(data.get("reporting", ())) or None)
        scale = ballot.scale(scale)
        data["rule"] = VOTES_ONLY if ballot.has_own_grades else data.get("rule", "")
        threshold = None if ballot.has_own_grades else self._threshold()
        data["rule"] = OWN if threshold else data["rule"]
        self._check_rule(data["rule"], scale, ballot.spec)
        if self.has_other_voters:
            self.add_error("held_by", _("This is a vote on projects. Check who holds the meeting and who votes."))
        if self.errors:
            return data
        decides = is_decision(data["subjects"], ballot.spec)
        are_stated = bool(data["evaluators"])
        data["evaluators"] = data["evaluators"] or self._usual_evaluators(data, decides=decides)
        voters = self._voters()
        if not voters:
            self.add_error("voters", _("Enter how many vote, or their names."))
            return data
        data["title"] = self._title(decides=decides)
        if data["by_strokes"] and data["subjects"] in PEOPLE:
            data["reporting"] = _by_strokes(data["reporting"])
        if data["by_strokes"] and not isinstance(voters, int):
            voters = _by_strokes(voters)
        limit: dict[str, Any] = {"minutes_limit": data["minutes_limit"] or 0}
        outline = Outline(
            **self.outline_fields(voters),
            **{name: data[name] for name in ("subjects", "reporting", "rule")},
            **{name: data[name] for name in AS_IN_THE_PLAN} | limit,
            scale=scale,
            ballot=ballot,
            threshold=threshold,
        )
        if self.data.get("held_by") == BY_ITS_NAME and is_session_by_name(outline, self.before):
            self.add_error("held_by", _("The name reads like a session of the congress. Choose who holds the meeting."))
            return data
        doubts = self.post_doubts() + new_doubts(outline, self.before, printed=self.printed)
        if not self.before and outline.subjects == DEPUTY and ballot.spec.is_election:
            doubts.append(str(_NOT_PROJECTS))
        doubts += correction_doubts(self.meeting, outline.reporting)
        doubts += organisers_namesakes(self.congress.pk, outline, self.before) if self.congress else ()
        names = [person.name for person in (*outline.reporting, *outline.voters)]
        if data["by_strokes"] and (unplaced := without_strokes(names)):
            doubts.append(gettext("Strokes are unknown for %s. Such a character is put last.") % join_words(unplaced))
        of_holder = holder_doubts(outline, self.before, self.level, are_stated=are_stated)
        question(self, [*doubts, *(of_holder or session_doubts(outline, self.before))])
        return {"outline": outline, "from_roster": data["from_roster"]}

    def _title(self, *, decides: bool) -> str:
        """One that was offered and left as it was follows the other answers. Projects never get an earlier year."""
        data, title = self.cleaned_data, str(self.cleaned_data["title"])
        if title == usual_title():
            title = title if self.before else usual_title(data["day"])
            return reword(title.replace("代表述职评议会", "票决会") if decides else title, data["subjects"])
        today = timezone.localdate()
        is_offered = not self.before and title == projects_title(today)
        return projects_title(max(data["day"], today)) if is_offered else title

    def _check_rule(self, key: str, scale: tuple[str, ...], spec: BallotSpec) -> None:
        if key in KNOWN and not all(step["share"] for step in KNOWN[key].facts(scale)["steps"]):
            self.add_error("rule", _("This rule does not cover so many grades. Choose another rule, or none."))
        try:
            spec.check_grading(has_rule=key != VOTES_ONLY)
        except BallotRuleError as error:
            self.add_error("rule", in_words(error))

    def _threshold(self) -> Threshold | None:
        data = self.cleaned_data
        share, op = data.get("share"), data.get("share_op") or ">="
        if share is None and len(re.findall("[%％/／]|分之", self["share"].data or "")) > 1:
            self.add_error("share", _ONE_SHARE)
        if share is None or not (share or data["rule"] == OWN_SHARE):
            return None
        if data["rule"] != OWN_SHARE:
            self.add_error("share", _("Choose “Our own threshold” to use this, or clear this field."))
        elif share in ("", "0"):
            self.add_error("share", _("Enter a share above 0, such as 60% or 2/3."))
        elif (op, share) == (">", "1"):
            self.add_error("share", _("No one can get more than all votes. Lower the share."))
        else:
            return Threshold.of({"op": op, "share": share, "base": data.get("share_base") or "returned"})
        return None

    def _voters(self) -> int | tuple[TypedName, ...]:
        """As typed, or else from the roster. A list that came from there follows a change of those who vote."""
        data, before = self.cleaned_data, self.before
        typed: int | tuple[TypedName, ...] = data["voters"]
        is_other = before and before.evaluators != data["evaluators"] and typed == before.voters
        is_stale = before and is_other and typed == self._on_roster(before.evaluators, data["day"])
        return typed if typed and not is_stale else self._on_roster(data["evaluators"], data["day"])

    def _on_roster(self, evaluators: str, day: date) -> tuple[TypedName, ...]:
        """Those who hold a seat that day, if it is they who vote and the roster has enough of them."""
        people: list[TypedName] = []
        if self.congress and evaluators == "deputies":
            people = [TypedName(one.distinct_name, one.employer_title) for one in seated_deputies(self.congress, day)]
        elif self.congress and evaluators == "committee":
            people = told_apart([TypedName(one.name, one.title) for one in voting_members(self.congress, day)])
        return tuple(people) if FEWEST_VOTERS <= len(people) <= MOST_VOTERS else ()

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


def _by_strokes(people: tuple[TypedName, ...]) -> tuple[TypedName, ...]:
    return tuple(sorted(people, key=lambda person: stroke_key(person.name)))


def _checked(people: list[TypedName], known: set[str]) -> tuple[TypedName, ...]:
    errors = list(name_errors(people, set(), known)) if people else [gettext("No name was found here.")]
    if errors:
        raise forms.ValidationError(errors)
    return tuple(people)


def projects_title(day: date) -> str:
    return f"{day.year}年民生实事项目票决会"


def usual_title(day: date | None = None) -> str:
    return f"{(day or timezone.localdate()).year}年代表述职评议会"
