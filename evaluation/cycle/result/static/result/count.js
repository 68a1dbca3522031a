// The count in the hall. paper.js fills in one ballot; this adds it to its pile, in the box that the server reads.
// A box holds its piles sorted, so neither this tab's storage nor a request has the order of the ballots.
(() => {
  "use strict";
  const typing = document.getElementById("typing");
  const sheet = document.querySelector("form[data-tally]");
  const [add, pile, undo, again] = ["add", "pile", "undo", "again"].map((id) => document.getElementById(id));
  const [number, name, says, count, list] = ["number", "name", "says", "count", "piles"]
    .map((part) => typing.querySelector(`[data-${part}]`));
  const marks = [...typing.querySelectorAll(".entry input")];
  const { ballots: first, ballots_again: second } = sheet.elements;
  const LARGEST_PILE = 9999;
  if (!marks.length) return;
  let last = null; // for "take back", and only until the page is left

  const box = () => (again.checked ? second : first);
  const pilesIn = ({ value }) => {
    const piles = new Map();
    for (const line of value.split("\n").map((typed) => typed.trim()).filter(Boolean)) {
      const [, keys, size] = /^(.+?)(?:\*(\d+))?$/.exec(line);
      piles.set(keys, (piles.get(keys) || 0) + Number(size || 1));
    }
    return piles;
  };
  const ballotsIn = (field) => [...pilesIn(field).values()].reduce((sum, size) => sum + size, 0);

  function change(field, keys, by) {
    const piles = pilesIn(field);
    piles.set(keys, (piles.get(keys) || 0) + by);
    field.value = [...piles].filter(([, size]) => size > 0).map((each) => each.join("*")).sort().join("\n");
    field.dispatchEvent(new Event("input", { bubbles: true })); // it is kept in the tab, and checked
    last = by > 0 ? [field, keys, -by] : null;
    draw();
  }

  function draw() {
    number.textContent = number.dataset.number.replace("{number}", ballotsIn(box()) + 1);
    count.textContent = count.dataset[again.checked || second.value ? "again" : "count"]
      .replace("{first}", ballotsIn(first)).replace("{second}", ballotsIn(second));
    undo.disabled = !last;
    list.textContent = "";
    [first, second].forEach(drawPiles);
  }

  function drawPiles(field) {
    const entry = second.value ? `${field.dataset.entry} ` : "";
    for (const [keys, size] of pilesIn(field)) {
      const row = list.appendChild(document.createElement("li"));
      const out = Object.assign(document.createElement("button"), { type: "button", textContent: list.dataset.piles });
      out.setAttribute("aria-label", `${list.dataset.piles} ${entry}${keys}`);
      out.addEventListener("click", () => {
        again.checked = field === second; // what is typed next takes its place
        change(field, keys, -1);
        marks[0].focus();
      });
      row.append(Object.assign(document.createElement("span"), { textContent: `${entry}${keys} × ${size}` }), out);
    }
  }

  function refuse(sentence, field) {
    says.textContent = sentence;
    field.focus();
  }

  typing.addEventListener("submit", (event) => {
    event.preventDefault();
    const open = marks.find(({ value }) => !value);
    const size = Number(pile.value.normalize("NFKC"));
    if (open) return refuse(typing.dataset.incomplete.replace("{name}", open.labels[0].textContent), open);
    if (!Number.isInteger(size) || size < 1 || size > LARGEST_PILE) return refuse(typing.dataset.pile, pile);
    change(box(), marks.map(({ value }) => value).join(""), size);
    for (const mark of marks) mark.value = "";
    pile.value = "1";
    refuse("", marks[0]);
  });
  typing.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (event.key === "+") pile.focus();
    else if (event.target !== add) return;
    else if (event.key === "Backspace") marks[marks.length - 1].focus();
    else if (/^\S$/.test(event.key)) says.textContent = typing.dataset.full;
    else return;
    event.preventDefault();
  });
  typing.addEventListener("focusin", ({ target }) => {
    name.textContent = marks.includes(target) ? `· ${target.labels[0].textContent}` : "";
    if (target === pile) pile.select();
  });
  undo.addEventListener("click", () => { change(...last); marks[0].focus(); });
  again.addEventListener("change", () => { last = null; draw(); marks[0].focus(); });
  sheet.addEventListener("submit", (event) => {
    if (!marks.some(({ value }) => value)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    refuse(typing.dataset.unsent, add);
  }, true);

  for (const part of document.querySelectorAll("[data-scripted]")) part.hidden = false;
  sheet.querySelector("[data-unscripted]").hidden = true;
  first.required = false; // the browser cannot point at a hidden box: the server says what is missing
  history.replaceState(null, "", location.href); // reloading a refused count would send it without later ballots

  // The count goes on in the order in which it began, which is that of the printed ballot. The server reads the order
  // from the hidden rows.
  const shownOrder = sheet.elements.order.value.trim().split(" ");
  function resume() {
    const begun = sheet.elements.order.value.trim().split(" ");
    again.checked = Boolean(second.value);
    if (!first.value && !second.value) {
      sheet.elements.order.value = shownOrder.join(" ");
    } else if ([...begun].sort().join() !== [...shownOrder].sort().join()) {
      says.textContent = typing.dataset.otherNames;
      for (const control of [add, sheet.querySelector(".primary")]) control.disabled = true;
    } else if (begun.join() !== shownOrder.join()) {
      const names = marks.map((mark) => mark.labels[0].textContent);
      begun.forEach((key, place) => {
        marks[place].labels[0].textContent = names[shownOrder.indexOf(key)];
        sheet.append(sheet.elements[`${key.replace(/-c\d+$/, "")}-row`]);
      });
      name.textContent = "";
    }
    draw();
  }
  sheet.addEventListener("draft-restored", resume);
  resume();
})();
