"""People who report without being on a roster. These are parts of actions: the caller has locked the plan, and logs."""

from collections.abc import Container, Iterator, Sequence
from typing import NamedTuple

from django.db.models import Max
from django.utils.translation import gettext as _

from documents.names import marked
from documents.spelling import comparable
from documents.strokes import stroke_key
from evaluation.base.core.texts import clean_text
from evaluation.base.roster.models import Deputy
from evaluation.base.roster.pinyin import initials_of, pinyin_of
from evaluation.base.table_reader.cells import read_name
from evaluation.cycle.plan.errors import WrongDeputies
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.plan.subjects import subject_name

LONGEST_POST = 120


class TypedName(NamedTuple):
    name: str
    post: str = ""


def add_name(plan: Plan, name: str, *, post: str = "", order: int | None = None) -> Assessment:
    """Put a name on the plan's list, at its end by default. Raises WrongDeputies."""
    known = marked_names(plan.congress_id) if "（" in name else []
    if errors := list(name_errors([TypedName(name, post)], _names_in(plan), known)):
        raise WrongDeputies(errors)
    if order is None:
        order = (plan.assessments.aggregate(last=Max("order"))["last"] or 0) + 1
    return Assessment.objects.create(plan=plan, kind=SubjectKind.NAME, order=order, **_columns(name, post, known))


def rename(assessment: Assessment, name: str, *, post: str | None = None) -> None:
    """Correct a typed name, and the post if one is given. Raises WrongDeputies."""
    typed = TypedName(name, assessment.post if post is None else post)
    known = [assessment.name, *marked_names(assessment.plan.congress_id)]
    if errors := list(name_errors([typed], _names_in(assessment.plan) - {assessment.name}, known)):
        raise WrongDeputies(errors)
    columns = _columns(*typed, known)
    for column, value in columns.items():
        setattr(assessment, column, value)
    assessment.save(update_fields=columns)


def roster_names(congress_id: int) -> set[str]:
    """Return the roster's names, those of namesakes also with their marks."""
    rows = Deputy.objects.filter(congress=congress_id).values_list("name", "mark")
    return {spelling for name, mark in rows for spelling in (name, marked(name, mark))}


def marked_names(congress_id: int) -> list[str]:
    """Return the names of the roster's namesakes, each with its mark."""
    return [deputy.distinct_name for deputy in Deputy.objects.filter(congress=congress_id).exclude(mark="")]


def name_errors(names: Sequence[TypedName], listed: set[str], known: Container[str] = ()) -> Iterator[str]:
    """Why these cannot stand on a list beside the `listed` names. The `known` ones are names as they stand."""
    taken = set(map(comparable, listed))
    for typed, post in names:
        name = typed if typed in known else read_name(typed)
        if name is None:
            yield _("“%(name)s” cannot be read as a name. Enter one name a line.") % {"name": typed[:60]}
            continue
        if comparable(name) in taken:
            words = _("%(name)s is on the list twice. If these are two people, add a village or unit in brackets.")
            yield words % {"name": name}
        if len(post) > LONGEST_POST:
            words = _("The post of %(name)s is longer than %(longest)s characters.")
            yield words % {"name": name, "longest": LONGEST_POST}
        taken.add(comparable(name))


def _names_in(plan: Plan) -> set[str]:
    return set(plan.assessments.values_list(subject_name(), flat=True))


def _columns(typed: str, post: str, known: Container[str]) -> dict[str, str]:
    name = typed if typed in known else read_name(typed) or ""
    post = clean_text(post, LONGEST_POST)
    spelling = {"pinyin": pinyin_of(name), "initials": initials_of(name), "strokes": stroke_key(name)}
    return {"name": name, "post": post, **spelling}
