"""Forms of the opinion stage."""

import re
from collections.abc import Iterable, Sequence
from typing import Any, cast

from django import forms
from django.db.models import QuerySet
from django.db.models.fields import BLANK_CHOICE_LABEL
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.forms.fields import DayField
from documents.forms.limits import LongTextField, UploadField
from documents.forms.sent_once import SentOnceForm
from evaluation.base.core.forms.recording import DAY, NOTE, OWNER, SCANS, add_recording_fields
from evaluation.base.core.free_text.submissions import LONGEST
from evaluation.base.core.recording import (
    THE_OFFICE,
    Owner,
    event_day_error,
)
from evaluation.base.core.wording import join_sentences, labelled
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.base.table_reader.sheets import LARGEST_FILE
from evaluation.cycle.opinion.checks import open_channels
from evaluation.cycle.opinion.queries import collectable, collecting
from evaluation.cycle.opinion.recording import collectors
from evaluation.cycle.opinion.rules import LONGEST_TITLE, MOST_NAMED
from evaluation.cycle.opinion.states import ABOUT_NOBODY, DECIDED, NOBODY_IN_PARTICULAR, Channel, Nature
from evaluation.cycle.opinion.topics.proposing import split_words
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.subjects import subject_name

READERS = _("Read by the office or a reader whom it names. Names and numbers are taken out before the deputy sees it.")
NO_LONGER = _(
    "Opinion collection for this deputy has closed. Your text is still below. Choose another deputy or contact the "
    "congress office."
)
_PUBLIC_OR_NOT = [(nature.value, nature.label) for nature in (Nature.PUBLIC, Nature.PROBLEM)]


def _nature_field() -> forms.ChoiceField:
    choices = [(nature.value, nature.label) for nature in DECIDED]
    return forms.ChoiceField(label=_("Kind of opinion"), choices=choices, required=False, widget=forms.RadioSelect)


def nobody_in(plan: Plan) -> str:
    """Return the choice that says that an opinion of this plan concerns no deputy."""
    return f"{ABOUT_NOBODY}-{plan.code}"


class AboutField(forms.ModelChoiceField):  # type: ignore[type-arg]  # it is not generic at run time
    """Gives the chosen assessment, or the plan if the opinion concerns no deputy."""

    def __init__(self) -> None:
        super().__init__(Assessment.objects.none(), label=_("About"), error_messages={"invalid_choice": NO_LONGER})
        self.plans: dict[str, Plan] = {}

    def offer(self, about: QuerySet[Assessment], names: Iterable[tuple[object, object]], plans: Sequence[Plan]) -> None:
        """Offer these names, and then nobody in each of the plans."""
        self.queryset, self.plans = about, {nobody_in(plan): plan for plan in plans}
        nobody = [
            (choice, labelled(plan.title, str(NOBODY_IN_PARTICULAR)) if len(plans) > 1 else NOBODY_IN_PARTICULAR)
            for choice, plan in self.plans.items()
        ]
        self.choices = [*names, *nobody]

    def to_python(self, value: Any) -> Any:
        return self.plans.get(str(value)) or super().to_python(value)


