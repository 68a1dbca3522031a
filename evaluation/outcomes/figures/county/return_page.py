"""What the page of an office's own return shows."""

import json
from collections.abc import Sequence
from dataclasses import astuple, dataclass, replace
from functools import cached_property
from hashlib import sha256

from django.http import QueryDict
from django.urls import reverse
from django.utils.translation import gettext as _

from documents.form_sheets import RuledTable
from evaluation.base.roster.office import deputies_level
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.cycle.plan.from_above import plan_sent_down
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import body_above
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.schemes.shipped import presets
from evaluation.cycle.plan.states import SubjectKind
from evaluation.outcomes.figures.county.account import Account, note_sent
from evaluation.outcomes.figures.county.disclosure import Disclosure
from evaluation.outcomes.figures.county.forms import StatedForm
from evaluation.outcomes.figures.county.left_out import withheld_note
from evaluation.outcomes.figures.county.own_year import plans_of_year
from evaluation.outcomes.figures.county.sent import keep_trace, traces_of
from evaluation.outcomes.figures.county.stated import OF_OFFICE, STATE_FIGURES
from evaluation.outcomes.figures.county.tables import gaps_in, known_parts, term_notes
from evaluation.outcomes.figures.county.traces import Trace
from evaluation.outcomes.figures.models import OfficeReturn, ReturnWay
from evaluation.outcomes.figures.returns.checks import conflicts_in, lists_somebody_twice
from evaluation.outcomes.figures.returns.contents import Contents, Scale, without_result
from evaluation.outcomes.figures.returns.queries import scale_of_year, visible_to
from evaluation.outcomes.figures.returns.workbook import workbook_parts

# values of `?names=`: who reported; that, with the private results of the receiver's deputies; neither
_LIST, _RESULTS, _NONE = "no", "yes", "none"
_WITHHOLD = "withhold"  # a value of `?corrected=`


