// Unfolds the conditions when the office chooses to set its own rule.
(() => {
  "use strict";
  document.addEventListener("change", ({ target }) => {
    if (target.id === "card-own") document.getElementById("fields-steps").closest("details").open = true;
  });
})();
