// A download leaves its page as it was: take away what was said of an earlier try, show the way on, and ask once more whether the batch is whole.
(() => {
  "use strict";

  for (const form of document.querySelectorAll("form[data-download]")) {
    const made = document.getElementById(form.dataset.download || "made");
    form.addEventListener("submit", () => {
      if (made) made.hidden = false;
      for (const refusal of document.querySelectorAll("#notices .notice")) refusal.remove();
    });
  }
})();
