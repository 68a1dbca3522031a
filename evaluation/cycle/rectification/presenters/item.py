"""What the page of one item shows, and its history."""

from collections.abc import Iterator
from copy import copy
from datetime import date
from typing import cast

from django.db.models import Exists
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from documents.errors import Refusal
from evaluation.base.cases.feedback import VoterFeedback
from evaluation.base.cases.models import Step
from evaluation.base.core.free_text.personal_details import without_numbers
from evaluation.base.core.models import Recording
from evaluation.base.core.recording import recordings_of
from evaluation.base.core.transitions import Transition, allowed_among, may_record
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.office import staff_office_of
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.days import late_deadline
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.problems.courses import latest_of
from evaluation.cycle.rectification.problems.following import cause_to_end, referred_to, set_aside_for, source_of
from evaluation.cycle.rectification.problems.raised import answering_voters, voters_behind
from evaluation.cycle.rectification.queries import has_left_office, is_list_printed, is_sealed, visible_to
from evaluation.cycle.rectification.signers import name_of_actor
from evaluation.cycle.rectification.states import DONE, WITH_THE_DEPUTY, DisputeState, ItemSource, ItemState
from evaluation.cycle.rectification.transitions import (
    APPROVE,
    CARRY_OVER,
    CORRECT,
    DELETE,
    END,
    ESCALATE,
    FINISH,
    HAND_IN,
    PLAN,
    REOPEN,
    REPORT,
    RESUME,
    RETURN,
    SIGN_OFF,
    SUGGEST,
    TAKE_BACK_APPROVAL,
    UNLIST,
    is_office_for,
    speaks_for_office,
)
from evaluation.cycle.result.work_deadline import rectification_ends

PUBLIC_WORDS = {step.name for step in (PLAN, APPROVE, SUGGEST, REPORT, HAND_IN, FINISH, SIGN_OFF)}


