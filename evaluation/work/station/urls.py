from django.urls import path

from evaluation.work.station.views import concerns, stars, stations, voters

urlpatterns = [
    path("stations/", stations.stations, name="stations"),
    path("stations/add/", stations.add_station, name="add_station"),
    path("stations/rules/", stations.station_rules, name="station_rules"),
    path("stations/stars/", stars.stars, name="stars"),
    path("stations/<slug:code>/", stations.station, name="station"),
    path("stations/<slug:code>/edit/", stations.edit_station, name="edit_station"),
    path("stations/<slug:code>/stars/", stars.station_stars, name="station_stars"),
    path("stations/<slug:code>/rota/", stations.plan_rota, name="plan_rota"),
    path("stations/<slug:code>/past-reception/", stations.record_reception, name="record_reception"),
    path("stations/<slug:code>/announce/", stations.announce_rota, name="announce_rota"),
    path("stations/<slug:code>/close-day/", stations.close_day, name="close_day"),
    path("stations/<slug:code>/hear/", stations.hear, name="hear"),
    path("stations/<slug:code>/poster/", stations.station_poster, name="station_poster"),
    path("stations/<slug:code>/poster.<slug:kind>", stations.station_poster_picture, name="station_poster_picture"),
    path("concerns/", concerns.concerns, name="concerns"),
    path("concerns/<slug:code>/", concerns.concern, name="concern"),
    path("concerns/<slug:code>/do/<slug:name>/", concerns.move_concern, name="move_concern"),
    path("concerns/<slug:code>/new-slip/", concerns.new_slip, name="new_slip"),
    path("concerns/<slug:code>/photo/<int:number>/", concerns.concern_photo, name="concern_photo"),
    path("meet/<slug:code>/", voters.meet, name="meet"),
    path("meet/<slug:code>/rota.ics", voters.rota_file, name="rota_file"),
    path("meet/<slug:code>/here/", voters.station_here, name="station_here"),
    path("slips/<slug:code>/", voters.slip, name="slip"),
]
