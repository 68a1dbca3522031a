// What axe-core finds in the elements of a new kind, in all that they hold and in all that holds them.
async (kinds, known, options) => {
  if (!window.axe) loadAxe();
  const clean = new Set(known);
  const fresh = new Set([...kinds.keys()].filter((one) => !clean.has(kinds.get(one))));
  const exclude = [];
  if (!fresh.has(null)) {
    const around = new Set([document.documentElement, document.head, document.body]); // for the rules of whole pages
    for (let one of fresh) while ((one = one.parentElement)) around.add(one);
    const narrow = (element) => {
      if (fresh.has(element)) return;
      if (around.has(element)) [...element.children].forEach(narrow);
      else if (element.parentElement !== document.head) exclude.push(element);
    };
    narrow(document.documentElement);
  }
  // A sticky bar passes over every field in turn, and axe-core takes the sliver beside it for the size of the field.
  // So bars are judged in their own place in the page; `scroll-padding` keeps the focused field clear of them.
  const bars = [...document.querySelectorAll("main *")].filter((one) => getComputedStyle(one).position === "sticky");
  for (const bar of bars) bar.style.position = "static";
  const { violations } = await axe.run({ exclude }, options); // to hand over all that passed takes longer than to check it
  for (const bar of bars) bar.style.position = "";
  return violations;
}
