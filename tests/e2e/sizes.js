// What is too small, or wider than the screen, on the page as it is shown.
// Phones and voters' pages have text of 18 px and controls of 48. A signed-in page on a laptop has 13 and 32.
() => {
  const found = [];
  const shown = (element) =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !element.closest(".unseen, .skip");
  const name = (element) => `<${element.tagName.toLowerCase()} class="${element.className}"> ${element.textContent.trim().slice(0, 40)}`;
  const root = document.documentElement;
  const isOffice = root.matches(".desk") && innerWidth > 640;
  const [leastText, leastControl] = isOffice ? [13, 32] : [18, 48];
  if (root.scrollWidth > root.clientWidth + 1) {
    found.push(`wider than the screen: ${root.scrollWidth} px`);
    for (const element of document.querySelectorAll("main *")) {
      if (element.getBoundingClientRect().right > root.clientWidth + 1) found.push(`  ${name(element)}`);
    }
  }
  // a label or date that is wider than its column lies on the next one
  for (const element of document.querySelectorAll(".year b")) {
    if (element.scrollWidth > element.clientWidth + 1) found.push(`wider than its column: ${name(element)}`);
  }
  for (const element of document.querySelectorAll(".year li")) {
    const { right } = element.getBoundingClientRect();
    for (const part of element.querySelectorAll(".nowrap")) {
      if (shown(part) && part.getBoundingClientRect().right > right + 1) found.push(`wider than its column: ${name(part)}`);
    }
  }
  const words = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (words.nextNode()) {
    const element = words.currentNode.parentElement;
    if (!words.currentNode.data.trim() || element.closest("script, style, noscript, title, desc") || !shown(element)) continue;
    const size = parseFloat(getComputedStyle(element).fontSize);
    if (size < leastText) found.push(`text of ${size} px: ${name(element)}`);
  }
  const pressed = "button, .button, select, summary, input:not([type=hidden], [type=checkbox], [type=radio])";
  for (const element of document.querySelectorAll(pressed)) {
    const { height, width } = element.getBoundingClientRect();
    const least = isOffice && element.closest(".menu") ? 29 : leastControl; // the lines of the menu
    if (shown(element) && height && height < least - 0.5) found.push(`target of ${Math.round(width)} × ${Math.round(height)} px: ${name(element)}`);
  }
  return found.slice(0, 20);
}
