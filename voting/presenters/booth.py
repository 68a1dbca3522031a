"""The data of the voters' pages: the questions, the grades, and whether the vote is open."""

from dataclasses import dataclass, replace
from dataclasses import field as field_with
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from voting.book import is_frozen
from voting.box.contents import check_box_for_casting
from voting.box.signatures import is_signed
from voting.count.kinds import PLAIN_BALLOT, BallotSpec
from voting.count.marks import SPOILT
from voting.errors import NoSuchVote
from voting.key_errors import VoteAltered
from voting.line_words import line_title
from voting.models import Poll, Question
from voting.states import BEFORE_OPENING, State

if TYPE_CHECKING:
    from django.http import HttpRequest

LANGUAGES = ("zh-hans", "en")
TEXT_SIZES = ("standard", "large", "largest")


@dataclass(frozen=True, slots=True)
class DisplayOptions:
    """How the page is shown. The options are in the address, because voters' pages set no cookie."""

    language: str = LANGUAGES[0]
    look: str = TEXT_SIZES[0]
    contrast: bool = False
    tablet: bool = False  # a shared device, which forgets the ballot before the next voter
    copy: bool = False  # scrutineers copy a paper ballot, with its mistakes; no script runs

    @classmethod
    def of(cls, request: HttpRequest) -> DisplayOptions:
        language, look = request.GET.get("lang", ""), request.GET.get("look", "")
        if language not in LANGUAGES:
            accepted = request.headers.get("Accept-Language", "").strip().lower()
            language = "en" if accepted.startswith("en") else LANGUAGES[0]
        size = look if look in TEXT_SIZES else TEXT_SIZES[0]
        return cls(language, size, "contrast" in request.GET, "tablet" in request.GET, "copy" in request.GET)

    def query(self) -> str:
        """The query string of the same page."""
        flags = [name for name in ("contrast", "tablet", "copy") if getattr(self, name)]
        return "?" + "&".join([f"lang={self.language}", f"look={self.look}", *flags])

    def links(self) -> dict[str, str]:
        """Query strings of the same page in another language, text size or contrast."""
        return {
            "language": replace(self, language="en" if self.language != "en" else LANGUAGES[0]).query(),
            "standard": replace(self, look="standard").query(),
            "largest": replace(self, look="largest").query(),
            "contrast": replace(self, contrast=not self.contrast).query(),
            "same": self.query(),
        }


@dataclass(frozen=True, slots=True)
class BallotCell:
    """Where one mark is made. `value` and `mistake`: only on a form that is shown again."""

    field: str
    name: str = ""
    maximum: int = 0
    value: str = field_with(default="", repr=False)
    mistake: str = ""


@dataclass(frozen=True, slots=True)
class BallotQuestion:
    """One subject, and the names of its form fields. `comment`: only on a form that is shown again."""

    number: int
    title: str
    subtitle: str
    recused: bool
    cells: tuple[BallotCell, ...] = field_with(default=(), repr=False)
    comment: str = field_with(default="", repr=False)
    is_skipped: bool = False

    @property
    def field(self) -> str:
        return f"q{self.number}"

    @property
    def remark(self) -> str:
        return f"r{self.number}"


