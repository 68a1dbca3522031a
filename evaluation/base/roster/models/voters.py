from typing import ClassVar

from django.db import models
from django.utils.translation import gettext_lazy as _

from evaluation.base.roster.models.congress import Congress, Constituency, DeputyGroup
from evaluation.base.roster.models.deputy import Deputy
from evaluation.base.roster.states import Sex
from evaluation.base.roster.stroke_field import StrokesField


class ListedPerson(models.Model):
    """The base for people on a list other than the roster of deputies. Guests (列席) are listed but do not vote."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="+")
    name = models.CharField(_("name"), max_length=60)
    pinyin = models.CharField(max_length=120, blank=True, editable=False)
    strokes = StrokesField()
    initials = models.CharField(max_length=30, blank=True, editable=False)
    is_active = models.BooleanField(_("active"), default=True)
    votes = models.BooleanField(_("votes"), default=True)
    # The value of `votes` in the last import. A manual change to `votes` stays until an import brings a new value.
    votes_in_table = models.BooleanField(_("listed as voting in spreadsheet"), null=True, editable=False)
    # The office sets these by hand: the deputy who is this same person, and deputies who are known to be other people.
    deputy = models.OneToOneField(Deputy, models.PROTECT, null=True, blank=True, related_name="as_%(class)s")
    other_deputies = models.ManyToManyField(Deputy, related_name="+", blank=True)

    FROM_TABLE: ClassVar[tuple[str, ...]] = ()  # the fields that an import fills, besides `name` and `votes`

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return self.name


class VoterRep(ListedPerson):
    """A voter delegate (选民代表), who rates deputies and may also collect voters' opinions."""

    group = models.ForeignKey(DeputyGroup, models.PROTECT, null=True, blank=True, related_name="voter_reps")
    constituency = models.ForeignKey(
        Constituency, models.PROTECT, null=True, blank=True, related_name="voter_reps", verbose_name=_("constituency")
    )
    trade = models.CharField(_("occupation"), max_length=40, blank=True)
    village = models.CharField(_("village"), max_length=60, blank=True)
    sex = models.CharField(_("sex"), max_length=6, choices=Sex, blank=True)
    birth_month = models.CharField(_("born"), max_length=7, blank=True)
    phone = models.CharField(_("phone"), max_length=30, blank=True)

    FROM_TABLE = ("trade", "village", "sex", "birth_month", "phone", "group", "constituency")

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["congress", "name"], name="voterrep_name")]


class StandingMember(ListedPerson):
    """A person who is expected at the standing committee's meetings (应到人员名册), as a member or a guest."""

    title = models.CharField(_("post"), max_length=120, blank=True)
    order = models.PositiveSmallIntegerField(_("order"), default=0)

    FROM_TABLE = ("title", "order")

    class Meta:
        ordering = ["order", "pk"]
        indexes = [models.Index(fields=["congress", "name"], name="standing_name")]