class OpinionForm(forms.Form):
    """One opinion as it was heard; there is no field for who said it."""

    assessment = AboutField()
    channel = forms.ChoiceField(label=_("Collection channel"), widget=forms.RadioSelect)
    heard_on = DayField(label=_("Date"))
    place = forms.CharField(label=_("Place"), required=False, max_length=80)
    text = LongTextField(
        label=_("Opinion"),
        longest=LONGEST,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text=join_sentences(_("Use the person's own words. Do not record who said it."), READERS),
    )
    tags = forms.CharField(
        label=_("Topics"),
        required=False,
        max_length=100,
        help_text=_("Separate with spaces or commas. Used in charts."),
    )
    nature = _nature_field()

    def __init__(self, *args: object, by: Membership, **kwargs: object) -> None:
        super().__init__(*args, **kwargs)  # type: ignore[arg-type]  # Django's own signature
        plans = collecting(by)
        about = collectable(by, plans)
        # names alone: a county's thousand deputies need not be loaded whole to fill a list
        found = list(about.values_list("pk", "plan", subject_name()))
        names = [(pk, name) for pk, _plan, name in found]
        here = {plan for _pk, plan, _name in found}
        field = cast("AboutField", self.fields["assessment"])
        field.offer(about, [("", BLANK_CHOICE_LABEL), *names], [plan for plan in plans if plan.pk in here])
        named = {channel for plan in plans if plan.pk in here for channel in open_channels(plan)}
        self.fields["channel"].choices = [c for c in Channel.choices if c[0] in named and c[0] != Channel.WEB]  # type: ignore[attr-defined]
        self.fields["heard_on"].initial = timezone.localdate
        if by.role == Role.ORGANISER:
            add_recording_fields(self, [THE_OFFICE, *map(Owner.of_member, collectors(by.congress_id))], required=False)
            del self.fields[DAY]  # it is `heard_on`
            self.fields[SCANS].help_text = _("Cover the name of whoever said it before you take the photo.")
            if OWNER in self.fields:
                self.fields[OWNER].label = _("Collected by")

    def clean(self) -> dict[str, Any]:
        """The office's own notes have their day already, and need no recording unless something is attached."""
        data = super().clean() or {}
        owner = data.pop(OWNER, None) or THE_OFFICE
        is_recorded = owner != THE_OFFICE or data.get(SCANS) or data.get(NOTE)
        return data | {OWNER: owner, DAY: data.get("heard_on")} if is_recorded else data

    def clean_tags(self) -> list[str]:
        return [tag for tag in re.split(r"[\s,，、;；]+", self.cleaned_data["tags"]) if tag]

    def clean_heard_on(self) -> object:
        day = self.cleaned_data["heard_on"]
        if error := event_day_error(day):
            raise forms.ValidationError(error)
        return day


class ListForm(forms.Form):
    file = UploadField(
        largest=LARGEST_FILE,
        label=_("Excel or CSV file"),
        help_text=_("Columns: 评议对象 (who), 方式 (channel), 日期 (date), 意见 (opinion); optional: 地点, 是否问题."),
    )


class PostForm(SentOnceForm):
    """The anonymous form: the opinion, and about whom if the poster stands for several. It may be about nobody."""

    assessment = AboutField()
    text = LongTextField(
        label=_("Your opinion"),
        longest=LONGEST,
        widget=forms.Textarea(attrs={"rows": 6}),
        help_text=join_sentences(_("We do not ask who you are. Do not include your name or phone number."), READERS),
    )
    nature = _nature_field()

    def __init__(self, *args: object, about: list[Assessment], plan: Plan | None = None, **kwargs: object) -> None:
        super().__init__(*args, **kwargs)  # type: ignore[arg-type]  # Django's own signature
        field = cast("AboutField", self.fields["assessment"])
        names: list[tuple[object, object]] = [(subject.pk, subject.subject.public_name) for subject in about]
        if len(about) == 1:
            field.initial, field.widget = about[0], forms.HiddenInput()
        elif len(about) <= MOST_NAMED:
            field.widget = forms.RadioSelect()
        else:
            names.insert(0, ("", BLANK_CHOICE_LABEL))
        offered = Assessment.objects.filter(pk__in=[subject.pk for subject in about]).select_related("mandate__deputy")
        field.offer(offered, names, [plan] if plan and len(about) > 1 else [])


class OwnTopicForm(forms.Form):
    title = forms.CharField(
        label=_("Topic"),
        max_length=LONGEST_TITLE,
        widget=forms.TextInput(attrs={"list": "topic-titles"}),
        help_text=_("Choose a usual topic, or enter a new one."),
    )
    is_public = forms.TypedChoiceField(
        label=_("Kind of opinion"),
        choices=[("", _("As in the list; a new topic is a public matter")), *_PUBLIC_OR_NOT],
        coerce=lambda nature: nature == Nature.PUBLIC,
        empty_value=None,
        required=False,
        widget=forms.RadioSelect,
    )
    words = forms.CharField(
        label=_("Everyday words"), max_length=LONGEST, help_text=_("Separate with spaces or commas.")
    )

    def clean_words(self) -> str:
        if not split_words(self.cleaned_data["words"]):
            raise forms.ValidationError(_("Enter at least one word."))
        return str(self.cleaned_data["words"])
