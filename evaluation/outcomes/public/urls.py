from django.urls import path

from evaluation.outcomes.public import feeds
from evaluation.outcomes.public.views import approvals, briefs, cards, consents, office, readers, reports, screen

urlpatterns = [
    path("public-site/", office.public_site, name="public_site"),
    path("public-site/write/", office.write_article, name="write_article"),
    path("public-site/briefs/<slug:code>/<slug:key>/", briefs.brief_as_news, name="brief_as_news"),
    path("public-site/articles/<slug:code>/", office.edit_article, name="edit_article"),
    path("public-site/articles/<slug:code>/html/", office.export_article, name="export_article"),
    path("public-site/articles/<slug:code>/<int:number>/", office.article_picture, name="article_picture"),
    path("public-site/suggestions/", approvals.list_approvals, name="list_approvals"),
    path("public-site/suggestions/<slug:code>/", approvals.approve_suggestion, name="approve_suggestion"),
    path("public-site/deputies/<int:number>/", office.my_public_page, name="public_page_of"),
    path("public-site/consents/", consents.record_consents, name="record_consents"),
    path("my-public-page/", office.my_public_page, name="my_public_page"),
    path("contact-cards/", cards.contact_cards, name="contact_cards"),
    path("contact-cards/<int:number>/photo/", cards.card_photo, name="card_photo"),
    path("say/<slug:code>/reports/<int:number>/", reports.report_for_voters, name="report_for_voters"),
    path("meet/<slug:code>/screen/", screen.station_screen, name="station_screen"),
    path("open/<slug:congress>/", readers.home, name="public_home"),
    path("open/<slug:congress>/deputies/", readers.deputies, name="public_deputies"),
    path("open/<slug:congress>/deputies/<int:number>/", readers.deputy, name="public_deputy"),
    path("open/<slug:congress>/deputies/<int:number>/photo/", readers.portrait, name="portrait"),
    path("open/<slug:congress>/deputies/<int:number>/term/", readers.term, name="public_term"),
    path("open/<slug:congress>/plan/", readers.plan, name="public_plan"),
    path("open/<slug:congress>/suggestions/", readers.suggestions, name="public_suggestions"),
    path("open/<slug:congress>/suggestions.atom", feeds.feed, {"kind": feeds.AnswersFeed}, name="suggestions_feed"),
    path("open/<slug:congress>/suggestions/<slug:code>/", readers.suggestion, name="public_suggestion"),
    path("open/<slug:congress>/promises/", readers.promises, name="public_promises"),
    path("open/<slug:congress>/results/", readers.results, name="public_results"),
    path("open/<slug:congress>/must-be-public/", readers.must_be_public, name="must_be_public"),
    path("open/<slug:congress>/stations.atom", feeds.feed, {"kind": feeds.ReceptionsFeed}, name="receptions_feed"),
    path("open/<slug:congress>/news.atom", feeds.feed, {"kind": feeds.NewsFeed}, name="news_feed"),
    path("open/<slug:congress>/news/<slug:code>/", readers.article, name="public_article"),
    path("open/<slug:congress>/news/<slug:code>/<int:number>/", readers.news_picture, name="news_picture"),
    path("open/<slug:congress>/news/", readers.news, name="public_news"),
]