class ItemPage:
    """Data for one user's view of an item."""

    def __init__(self, item: Item, reader: Membership) -> None:
        self.item = item
        self.subject = item.assessment.subject
        self.reader = reader

    @cached_property
    def _offered(self) -> list[Transition[Item]]:
        buttons = (PLAN, SUGGEST, SIGN_OFF, REOPEN, END, RESUME, CORRECT, TAKE_BACK_APPROVAL, UNLIST)
        return allowed_among(self.reader, buttons, self.item)

    @cached_property
    def workable(self) -> bool:
        return PLAN in self._offered

    @cached_property
    def suggestible(self) -> bool:
        return SUGGEST in self._offered or may_record(self.reader, SUGGEST, self.item)

    @property
    def under_way(self) -> bool:
        return self.workable and self.item.state != ItemState.OPEN

    @cached_property
    def decidable(self) -> bool:
        return SIGN_OFF in self._offered

    @cached_property
    def waiting(self) -> list[Item]:
        """Other items awaiting this user's sign-off, by due date. Shown once this one is decided."""
        if self.item.state not in {ItemState.CLOSED, ItemState.RETURNED} or not SIGN_OFF.role_may(self.reader):
            return []
        return list(SIGN_OFF.open_to(self.reader).order_by("due_on", "pk"))

    @cached_property
    def reopenable(self) -> bool:
        return REOPEN in self._offered

    @property
    def is_sealed_as_done(self) -> bool:
        """Whether the reader is an organiser whom only the sealed archive keeps from reopening it."""
        is_final = self.item.state == ItemState.CLOSED and is_sealed(self.item.assessment) and not self.reopenable
        return is_final and self.reader.role == Role.ORGANISER and self.decides

    @cached_property
    def endable(self) -> bool:
        return END in self._offered and has_left_office(self.item.assessment)

    @property
    def droppable(self) -> bool:
        return END in self._offered and not self.endable

    @property
    def cause_to_end(self) -> str:
        return cause_to_end(self.item) if self.droppable and self.is_office and self.decides else ""

    @cached_property
    def resumable(self) -> bool:
        return RESUME in self._offered

    @property
    def correctable(self) -> bool:
        return CORRECT in self._offered

    @cached_property
    def why_kept(self) -> str:
        """Why the item cannot be deleted, and what to do instead; empty if it can."""
        try:
            DELETE.check(self.reader, self.item)
        except Refusal as refusal:
            return str(refusal)
        return ""

    @property
    def is_done(self) -> bool:
        return self.item.state in DONE

    @property
    def recordings_with_scans(self) -> list[Recording]:
        return list(recordings_of(self.item).filter(scans__isnull=False).distinct().prefetch_related("scans"))

    @property
    def next_step(self) -> str:
        """One sentence for this reader: what is expected now, and of whom."""
        mine = self.workable or self.decidable
        working = (
            _("Record your progress. When you have finished, submit the item for sign-off.")
            if self.item.needs_sign_off
            else _("When the measure has been carried out, mark it as done."),
            _("The deputy is working on it."),
        )
        sentences = {
            ItemState.OPEN: (
                _("Say what will be done, by whom and by when."),
                _("Waiting for the deputy to enter a measure."),
            ),
            ItemState.UNDER_WAY: working,
            ItemState.RETURNED: working,
            ItemState.HANDED_IN: (
                _("Check the action taken, then sign off or return the item."),
                _("The item is awaiting sign-off."),
            ),
            ItemState.ENDED: (_("Item discontinued. It does not count as rectified."),) * 2,
            ItemState.CARRIED_OVER: (_("This item goes on in the list of a later year."),) * 2,
        }
        to_me, to_others = sentences.get(ItemState(self.item.state), (_("This item needs no further action."),) * 2)
        return to_me if mine else to_others

    @cached_property
    def successor(self) -> Item | None:
        """What a carried item has become, if the reader may see that year's list."""
        latest = latest_of([self.item])[self.item.pk]
        return latest if latest != self.item and visible_to(self.reader).filter(pk=latest.pk).exists() else None

    @property
    def late(self) -> bool:
        return self.item.is_late

    @property
    def facts(self) -> list[tuple[str, object]]:
        source = source_of(self.item) if self.is_office else None
        body, reason = referred_to(source), set_aside_for(source)
        return [
            (_("Deputy"), self.subject.name),
            (_("Source"), self.item.get_source_display()),
            *[(_("Referred to"), body)] * bool(body),
            *[(_("Its opinion was set aside"), reason)] * bool(reason),
            (_("Status"), self.item.state_label),
            (_("Measure"), self.item.measure or "—"),
            (_("Person responsible"), self.item.responsible or "—"),
        ]

    @property
    def history(self) -> list[dict[str, object]]:
        earlier = history_of(cast("Item", self.item.came_from)) if self._follows_earlier_year else ()
        return [*earlier, *history_of(self.item)]

    @property
    def _follows_earlier_year(self) -> bool:
        """A leader of this year's group need not have been a reader of last year's list."""
        return bool(self.item.came_from_id) and visible_to(self.reader).filter(went_to=self.item).exists()

    @property
    def last_return(self) -> Step | None:
        return self.item.steps.filter(action=RETURN.name).last()

    @property
    def voter_feedback(self) -> list[VoterFeedback]:
        return list(voters_behind(self.item))

    @cached_property
    def decides(self) -> bool:
        """Whether the reader approves and decides for the office."""
        return speaks_for_office(self.reader, self.item.assessment)

    @cached_property
    def is_office(self) -> bool:
        """Whether the reader reads what voters wrote, and answers them."""
        is_organiser = self.reader.role == Role.ORGANISER  # then the answer is known already
        return self.decides if is_organiser else is_office_for(self.reader, self.item.assessment)

    @property
    def voters(self) -> list[Opinion]:
        return list(answering_voters(Item.objects.filter(pk=self.item.pk)))

    @cached_property
    def rulings(self) -> list[tuple[str, str]]:
        """What the office found was written for the voter, and may say who that is."""
        ruled = self.item.disputes.filter(state__in=[DisputeState.ACCEPTED, DisputeState.UPHELD])
        return list(dict.fromkeys((one.get_state_display(), one.reason if self.is_office else "") for one in ruled))

    @cached_property
    def hidden_from_voters(self) -> list[str]:
        """The entries that a voter's look-up page shows with something masked."""
        steps = self.item.steps.filter(action__in=PUBLIC_WORDS)
        followed = Exists(self.item.parts.exclude(opinion=None))
        entries = (steps if self.item.opinion_id else steps.filter(followed)).values_list("words", flat=True)
        return [words for words in entries if without_numbers(words) != words]

    @property
    def deadline_warning(self) -> str:
        day = self.item.proposed_due_on or self.item.due_on
        if day is None or self.is_done or not rules_of(self.item.assessment.plan).stage_is_for_work:
            return ""
        return late_deadline(day, rectification_ends(self.item.assessment))

    @property
    def declinable(self) -> bool:
        """Whether the reader can decide that the problem is not taken up after all."""
        return self.decides and UNLIST in self._offered

    @cached_property
    def others_to_join(self) -> list[Item]:
        others = self.item.assessment.items.filter(is_proposal=False, state__in=WITH_THE_DEPUTY)
        return list(others.exclude(pk=self.item.pk))

    @property
    def is_list_printed(self) -> bool:
        return is_list_printed(self.item.assessment)

    @property
    def told_if_untrue(self) -> str:
        """For the subject, until work is reported: whom to tell that the problem is untrue."""
        is_early = self.item.state in {ItemState.OPEN, ItemState.UNDER_WAY} and self.item.came_from_id is None
        if self.decides or not (self.workable and is_early) or self.item.source == ItemSource.SELF:
            return ""
        congress = self.reader.congress
        return " ".join(filter(None, [congress.contact or staff_office_of(congress), congress.phone]))

    @cached_property
    def ways_back(self) -> list[tuple[str, str]]:
        """The address and label of each button that takes a decision of the office back."""
        if not self.decides:
            return []
        offered = {
            ("take_back_ruling", _("Take back the answer to the voter")): self.is_office and bool(self.rulings),
            ("take_back_approval", _("Take back the approval")): TAKE_BACK_APPROVAL in self._offered,
            ("unlist_item", _("Take off the list, with its measure, and decide anew")): (
                UNLIST in self._offered and (not self.correctable or bool(self.why_kept))
            ),
        }
        return [button for button, is_offered in offered.items() if is_offered]


