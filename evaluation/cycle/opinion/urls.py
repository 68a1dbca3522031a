from django.urls import path

from evaluation.cycle.opinion.views import opinions, posters, topics
from evaluation.cycle.opinion.views.survey import opinion_survey

urlpatterns = [
    path("opinions/", opinions.list_opinions, name="list_opinions"),
    path("opinions/add/", opinions.add_opinion, name="add_opinion"),
    path("opinions/import/", opinions.import_opinions, name="import_opinions"),
    path("opinions/close/", opinions.close_collections, name="close_collections"),
    path("opinions/mine/", opinions.my_opinions, name="my_opinions"),
    path("opinions/about/<slug:code>/", opinions.moderate_opinions, name="moderate_opinions"),
    path("opinions/topics/", topics.opinion_topics, name="opinion_topics"),
    path("opinions/topics/remove/", topics.remove_topic_words, name="remove_topic_words"),
    path("opinions/about/<slug:code>/poster/", posters.make_poster, name="make_poster"),
    path("opinions/about/<slug:code>/close/", opinions.close_collection, name="close_collection"),
    path("opinions/about/<slug:code>/reopen/", opinions.reopen_collection, name="reopen_collection"),
    path("opinions/of/<slug:code>/poster/", posters.make_plan_poster, name="make_plan_poster"),
    path("opinions/of/<slug:code>/survey/", opinion_survey, name="opinion_survey"),
    path("posters/<slug:code>/reports/", posters.show_reports, name="show_reports"),
    path("posters/<slug:code>/", posters.poster, name="poster"),
    path("posters/<slug:code>/poster.<slug:kind>", posters.poster_picture, name="poster_picture"),
    path("say/<slug:code>/", posters.post_opinion, name="post_opinion"),
]
