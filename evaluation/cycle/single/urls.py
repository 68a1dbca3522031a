from django.urls import path

from evaluation.cycle.single import views, year_views
from evaluation.cycle.single.all_meetings import views as all_meetings

urlpatterns = [
    path("hold/", views.hold_meeting, name="hold_meeting"),
    path("hold/<slug:code>/", views.single_meeting, name="single_meeting"),
    path("hold/<slug:code>/change/", views.revise_meeting, name="revise_meeting"),
    path("hold/<slug:code>/pack/", views.meeting_pack, name="meeting_pack"),
    path("hold/<slug:code>/result.svg", views.result_picture, name="result_picture"),
    path("hold/<slug:code>/phones/", views.prepare_phones, name="prepare_phones"),
    path("hold/<slug:code>/cancel/", views.call_off_meeting, name="call_off_meeting"),
    path("hold/<slug:code>/year/", year_views.join_year, name="join_year"),
    path("meetings/of-plan/<slug:code>/", all_meetings.meetings_sheet, name="meetings_sheet"),
    path("meetings/of-plan/<slug:code>/pack/", all_meetings.meetings_pack, name="meetings_pack"),
    path("plans/<slug:code>/by-constituency/", year_views.rate_by_constituency, name="rate_by_constituency"),
    path("plans/<slug:code>/add/", year_views.add_assessment, name="add_assessment"),
]
