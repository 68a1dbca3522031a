// A sheet behaves as a spreadsheet does: keys, and always one blank row more. Pasting is in sheet_paste.js.
(() => {
  "use strict";
  const form = document.querySelector("form[data-sheet]");
  if (!form) return;
  const table = form.querySelector("table.grid");
  const blank = form.querySelector("template[data-blank-row]");
  const CONTROL = "textarea, select, input:not([type=hidden]):not([type=file])";
  // A column has its number whether it stands in the row or among the row's folded cells.
  const headings = [...table.querySelectorAll("thead th[data-name]")];
  const placeOf = headings.map((heading) => headings.filter((other) => other.hidden === heading.hidden).indexOf(heading));
  const foldOf = (row) => row.querySelector("[data-more]");
  const cellOf = (row, column) => headings[column] && (headings[column].hidden ? foldOf(row).cells[0].children : row.rows[0].cells)[placeOf[column]];
  const controlOf = (row, column) => (cellOf(row, column) ? cellOf(row, column).querySelector(CONTROL) : null);
  const controlsOf = (row) => headings.map((_heading, column) => controlOf(row, column)).filter(Boolean);
  const columnOf = (control) => headings.findIndex((_heading, column) => cellOf(control.closest("tbody"), column).contains(control));
  const isBlank = (row) => "new" in row.dataset && controlsOf(row).every((box) => box.type === "checkbox" || !box.value);

  // Nothing is cut off: a text area grows, and a line that is too long for its box stands whole below it.
  const TYPED = "textarea, input[type=text]";
  function fit(boxes) {
    const areas = boxes.filter((box) => box.tagName === "TEXTAREA");
    const lines = boxes.filter((box) => box.tagName === "INPUT");
    for (const area of areas) area.style.height = "";
    const heights = areas.map((area) => area.scrollHeight + area.offsetHeight - area.clientHeight);
    const cutOff = new Set(lines.filter((line) => line.scrollWidth > line.clientWidth + 1));
    areas.forEach((area, place) => { if (area.value) area.style.height = `${heights[place]}px`; });
    for (const line of lines) {
      if (cutOff.has(line)) line.parentElement.dataset.whole = line.value;
      else delete line.parentElement.dataset.whole;
    }
  }
  const fitAll = () => fit([...table.querySelectorAll(TYPED)]);

  function unfold(row, isOpen) {
    foldOf(row).toggleAttribute("data-open", isOpen);
    row.querySelector("[aria-expanded]").setAttribute("aria-expanded", isOpen);
    fit([...foldOf(row).querySelectorAll(TYPED)]);
  }
  table.dataset.folds = ""; // without this script all cells are in view
  table.addEventListener("click", ({ target }) => {
    if (target.matches("[aria-expanded]")) unfold(target.closest("tbody"), target.getAttribute("aria-expanded") === "false");
  });
  // nothing that was pasted or brought back stays out of sight
  table.addEventListener("input", ({ target }) => {
    if (target.closest("[data-more]:not([data-open])") && (target.type === "checkbox" || target.value)) unfold(target.closest("tbody"), true);
  });

  for (const all of table.querySelectorAll("[data-ticks-all]")) {
    const boxes = () => [...table.tBodies].map((row) => controlOf(row, headings.indexOf(all.parentElement))).filter(Boolean);
    const follow = () => { all.checked = boxes().every((box) => box.checked); };
    all.hidden = !boxes().length;
    all.parentElement.toggleAttribute("data-has-ticks", !all.hidden);
    all.addEventListener("change", () => {
      const { checked } = all;
      window.undoable(table, (set) => boxes().forEach((box) => set(box, checked)));
    });
    table.addEventListener("change", follow);
    follow();
  }

  const firstAdded = table.tBodies.length + 1;
  const blankMarkup = blank && blank.innerHTML;
  const blankRow = (number) => blankMarkup.replace(/__number__/g, number);

  // null if this sheet takes no new rows
  function addRow() {
    if (!blank) return null;
    const last = table.lastElementChild;
    let number = Math.max(Number(last.id.replace("new", "")) + 1 || 0, firstAdded);
    while (document.getElementById(`new${number}`)) number += 1;
    table.insertAdjacentHTML("beforeend", blankRow(number));
    return table.lastElementChild;
  }

  const unfitted = new Set(); // measured once for all the cells of a paste
  table.addEventListener("input", ({ target }) => {
    if (target.closest("tbody") === table.lastElementChild) addRow();
    if (!target.matches(TYPED)) return;
    if (!unfitted.size) {
      Promise.resolve().then(() => {
        fit([...unfitted]);
        unfitted.clear();
      });
    }
    unfitted.add(target);
  });
  // keep.js brings back what was typed in rows that had been added, and the empty rows between them
  form.addEventListener("fields-missing", ({ detail }) => {
    const numbers = detail.map((name) => /^new(\d+)-/.exec(name)).filter(Boolean).map(([, number]) => Number(number));
    if (!blank || !numbers.length) return;
    const last = numbers.reduce((most, number) => Math.max(most, number));
    const first = numbers.reduce((least, number) => Math.min(least, number), firstAdded);
    const rows = Array.from({ length: last - first + 1 }, (_none, step) => first + step)
      .filter((number) => !document.getElementById(`new${number}`));
    table.insertAdjacentHTML("beforeend", rows.map(blankRow).join(""));
  });
  addEventListener("load", () => {
    if (blank && !isBlank(table.lastElementChild)) addRow();
    fitAll();
    const fault = table.querySelector("[data-faulty]");
    if (fault && !form.querySelector("[data-errors] a")) (fault.querySelector("[aria-invalid]") || controlsOf(fault)[0] || fault).focus();
  });
  addEventListener("resize", fitAll);

  // A box has the height that the screen gave it, so the paper gets its text instead.
  addEventListener("beforeprint", () => {
    for (const box of table.querySelectorAll(TYPED)) {
      const text = document.createElement("div");
      text.classList.add("cell-text", "paper-only");
      text.textContent = box.value;
      box.after(text);
    }
    for (const row of table.tBodies) row.classList.toggle("no-print", isBlank(row));
    table.dataset.printed = "";
  });
  addEventListener("afterprint", () => {
    for (const text of table.querySelectorAll(".cell-text")) text.remove();
  });

  // the next control of the same column that is in view
  function neighbour(control, step) {
    const column = columnOf(control);
    const rows = [...table.tBodies];
    for (let place = rows.indexOf(control.closest("tbody")) + step; rows[place]; place += step) {
      const next = controlOf(rows[place], column);
      if (next && !next.closest("[data-more]:not([data-open])")) return next;
    }
    return null;
  }

  // the space bar ticks a row that was read, and goes on to the next that has no tick
  table.addEventListener("click", ({ target, detail }) => {
    if (detail || !target.checked || !target.matches("[data-moves-on]")) return;
    const boxes = [...table.querySelectorAll("[data-moves-on]")];
    const next = boxes.slice(boxes.indexOf(target) + 1).find((box) => !box.checked);
    if (next) next.focus();
  });

  // as in Excel, Enter after a run of Tabs goes to where the run began, one row down
  let runFrom = null;
  table.addEventListener("mousedown", () => { runFrom = null; });
  form.addEventListener("keydown", (event) => {
    const control = event.target;
    if (event.isComposing || event.keyCode === 229 || !control.matches(CONTROL)) return;
    const command = event.ctrlKey || event.metaKey;
    if (event.key === "Enter" && command) {
      event.preventDefault();
      (form.querySelector(".save-bar .primary") || form.querySelector(".save-bar button")).click();
      return;
    }
    const row = control.closest(".grid > tbody");
    if (!row || columnOf(control) < 0) return;
    if (runFrom && runFrom.closest("tbody") !== row) runFrom = null;
    const isLine = control.tagName === "INPUT" && !control.hasAttribute("list") && control.type !== "radio";
    let next;
    if (event.key === "Tab") runFrom = runFrom || control;
    else if (event.key === "Enter" && event.altKey && control.tagName === "TEXTAREA") control.setRangeText("\n", control.selectionStart, control.selectionEnd, "end");
    else if (event.key === "Enter" && !(event.shiftKey && control.tagName === "TEXTAREA")) next = neighbour(runFrom || control, 1);
    else if (isLine && /^Arrow(Up|Down)$/.test(event.key)) next = neighbour(control, event.key === "ArrowUp" ? -1 : 1);
    else if (command && event.key.toLowerCase() === "d") {
      const above = neighbour(control, -1);
      if (above) window.undoable(table, (set) => set(control, above.type === "checkbox" ? above.checked : above.value));
      next = null;
    }
    if (next !== undefined) event.preventDefault();
    if (next) next.focus();
  });

  window.sheet = { form, table, headings, CONTROL, cellOf, columnOf, controlOf, isBlank, addRow };
})();
