// The order of the agenda by arrows or by dragging; the numbers follow. Without this script they are typed.
(() => {
  "use strict";
  const list = document.querySelector("[data-agenda]");
  if (!list) return;
  const number = (row) => row.querySelector("input");

  const count = () => {
    let next = 1;
    for (const row of list.children) if (number(row).value) number(row).value = next++;
  };
  // the row goes to the place that was typed; whoever has no number reports elsewhere, and stands at the end
  const place = (event) => {
    const typed = event.target.value.normalize("NFKC").trim();
    if (!/^([1-9]\d*)?$/.test(typed)) return; // the server says what is wrong with it
    event.target.value = typed;
    const row = event.target.closest("li");
    const others = Array.from(list.children).filter((other) => other !== row);
    const speakers = others.filter((other) => number(other).value);
    const rows = [...speakers, ...others.filter((other) => !number(other).value)];
    const at = typed ? Math.min(typed - 1, speakers.length) : speakers.length;
    // the others move around it, so that it keeps the focus
    row.before(...rows.slice(0, at));
    row.after(...rows.slice(at));
    count();
  };

  for (const row of list.children) {
    row.draggable = true;
    for (const button of row.querySelectorAll("[data-move]")) button.hidden = false;
  }
  list.addEventListener("click", (event) => {
    const button = event.target.closest("[data-move]");
    if (!button) return;
    const row = button.closest("li");
    if (button.dataset.move === "up" && row.previousElementSibling) row.previousElementSibling.before(row);
    if (button.dataset.move === "down" && row.nextElementSibling) row.nextElementSibling.after(row);
    count();
    button.focus();
  });
  list.addEventListener("change", (event) => { if (event.detail !== "draft") place(event); });
  list.closest("form").addEventListener("draft-restored", () => {
    const rank = (row) => Number(number(row).value) || list.children.length + 1;
    list.append(...Array.from(list.children).sort((first, second) => rank(first) - rank(second)));
  });

  let dragged = null;
  list.addEventListener("dragstart", (event) => { dragged = event.target.closest("li"); });
  list.addEventListener("dragover", (event) => {
    const row = event.target.closest("li");
    if (!dragged || !row || row === dragged) return;
    event.preventDefault();
    const below = event.clientY > row.getBoundingClientRect().top + row.offsetHeight / 2;
    row[below ? "after" : "before"](dragged);
  });
  list.addEventListener("dragend", () => { dragged = null; count(); });
})();