@dataclass(frozen=True)
class ReturnPage:
    request: MemberRequest
    account: Account
    years: list[int]

    @cached_property
    def _choices(self) -> dict[str, Disclosure]:
        return {names: _leaving(self._whole, names) for names in (_LIST, _RESULTS, _NONE)}

    @cached_property
    def _whole(self) -> Account:
        """Return the account with its corrections. Only this page sends them, once the clerk has chosen so."""
        return replace(self.account, withholds_corrections=False)

    @cached_property
    def _withheld_choices(self) -> dict[str, Disclosure]:
        """Those of the choices that would tell a private result beside an earlier paper, without what tells it."""
        return {names: _leaving(self.account, names) for names, whole in self._choices.items() if whole.is_telling}

    @cached_property
    def _released(self) -> OfficeReturn | None:
        released = visible_to(self.request.membership).filter(sender=self.account.congress, way=ReturnWay.RELEASED)
        return released.filter(year=self.account.year, replaced_at=None).first()

    @cached_property
    def _released_as(self) -> str:
        """The choice that gives the released return again; empty if there is none, or the records have changed."""
        contents = self._released.contents if self._released else None
        choices = (*self._choices.items(), *self._withheld_choices.items())
        return next((names for names, leaving in choices if leaving.contents == contents), "")

    @property
    def reasons_given(self) -> dict[str, str]:
        """For the conflicts in the return that was released."""
        return self._released.reasons if self._released else {}

    @property
    def names(self) -> str:
        asked = self.request.GET.get("names", "")
        return asked if asked in self._choices else self._released_as or _last_choice(self.account.sent)

    def note_sent(self) -> None:
        """Keep the trace of the return as it leaves. A correction is then offered with the same choice of names."""
        account, trace = self.account, self.leaving.trace
        if self.names == _last_choice(traces_of(account.congress, account.year)):
            note_sent(account, self.leaving)
        else:
            keep_trace(account.congress, account.year, {**trace, "names": self.names}, ())

    @property
    def leaving(self) -> Disclosure:
        return (self._withheld_choices if self.withholds else self._choices)[self.names]

    @property
    def is_telling(self) -> bool:
        """Whether the whole return, less an earlier paper, gives one or two private results away."""
        return self._choices[self.names].is_telling

    @property
    def _sending(self) -> str:
        """The value of `?corrected=` that sends this correction. An address that was kept sends no later one."""
        return sha256(json.dumps(self._choices[self.names].trace, sort_keys=True).encode()).hexdigest()[:12]

    @property
    def corrected(self) -> str:
        """What the office has chosen for a return that `is_telling`; empty if nothing."""
        asked = self.request.GET.get("corrected", "")
        return asked if self.is_telling and asked in {_WITHHOLD, self._sending} else ""

    @property
    def awaits_choice(self) -> bool:
        return self.is_telling and not self.corrected

    @property
    def withholds(self) -> bool:
        return self.is_telling and self.corrected != self._sending

    @property
    def correction_links(self) -> dict[str, str]:
        """The page's address for each choice of what to do with a correction."""
        address = self.links[self.names]
        return {"withhold": f"{address}&corrected={_WITHHOLD}", "send": f"{address}&corrected={self._sending}"}

    @property
    def conflicts(self) -> list[str]:
        """What the receiver's checks will stop at."""
        return [conflict.sentence for conflict in conflicts_in(self.leaving.contents)]

    @cached_property
    def unconfirmed(self) -> list[str]:
        return [] if self.names == _NONE else self.account.unconfirmed()

    @cached_property
    def has_stale_figures(self) -> bool:
        return self.account.has_stale_figures()

    @property
    def needs_warning(self) -> bool:
        return self.has_stale_figures or bool(self.conflicts or self.unconfirmed)

    @property
    def gaps(self) -> list[str]:
        return gaps_in(self.account)

    @property
    def notes(self) -> list[str]:
        """Why the term is left blank, and what the results leave out."""
        notes = list(term_notes(self.account))
        if any(added.is_least for added in self.account.by_level.values()):
            notes.append(_("The exact figure is not known, so it is left blank."))
        notes += known_parts(self.account)
        if (own := self.account.own) and not self.account.lower and (count := own.with_two_seats):
            notes.append(_("Deputies of two levels, who are counted at one of them only: %s.") % count)
        if own and self.leaving.contents.problems_raised and (count := own.public_matters):
            notes.append(_("Problems raised include public matters, each counted once: %s.") % count)
        if own and self.leaving.contents.problems_solved and (count := own.solved_later):
            notes.append(_("Resolved problems include %s that were finished after being carried over.") % count)
        if self._lists_a_deputy_twice:
            notes.append(_("A deputy who reported twice has two rows in part three, and counts once in part two."))
        if any(row.uncounted for row in self.leaving.contents.named):
            notes.append(_("In part three, 参评人数 beyond a row's votes are those who cast none or an invalid one."))
        if len(totals := self.leaving.contents.unnamed) > 1 and not all(total.level for total in totals):
            notes.append(_("In part four, 不分层级 holds deputies of several levels, who are in no other row."))
        account = self.account if self.withholds else self._whole
        return [*notes, *filter(None, [withheld_note(account, with_names=self.names == _RESULTS)])]

    @property
    def _lists_a_deputy_twice(self) -> bool:
        has_repeats = self.account.counts_ratings or any(added.repeats for added in self.account.by_level.values())
        return has_repeats and lists_somebody_twice(self.leaving.contents)

    @property
    def checksum(self) -> str:
        return sha256(json.dumps(self.leaving.contents.as_json(), sort_keys=True).encode()).hexdigest()

    @cached_property
    def scale(self) -> Scale:
        own = self.account.own
        of_results = own.in_full.scales if own and not (own.plans or self.account.lower) else ()  # imported ones
        return of_results[0] if of_results else scale_of_year(self.account.congress, self.account.year)

    def _query(self, names: str) -> str:
        return f"year={self.account.year}&names={names}"

    @property
    def query(self) -> str:
        return self._query(self.names) + (f"&corrected={self.corrected}" if self.corrected else "")

    @property
    def address(self) -> str:
        return f"{reverse('own_return')}?{self.query}"

    @property
    def links(self) -> dict[str, str]:
        """The page's address for each value of `?names=`."""
        return {names: f"{reverse('own_return')}?{self._query(names)}" for names in self._choices}

    @property
    def lists_reporters(self) -> bool:
        return self._choices[_LIST].contents != self._choices[_NONE].contents

    @property
    def has_one_grade(self) -> bool:
        """Whether a total gives all its deputies the same grade, which `disclosure` lets leave if it is the best."""
        totals = self.leaving.contents.unnamed
        return any(count == total.deputies for total in totals for _grade, count in total.grades)

    @property
    def lacks_addressee(self) -> bool:
        return bool(self.account.lower) and not body_above(self.account.congress)

    @cached_property
    def lacks_level(self) -> bool:
        """Whether a town's plan covers the county's deputies, of whom its return says nothing."""
        own, congress = self.account.own, self.account.congress
        if not (own and congress.level == Level.TOWN):
            return False
        above = set(levels_above(congress))
        is_missing = above.isdisjoint(row.level for row in own.figures.levels)
        return is_missing and any(above & _levels_asked(plan) for plan in own.plans if plan.is_year)

    @property
    def has_unknown(self) -> bool:
        """Whether the office's own figures have a gap that it could fill."""
        figures = self.account.own.figures if self.account.own and not self.account.lower else None
        if figures is None:
            return False
        of_levels = [figure for row in figures.levels for figure in astuple(row)]
        return None in (*(getattr(figures, field) for field in OF_OFFICE), *of_levels)

    def stated_form(self, data: QueryDict | None) -> StatedForm | None:
        """Return the form, unless the reader may not use it or the congress only adds up its lower offices."""
        own, congress = self.account.own, self.account.congress
        if (records := self.account.own_records) and records.stated:
            own = records
        if not (own and own.recorded and STATE_FIGURES.role_may(self.request.membership)):
            return None
        usual = dict.fromkeys([*levels_above(congress)[:1], deputies_level(congress).value])
        summed = [level for level, added in self.account.by_level.items() if added.roster or not added.rows[0].is_own]
        lower = [row.contents for row in self.account.lower if row.contents]
        seated = {deputies_level(congress).value, *(level for _deputy, level in own.roster.seats.values())}
        seated |= set(usual) if congress.level == Level.TOWN else set()  # the county asks for its deputies, even if 0
        offered = set(self.account.roster) if self.account.lower else seated
        return StatedForm(
            data,
            recorded=own.recorded,
            stated=own.stated,
            usual_levels=list(usual),
            summed=summed,
            lower=lower,
            own_levels=[level for level in Level.values if level in offered],
        )

    @property
    def facts(self) -> dict[str, object]:
        account, congress, contents = self.account, self.account.congress, self.leaving.contents
        is_clerk = self.request.membership.role == Role.ORGANISER
        plans = plans_of_year(congress, account.year)
        untied = plans.filter(assessments__kind=SubjectKind.NAME, assessments__mandate=None).distinct()
        return {
            "page": self,
            "year": account.year,
            "years": self.years,
            "tables": [part for part in workbook_parts(contents, self.scale) if isinstance(part, RuledTable)],
            "missing": contents.missing,
            "seen": self.checksum,
            "with_names": self.names == _RESULTS,
            "nameable": _results_in(self._choices[_RESULTS].contents) - _results_in(self._choices[_LIST].contents),
            "may_release": congress.parent_id is not None and is_clerk,
            "released": self._released,
            "is_outdated": self._released is not None and not self._released_as,
            "untied": untied if is_clerk and congress.deputies.exists() else (),
        }


def _leaving(account: Account, names: str) -> Disclosure:
    return account.leaving(with_names=names == _RESULTS, with_list=names != _NONE)


def _last_choice(sent: Sequence[Trace]) -> str:
    return next((trace["names"] for trace in reversed(sent) if "names" in trace), _LIST)


def _results_in(contents: Contents) -> int:
    return sum(row != without_result(row) for row in contents.named)


def _levels_asked(plan: Plan) -> set[str]:
    """The levels that the plan covers; none if they are only its preset's, and no plan stands above it."""
    preset = presets().get(plan.scheme)
    is_untouched = preset is not None and plan.parameters["reporting_level"] == preset.parameters["reporting_level"]
    if is_untouched and not (plan.congress.parent and plan_sent_down(plan.congress.parent, plan.year)):
        return set()
    return set(rules_of(plan).reporting_level)
