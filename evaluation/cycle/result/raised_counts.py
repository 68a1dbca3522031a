"""What a count of opinions includes: all that came in and was not set aside, whether or not it has been read.

Setting aside is how a duplicate or a test entry is taken out. What a letter has given stays counted.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from django.db.models import Count, Exists, Expression, F, Func, OuterRef, Q, QuerySet, Subquery, Sum, TextField, Value
from django.db.models.functions import SHA256, Cast, Coalesce, Concat, Left, NullIf

from evaluation.base.core.tables import number_of
from evaluation.base.core.texts import bare
from evaluation.cycle.opinion.hooks import ALSO_COUNTED
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import about_or_in
from evaluation.cycle.opinion.states import Nature, OpinionState
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.letters import Told
from evaluation.cycle.result.models import Handover, RemarkState, VoterRemark
from evaluation.cycle.result.raised.gathering import Assessments, Raised, RaisedState, everything_raised, spoken

_STANDS = ~Q(state__in=(OpinionState.SET_ASIDE, RemarkState.WITHHELD))


def as_told(assessments: Assessments, nobody_in: Sequence[int] = ()) -> dict[int, list[Raised]]:
    """Return `everything_raised`, in which what was taken back after a letter keeps that letter's words and nature."""
    gathered = everything_raised(assessments, nobody_in=nobody_in)
    if not (partly := [about for about, entries in gathered.items() if not all(one.is_passed_on for one in entries)]):
        return gathered
    letters = Handover.objects.filter(result__assessment__in=partly).values_list("result__assessment", "told")
    for about, stored in letters:
        told = {entry.key: entry for entry in map(Told._make, stored)}
        for place, raised in enumerate(gathered[about]):
            if (said := told.get(raised.key)) and not raised.is_passed_on:
                gathered[about][place] = replace(
                    raised, wording=said.wording, title=said.title, nature=Nature(said.nature)
                )
    return gathered


def is_counted(raised: Raised) -> bool:
    """Return whether this entry of `as_told` counts."""
    return raised.state != RaisedState.SET_ASIDE or bool(raised.wording)


def words_taken_back(assessments: Assessments) -> dict[int, set[str]]:
    """Return, by assessment, the `bare` words that a letter gave and that were referred or set aside since.

    Nobody has proved them. Words that another entry still passes on are not among them.
    """

    def words(entries: Iterable[Raised]) -> set[str]:
        return {bare(said) for raised in entries for said in (raised.wording, raised.title) if said}

    taken_back: dict[int, set[str]] = defaultdict(set)
    for about, entries in as_told(assessments).items():
        standing = words(raised for raised in entries if raised.is_passed_on)
        taken_back[about] = words(raised for raised in entries if raised.is_put_away) - standing
    return taken_back


@cache  # slow to build
def number_counted() -> Expression:
    """Return, for `annotate` on assessments, how many entries about each are counted. It costs no query."""
    return number_of(_counted_opinions(), "assessment") + _number_voiced()


def _counted_opinions() -> QuerySet[Opinion]:
    return Opinion.objects.filter(_STANDS | _is_told(_key("opinion")))


def _number_voiced() -> Expression:
    in_the_hall = "agenda_item__assessment"
    remarks = spoken().filter(_STANDS | _is_told(_key("remark"), in_the_hall))
    comments = _keyed_comments().filter(_STANDS | _is_told(OuterRef("key")))
    return number_of(remarks, in_the_hall) + number_of(comments, "assessment")


def number_in_all(assessments: QuerySet[Assessment], plans: Sequence[int] = ()) -> int:
    """Count the entries about these subjects, and the opinions about nobody in `plans`, each once. Two queries."""
    opinions = _counted_opinions().filter(about_or_in(assessments.order_by(), plans))
    voiced = assessments.annotate(voiced=_number_voiced()).aggregate(total=Sum("voiced", default=0))["total"]
    return int(voiced + opinions.aggregate(total=each_opinion_once())["total"])


def each_opinion_once() -> Count:
    """Return the aggregate that counts opinions as `once_each` does."""
    return Count(
        Coalesce(NullIf("joint_code", Value("")), _text("opinion-", F("pk")), output_field=TextField()), distinct=True
    )


@ALSO_COUNTED.register
def _told_in_a_letter() -> Q:
    return _is_told(_key("opinion"))


def has_worded_opinion(assessment: Assessment) -> bool:
    """Return whether `as_told` has the wording of any collected opinion. One query."""
    return assessment.opinions.filter(Q(state=OpinionState.KEPT) | _is_told(_key("opinion"))).exists()


def _text(*parts: Any) -> Concat:
    return Concat(*(Value(part) if isinstance(part, str) else part for part in parts), output_field=TextField())


def _key(table: str) -> Concat:
    return _text(f"{table}-", OuterRef("pk"))


def _is_told(key: Any, about: str = "assessment") -> Q:
    letters = Handover.objects.filter(result__assessment=OuterRef(about)).alias(keys=Cast("told", TextField()))
    return Q(Exists(letters.filter(keys__contains=_text('["', key, '"'))))


class _Digest(SHA256):
    def as_postgresql(self, compiler: Any, connection: Any, **context: Any) -> Any:
        """Django's own needs an extension."""
        template = "ENCODE(SHA256(CONVERT_TO(%(expressions)s, 'UTF8')), 'hex')"
        return self.as_sql(compiler, connection, template=template, **context)


def _keyed_comments() -> QuerySet[VoterRemark]:
    """Each with the `key` that the gathering gives it."""
    comments = VoterRemark.objects.annotate(words=Coalesce(NullIf("original", Value("")), "text"))
    alike = comments.filter(assessment=OuterRef("assessment"), words=OuterRef("words"), pk__lte=OuterRef("pk"))
    place = Subquery(alike.order_by().values(place=Func("pk", function="COUNT")))
    return comments.annotate(key=_text("ballot-", Left(_Digest(_text(F("assessment"), ":", F("words"))), 12), place))
