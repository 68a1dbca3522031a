// The tally sheet is checked while it is typed. The server does the checking, by the rules that it saves by.
(() => {
  "use strict";
  const form = document.querySelector("form[data-tally]");
  if (!form) return;
  const FIGURES = "input[inputmode=numeric]";
  let answer = null;
  let asked = 0;
  let pause = 0;

  // a figure or row that is still being typed is not yet wrong, unless it is already too large
  const showPart = (part) => {
    const sum = part.querySelector("[data-sum]");
    const [words, state] = (sum && answer.sums[sum.dataset.sum]) || ["", ""];
    if (sum) {
      sum.textContent = words;
      sum.className = `state ${state}`;
    }
    const unfinished = state === "wait" && part.contains(document.activeElement);
    const says = part.querySelector("[data-says]");
    const messages = [];
    for (const field of part.querySelectorAll(`${FIGURES}, textarea`)) {
      const waits = sum ? unfinished : field === document.activeElement;
      const message = !waits && answer.wrong[field.name];
      field.setAttribute("aria-invalid", String(Boolean(message)));
      // a figure that has to be typed must not look as if it were there
      field.placeholder = !field.required && field.name in answer.summed ? answer.summed[field.name] : "";
      if (message) messages.push(message);
    }
    for (const row of part.querySelectorAll(".row.wrong")) row.classList.remove("wrong");
    for (const list of part.querySelectorAll("ul.errorlist")) list.remove();
    if (sum) says.parentElement.hidden = !messages.length;
    if (says.textContent === messages.join("")) return;
    says.textContent = "";
    for (const message of messages) {
      const line = says.appendChild(document.createElement("p"));
      line.className = "errorlist";
      line.textContent = message;
    }
  };
  const show = () => {
    if (answer) form.querySelectorAll("[data-part]").forEach(showPart);
  };

  const ask = () => {
    const typed = new URLSearchParams([...new FormData(form)].filter((field) => typeof field[1] === "string"));
    typed.delete("upload_token"); // kept scans would be opened anew for each check
    typed.set("check_only", "yes");
    const turn = ++asked;
    fetch(form.action, { method: "POST", body: typed, credentials: "same-origin" })
      .then((response) => response.json())
      .then((checked) => {
        if (turn !== asked) return;
        answer = checked;
        show();
      })
      .catch(() => { /* saving checks the same, and says what is wrong */ });
  };

  form.addEventListener("input", ({ target }) => {
    if (!target.closest("[data-part]")) return;
    clearTimeout(pause);
    asked += 1;
    pause = setTimeout(() => { pause = 0; ask(); }, 250);
  });
  // not on a button: what appears above it would move it away under the pointer
  form.addEventListener("focusin", ({ target }) => {
    if (!pause && target.matches("input[type=text], textarea")) show();
  });
  form.addEventListener("submit", () => clearTimeout(pause));

  // Enter goes on to the next figure, as on a calculator, and does not send half a sheet
  form.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !event.target.matches(FIGURES)) return;
    event.preventDefault();
    const figures = [...form.querySelectorAll(FIGURES)];
    const next = figures[figures.indexOf(event.target) + 1] || form.elements.scrutineers;
    next.focus();
    next.select();
  });
})();
