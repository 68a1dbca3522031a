"""A vote of thirty people about three deputies, with a method for each step."""

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from django.apps import apps
from django.db import connection

from voting.actions.cast_ballot import cast_ballot
from voting.actions.certify_poll import announce_result, certify_poll
from voting.actions.close_poll import close_poll
from voting.actions.count_poll import count_poll
from voting.actions.end_casting import destroy_surplus
from voting.actions.enrol_officer import enrol_officer
from voting.actions.open_poll import open_poll
from voting.actions.preparing import prepare_poll
from voting.actions.print_slips import confirm_batch, print_slips
from voting.actions.update_roll import hand_out_ballots, update_roll
from voting.codes import new_tracker
from voting.count.rules import GradingRule
from voting.queries.figures import surplus
from voting.specs import Actor, QuestionSpec, RollSpec, SecondOfficer, VoteRules
from voting.states import Attendance, Role

if TYPE_CHECKING:
    from collections.abc import Callable

    from voting.count.rules import Base
    from voting.models import Poll

GRADES = ("满意", "基本满意", "不满意")
ORGANISER = Actor(name="何清", role=Role.ORGANISER, ref="organiser")
PIN = "314159"


@dataclass
class Hall:
    """One poll with its officers and slips. Most methods return the hall, so that steps can be chained."""

    poll: Poll
    officers: dict[Role, Actor] = field(default_factory=dict)
    tellers: list[Actor] = field(default_factory=list)
    slips: list[str] = field(default_factory=list)

    @property
    def host(self) -> Actor:
        return self.officers[Role.HOST]

    @property
    def chief(self) -> Actor:
        return self.officers[Role.CHIEF]

    @property
    def scrutineer(self) -> Actor:
        return self.officers[Role.SCRUTINEER]

    def second(self, who: Actor | None = None) -> SecondOfficer:
        officer = (who or self.scrutineer).officer_id
        assert officer is not None
        return SecondOfficer(officer, pin=PIN)

    def enrol(self) -> Hall:
        for name, role in (("韩主持", Role.HOST), ("总监立", Role.CHIEF), ("监一", Role.SCRUTINEER)):
            enrol_officer(poll=self.poll, by=ORGANISER, name=name, role=role, pin=PIN)
        for name in ("计一", "计二"):
            enrol_officer(poll=self.poll, by=ORGANISER, name=name, role=Role.TELLER, pin=PIN)
        for officer in self.poll.officers.all():
            if officer.role == Role.TELLER:
                self.tellers.append(officer.actor)
            else:
                self.officers[Role(officer.role)] = officer.actor
        return self

    def print(self, count: int = 30, paper: int = 0) -> Hall:
        printed = print_slips(poll=self.poll, by=ORGANISER, count=count, paper=paper)
        self.slips += list(printed.secrets)
        confirm_batch(poll=self.poll, by=self.scrutineer, batch_id=printed.batch_id)
        return self

    def hand_out(self, slips: int, paper: int = 0) -> Hall:
        """So many voters draw a slip or a paper ballot."""
        voters = list(self.poll.roll.filter(may_vote=True).values_list("pk", flat=True)[: slips + paper])
        self.poll.roll.filter(pk__in=voters).update(attendance=Attendance.PRESENT)
        hand_out_ballots(poll=self.poll, by=self.scrutineer, entry_ids=voters)
        return self

    def hand_out_singly(self, slips: int, paper: int = 0) -> Hall:
        """The slow way, which leaves a trace of each person: for tests of secrecy."""
        for voter in self.poll.roll.filter(may_vote=True)[: slips + paper]:
            update_roll(
                poll=self.poll,
                by=self.scrutineer,
                entry_id=voter.pk,
                attendance=Attendance.PRESENT,
                drawn=True,
            )
        return self

    def open(self) -> Hall:
        open_poll(poll=self.poll, by=self.host, second=self.second())
        return self

    def cast(self, slip: str, marks: str, **more: Any) -> list[str]:
        """Returns the trackers as they will stand in the ballot book."""
        own = more.pop("trackers", None) or [new_tracker() for _ in range(self.poll.questions.count())]
        return cast_ballot(code=self.poll.code, secret=slip, marks=marks, trackers=own, **more)

    def destroy_the_rest(self) -> Hall:
        """Destroy the slips that nobody drew."""
        if left := surplus(self.poll):
            destroy_surplus(poll=self.poll, by=self.chief, count=left)
        return self

    def close(self) -> Hall:
        self.destroy_the_rest()
        close_poll(poll=self.poll, by=self.chief, second=self.second())
        return self

    def count(self) -> Hall:
        count_poll(poll=self.poll, by=self.chief)
        return self

    def certify(self) -> Hall:
        certify_poll(poll=self.poll, by=self.chief, second=self.second())
        return self

    def announce(self) -> Hall:
        announce_result(poll=self.poll, by=self.host)
        return self


def more_than_half(base: Base) -> GradingRule:
    """满意 for more than half of the base, else 不满意."""
    step = {"grade": "满意", "counts": ["满意"], "op": ">", "share": "1/2"}
    return GradingRule.of({"base": base, "steps": [step], "otherwise": "不满意"})


def make_tables() -> None:
    """Create only the tables of the vote, from the models, as `migrate` does in an empty database."""
    if "voting_poll" in connection.introspection.table_names():
        return  # the database of a whole site
    with connection.schema_editor() as editor:
        for model in apps.get_app_config("voting").get_models():
            editor.create_model(model)


def make_poll(
    *, voters: int = 30, questions: int = 3, guests: int = 1, recused: dict[int, int] | None = None, **rules: Any
) -> Poll:
    """`recused`: by question, how many leave the line blank by rule."""
    return prepare_poll(
        title="青禾镇代表述职测评",
        questions=[
            QuestionSpec(n, f"代表{n}", ref=f"assessment:{n}", recused=(recused or {}).get(n, 0))
            for n in range(1, questions + 1)
        ],
        roll=[RollSpec(f"选民{n:02}", ref=f"voter:{n}", kind="选民代表") for n in range(voters)]
        + [RollSpec(f"列席{n}", kind="列席", may_vote=False) for n in range(guests)],
        rules=VoteRules(**{"grades": GRADES, **rules}),
        by=ORGANISER,
    )


def voted(hall: Callable[..., Hall], ballots: int = 9, **rules: object) -> Hall:
    room = hall(**rules).print().hand_out(30).open()
    for slip in room.slips[:ballots]:
        room.cast(slip, "012")
    return room
