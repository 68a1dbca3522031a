// Remarks and the passages that they are about. Without this script a paragraph is chosen from a list.
(() => {
  "use strict";

  // the deputy: a remark leads to its passage in the text
  const text = document.querySelector("form.writer textarea");
  function select(at, length) {
    text.focus();
    text.setSelectionRange(at, at); // the browser scrolls to where the cursor is put
    text.blur();
    text.focus();
    text.setSelectionRange(at, at + length);
  }
  for (const button of document.querySelectorAll("[data-shows]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      const at = text.value.indexOf(button.dataset.shows);
      if (at >= 0) select(at, button.dataset.shows.length);
    });
  }

  // a question (questions.py) is selected as a whole, so that the answer takes its place
  function questions() {
    const pattern = /【请回答：(?:[^【】\n]*】|[^【】\n]*？|)/g;
    const places = [];
    for (let match; (match = pattern.exec(text.value)); ) places.push([match.index, match[0].length]);
    return places;
  }
  if (text) {
    const offer = () => { text.form.querySelector("[data-next-question]").hidden = !questions().length; };
    offer();
    let passed = 0; // where the question ends that was selected last
    text.addEventListener("input", () => {
      passed = text.selectionEnd;
      offer();
    });
    text.form.addEventListener("click", ({ target }) => {
      const all = questions();
      const { selectionStart: cursor, selectionEnd: end } = text;
      const next = target.closest("[data-next-question]") && (all.find(([at]) => at >= passed) || all[0]);
      const tapped = target === text && cursor === end && all.find(([at, length]) => at < cursor && cursor < at + length);
      const [at, length] = next || tapped || [];
      if (!length) return;
      passed = at + length;
      if (next) select(at, length);
      else text.setSelectionRange(at, passed);
    });
  }

  // on a phone the lists beside the text are folded above it
  if (matchMedia("(max-width: 62em)").matches) {
    for (const list of document.querySelectorAll("[data-folds]")) list.open = false;
  }

  // the reviewer and the office: selected words are the passage to mark, and the form comes beside them
  let waiting;
  document.addEventListener("selectionchange", () => {
    clearTimeout(waiting);
    waiting = setTimeout(choose, 400);
  });

  function choose() {
    const remark = document.getElementById("new-remark");
    const selection = document.getSelection();
    const words = selection.toString().trim();
    const from = selection.anchorNode;
    if (!remark || !words || !from) return;
    const passage = (from.nodeType === Node.ELEMENT_NODE ? from : from.parentElement).closest("[data-passage]");
    if (!passage) return;
    const list = remark.querySelector("select");
    const chosen = list.querySelector("[data-selected]") || list.appendChild(document.createElement("option"));
    chosen.dataset.selected = "yes";
    chosen.value = words;
    chosen.textContent = words.length > 40 ? `${words.slice(0, 40)}…` : words;
    chosen.selected = true;
    passage.parentElement.append(remark);
  }
})();
