"""Presenter for the appraisal page."""

from django.db.models import Count
from django.utils.functional import cached_property
from django.utils.translation import gettext as _

from evaluation.appraisal.models import Appraisal


class AppraisalPage:
    """`show` is “best”, “talk” or empty for everyone; see `queries.deputy_appraisals`."""

    def __init__(self, appraisal: Appraisal, show: str = "") -> None:
        self.appraisal, self.scheme, self.show = appraisal, appraisal.scheme, show

    @property
    def sources(self) -> list[tuple[str, str]]:
        """Each source with its weight as a percentage."""
        whole = sum(source.weight for source in self.scheme.sources)
        return [(source.title, f"{round(source.weight * 100 / whole)}%") for source in self.scheme.sources]

    @cached_property
    def figures(self) -> list[dict[str, object]]:
        """The number of deputies in each band, and the number who need a formal talk."""
        counted = self.appraisal.deputy_appraisals.order_by().values_list("band", "talk").annotate(Count("pk"))
        rows = [(band, talk, count) for band, talk, count in counted]
        bands = [
            {"label": band.title, "value": sum(count for title, _talk, count in rows if title == band.title)}
            for band in self.scheme.bands
        ]
        talks = sum(count for _band, talk, count in rows if talk)
        return [*bands, {"label": _("Formal talk needed"), "value": talks, "late": talks > 0}]
