"""Pages that ask for a password say whose it is."""

from django.test import Client

from tests.people import PASSWORD, People, sign_in


def test_the_question_for_the_password_names_the_account_and_can_be_cancelled(people: People) -> None:
    browser, path = sign_in(people.insider), "/deputies/?format=xlsx"
    session = browser.session
    session["password_at"] = 0
    session.save()
    asked = browser.get(path, headers={"Referer": "/deputies/?q=a"}).text
    assert people.insider.user.username in asked
    assert 'href="/deputies/?q=a">取消' in asked
    for sent, offered in (("/deputies/?q=a", "/deputies/?q=a"), ("https://example.org/", "/")):
        again = browser.post(path, {"password_again": "guessed", "looked": "yes", "cancel_to": sent})
        assert f'href="{offered}">取消' in again.text


def test_sign_in_names_the_office_that_used_the_device_last(people: People, client: Client) -> None:
    client.cookies["office"] = str(people.town.pk)  # not signed
    assert str(people.town) not in client.get("/sign-in/").text
    answer = client.post("/sign-in/", {"username": people.insider.user.username, "password": PASSWORD})
    assert answer.cookies["office"]["path"] == "/sign-in/"
    client.post("/sign-out/")
    assert str(people.town) in client.get("/sign-in/").text
