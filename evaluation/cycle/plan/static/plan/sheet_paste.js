// Pasting into a sheet. Cells go down and across from the cursor as in Excel, unless headings or names say where
// they belong. What has no place, or more than one, is listed and left out.
(() => {
  "use strict";
  if (!window.sheet) return;
  const { form, table, headings, CONTROL, cellOf, columnOf, controlOf, isBlank, addRow } = window.sheet;
  const notice = form.querySelector("[data-not-pasted]");
  const NUMBERING = -2; // a column of running numbers, which nobody misses
  const LONGEST_HEADING = 16;
  const bare = (text) => text.normalize("NFKC").replace(/\s/g, "");
  const plain = (text) => bare(text).replace(/\p{P}/gu, "");
  const unmarked = (text) => bare(text).replace(/\(.*\)$/, ""); // without the mark that tells namesakes apart
  const isNew = (row) => "new" in row.dataset;
  const isKey = (column) => Boolean(headings[column]) && "key" in headings[column].dataset;
  const textOf = (row, column) => (controlOf(row, column) ? controlOf(row, column).value : cellOf(row, column).textContent);
  const choicesOf = (column) => [...form.querySelectorAll(`#choices-${headings[column].dataset.name} option`)].map(({ value }) => value);
  const storedRows = () => [...table.tBodies].filter((row) => !isNew(row));

  // -- columns -------------------------------------------------------------------------------

  const wordOf = (text) => bare(text).replace(/[(【[].*?[)】\]]|[*:/、及和与]/g, "");
  const wordsOf = (heading) => [heading.textContent, ...heading.dataset.words.split(" ")].map(wordOf);
  const columnCalled = (text) => (wordOf(text) ? headings.findIndex((heading) => wordsOf(heading).includes(wordOf(text))) : -1);
  const isLike = ({ dataset: { like } }, text) => Boolean(like) && text.length <= LONGEST_HEADING && new RegExp(like).test(wordOf(text));

  // the column of each heading: by its word, else by the importers' pattern; none is given twice
  function columnsHeaded(line) {
    const columns = line.map(() => -1);
    const assign = (columnFor) => line.forEach((text, place) => {
      if (columns[place] === -1 && !columns.includes(columnFor(text))) columns[place] = columnFor(text);
    });
    assign((text) => (table.dataset.numbering.split(" ").includes(bare(text)) ? NUMBERING : columnCalled(text)));
    assign((text) => headings.findIndex((heading, column) => !columns.includes(column) && isLike(heading, text)));
    return columns;
  }

  function isHeader(line, start, isName) {
    if (line.some(isName)) return false;
    const isChoice = (text) => headings.some((_heading, column) => choicesOf(column).some((choice) => bare(choice).startsWith(bare(text))));
    const called = line.filter((text) => columnCalled(text) >= 0 && !isChoice(text) && !text.startsWith("已"));
    if (line.length === 1) return called.length === 1 && columnCalled(line[0]) === start;
    return called.length > 0 && columnsHeaded(line).filter((column) => column !== -1).length > 1;
  }

  // Without headings: the names find the first column, a further key finds its own, and the rest follow.
  function columnsUnheaded(lines, start, isName) {
    const width = lines[0].length;
    const places = Array.from({ length: width }, (_none, place) => place);
    const isNumbered = width > 2 && lines.every(([text]) => /^\d*$/.test(text));
    const first = isNumbered ? 1 : 0;
    if (start === 0 && !isNumbered) return places;
    if (width === 1 || !lines.some((line) => isName(line[first]))) return places.map((place) => start + place);
    const hasKey = isKey(1) && storedRows().some((row) => lines.some((line) => line[first + 1] && plain(line[first + 1]) === plain(textOf(row, 1))));
    const next = hasKey || start + width - first - 1 > headings.length ? 1 : Math.max(start, 1);
    const rest = places.slice(0, width - first - 1).map((place) => next + place);
    return [...(isNumbered ? [NUMBERING] : []), 0, ...rest];
  }

  // return the column of each pasted one, and take the headings and what stands above them out of the lines
  function columnsFor(lines, start, leftOut) {
    const known = [...storedRows().map((row) => textOf(row, 0)), ...choicesOf(0)];
    const names = new Set([...known.map(bare), ...known.map(unmarked)]);
    const isName = (text) => Boolean(text) && names.has(bare(text));
    const header = lines.slice(0, lines[0].length > 1 ? 4 : 1).findIndex((line) => isHeader(line, start, isName));
    if (header < 0 || lines.slice(0, header).some((line) => line.some(isName))) return columnsUnheaded(lines, start, isName);
    const above = lines.splice(0, header + 1);
    const columns = columnsHeaded(above.pop());
    leftOut.push(...above.map((line) => line.join(" ").trim()).filter(Boolean));
    return columns;
  }

  // -- rows ----------------------------------------------------------------------------------

  // return a function that gives the stored rows which a line fits: the very words, else those without punctuation
  function rowFinder() {
    const keys = headings.map((_heading, column) => column).filter(isKey);
    const rows = storedRows().map((row) => {
      const texts = new Map(keys.map((column) => [column, textOf(row, column)]));
      const keyed = (spell) => new Map([...texts].map(([column, text]) => [column, spell(text, column)]));
      return { row, exact: keyed(bare), loose: keyed(plain), name: plain(unmarked(texts.get(0))) };
    });
    return (cells) => {
      const given = cells.filter(([column, text]) => text && isKey(column)).map(([column, text]) => [column, bare(text), plain(text)]);
      if (!given.some(([column]) => column === 0)) return [];
      const loose = rows.filter((each) => given.every(([column, , text]) => each.loose.get(column) === text || (column === 0 && each.name === text)));
      const exact = loose.filter((each) => given.every(([column, text]) => each.exact.get(column) === text));
      return (exact.length ? exact : loose).map(({ row }) => row);
    };
  }

  // return a function that gives the next new row: from the cursor if that is in one, else below all that is typed
  function newRowFinder(cursor) {
    const added = [...table.tBodies].filter(isNew);
    const typed = isNew(cursor) ? [] : added.filter((row) => !isBlank(row));
    const first = isNew(cursor) ? cursor : added[added.indexOf(typed[typed.length - 1]) + 1];
    let last = null;
    return (cells) => {
      // a line that was pasted before, and is not saved yet, goes to the same row again
      const same = typed.findIndex((row) => cells.every(([column, text]) => !controlOf(row, column) || bare(textOf(row, column)) === bare(text)));
      if (same >= 0) return typed.splice(same, 1)[0];
      last = (last ? last.nextElementSibling : first) || addRow();
      return last;
    };
  }

  // -- cells ---------------------------------------------------------------------------------

  // 是 or 否 as the importers know them, or the word of the column or one of its synonyms: 已办结, 未完成
  function tickFor(control, text) {
    const said = bare(text).toLowerCase();
    const label = bare(headings[columnOf(control)].textContent).replace(/^已/, "");
    const words = [label, ...(control.dataset.synonyms || "").split(" ").filter(Boolean)];
    const isWordAfter = (...starts) => starts.some((start) => words.some((word) => said === start + word));
    if (table.dataset.yes.split(" ").includes(said) || isWordAfter("", "已")) return true;
    return ["", ...table.dataset.no.split(" ")].includes(said) || isWordAfter("未", "不") ? false : undefined;
  }

  // what the control is to hold; undefined if it cannot hold this text
  function valueFor(control, text) {
    if (control.type === "checkbox") return tickFor(control, text);
    if (control.tagName === "INPUT") return text.replace(/\n/g, " ");
    if (control.tagName === "TEXTAREA") return text;
    const option = [...control.options].find((each) => (text ? bare(each.text) === bare(text) : !each.value));
    return option && option.value;
  }

  // a column with the same headings, which some rows have in place of this one: a tick, or a status
  function twinOf(column) {
    const words = headings[column] && headings[column].dataset.words;
    return headings.findIndex((heading, other) => words && other !== column && heading.dataset.words === words);
  }

  // fill a row, and return the texts that it has no place for
  function fill(row, cells, set) {
    return cells.filter(([column, text]) => {
      const control = controlOf(row, column) || controlOf(row, twinOf(column));
      const value = control ? valueFor(control, text) : undefined;
      if (value !== undefined) set(control, value);
      return value === undefined && text && !(cellOf(row, column) && plain(textOf(row, column)) === plain(text));
    }).map(([, text]) => text);
  }

  function place(lines, control, set) {
    const leftOut = [];
    const cursor = control.closest("tbody");
    const columns = columnsFor(lines, columnOf(control), leftOut);
    const isByName = columns.includes(0);
    const [rowsFitting, newRow, taken] = [rowFinder(), newRowFinder(cursor), new Set()];
    const onlyAdds = isNew(cursor) && "mayRepeat" in table.dataset;
    let below = cursor;
    for (const line of lines) {
      const cells = line.map((text, at) => [columns[at], text]).filter(([column]) => column !== NUMBERING);
      const whole = cells.map(([, text]) => text).filter(Boolean).join(" ");
      const fitting = isByName && !onlyAdds ? rowsFitting(cells) : [];
      if (fitting.length > 1) {
        leftOut.push(notice.dataset.several.replace("{line}", () => whole));
        continue;
      }
      const isStored = fitting.length === 1 && !taken.has(fitting[0]);
      const row = isStored ? fitting[0] : isByName ? newRow(cells) : below || addRow();
      const lost = row ? fill(row, isStored ? cells.filter(([column]) => !isKey(column)) : cells, set).join(" ") : whole;
      if (lost) leftOut.push(lost);
      taken.add(row);
      below = row && row.nextElementSibling;
    }
    return leftOut;
  }

  function tell(leftOut) {
    notice.lastElementChild.textContent = "";
    for (const text of leftOut) notice.lastElementChild.appendChild(document.createElement("p")).textContent = text;
    notice.hidden = !leftOut.length;
    if (leftOut.length) notice.scrollIntoView({ block: "nearest" });
  }

  table.addEventListener("paste", (event) => {
    const control = event.target;
    if (!control.matches(CONTROL) || !control.closest("tbody")) return;
    const lines = window.pastedRows(event.clipboardData);
    const isText = /^text/.test(control.type);
    const isEditing = isText && control.selectionEnd - control.selectionStart < control.value.length;
    const isOneCell = lines.length === 1 && lines[0].length === 1;
    const isQuoted = event.clipboardData.getData("text/plain").startsWith('"');
    if (!lines.length || (!lines.areCells && (isOneCell ? !isQuoted : isEditing))) return; // running text, as in any box
    event.preventDefault();
    if (!(isOneCell && isText)) {
      window.undoable(table, (set) => tell(place(lines, control, set)));
      return;
    }
    const upToCursor = control.value.slice(0, control.selectionStart) + valueFor(control, lines[0][0]);
    window.undoable(table, (set) => set(control, upToCursor + control.value.slice(control.selectionEnd)));
    control.setSelectionRange(upToCursor.length, upToCursor.length);
  });
  table.addEventListener("paste-undone", () => tell([]));
})();
