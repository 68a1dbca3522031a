// A sheet behaves as a spreadsheet does: keys, and always one blank row more. Pasting is in sheet_paste.js.
(() => {
  "use strict";
  const form = document.querySelector("form[data-sheet]");
  if (!form) return;
  const table = form.querySelector("table.grid");
  const blank = form.querySelector("template[data-blank-row]");
  const CONTROL = "textarea, select, input:not([type=hidden]):not([type=file])";
  const cellOf = (row, column) => row.rows[0].cells[column];
  const controlOf = (row, column) => (cellOf(row, column) ? cellOf(row, column).querySelector(CONTROL) : null);
  const controlsOf = (row) => [...row.rows[0].querySelectorAll(CONTROL)];
  const isBlank = (row) => "new" in row.dataset && controlsOf(row).every((box) => box.type === "checkbox" || !box.value);

  function fit(areas) {
    for (const area of areas) area.style.height = "";
    const heights = areas.map((area) => area.scrollHeight + area.offsetHeight - area.clientHeight);
    areas.forEach((area, place) => { if (area.value) area.style.height = `${heights[place]}px`; });
  }
  const fitAll = () => fit([...table.querySelectorAll("textarea")]);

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
    if (target.tagName !== "TEXTAREA") return;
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

  function neighbour(control, step) {
    const column = control.closest("td, th").cellIndex;
    const rows = [...table.tBodies];
    for (let place = rows.indexOf(control.closest("tbody")) + step; rows[place]; place += step) {
      if (controlOf(rows[place], column)) return controlOf(rows[place], column);
    }
    return null;
  }

  // as in Excel, Enter after a run of Tabs goes to where the run began, one row down
  let runFrom = null;
  table.addEventListener("mousedown", () => { runFrom = null; });
  form.addEventListener("keydown", (event) => {
    const control = event.target;
    if (event.isComposing || event.keyCode === 229 || !control.matches(CONTROL)) return;
    const command = event.ctrlKey || event.metaKey;
    if (event.key === "Enter" && command) {
      event.preventDefault();
      (form.querySelector(".actions .primary") || form.querySelector(".actions button")).click();
      return;
    }
    const row = control.closest(".grid > tbody");
    if (!row || !row.rows[0].contains(control)) return;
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

  window.sheet = { form, table, CONTROL, cellOf, controlOf, isBlank, addRow };
})();
