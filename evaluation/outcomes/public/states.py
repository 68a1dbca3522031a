from django.db.models import TextChoices
from django.utils.translation import gettext_lazy as _


class Part(TextChoices):
    """Sections of the public site, each enabled separately."""

    NEWS = "news", _("News and notices")
    DEPUTIES = "deputies", _("Deputies: name, level, group and constituency")
    POSTS = "posts", _("Employer and job title (with the deputy's consent)")
    PHOTOGRAPHS = "photographs", _("Photo and profile (with the deputy's consent)")
    PHONES = "phones", _("A phone number for voters (with the deputy's consent)")
    DUTY = "duty", _("Each deputy's work during the year")
    ATTENDED = "attended", _("Each deputy's term: activities by year")
    PROPOSED = "proposed", _("Each deputy's term: suggestions and motions by year")
    HONOURS = "honours", _("Each deputy's term: honours")
    STATIONS = "stations", _("Stations, reception days and writing to a deputy")
    PLAN = "plan", _("Annual deputy work plan, once published")
    SUGGESTIONS = "suggestions", _("Suggestions and replies")
    PROMISES = "promises", _("Promises made in replies and whether they were kept")
    RESULTS = "results", _("Evaluation results that were announced or published")


OF_TERM = (Part.ATTENDED, Part.PROPOSED, Part.HONOURS)  # the columns of the public duty file


class ArticleKind(TextChoices):
    NEWS = "news", _("News")
    NOTICE = "notice", _("Notice")
    REPORT = "report", _("Annual report")
