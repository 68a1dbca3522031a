"""The page for choosing deputies: who is eligible, who is proposed, and any warnings."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby

from django.core.paginator import Page, Paginator
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words, labelled
from evaluation.base.roster.coverage import Caution, GroupProposal
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.seats.holding import not_ended, start_of
from evaluation.base.roster.seats.own_terms import Service, services
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import list_fingerprint, rules_of
from evaluation.cycle.plan.recognition.people import named_as_reporting
from evaluation.cycle.plan.recognition.text import SchemeText
from evaluation.cycle.plan.schemes.of_record import own_scheme
from evaluation.cycle.plan.selection.categories import quotas_in, within_quotas
from evaluation.cycle.plan.selection.matching import untied_meetings
from evaluation.cycle.plan.selection.proposal import (
    LeftOff,
    deferred_in,
    eligible,
    heard_on,
    proposal,
    proposed_mandates,
    years_heard,
)
from evaluation.cycle.plan.selection.reporting_again import reporting_again
from evaluation.cycle.plan.wording import reporting_level_word

A_PAGE = 100  # deputies: three screens
_IN_A_ROW = 10
NAMED = 30  # of those who are left off; a county may have hundreds


@dataclass(frozen=True, slots=True)
class Choice:
    """One deputy on the list of those who may report."""

    mandate: Mandate
    checked: bool
    must: bool
    leave: str
    reported: str  # since when a deputy, and when last heard
    again: bool = False  # after a poor result
    was_deferred: bool = False  # last year


@dataclass(frozen=True, slots=True)
class CategoryTotal:
    """`elsewhere`: how many of the ticked stand on other pages. `quota`: what the scheme asks for, if it says."""

    name: str
    size: int
    ticked: int
    elsewhere: int
    quota: int | None


class Choosing:
    """A page of those who may report. What is ticked on other pages stays as it is."""

    def __init__(self, plan: Plan, by: Membership, number: str = "1") -> None:
        self.plan, self.by, self.number = plan, by, number
        self.group_id = by.group_id if by.role == Role.GROUP_LEADER else None
        self.proposal = proposal(plan, self.group_id, self.mandates)

    @property
    def lacks_own_level(self) -> bool:
        """Return whether the roster has deputies of the office's own congress whom the plan does not hear."""
        level = deputies_level(self.plan.congress)
        own_deputies = Mandate.objects.filter(not_ended(), term__congress=self.plan.congress_id, level=level)
        return level not in rules_of(self.plan).reporting_level and own_deputies.exists()

    @cached_property
    def untied(self) -> list[tuple[Plan, str]]:
        """For the office, which alone can link them."""
        return [] if self.group_id else untied_meetings(self.plan)

    @cached_property
    def fingerprint(self) -> str:
        """A fingerprint of the displayed list, submitted with the form."""
        return list_fingerprint(self.plan, self.group_id)

    @cached_property
    def mandates(self) -> list[Mandate]:
        return list(eligible(self.plan, self.group_id).select_related("constituency"))

    @cached_property
    def page(self) -> Page[Mandate]:
        return Paginator(self.mandates, A_PAGE).get_page(self.number)

    @cached_property
    def chosen(self) -> set[int]:
        """The mandates on the saved list, or the proposed ones if it is empty."""
        listed = set(self.plan.assessments.values_list("mandate_id", flat=True))
        if listed or self.named:
            return listed or self.named
        due = proposed_mandates(self.plan, self.group_id, self.by)
        if self._follows_quotas:
            again = [mandate for mandate in due if mandate.deputy_id in self.again]
            due = [*again, *within_quotas(due, self.quotas)]
        return {mandate.pk for mandate in due}

    @cached_property
    def quotas(self) -> dict[str, int]:
        """Return the numbers that the office's own scheme gives for categories. A group's list is only a part."""
        scheme = None if self.group_id else own_scheme(self.plan)
        return quotas_in(scheme.text, {mandate.deputy.category for mandate in self.mandates}) if scheme else {}

    @property
    def _follows_quotas(self) -> bool:
        return bool(self.quotas) and self.proposal is None

    @property
    def categories(self) -> list[CategoryTotal]:
        """Return the roster's categories in its order, with how many of each are ticked; none if it has none."""
        sizes = Counter(mandate.deputy.category for mandate in self.mandates)
        ticked = Counter(mandate.deputy.category for mandate in self.mandates if mandate.pk in self.chosen)
        here = Counter(mandate.deputy.category for mandate in self.page if mandate.pk in self.chosen)
        return [
            CategoryTotal(name, size, ticked[name], ticked[name] - here[name], self.quotas.get(name))
            for name, size in sizes.items()
            if any(sizes.keys())
        ]

    @cached_property
    def named(self) -> set[int]:
        """The mandates of those whom this year's own scheme names as reporting. Namesakes are left to the office."""
        scheme = own_scheme(self.plan)
        if scheme is None:
            return set()
        first = {m.deputy.name: m for m in reversed(self.mandates)}
        names = named_as_reporting(SchemeText(scheme.text), first)
        return {first[name].pk for name in names if not first[name].deputy.mark}

    @property
    def proposed(self) -> str:
        """Why these are ticked."""
        if self.plan.assessments.exists():
            return _("Deputies on the saved list are ticked.")
        if self.named:
            return _("Deputies whom your document names as reporting are ticked, except namesakes. Check the list.")
        if not self.chosen:
            return _("Nobody is proposed. Tick the names below.")
        if self._follows_quotas:
            return _(
                "For each category, the first who have not yet reported are ticked, as many as your document says."
            )
        if self.proposal is None:
            return _("Deputies who have not yet reported this term are ticked.")
        return _("Deputies due to report under the plan's coverage rule are ticked.")

    @property
    def count(self) -> int:
        """How many of those who may report are chosen, on all pages."""
        return sum(mandate.pk in self.chosen for mandate in self.mandates)

    @property
    def elsewhere(self) -> int:
        """The number chosen on other pages. The browser counts the current page."""
        return self.count - sum(mandate.pk in self.chosen for mandate in self.page)

    @cached_property
    def groups(self) -> list[tuple[str, str, list[Choice]]]:
        """(group, what the rule says about it, its deputies on this page)."""
        return self._grouped(self.page)

    @property
    def everybody(self) -> list[tuple[str, str, list[Choice]]]:
        """Like `groups`, but across all pages."""
        return self._grouped(self.mandates)

    def _grouped(self, mandates: Iterable[Mandate]) -> list[tuple[str, str, list[Choice]]]:
        proposed = {group.group: group for group in self.proposal.groups} if self.proposal else {}
        by_group = groupby(mandates, key=lambda mandate: mandate.group.name if mandate.group else "")
        level = reporting_level_word(rules_of(self.plan).coverage.share_level)
        return [
            (name, _about(proposed.get(name), level), self._choices(proposed.get(name), members))
            for name, members in by_group
        ]

    def _choices(self, proposed: GroupProposal | None, mandates: Iterable[Mandate]) -> list[Choice]:
        leave = dict(proposed.deferred) if proposed else {}
        must = set(proposed.must) if proposed else set()
        return [
            Choice(
                m,
                m.pk in self.chosen,
                m.pk in must,
                leave.get(m.pk, ""),
                _history(self.services[m.pk].since if m.pk in self.services else start_of(m), self.reported[m.pk]),
                m.deputy_id in self.again,
                m.deputy_id in self.deferred,
            )
            for m in mandates
        ]

    @cached_property
    def again(self) -> set[int]:
        return reporting_again(self.plan, self.by)

    @cached_property
    def deferred(self) -> set[int]:
        return deferred_in(self.plan.congress_id, self.plan.year - 1)

    @cached_property
    def reported(self) -> dict[int, set[int]]:
        return years_heard(self.plan)

    @cached_property
    def services(self) -> dict[int, Service]:
        return services([mandate.pk for mandate in self.mandates], heard_on(self.plan))

    @property
    def cautions(self) -> list[str]:
        """What the coverage rule warns of, group by group."""
        unticked = [
            m.deputy.distinct_name for m in self.mandates if m.deputy_id in self.again and m.pk not in self.chosen
        ]
        again = _("Due to report again after last year's result, but not on the list: %(names)s.")
        return (
            ([again % {"names": join_words(unticked)}] if unticked else [])
            + self._earlier_years()
            + [
                labelled(group.group, caution_words(caution)) if group.group else caution_words(caution)
                for group in (self.proposal.groups if self.proposal else ())
                for caution in group.cautions
            ]
        )

    def _earlier_years(self) -> list[str]:
        """Warn of reports from before the term: they count all the same, but the term may be dated wrongly."""
        term = self.plan.term
        if self.proposal is None or term is None:
            return []
        with_own_days = {key for key, service in self.services.items() if service.has_own_days}
        own = (self.reported[mandate.pk] for mandate in self.mandates if mandate.pk not in with_own_days)
        early = sorted({year for years in own for year in years if year < term.started_on.year})
        facts = {"years": join_words(early), "since": date_format(term.started_on)}
        words = _(
            "The roster has reports from %(years)s, before this term started (%(since)s). They count towards this term."
        )
        return [words % facts] if early else []

    def ticked(self, keys: list[str]) -> list[Mandate]:
        """The mandates of the page with these keys, and those chosen on other pages, in the order of the roster."""
        on_page = {mandate.pk for mandate in self.page}
        return self.having([*keys, *(str(pk) for pk in self.chosen - on_page)])

    def having(self, keys: list[str]) -> list[Mandate]:
        """The mandates of any page with these keys, in the order of the roster."""
        chosen = set(keys)
        return [mandate for mandate in self.mandates if str(mandate.pk) in chosen]


