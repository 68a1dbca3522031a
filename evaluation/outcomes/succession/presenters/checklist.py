"""The guided list for a change of term (换届). A by-election (补选) needs its last steps."""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Count, Exists, OuterRef, Q, QuerySet
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.models import Job
from evaluation.base.roster.models import Mandate, Membership, Term
from evaluation.base.roster.seats.holding import KEPT
from evaluation.base.roster.states import GroupRole, Role
from evaluation.cycle.meeting.queries import rated_in
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of, taking_part
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.appraisal.models import Appraisal, FileKit
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.queries import file_kits, last_job
from evaluation.outcomes.appraisal.states import AppraisalState
from evaluation.outcomes.points.queries import is_running
from evaluation.outcomes.succession.models import ByElection
from evaluation.outcomes.succession.staffing import teams_of, understaffed

SETTLED_AFTER = timedelta(days=365)  # until then the list is about the last change, not the next
HALF_A_YEAR = timedelta(days=181)


@dataclass(frozen=True, slots=True)
class Task:
    """`key` selects its part of the template. `is_ready`: what it rests on has been done."""

    key: str
    title: str
    is_done: bool
    is_ready: bool = True
    is_check: bool = False  # it is done when nothing is amiss, though nobody may have looked


class Checklist(TermChange):
    """Nothing is ticked by hand: each step is done when the data say so."""

    @cached_property
    def terms(self) -> list[Term]:
        return list(Term.objects.filter(congress=self.by.congress_id).order_by("-number")[:2])

    @cached_property
    def new(self) -> Term | None:
        if not self.terms[1:] or self.terms[0].ended_on:
            return None
        return self.terms[0] if self.terms[0].started_on > timezone.localdate() - SETTLED_AFTER else None

    @cached_property
    def old(self) -> Term | None:
        return self.terms[1] if self.new else next(iter(self.terms), None)

    @cached_property
    def year(self) -> int:
        """The last year of which the old term had half: one that ends in January is appraised for the year before."""
        last = (self.old and self.old.ended_on) or timezone.localdate()
        return max(last - HALF_A_YEAR, self.old.started_on).year if self.old else last.year

    @cached_property
    def appraisal(self) -> Appraisal | None:
        of_year = Appraisal.objects.filter(congress=self.by.congress_id, year=self.year)
        return of_year.filter(Q(term=self.old) | Q(term=None)).first()

    @cached_property
    def plans(self) -> list[Plan]:
        """Evaluations with a deputy who is still to be rated, and leaves them when the term closes."""
        running = Plan.objects.filter(congress=self.by.congress_id, state=PlanState.RUNNING)
        waiting = Q(mandate__isnull=False, result=None)
        return [plan for plan in running if taking_part(plan).filter(waiting, rated_in(rules_of(plan))).exists()]

    @property
    def serving(self) -> QuerySet[Mandate]:
        return Mandate.objects.filter(term__congress=self.by.congress_id, ended_on=None)

    @cached_property
    def seats(self) -> dict[str, int]:
        kept = Mandate.objects.filter(
            deputy=OuterRef("deputy"),
            level=OuterRef("level"),
            term__number__lt=OuterRef("term__number"),
            end_reason__in=KEPT,
        )
        return self.serving.aggregate(
            people=Count("deputy", distinct=True),
            elected=Count("pk", filter=~Q(Exists(kept))),
            grouped=Count("deputy", distinct=True, filter=Q(group__isnull=False)),
        )

    @cached_property
    def ungrouped(self) -> int:
        """An office without groups has nobody to place."""
        return self.seats["people"] - self.seats["grouped"] if self.by.congress.groups.exists() else 0

    @cached_property
    def leaderless(self) -> list[str]:
        led = self.serving.filter(group_role=GroupRole.LEADER, group__isnull=False).values("group")
        groups = self.by.congress.groups.filter(pk__in=self.serving.values("group")).exclude(pk__in=led)
        return list(groups.values_list("name", flat=True))

    @cached_property
    def uses_accounts(self) -> bool:
        return Membership.objects.filter(congress=self.by.congress_id, role=Role.DEPUTY).exists()

    @cached_property
    def without_account(self) -> int:
        """Deputies without their role, and leaders without theirs."""
        roles = Membership.objects.filter(congress=self.by.congress_id, ended_at=None, deputy__isnull=False)
        deputies, leaders = (roles.filter(role=role).values("deputy") for role in (Role.DEPUTY, Role.GROUP_LEADER))
        leads = Q(group_role=GroupRole.LEADER, group__isnull=False)
        missing = self.serving.filter(~Q(deputy__in=deputies) | (leads & ~Q(deputy__in=leaders)))
        return missing.order_by().values("deputy").distinct().count()

    @cached_property
    def stations(self) -> int:
        return sum(team.has_lost_all or bool(team.proposed) for team in teams_of(self.by.congress_id))

    @cached_property
    def without_station(self) -> list[str]:
        """By-elected deputies who are at no station, in an office that has stations."""
        successors = ByElection.objects.filter(vacancy__term__congress=self.by.congress_id).values("successor")
        placed = self.serving.filter(stations__isnull=False)
        missing = self.serving.filter(Exists(placed), pk__in=successors).exclude(deputy__in=placed.values("deputy"))
        return [mandate.deputy.distinct_name for mandate in missing.select_related("deputy")]

    @cached_property
    def days(self) -> int:
        coming = understaffed(self.by.congress_id)
        return coming.filter(Q(by_name=False) | Q(reception__isnull=False)).count()

    @cached_property
    def kit(self) -> FileKit | None:
        number = self.old.number if self.old else 0
        return file_kits(self.by.congress_id).filter(term_number=number).first()

    @cached_property
    def job(self) -> Job | None:
        job = last_job(self.by.congress)
        return job if is_running(job) else None

    @property
    def waits_for_old_term(self) -> bool:
        """The new term was entered ahead: former deputies keep their roles until their last day."""
        return bool(self.new and self.new.started_on > timezone.localdate())

    def of_term(self) -> list[Task]:
        has_roster = bool(self.new and self.seats["elected"])
        is_final = bool(self.appraisal and self.appraisal.state == AppraisalState.FINAL)
        is_filed = bool(self.kit and self.new) and not getattr(self.kit, "is_outdated", False)
        if self.kit and self.appraisal and self.appraisal.finalised_at:
            is_filed &= self.kit.made_at >= self.appraisal.finalised_at
        return [
            Task("appraisal", _("Appraise the old term"), is_final),
            Task("term", _("Close this term and start the next"), self.new is not None),
            Task("roster", _("Import the new roster"), has_roster, self.new is not None),
            *self.of_people(is_ready=has_roster),
            Task("files", _("Save duty files"), is_filed),
            Task(
                "cases", _("Hand over unfinished work"), bool(self.new) and not any(self.counts.values()), is_check=True
            ),
        ]

    def of_people(self, *, is_ready: bool) -> list[Task]:
        """What follows whenever seats have changed hands."""
        done = {
            "groups": is_ready and not self.ungrouped and not self.leaderless,
            "roles": is_ready and not self.accounts and not self.waits_for_old_term,
            "accounts": is_ready and not (self.uses_accounts and self.without_account),
            "stations": is_ready and not self.stations and not self.days and not self.without_station,
        }
        titles = {
            "groups": _("Check groups and their leaders"),
            "roles": _("End the roles of former deputies and group leaders"),
            "accounts": _("Give new deputies and group leaders their accounts"),
            "stations": _("Staff stations and rotas"),
        }
        return [Task(key, title, done[key], is_ready, is_check=True) for key, title in titles.items()]

    def next_of(self, tasks: list[Task]) -> Task | None:
        """An office that appraises nobody is not held at the first step once it has gone on."""
        skipped = "appraisal" if self.new and not self.appraisal else ""
        return next((task for task in tasks if task.is_ready and not task.is_done and task.key != skipped), None)
