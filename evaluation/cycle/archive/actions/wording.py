"""Actions on an office's own wording: the typed sections of a paper, and its templates."""

from collections.abc import Mapping

from django.utils import timezone

from documents.characters import printable
from documents.forms.limits import LONG_TEXT
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Congress, Membership
from evaluation.cycle.archive.catalogue import find, of_meeting, upward_report
from evaluation.cycle.archive.errors import NamesBarred, NoSuchSection
from evaluation.cycle.archive.filing.sections import owner_of, typed_in
from evaluation.cycle.archive.filing.substance import EXAMPLE, KEPT_AS, SHORTCOMING, Texts, key_of
from evaluation.cycle.archive.models import OwnTemplate
from evaluation.cycle.archive.papers.addressee import ADDRESSEE_CHOSEN
from evaluation.cycle.archive.papers.names_upward import NAMES_CHOSEN
from evaluation.cycle.archive.readers import check_replacing
from evaluation.cycle.archive.style.templating import checked_template
from evaluation.cycle.archive.transitions import GIVE_UP_TEMPLATE, TAKE_TEMPLATE, TYPE_SECTIONS
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import upward_addressee
from evaluation.cycle.report.queries import citations

# -- Typing the sections of a paper that need judgement.


@action(TYPE_SECTIONS)
def type_sections(*, plan: Plan, key: str, texts: Mapping[str, str | None], by: Membership) -> Logged[Plan]:
    """Save these sections of a paper. With None, or its draft unchanged, a section follows the facts again.

    Raises NoSuchSection, OwnCase, NamesBarred, TextTooLong.
    """
    entry = find(plan, key)
    if entry is None:
        raise NoSuchSection
    check_replacing(by, plan, entry)
    paper, stored = entry.facts(), typed_in(plan, entry)
    sections = {section.key: section for section in paper.sections()}
    if not texts.keys() <= sections.keys():
        raise NoSuchSection
    for name, typed in texts.items():
        section = sections[name]
        text = section.draft if typed is None else _tidied(typed, is_line=section.is_line)
        if typed is None or text == _tidied(section.draft, is_line=section.is_line):
            stored.filter(section=name).delete()
            continue
        if names := paper.names_barred_in(text):
            raise NamesBarred(section=section.name, names=join_words(names))
        stored.update_or_create(
            plan=owner_of(plan, entry),
            key=key,
            section=name,
            defaults={"kind": entry.kind, "text": text, "draft": section.draft},
        )
    return Logged(plan, {"kind": entry.kind})


@action(TYPE_SECTIONS)
def type_substance(*, plan: Plan, meeting: Meeting, texts: Texts, by: Membership) -> Logged[Plan]:
    """Save these examples, shortcomings and main opinions of a meeting. An empty text removes one.

    An example or a shortcoming takes the place of the passages that were marked as such, which its box showed.
    Raises NoSuchSection, OwnCase, TextTooLong.
    """
    entry = next(of_meeting(meeting), None)
    codes = {meeting.code, *meeting.deputies.values_list("assessment__code", flat=True)}
    if entry is None or meeting.plan_id != plan.pk or any(code not in codes for code, _section in texts):
        raise NoSuchSection
    check_replacing(by, plan, entry)
    for (code, section), typed in texts.items():
        key = key_of(code)
        if section in {EXAMPLE, SHORTCOMING}:
            citations().filter(version__report__assessment__code=code, kind=section).delete()
        if text := _tidied(typed, is_line=section in {EXAMPLE, SHORTCOMING}):
            plan.typed_sections.update_or_create(
                key=key, section=section, defaults={"kind": KEPT_AS[section], "text": text}
            )
        else:
            plan.typed_sections.filter(key=key, section=section).delete()
    return Logged(plan, {"kind": "meeting_summary"} if texts else None)


@action(TYPE_SECTIONS)
def choose_names_upward(*, plan: Plan, by: Membership, with_names: bool = True) -> Logged[Plan]:
    """Say whether the report upward names the private results of the addressee's own deputies. Raises OwnCase."""
    (entry,) = upward_report(plan)
    check_replacing(by, plan, entry)
    if with_names:
        plan.typed_sections.get_or_create(defaults={}, **NAMES_CHOSEN)
    else:
        plan.typed_sections.filter(**NAMES_CHOSEN).delete()
    return Logged(plan, {"kind": entry.kind, "with_names": with_names})


@action(TYPE_SECTIONS)
def choose_addressee(*, plan: Plan, to: str, by: Membership) -> Logged[Plan]:
    """Address the report upward to this body; if that is empty, to the one that the plan names. Raises OwnCase."""
    (entry,) = upward_report(plan)
    check_replacing(by, plan, entry)
    plan.typed_sections.filter(**ADDRESSEE_CHOSEN).delete()
    if (name := _tidied(to, is_line=True)) not in {"", upward_addressee(plan)}:
        plan.typed_sections.create(text=name, **ADDRESSEE_CHOSEN)
    return Logged(plan, {"kind": entry.kind, "addressee": name})


def _tidied(text: str, *, is_line: bool) -> str:
    """The paper indents and spaces its paragraphs itself."""
    lines = (line.strip() for line in printable(text).split("\n"))
    return clean_text((" " if is_line else "\n").join(filter(None, lines)), LONG_TEXT)


@action(TAKE_TEMPLATE)
def take_template(*, congress: Congress, kind: str, file_name: str, data: bytes, by: Membership) -> Logged[OwnTemplate]:
    """Take over the office's own wording of one kind of paper.

    Raises NotATemplate, FinishedPaper or InvalidTemplate, which names each broken placeholder with its place.
    """
    checked_template(congress, kind, data)
    own = OwnTemplate.objects.create(congress=congress, kind=kind, file=data, file_name=file_name[:120], uploaded_by=by)
    return Logged(own, {"kind": kind}, about=own)


@action(GIVE_UP_TEMPLATE)
def give_up_template(*, congress: Congress, kind: str, by: Membership) -> Logged[None]:
    """Go back to the standard wording; the own one stays on record."""
    own = OwnTemplate.objects.filter(congress=congress, kind=kind, given_up_at=None)
    last = own.last()
    own.update(given_up_at=timezone.now())
    return Logged(None, {"kind": kind} if last else None, about=last)
