"""A person without a mouse: Tab, Shift+Tab, Enter, Space and arrows, and the focus seen at every stop."""

from playwright.sync_api import Locator

from tests.e2e.browser import Visitor

FARTHEST = 60  # stops from one end of a page to the other
# seen: a ring around it or around what it stands in, and the place itself on the screen
STOP = """(targets) => {
    const e = document.querySelector(":focus");
    if (!e) return null;
    const { top, bottom } = e.getBoundingClientRect();
    const ringed = [e, e.parentElement].some((n) => getComputedStyle(n).outlineStyle !== "none");
    return {
        html: e.outerHTML.slice(0, 200),
        seen: ringed && bottom > 0 && top < innerHeight,
        words: e.labels?.[0]?.innerText || e.innerText,
        wanted: targets.includes(e),
    };
}"""


def tabs_to(visitor: Visitor, target: Locator | str, key: str = "Tab") -> None:
    """Press Tab (or Shift+Tab) until that, or what bears these words, is in focus; every stop is to be seen."""
    if not isinstance(target, str):
        target.wait_for(state="attached")
    for _ in range(FARTHEST):
        visitor.page.keyboard.press(key)
        stop = visitor.page.evaluate(STOP, []) if isinstance(target, str) else target.evaluate_all(STOP)
        if stop is None:
            continue  # the browser's own bar lies between the end of the page and its beginning
        assert stop["seen"], f"{stop['html']} is in focus, but nobody sees it"
        if target in stop["words"] if isinstance(target, str) else stop["wanted"]:
            return
    raise AssertionError(f"the keyboard does not reach {target}")


def presses_key(visitor: Visitor, words: str, key: str = "Enter") -> Visitor:
    """Go to the button or link of these words on the page itself and press it; what comes is checked."""
    tabs_to(visitor, visitor.control(words, within=visitor.page.locator("main")))
    visitor.page.locator(":focus").press(key)  # unlike the bare keyboard, it waits for a slow answer
    visitor.page.wait_for_load_state("load")
    return visitor.looks()


def is_in_focus(target: Locator) -> bool:
    return bool(target.evaluate("e => e === document.activeElement"))
