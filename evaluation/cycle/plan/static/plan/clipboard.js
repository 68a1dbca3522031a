// What Excel or Word put on the clipboard, as rows of texts; and Ctrl+Z for a paste that a script carried out.
window.pastedRows = (() => {
  "use strict";

  function textOf(cell) {
    const plain = (node) => node.textContent.replace(/\s+/g, " ").replace(/ ?\ue000 ?/g, "\n").trim();
    for (const end of cell.querySelectorAll("br")) end.replaceWith("\ue000");
    const paragraphs = [...cell.querySelectorAll("p")];
    return paragraphs.length ? paragraphs.map(plain).filter(Boolean).join("\n") : plain(cell);
  }

  // a cell that is joined downwards holds for each of its rows
  function fromTable(table) {
    const rows = [...table.rows].map(() => []);
    [...table.rows].forEach((row, top) => {
      let left = 0;
      for (const cell of row.cells) {
        while (rows[top][left] !== undefined) left += 1;
        const text = textOf(cell);
        for (const covered of rows.slice(top, top + cell.rowSpan)) {
          for (let step = 0; step < cell.colSpan; step += 1) covered[left + step] = step ? "" : text;
        }
      }
    });
    return rows.map((row) => Array.from(row, (text) => text || ""));
  }

  // a spreadsheet puts a cell with a line break, a tab or a quotation mark in quotation marks
  function fromText(text) {
    const rows = [[]];
    const cell = /(?:"([^"\n\t]*(?:[\n\t]|"")(?:[^"]|"")*)"|([^\t\n]*))(\t|\n|$)/y;
    const whole = text.replace(/\r\n?/g, "\n").replace(/\n$/, "");
    for (let part = cell.exec(whole); part; part = part[3] ? cell.exec(whole) : null) {
      rows[rows.length - 1].push((part[1] === undefined ? part[2] : part[1].replace(/""/g, '"')).trim());
      if (part[3] === "\n") rows.push([]);
    }
    return rows;
  }

  // `areCells` of the answer says whether they were copied from a table, and not from running text
  return (copied) => {
    // styles would only make the browser complain about the page's policy
    const markup = copied.getData("text/html").replace(/<style[^]*?<\/style>|\sstyle=(?:"[^"]*"|'[^']*')/gi, "");
    const table = new DOMParser().parseFromString(markup, "text/html").querySelector("table");
    const text = copied.getData("text/plain");
    const rows = table ? fromTable(table) : fromText(text);
    const width = rows.reduce((most, row) => Math.max(most, row.length), 1);
    const full = rows.map((row) => Array.from({ length: width }, (_none, place) => row[place] || ""));
    return Object.assign(full, { areCells: Boolean(table) || width > 1 || (!markup && text.endsWith("\r\n")) });
  };
})();

// `undoable(table, paste)` runs `paste(set)`, which fills controls by `set(control, value)`.
// The browser undoes typing by itself. When that is undone, Ctrl+Z takes back the paste before it.
window.undoable = (() => {
  "use strict";
  const steps = []; // a paste is a map from its controls to [before, after]; typing is [control, before]
  const watched = new WeakSet();
  const valueOf = (control) => (control.type === "checkbox" ? control.checked : control.value);

  function write(control, value) {
    control[control.type === "checkbox" ? "checked" : "value"] = value;
    control.dispatchEvent(new Event("input", { bubbles: true }));
  }

  function noteTyping({ target, inputType }) {
    const last = steps[steps.length - 1];
    if (last && last[0] !== target && !/^history/.test(inputType) && /^text/.test(target.type)) steps.push([target, target.value]);
  }

  function undo(event) {
    const isUndo = event.inputType === "historyUndo"
      || ((event.ctrlKey || event.metaKey) && !event.shiftKey && event.key.toLowerCase() === "z");
    if (!isUndo) return;
    let last = steps[steps.length - 1];
    for (; Array.isArray(last) && last[0].value === last[1]; last = steps[steps.length - 1]) steps.pop();
    if (!(last instanceof Map)) return;
    event.preventDefault();
    for (const [control, [before, after]] of steps.pop()) if (valueOf(control) === after) write(control, before);
    event.currentTarget.dispatchEvent(new Event("paste-undone"));
  }

  return (table, paste) => {
    if (!watched.has(table)) {
      watched.add(table);
      table.addEventListener("beforeinput", noteTyping);
      for (const type of ["keydown", "beforeinput"]) table.addEventListener(type, undo);
    }
    const step = new Map();
    paste((control, value) => {
      const [before] = step.get(control) || [valueOf(control)];
      write(control, value);
      step.set(control, [before, valueOf(control)]);
    });
    if (step.size) steps.push(step);
  };
})();
