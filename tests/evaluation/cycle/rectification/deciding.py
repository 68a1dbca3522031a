"""The sheet of one deputy's problems, as a browser fills it in."""

from django.urls import reverse

from tests.people import sign_in
from tests.tabs import Tab


def sheet_about(about, by):
    """Return the sheet's form, which stands below the offer to add the stage if there is one."""
    client, address = sign_in(by), reverse("decide_problems", args=[about.code])
    page = client.get(address)
    return Tab(client, address, place=int('name="last_day"' in page.text), response=page)


def fill(tab, problem, /, **cells):
    """Type into the row that has these words. None removes a tick."""
    [row] = tab.root.xpath("//table/tbody[contains(., $problem)]/@id", problem=problem)
    for name, value in cells.items():
        tab.enter(f"{row}-{name}", *([] if value is None else [str(value)]))
    return tab
