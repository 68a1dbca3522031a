// Typing keeps the sign-in alive. If it has ended all the same, the page says so and leads back here.
(() => {
  "use strict";
  const { address, seconds, signIn, ended, again } = document.currentScript.dataset;
  let askedAt = Date.now();
  let notice = null;

  function tell(hasEnded) {
    if (notice) notice.remove();
    if (!hasEnded) return;
    notice = Object.assign(document.createElement("div"), { className: "notice warning pinned" });
    notice.setAttribute("role", "alert");
    const link = Object.assign(document.createElement("a"), { href: signIn, textContent: again });
    notice.appendChild(document.createElement("p")).append(ended, " ", link);
    document.getElementById("notices").appendChild(notice);
  }

  document.addEventListener("input", (event) => {
    if (event.detail === "draft" || Date.now() - askedAt < seconds * 1000) return;
    askedAt = Date.now();
    fetch(address, { credentials: "same-origin", redirect: "manual" })
      .then((response) => tell(response.type === "opaqueredirect"))
      .catch(() => { /* the draft waits for the server */ });
  }, true);
})();
