// Totals copied from Excel or Word fill the tally sheet. Names find their rows and headings their columns;
// figures alone begin at the cell that has the cursor. The server checks them like typed ones.
(() => {
  "use strict";
  const table = document.querySelector("form[data-tally] table.entry");
  if (!table) return;
  const note = document.querySelector("[data-not-pasted]");
  const plain = (text) => text.normalize("NFKC").replace(/\s/g, "");
  const unmarked = (name) => name.split("(")[0];
  const isFigure = (cell) => /^\d+票?$/.test(cell);
  const rows = [...table.tBodies].map((body) => ({
    name: plain((body.querySelector("th label") || { textContent: "" }).textContent), // none: a further criterion
    fields: [...body.querySelectorAll("td input")],
  }));
  const headings = rows[0].fields.map((field) => plain(field.closest("td").dataset.label));

  const rowNamed = (cell) => {
    const same = rows.filter(({ name }) => name === cell);
    const alike = same.length ? same : rows.filter(({ name }) => unmarked(name) === cell);
    return cell && alike.length === 1 ? rows.indexOf(alike[0]) : -1;
  };
  const columnHeaded = (cell) => {
    const word = (heading) => unmarked(heading).replace(/(票数?|行)$/, "");
    return cell ? headings.findIndex((heading) => word(heading) === word(cell)) : -1;
  };

  function place(pasted, cursor, set) {
    const top = rows.findIndex(({ fields }) => fields.includes(cursor));
    let lines = pasted.map((line) => line.map(plain));
    const head = lines.findIndex((cells) => !cells.some(isFigure) && cells.some((cell) => columnHeaded(cell) >= 0));
    const columns = head < 0 ? null : lines[head].map(columnHeaded);
    lines = lines.slice(head + 1);
    const hasWords = (cells) => cells.some((cell) => cell && !isFigure(cell));
    const hasNames = lines.some(hasWords);
    const left = [];
    let at = top - 1;
    const first = hasNames ? 0 : rows[top].fields.indexOf(cursor);
    let start = 0;
    for (const cells of lines.filter((line) => !hasNames || line.some(isFigure))) {
      const named = cells.findIndex((cell) => rowNamed(cell) >= 0);
      const goesOn = !hasNames || (at >= top - 1 && rows[at + 1] && !rows[at + 1].name);
      at = named >= 0 ? rowNamed(cells[named]) : goesOn ? at + 1 : -2;
      if (!rows[at]) {
        left.push(cells.filter(Boolean).slice(0, 3).join(" "));
        continue;
      }
      if (named >= 0) { // the figures follow the name, and words such as a post
        start = named + 1;
        while (cells[start] && !isFigure(cells[start])) start += 1;
      }
      const { fields } = rows[at];
      cells.forEach((cell, index) => {
        const field = fields[columns ? columns[index] : index >= start ? first + index - start : -1];
        if (field && (columns || !cell || isFigure(cell))) set(field, cell.replace(/票$/, ""));
      });
    }
    note.textContent = left.length ? `${note.dataset.notPasted} ${left.join("；")}` : "";
  }

  table.addEventListener("paste", (event) => {
    const pasted = window.pastedRows(event.clipboardData);
    const isBlock = pasted.length > 1 || (pasted.length === 1 && pasted[0].length > 1);
    if (!isBlock || !rows.some(({ fields }) => fields.includes(event.target))) return;
    event.preventDefault();
    window.undoable(table, (set) => place(pasted, event.target, set));
  });
  table.addEventListener("paste-undone", () => { note.textContent = ""; });
})();
