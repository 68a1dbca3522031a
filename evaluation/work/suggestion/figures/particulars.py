"""What a higher congress's platform asks about each suggestion, beyond the columns of the list. For the office only."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.models import Step
from evaluation.base.core.wording import join_words
from evaluation.work.suggestion.figures.yearly import WITH_UNNAMED
from evaluation.work.suggestion.models import Handling, Rating, Reply, Signer, Suggestion
from evaluation.work.suggestion.states import Satisfaction

HEADINGS = {
    "term_number": _("Term"),
    "area": _("Policy area"),
    "raised_on": _("Date raised"),
    "accepted_day": _("Date accepted"),
    "lead_group": _("Lead deputy's group"),
    "lead_post": _("Lead deputy's employer and job title"),
    "lead_phone": _("Lead deputy's phone"),
    "co_signers": _("Co-signing deputies"),
    "signer_count": _("Number of signers"),
    "situation_text": _("Background and problem"),
    "proposal_text": _("What you suggest"),
    "whole_text": _("Whole text"),
    "supporting": _("Supporting units"),
    "supervised": _("Supervised by"),
    "confidential": _("Only visible to those handling it"),
    "replied_on": _("Date of reply"),
    "reply_number": _("Reply's document number"),
    "reply_class": _("Reply's category"),
    "reply_text": _("Text of reply"),
    "reply_contact": _("Unit's contact"),
    "promise": _("Promised action"),
    "rated_process": _("Lead deputy's rating of the handling"),
    "rated_result": _("Lead deputy's rating of the result"),
}
BATCH = 2000  # keys in one query


def add_particulars(suggestions: Sequence[Suggestion]) -> None:
    """Set `particulars` on each row: a value for every key of `HEADINGS`."""
    for start in range(0, len(suggestions), BATCH):
        batch = suggestions[start : start + BATCH]
        particulars: dict[int, dict[str, Any]] = {row.pk: dict.fromkeys(HEADINGS) for row in batch}
        for add in (_add_own, _add_signers, _add_units, _add_reply):
            add(particulars)
        for row in batch:
            vars(row)["particulars"] = particulars[row.pk]


def _add_own(particulars: dict[int, dict[str, Any]]) -> None:
    for row in Suggestion.objects.filter(pk__in=particulars).select_related("term"):
        particulars[row.pk].update(
            term_number=row.term.number,
            area=row.field,
            raised_on=timezone.localdate(row.made_at),
            accepted_day=row.accepted_on,
            situation_text=row.situation,
            proposal_text=row.proposal,
            whole_text="\n".join(filter(None, (row.situation, row.proposal))),
            supervised=row.get_supervision_display(),
            confidential=_("yes") if row.is_confidential else _("no"),
        )


def _add_signers(particulars: dict[int, dict[str, Any]]) -> None:
    signers = Signer.objects.filter(suggestion__in=particulars, by_merger=False).exclude(signed_at=None)
    others: dict[int, list[str]] = defaultdict(list)
    for signer in signers.select_related("mandate__deputy", "mandate__group"):
        deputy, group = signer.mandate.deputy, signer.mandate.group
        if signer.leads:
            particulars[signer.suggestion_id].update(
                lead_group=group and group.name,
                lead_post=signer.mandate.post,
                lead_phone=deputy.phone,
                raised_on=timezone.localdate(signer.signed_at),
            )
        else:
            others[signer.suggestion_id].append(deputy.name)
    for key, values in particulars.items():
        values.update(co_signers=join_words(others[key]), signer_count=len(others[key]) + 1)
    for key, written in Step.objects.filter(WITH_UNNAMED, case__in=particulars).values_list("case", "words"):
        stated = re.fullmatch(r"[^；]*等\s*(\d+)[^；]*(?:；[^等]*)?", written)  # the lead's cell counts them all
        particulars[key]["signer_count"] = max(int(stated[1]), len(others[key]) + 1) if stated else None


def _add_units(particulars: dict[int, dict[str, Any]]) -> None:
    units: dict[int, list[str]] = defaultdict(list)
    supporting = Handling.objects.filter(suggestion__in=particulars, leads=False)
    for key, name in supporting.values_list("suggestion", "department__name"):
        units[key].append(name)
    for key, names in units.items():
        particulars[key]["supporting"] = join_words(names)


def _add_reply(particulars: dict[int, dict[str, Any]]) -> None:
    """The latest reply, and the latest rating since it."""
    turns = {}
    for reply in Reply.objects.filter(suggestion__in=particulars).order_by("turn"):
        turns[reply.suggestion_id] = reply.turn
        particulars[reply.suggestion_id].update(
            replied_on=timezone.localdate(reply.made_at),
            reply_number=reply.document_number,
            reply_class=reply.letter or reply.class_words,
            reply_text=reply.text,
            reply_contact=reply.contact,
            promise=reply.promise,
        )
    ratings = Rating.objects.filter(signer__suggestion__in=particulars, signer__leads=True).order_by("turn")
    for key, turn, process, result in ratings.values_list("signer__suggestion", "turn", "process", "result"):
        if turn >= turns.get(key, 0):
            given = {"rated_process": process, "rated_result": result}
            particulars[key].update({name: Satisfaction(own).label if own else "" for name, own in given.items()})