def first_names(names: Sequence[str]) -> str:
    """Return the names in a row; of many, the first few and their number."""
    if len(names) <= _IN_A_ROW:
        return join_words(names)
    return _("%(names)s and others, %(count)s in all") % {"names": join_words(names[:_IN_A_ROW]), "count": len(names)}


def _history(since: date, years: set[int]) -> str:
    facts = {"since": since.year, "last": max(years, default=None)}
    if years:
        return _("serving this term since %(since)s, last reported in %(last)s") % facts
    return _("serving this term since %(since)s, has not reported yet") % facts


def _about(group: GroupProposal | None, share_level: str) -> str:
    if group is None:
        return ""
    figures = {"size": group.size, "reported": group.reported, "chosen": len(group.chosen), "share": group.target}
    if not group.target or len(group.chosen) <= group.target:
        return _("Deputies: %(size)s; reported this term: %(reported)s; proposed this year: %(chosen)s") % figures
    words = _(
        "Deputies: %(size)s; reported this term: %(reported)s. The plan's share is %(share)s a year%(level)s, but "
        "%(chosen)s are proposed, so that everybody reports in time. If more have reported, add their years to the "
        "roster."
    )
    return words % {**figures, "level": share_level and _(" (the share is of this level: %s)") % share_level}


def caution_words(caution: Caution) -> str:
    """A warning of the coverage rule in a sentence."""
    words = {
        "takes_all_the_rest": _("Everyone who has not yet reported (%(count)s) must report this year."),
        "promise_broken": _("Deputies who can no longer report in time: %(count)s."),
        "leave_breaks_promise": _("Deputies on leave in the last year they can report: %(count)s."),
        "must_missing": _("Deputies who must report this year but are not on the list: %(count)s."),
    }
    return words.get(caution.code, caution.code) % {"count": caution.count}


class LeftOffList:
    """Who must report and is not on the list, in words: each with the reason."""

    def __init__(self, missing: Sequence[LeftOff], year: int) -> None:
        self.title = caution_words(Caution("must_missing", len(missing)))
        self.lines = [_left_off_words(deputy, year) for deputy in missing[:NAMED]]
        self.more = len(missing) - len(self.lines)
        self.unexcused = sum(not deputy.leave for deputy in missing)


def _left_off_words(missing: LeftOff, year: int) -> str:
    if missing.leave:
        why = _("on leave, deferred on the roster: %(leave)s")
    elif missing.last < year:
        why = _("should have reported by %(last)s")
    elif missing.reported:
        why = _("reported in %(when)s; must report again by %(last)s")
    else:
        why = _("has not reported this term; must report by %(last)s")
    facts = {
        "name": missing.mandate.deputy.distinct_name,
        "group": missing.mandate.group,
        "why": why % {"last": missing.last, "when": join_words(missing.reported), "leave": missing.leave},
    }
    return (_("%(name)s (%(group)s): %(why)s") if missing.mandate.group else _("%(name)s: %(why)s")) % facts
