from django.urls import path

from workflows.overview import confirming_date, handing_over, tour, views

urlpatterns = [
    path("", views.my_todos, name="my_todos"),
    path("start/year/", views.start_year, name="start_year"),
    path("start/records/", views.bring_in_records, name="bring_in_records"),
    path("settings/health/", views.health, name="health"),
    path("settings/date/", confirming_date.confirm_date, name="confirm_date"),
    path("subordinates/", views.subordinates, name="subordinates"),
    path("people/<int:number>/hand-over/", handing_over.hand_over, name="hand_over"),
    path("tour/", tour.tour, name="tour"),
    path("year/", views.year, name="year"),
    path("year/<slug:code>/", views.year_of, name="year_of"),
    path("year/<slug:code>/outcome/", views.year_outcome, name="year_outcome"),
    path("year/<slug:code>/pictures/", views.year_charts, name="year_charts"),
    path("year/<slug:code>/pictures/<slug:name>.svg", views.year_picture, name="year_picture"),
    path("year/<slug:code>/page.<slug:kind>", views.year_page, name="year_page"),
    path("year/<slug:code>/remind/", views.remind_people, name="remind_people"),
    path("year/<slug:code>/results.xlsx", views.export_results, name="export_results"),
]