def history_of(item: Item, *, outside: bool = False) -> Iterator[dict[str, object]]:
    """The item's timeline, oldest first, including deadline changes.

    `outside`: for the voter's look-up page. Omits who acted and the text of steps other than `PUBLIC_WORDS`, and
    masks people's numbers.
    """
    labels = {one.name: str(ItemState(str(one.to)).label) for one in (HAND_IN, RETURN, SIGN_OFF, END, CARRY_OVER)}
    labels |= dict.fromkeys((REOPEN.name, RESUME.name), _("Reopen item"))
    labels[FINISH.name] = _("Work done")
    labels[ESCALATE.name] = _("Overdue and escalated")
    labels[APPROVE.name] = _("Approved by the office")
    if outside:  # 销号 is the office's word
        labels[SIGN_OFF.name] = _("Rectified, and checked by the office")
    former: date | str | None = None
    for step in item.steps.select_related("by__user", "by__deputy", "recording__entered_by__user", "recording__deputy"):
        if outside and step.action == ESCALATE.name and _was_done_before(item, step):
            continue
        what, note = labels.get(step.action, _("Progress")), without_numbers(step.words) if outside else step.words
        due = step.due_on or step.due_words
        if step.action == APPROVE.name and due:
            note, former = _span(former, due), due
        if step.action == PLAN.name and due:
            what = _("Measure and deadline set") if former in {None, due} else _("Deadline changed")
            note, former = f"{note}（{_span(former, due)}）", due
        elif step.action == PLAN.name:
            what = _("Measure drawn up")
        if outside and step.action not in PUBLIC_WORDS:
            note = ""
        at = step.recording.happened_on if step.recording else step.at
        people = {"who": ""} if outside else _people_of(step, item.assessment.mandate)
        yield {"at": at, "what": what, "note": note, **people}


def _people_of(step: Step, mandate: Mandate | None) -> dict[str, object]:
    """Return who took a step, and its recording. The item's own deputy is named as in the term of the mandate."""
    who, shown = name_of_actor(step.by), copy(step.recording)
    if mandate and step.by.deputy_id == mandate.deputy_id:
        who = mandate.distinct_name
    if mandate and shown and shown.deputy_id == mandate.deputy_id:
        shown.deputy, shown.owner_name = None, mandate.distinct_name
    return {"who": who, "recording": shown}


def _was_done_before(item: Item, escalation: Step) -> bool:
    """Whether the work was entered after this escalation, with an earlier day."""
    done = item.steps.filter(pk__gt=escalation.pk, action__in=(HAND_IN.name, FINISH.name))
    return done.filter(at__date__lt=localdate(escalation.at)).exists()


def _span(former: date | str | None, due: date | str) -> str:
    """The deadline, or "old → new" if it was changed."""
    deadlines = [former, due] if former and former != due else [due]
    return " → ".join(each if isinstance(each, str) else date_format(each, "DATE_FORMAT") for each in deadlines)
