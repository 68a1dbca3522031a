// What axe-core could find fault with, without words, numbers and repetition: each kind of element in its place.
// Returns the kind of every element, and that of the page as a whole under `null`.
() => {
  const plain = (element) => {
    const attributes = [...element.attributes]
      .map(({ name, value }) => (/^(class|type|role|aria-(?!label))/.test(name) ? `${name}=${value.replace(/\d+/g, "0")}` : name))
      .sort();
    const named = "labels" in element ? element.labels?.length : Boolean(element.textContent.trim());
    return `${element.tagName}[${attributes}]${named}`;
  };
  const ids = [...document.querySelectorAll("[id]")].map((element) => element.id);
  const screen = `${innerWidth} ${document.documentElement.dataset.text}`;
  const parts = new Map([[null, `${ids.length - new Set(ids).size} ids twice`]]);
  const kinds = new Map(); // parents come before their children
  for (const element of document.querySelectorAll("*")) {
    kinds.set(element, plain(element));
    const place = [element.parentElement?.parentElement, element.parentElement, element];
    parts.set(element, [screen, ...place.map((one) => kinds.get(one))].join(">"));
  }
  return parts;
}
