"""A new plan from the text of the office's scheme, and its comparison with that text."""

import re
from collections.abc import Mapping
from typing import Any

from django.core.files.base import ContentFile
from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.plan.actions.common import replace_items, replace_schedule
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.errors import NoScheme
from evaluation.cycle.plan.from_above import for_a_street, issuer_above, with_own_parties
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.parties import city_is_county
from evaluation.cycle.plan.queries import open_term
from evaluation.cycle.plan.recognition import clean
from evaluation.cycle.plan.schemes.from_text import in_year, read, scheme_in, title_for
from evaluation.cycle.plan.schemes.of_record import citing, is_standing_rule
from evaluation.cycle.plan.transitions import CONFIRM, READ
from evaluation.cycle.plan.validation import Schedule
from evaluation.cycle.plan.wording import default_title

FEWEST_FACTS = 3  # a text with fewer is some other kind of document, unless it obliges deputies to report
REPORTING_DUTY = re.compile(r"(?:每|应|须|至少|定期|任期内|届内)[^。]*(?:述职|报告[^。，]{0,6}履职)")


@action(READ)
def read_plan(
    *, congress: Congress, text: str, year: int, by: Membership, file_name: str = "", data: bytes = b""
) -> Logged[Plan]:
    """A draft with all that the text says for certain; its days are moved to `year`. Raises NoScheme.

    What can mean several things has the default until `confirm_scheme` answers it; before that nothing is published.
    `data`: the file that the text was read from. It is kept as it is, or else the text.
    The plan of a higher congress is only a model: the draft gets this office's own title and parties.
    A standing rule is cited by a plan with the year's title.
    """
    pasted, text = "" if data else text.replace("\0", ""), clean(text)
    found = read(text)
    quoted = (each.text for fact in found.rules.values() for finding in fact.findings for each in finding.sentences)
    has_duty = any(REPORTING_DUTY.search(sentence) for sentence in quoted)
    if len(found.rules) + bool(found.items) < FEWEST_FACTS and not has_duty:
        raise NoScheme
    is_ahead = found.year == year + 1 and not found.text.title_year  # this year's work, done after New Year
    scheme = scheme_in(text, congress.level, city_is_county=city_is_county(text, congress), year=year + is_ahead)
    basis = scheme.parameters["legal_basis"]
    moved = {"legal_basis": citing({**basis, "value": in_year(basis["value"], found.year, year)}, found.text.title)}
    is_standing = is_standing_rule(found.text.title)
    title = "" if is_standing else title_for(found, year)
    parameters = for_a_street({**scheme.parameters, **moved}, congress)
    if issuer := issuer_above(text, congress):
        title, parameters = "", with_own_parties(parameters, congress, issuer)
    plan = Plan.objects.create(
        congress=congress,
        term=open_term(congress, year),
        year=year,
        scheme=scheme.key,
        process=scheme.process,
        subjects=scheme.subjects,
        title=title or default_title(year, scheme.subjects),
        parameters=parameters,
    )
    replace_items(plan, list(scheme.content_items))
    replace_schedule(plan, {stage: days.in_year(year + is_ahead) for stage, days in scheme.schedule.items()})
    file = ContentFile(data, name=f"{plan.code}.bin") if data else ""
    SchemeText.objects.create(
        plan=plan,
        text=text,
        file_name=file_name[-120:],
        file=file,
        pasted=pasted,
        is_of_record=False if issuer or is_standing else is_ahead or None,
    )
    return Logged(plan, {"file": file_name[:120], "rules": len(found.rules), "year": year}, about=plan)


@action(CONFIRM)
def confirm_scheme(
    *,
    plan: Plan,
    lock_version: int,
    by: Membership,
    parameters: Mapping[str, Mapping[str, Any]],
    content_items: list[str],
    schedule: Schedule,
    title: str,
    is_of_record: bool | None = None,
    year: int | None = None,
) -> Logged[Plan]:
    """Save the values that the user confirmed against the text. Raises what `edit_plan` raises.

    `is_of_record`: whether the text is this plan's own scheme, not an earlier year's.
    `year`: another one than was proposed; `schedule` holds its days.
    """
    saved = edit_plan(
        plan=plan,
        lock_version=lock_version,
        by=by,
        parameters=parameters,
        content_items=content_items,
        schedule=schedule,
        title=title,
    )
    if year and year != saved.year:
        saved.year, saved.term = year, open_term(saved.congress, year)
        saved.save(update_fields=["year", "term"])
    SchemeText.objects.filter(plan=plan).update(confirmed_at=timezone.now(), is_of_record=is_of_record)
    return Logged(saved)
