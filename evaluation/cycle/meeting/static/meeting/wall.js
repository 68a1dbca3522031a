// The wall keeps showing its last scene when the network drops, and says since when.
(() => {
  "use strict";
  const note = document.getElementById("wall-lost");
  const since = document.getElementById("wall-lost-since");
  let last = new Date();

  const lost = () => {
    since.textContent = last.toLocaleTimeString(document.documentElement.lang, { hour12: false });
    note.hidden = false;
  };
  for (const failure of ["htmx:sendError", "htmx:responseError", "htmx:timeout"]) {
    document.addEventListener(failure, lost);
  }
  document.addEventListener("htmx:afterOnLoad", (event) => {
    if (event.detail.xhr.status < 400) {
      last = new Date();
      note.hidden = true;
    }
  });
})();

// Nobody can scroll a wall: a scene with long names or many columns is made smaller until all of it shows.
(() => {
  "use strict";
  const SMALLEST = 30;
  const STEP = 3; // per cent
  const overflows = () => {
    const main = document.querySelector(".wall main");
    const room = main.getBoundingClientRect();
    const margin = parseFloat(getComputedStyle(main).paddingRight) / 2;
    return [...main.querySelectorAll("h2, p, table, li, dd")].some((part) => {
      const { right, bottom } = part.getBoundingClientRect();
      return right > room.right - margin + 1 || bottom > room.bottom + 1;
    });
  };
  const fit = () => {
    for (let size = 100; size >= SMALLEST; size -= STEP) {
      document.documentElement.style.setProperty("--fit", size / 100);
      if (!overflows()) return;
    }
  };
  for (const change of ["resize", "load", "htmx:afterSwap"]) addEventListener(change, fit);
  fit();
})();
