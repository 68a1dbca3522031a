// Shows the report of the chosen row beside the sheet. A decision made there is typed into that row, and saved with the sheet.
(() => {
  "use strict";
  const pane = document.querySelector(".reading");
  if (!pane || !window.sheet) return;
  const { form, table, headings, controlOf } = window.sheet;
  const texts = pane.querySelector("[data-texts]");
  const slot = pane.querySelector("[data-chosen]");
  const bar = pane.querySelector("[data-review]");
  const remarks = bar.querySelector("input");
  const save = form.querySelector(".save-bar .primary");
  const linkOf = (row) => row.querySelector("[data-reads]");
  const cellOf = (row, name) => controlOf(row, headings.findIndex((heading) => heading.dataset.name === name));
  const textOf = (row) => (linkOf(row).hash ? document.getElementById(linkOf(row).hash.slice(1)).parentElement : null);
  const rows = [...table.tBodies].filter(linkOf);
  const loaded = new Map(); // by row, so that a comment which is being typed outlasts a look at another report
  let chosen = null;

  // Until the stored report has come, or if it does not come, the text that the page brought stays in view.
  async function load(row) {
    const address = linkOf(row).dataset.reads;
    if (!address || loaded.has(row)) return;
    const answer = await fetch(address, { credentials: "same-origin" });
    if (!answer.ok || answer.redirected) throw new Error(answer.statusText);
    const report = document.createElement("div");
    report.innerHTML = await answer.text();
    window.htmx.process(report);
    loaded.set(row, report);
  }

  function show(row) {
    if (row !== chosen) return;
    const [report, text] = [loaded.get(row), textOf(row)];
    if (report && report.parentElement === slot) return;
    while (slot.firstChild) slot.firstChild.remove();
    for (const other of rows.map(textOf)) if (other) other.hidden = other === text && Boolean(report);
    if (report) slot.appendChild(report);
    else if (text) text.open = true;
    texts.scrollTop = report || !text ? 0 : text.offsetTop;
  }

  function choose(row) {
    if (row === chosen || !rows.includes(row)) return;
    if (chosen) delete chosen.dataset.current;
    chosen = row;
    row.dataset.current = "";
    bar.hidden = false;
    const isOpen = Boolean(cellOf(row, "decision"));
    for (const control of bar.querySelectorAll("[data-decides]")) control.hidden = !isOpen;
    bar.querySelector("[data-next]").hidden = isOpen;
    remarks.value = isOpen ? cellOf(row, "remarks").value : "";
    show(row);
    load(row).then(() => show(row), () => { if (row === chosen) slot.textContent = slot.dataset.failed; });
  }

  function type(name, value) {
    window.undoable(table, (set) => set(cellOf(chosen, name), value));
  }

  // A comment that was typed and not added would be lost by deciding or saving, so both lead back to it.
  function showsUnaddedComment(among) {
    const commentOf = (row) => loaded.has(row) && loaded.get(row).querySelector("textarea");
    const row = among.find((other) => commentOf(other) && commentOf(other).value.trim());
    if (!row) return false;
    choose(row);
    const comment = commentOf(row);
    comment.setCustomValidity(slot.dataset.notAdded);
    comment.reportValidity();
    for (const name of ["input", "blur"]) comment.addEventListener(name, () => comment.setCustomValidity(""), { once: true });
    return true;
  }

  function goOn() {
    const next = rows[rows.indexOf(chosen) + 1];
    if (next) {
      choose(next);
      next.scrollIntoView({ block: "nearest" });
    }
    const onward = bar.querySelector(cellOf(chosen, "decision") ? "[data-accepts]" : "[data-next]");
    (next ? onward : save || onward).focus();
  }

  table.addEventListener("focusin", ({ target }) => choose(target.closest("tbody")));
  table.addEventListener("click", (event) => {
    choose(event.target.closest("tbody"));
    if (!event.target.matches("[data-reads]")) return;
    event.preventDefault();
    texts.focus();
  });
  table.addEventListener("input", ({ target }) => {
    if (chosen && target === cellOf(chosen, "remarks") && document.activeElement !== remarks) remarks.value = target.value;
  });
  remarks.addEventListener("input", () => type("remarks", remarks.value));
  bar.addEventListener("click", ({ target }) => {
    if (target.matches("button") && showsUnaddedComment([chosen])) return;
    if (target.dataset.decision) {
      // Whoever decides one by one has not decided on the others.
      const forAll = form.querySelector("select[name=decision]");
      if (forAll) forAll.value = "later";
      type("decision", target.dataset.decision);
      const lacksReason = !("accepts" in target.dataset) && !remarks.value.trim() && !slot.querySelector(".remark:not(.soft):not(fieldset)");
      if (lacksReason) remarks.focus();
      else goOn();
    } else if ("next" in target.dataset) goOn();
  });
  if (save) {
    save.addEventListener("click", (event) => { if (showsUnaddedComment(rows)) event.preventDefault(); });
    pane.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      save.click();
    });
  }
  if (rows.length && !rows.some(textOf)) choose(rows[0]);
})();
