from django.contrib.auth.decorators import login_not_required
from django.urls import URLPattern, URLResolver, include, path

from config.web import views
from config.web.routing import ByFirstWord

handler400 = "config.web.views.bad_request"
handler403 = "config.web.views.forbidden"
handler404 = "config.web.views.not_found"
handler500 = "config.web.views.server_error"

pages: list[URLPattern | URLResolver] = [
    path(".well-known/security.txt", login_not_required(views.security_txt), name="security_txt"),
    path("components/", login_not_required(views.components), name="components"),
    path("find/", views.find, name="find"),
    path("help/", login_not_required(views.help_index), name="guides"),
    path("help/<slug:name>/", login_not_required(views.guide), name="guide"),
    path("language/", login_not_required(views.set_language), name="set_language"),
    path("stay-signed-in/", views.stay_signed_in, name="stay_signed_in"),
    path("text-size/", login_not_required(views.set_text_size), name="set_text_size"),
    path("", include("config.backups.urls")),
    path("", include("workflows.urls")),
    path("", include("evaluation.base.roster.urls")),
    path("", include("evaluation.administration.account.urls")),
    path("", include("evaluation.administration.log.urls")),
    path("", include("evaluation.administration.recording.urls")),
    path("", include("evaluation.work.duty.urls")),
    path("", include("evaluation.work.suggestion.urls")),
    path("", include("evaluation.work.station.urls")),
    path("", include("evaluation.work.library.urls")),
    path("", include("evaluation.administration.holiday.urls")),
    path("", include("evaluation.outcomes.figures.urls")),
    path("", include("evaluation.cycle.plan.urls")),
    path("", include("evaluation.cycle.report.urls")),
    path("", include("evaluation.cycle.opinion.urls")),
    path("", include("evaluation.cycle.rectification.urls")),
    path("", include("evaluation.outcomes.appraisal.urls")),
    path("", include("evaluation.outcomes.succession.urls")),
    path("", include("evaluation.outcomes.points.urls")),
    path("", include("evaluation.cycle.archive.urls")),
    path("", include("evaluation.cycle.meeting.urls")),
    path("", include("evaluation.cycle.result.urls")),
    path("", include("evaluation.cycle.single.urls")),
    path("", include("evaluation.cycle.review.urls")),
    path("", include("workflows.notices.urls")),
    path("", include("workflows.jobs.urls")),
    path("", include("evaluation.outcomes.public.urls")),
    path("", include("voting.urls")),
]
urlpatterns = [ByFirstWord(pages)]
