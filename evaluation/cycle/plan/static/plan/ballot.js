// Shows only the fields of the chosen kind of ballot, and fills them in from a ready-made one.
(() => {
  "use strict";
  const part = document.querySelector("[data-ballot]");
  const form = part.closest("form");
  const known = part.querySelector("[data-known]");

  const show = () => {
    const kind = form.elements.ballot_kind.value || "grade";
    for (const row of form.querySelectorAll("[data-kinds]")) {
      row.hidden = !row.dataset.kinds.split(" ").includes(kind) && !row.querySelector(".wrong");
    }
  };

  known.hidden = false;
  known.addEventListener("change", ({ target }) => {
    if (!target.value) return;
    const typed = JSON.parse(target.value);
    for (const field of part.querySelectorAll("[name]")) {
      if (field.type === "radio") field.checked = field.value === typed[field.name];
      else if (field.type === "checkbox") field.checked = Boolean(typed[field.name]);
      else field.value = typed[field.name] || "";
    }
    const { source } = target.selectedOptions[0].dataset;
    known.querySelector("p").textContent = source;
    if (form.elements.basis) form.elements.basis.value = source;
  });
  part.addEventListener("change", show);
  window.addEventListener("load", show); // after what was typed has been restored
  show();
})();
