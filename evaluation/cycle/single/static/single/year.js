// A meeting of the running year takes its rules, so the page does not ask for them.
(() => {
  "use strict";
  const form = document.querySelector("[name=year]").form;
  const show = () => {
    const isOfYear = !["", "none"].includes(form.elements.year.value);
    for (const part of form.querySelectorAll("[data-own-rules]")) part.hidden = isOfYear;
    for (const field of form.querySelectorAll("[data-own-rules] [required]")) field.required = false;
    if (isOfYear) form.elements.voters.required = false;
  };
  form.addEventListener("change", show);
  window.addEventListener("load", show); // after what was typed has been restored
  show();
})();