@dataclass(frozen=True, slots=True)
class BallotPage:
    """What a voter fills in. It is the same for all voters and can be cached."""

    code: str
    title: str
    phase: str
    questions: tuple[BallotQuestion, ...]
    grades: tuple[tuple[str, str], ...]
    blank: str  # what a line without a grade is called
    blank_is_invalid: bool
    blank_voids_ballot: bool
    remark_chars: int
    trackers: bool
    box_key: str  # the public key of the box; empty before opening
    spec: BallotSpec = PLAIN_BALLOT
    not_chosen: str = ""
    mistake: str = ""  # why the form is shown again

    @property
    def line_titles(self) -> list[str]:
        """One for each tracker."""
        return [line_title(question.title, name) for question in self.questions for name in self.spec.line_names]

    @property
    def skipped_names(self) -> str:
        return "、".join(question.title for question in self.questions if question.is_skipped)

    @property
    def is_paged(self) -> bool:
        """With JavaScript, one subject a screen."""
        return len(self.spec.marked_names) > 1

    @property
    def full_marks(self) -> int:
        return sum(self.spec.maxima)

    # for the script and the server alike, which both fill in the braces
    @property
    def impossible_words(self) -> str:
        return _("{name}: enter a whole number from 0 to {most}.")

    @property
    def incomplete_words(self) -> str:
        return _("{name} has no score. Score all criteria, or leave all blank.")

    @property
    def too_many_words(self) -> str:
        return _("You are in favour of {n}, but at most {most} are allowed. Take some back.")

    @property
    def open(self) -> bool:
        return self.phase in ("waiting", "trial", "open")


def phase_of(state: str) -> str:
    """waiting, trial, open, over, announced or void."""
    if state in (State.TRIAL, State.OPEN, State.VOID, State.ANNOUNCED):
        return str(state)
    return "waiting" if state in BEFORE_OPENING else "over"


def get_poll(code: str) -> Poll:
    """Raises NoSuchVote."""
    poll = Poll.objects.filter(code=code).first()
    if poll is None:
        raise NoSuchVote
    return poll


def checked_ballot_page(poll: Poll) -> BallotPage:
    """Raises VoteAltered: two names that are exchanged for a while would exchange their votes."""
    check_box_for_casting(poll)
    questions = list(poll.questions.order_by("number"))
    if not is_frozen(poll, questions):
        raise VoteAltered
    return _page(poll, questions)


def ballot_page(poll: Poll) -> BallotPage:
    return _page(poll, list(poll.questions.order_by("number")))


def as_displayed(ballot: BallotPage, display: DisplayOptions) -> BallotPage:
    """The copy of a paper ballot has all of its rows, and each can be spoilt."""
    if not display.copy:
        return ballot
    questions = tuple(replace(question, is_skipped=False) for question in ballot.questions)
    return replace(ballot, questions=questions, grades=(*ballot.grades, (SPOILT, _("invalid row"))))


def _subjects(spec: BallotSpec, lines: list[Question], skipped: list[str]) -> tuple[BallotQuestion, ...]:
    names = spec.marked_names
    maxima = spec.maxima if spec.is_scored else (0,) * len(names)
    subjects = []
    for number, line in enumerate(lines[:: len(spec.line_names)], start=1):
        fields = [f"q{number}-{place}" for place in range(1, len(names) + 1)] if len(names) > 1 else [f"q{number}"]
        cells = tuple(map(BallotCell, fields, names, maxima, strict=False))
        subjects.append(
            BallotQuestion(
                number, line.title, line.subtitle, line.recused > 0, cells, is_skipped=str(number) in skipped
            )
        )
    return tuple(subjects)


def _page(poll: Poll, questions: list[Question]) -> BallotPage:
    rules = poll.vote_rules
    skipped = poll.skipped.split() if poll.skipped and is_signed(poll, "skipped", poll.skipped) else []
    is_choice = rules.ballot.kind == "choose"
    blank_is_invalid = rules.blank_is == "invalid"
    return BallotPage(
        code=poll.code,
        title=poll.title,
        phase=phase_of(poll.state),
        questions=_subjects(rules.ballot, questions, skipped),
        grades=tuple(
            (str(index), label) for index, label in enumerate(rules.grades[:1] if is_choice else rules.grades)
        ),
        blank=_("invalid row") if blank_is_invalid else _("abstention"),
        blank_is_invalid=blank_is_invalid,
        blank_voids_ballot=blank_is_invalid and rules.void_scope == "ballot",
        remark_chars=rules.remark_chars if rules.remarks else 0,
        trackers=rules.secrecy == "trackers",
        box_key=poll.public_key,
        spec=rules.ballot,
        not_chosen=rules.grades[1] if is_choice else "",
    )
