// Shows only the fields of the chosen kind of last day. Without this script all are shown.
(() => {
  "use strict";

  const choice = document.querySelector("[name=deadline]");
  const show = () => {
    const kind = choice.value === "date" || !choice.value ? choice.value : "counted";
    for (const part of document.querySelectorAll("[data-deadline]")) part.hidden = part.dataset.deadline !== kind;
  };
  choice.addEventListener("change", show);
  window.addEventListener("pageshow", show);
  show();
})();
