// Paper ballots by keyboard alone: a key fills a line and goes to the next, backspace goes back,
// the last line waits for Enter, on the control that `data-then` names if there is one.
// A form with [data-says] is told there what is wrong. A score is ended by Enter. Totals are shown in strokes beside the number.
(() => {
  "use strict";

  const form = document.getElementById("typing");
  if (form) {
    const fields = Array.from(form.querySelectorAll(".entry input"));
    const then = document.getElementById(form.dataset.then);
    const says = form.querySelector("[data-says]");
    const say = (sentence, field, key = "") => {
      if (says) says.textContent = sentence.replace("{name}", () => field.labels[0].textContent).replace("{key}", () => key);
    };
    fields.forEach((field, index) => {
      field.inputMode = "numeric";
      field.addEventListener("focus", () => field.select());
      // an input method is still writing into this field: the cursor must not leave it yet
      field.addEventListener("input", (event) => { if (!event.isComposing) take(); });
      field.addEventListener("compositionend", ({ data }) => {
        if (form.dataset.scores) field.value = field.value.normalize("NFKC");
        if (form.dataset.scores || !data) return take();
        for (const key of data) { // it may hand over several keys at once
          if (!fields.includes(document.activeElement)) return say(form.dataset.full, field);
          document.activeElement.value = key;
          document.activeElement.dispatchEvent(new Event("input", { bubbles: true }));
        }
      });
      function take() {
        const key = field.value.slice(-1).normalize("NFKC").toLowerCase();
        if (key === form.dataset.whole) {
          for (const row of fields) row.value = form.dataset.keys.slice(-1); // the last key spoils a row
          (then || fields[fields.length - 1]).focus();
          return;
        }
        if (form.dataset.scores && !form.dataset.keys.includes(key)) {
          field.setAttribute("aria-invalid", !(Number(field.value) <= Number(field.dataset.most))); // to be read twice
          return;
        }
        field.removeAttribute("aria-invalid");
        field.value = form.dataset.keys.includes(key) ? key : "";
        if (says && key && !field.value) say(form.dataset.unknown, field, key);
        const next = fields[index + 1] || then;
        if (field.value && next) next.focus();
      }
      field.addEventListener("keydown", (event) => {
        if (event.isComposing) return;
        const before = event.key === "ArrowUp" || (event.key === "Backspace" && !field.value);
        const target = before ? fields[index - 1] : event.key === "ArrowDown" ? fields[index + 1] : null;
        if (target) {
          event.preventDefault();
          target.focus();
        }
        if (event.key === "Enter") {
          const following = form.dataset.scores && field.value && fields[index + 1];
          const empty = following || fields.find((other) => !other.value);
          if (empty) {
            event.preventDefault();
            say(form.dataset.incomplete, empty);
            empty.focus();
          }
        }
      });
    });
    const first = fields.find((field) => !field.value) || fields[0];
    if (first) first.focus({ preventScroll: Boolean(document.querySelector(".refusal")) }); // a refusal stays in sight
  }

  const STROKES = ["", "一", "丅", "下", "止"];
  for (const shown of document.querySelectorAll("[data-strokes]")) {
    const field = shown.parentElement.querySelector("input");
    const draw = () => {
      const count = Math.min(500, Math.max(0, Number(field.value) || 0));
      shown.textContent = "正".repeat(Math.floor(count / 5)) + STROKES[count % 5];
    };
    field.addEventListener("input", draw);
    draw();
  }
})();
