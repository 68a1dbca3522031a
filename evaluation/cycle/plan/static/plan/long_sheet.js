// The server takes 10,000 fields, so a long sheet sends its cells in one (documents/forms/paging.py).
(() => {
  "use strict";
  const form = document.querySelector("form[data-sheet]");
  if (!form) return;
  const UNPACKED = 1000; // so many cells are sent as they are
  const limit = form.querySelector("[data-most-cells]");
  let cells = [];
  let packed = "";

  function entriesOf(cell) {
    if (cell.type === "checkbox" || cell.type === "radio") return cell.checked ? [[cell.name, cell.value]] : [];
    return [...(cell.selectedOptions || [cell])].map((holder) => [cell.name, holder.value]);
  }

  // before other scripts, which take the form for sent unless it is stopped
  addEventListener("submit", (event) => {
    if (event.target !== form) return;
    cells = [...form.querySelectorAll(".grid [name]:enabled:not(button):not([type=file])")];
    const entries = cells.flatMap(entriesOf);
    packed = JSON.stringify(entries);
    const megabytes = new Blob([packed]).size / 2 ** 20;
    limit.hidden = entries.length <= limit.dataset.mostCells && megabytes <= limit.dataset.mostMegabytes;
    if (limit.hidden) return;
    event.preventDefault();
    limit.setAttribute("role", "alert");
    Object.assign(limit, { className: "notice refusal", textContent: limit.dataset.says }).focus();
  }, true);

  // after them: the browser reads the form as soon as this event ends, and then the cells are given back
  addEventListener("submit", (event) => {
    if (event.target !== form || event.defaultPrevented || cells.length <= UNPACKED) return;
    const field = Object.assign(document.createElement("input"), { type: "hidden", name: "packed_cells", value: packed });
    const names = new Map(cells.map((cell) => [cell, cell.name]));
    for (const cell of cells) cell.removeAttribute("name");
    form.append(field);
    const giveBack = () => {
      if (!field.isConnected) return;
      field.remove();
      names.forEach((name, cell) => { cell.name = name; });
    };
    form.addEventListener("formdata", giveBack, { once: true });
    setTimeout(giveBack); // for a browser without that event
  });
})();
