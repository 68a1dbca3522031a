// Small help for pages that all work without it. Words come from the page, never from here.
(() => {
  "use strict";

  // a link with data-dialog opens the dialog of that id; without this script it leads to a page
  document.addEventListener("click", (event) => {
    const opener = event.target.closest("[data-dialog]");
    if (opener) {
      const dialog = document.getElementById(opener.dataset.dialog);
      if (dialog && typeof dialog.showModal === "function") {
        event.preventDefault();
        dialog.showModal();
      }
    }
    const closer = event.target.closest("[data-close]");
    if (closer) {
      event.preventDefault();
      closer.closest("dialog").close();
    }
  });

  // a dropdown closes on Escape, and when the reader clicks or tabs to something outside it
  const closeDropdowns = (event) => {
    for (const dropdown of document.querySelectorAll(".dropdown[open]")) {
      const isInside = dropdown.contains(event.target);
      if (event.key === "Escape" && isInside) dropdown.querySelector("summary").focus();
      if (event.key === "Escape" || !isInside) dropdown.open = false;
    }
  };
  document.addEventListener("click", closeDropdowns);
  document.addEventListener("keyup", (event) => {
    if (event.key === "Escape" || event.key === "Tab") closeDropdowns(event);
  });

  // a long menu shows its marked entry
  const entries = document.querySelector(".entries");
  const marked = entries && entries.querySelector("[aria-current]");
  function showMarked() {
    entries.scrollTop += marked.getBoundingClientRect().bottom - entries.getBoundingClientRect().bottom + marked.offsetHeight;
  }
  if (marked) {
    showMarked();
    addEventListener("resize", showMarked);
  }

  // A file field speaks the browser's language, so an area in the page's language stands in its place.
  // The field lies over the area, unseen, and takes the click and the dropped files.
  const dropping = document.querySelector("script[data-drop]");
  const makeDropArea = (field) => {
    const invitation = field.multiple ? dropping.dataset.dropSeveral : dropping.dataset.drop;
    const area = document.createElement("span");
    area.classList.add("drop");
    area.innerHTML = `<svg class="i" aria-hidden="true"><use href="${dropping.dataset.icons}#upload"/></svg><span></span>`;
    const showFiles = () => {
      area.querySelector("span").textContent = Array.from(field.files, (file) => file.name).join(" · ") || invitation;
      area.classList.toggle("chosen", field.files.length > 0);
    };
    field.before(area);
    area.append(field);
    field.addEventListener("change", showFiles);
    field.addEventListener("dragenter", () => area.classList.add("over"));
    for (const end of ["dragleave", "drop"]) field.addEventListener(end, () => area.classList.remove("over"));
    addEventListener("pageshow", showFiles); // Back brings the chosen files again
    showFiles();
  };
  const makeDropAreas = () => {
    for (const field of document.querySelectorAll(".desk input[type=file]:not([hidden])")) {
      if (!field.closest(".drop")) makeDropArea(field);
    }
  };
  makeDropAreas();
  addEventListener("htmx:afterSwap", makeDropAreas);

  // a file past its limit is refused before it is sent
  document.addEventListener("change", (event) => {
    const field = event.target;
    if (!field.files || !field.dataset.largest) return;
    const large = [...field.files].find((file) => file.size > Number(field.dataset.largest));
    field.setCustomValidity(large ? field.dataset.tooLarge.replace("{name}", () => large.name) : "");
    if (large) field.reportValidity();
    // files that only lead to a preview go there at once
    else if (field.files.length && field.closest("[data-previews]")) field.form.querySelector("button").click();
    // a new file takes the place of the one that a refused form has kept
    if (field.multiple || !field.files.length) return;
    for (const box of (field.closest(".drop") || field).parentElement.querySelectorAll("[data-kept-for]")) {
      if (box.dataset.keptFor === field.name) box.checked = false;
    }
  });

  // a text past its limit stays whole and says so, counted as the server counts
  const tooLong = document.querySelector("script[data-too-long]");
  document.addEventListener("input", (event) => {
    const field = event.target;
    const longest = Number(field.dataset.longest);
    if (!tooLong || !longest) return;
    const length = Array.from(field.value.trim()).length;
    const pattern = length > longest ? tooLong.dataset.tooLong : "";
    const message = pattern.replace("{length}", length).replace("{longest}", longest);
    field.setCustomValidity(message);
    let note = field.nextElementSibling;
    if (!note || !note.matches("[data-too-long]")) {
      if (!message) return;
      note = document.createElement("span");
      note.className = "errorlist";
      note.dataset.tooLong = "";
      note.setAttribute("role", "status");
      field.insertAdjacentElement("afterend", note);
    }
    if (message) note.textContent = message;
    else note.remove();
  });

  // the browser cannot point at a wrong field in a folded part: the button would seem dead
  const unfold = (field) => {
    for (let part = field; part; part = part.parentElement) if (part.tagName === "DETAILS") part.open = true;
  };
  document.addEventListener("invalid", (event) => unfold(event.target), true);

  // the button of one form would drop what was typed into another, and a marked download would lack it: ask first
  const warning = document.querySelector("script[data-unsaved]");
  const TYPED = "textarea, input[type=text], input[type=tel], input[type=date], input[type=file]";
  const askAboutUnsaved = (event) => {
    if (!warning || event.defaultPrevented) return;
    const unsaved = [...document.querySelectorAll(TYPED)].find((field) => {
      const other = field.form && field.form !== event.target && field.form.method === "post";
      const kept = field.type !== "file" && field.closest("[data-kept], [data-autosave]");
      return other && field.name && !kept && field.value.trim() && field.value !== field.defaultValue;
    });
    const files = unsaved && unsaved.files ? Array.from(unsaved.files, (file) => `\n${file.name}`).join("") : "";
    if (files && "sentFirst" in unsaved.form.dataset) { // the page comes back with the files, and the rest as a draft
      event.preventDefault();
      setTimeout(() => unsaved.form.querySelector("button").click());
    } else if (unsaved && !window.confirm(warning.dataset.unsaved + files)) {
      event.preventDefault();
      unfold(unsaved);
      unsaved.focus();
    }
  };
  document.addEventListener("submit", askAboutUnsaved);
  for (const link of document.querySelectorAll("a[data-needs-saved]")) link.addEventListener("click", askAboutUnsaved);

  // a second click on a slow line must not send a form twice
  document.addEventListener("submit", (event) => {
    const form = event.target;
    if (form.method !== "post" || event.defaultPrevented) return;
    if (event.submitter && "download" in event.submitter.dataset) return; // the page stays, and Save must work at once
    if (form.dataset.sent) {
      event.preventDefault();
      return;
    }
    form.dataset.sent = "yes";
    // what takes a moment says what it is doing
    const button = event.submitter || form.querySelector("button:focus");
    const busy = button && button.dataset.busy;
    const words = button && button.textContent;
    if (busy) button.textContent = busy;
    // a form that is answered by a file leaves the page as it is, and may be sent again soon
    setTimeout(() => {
      delete form.dataset.sent;
      if (busy) button.textContent = words;
    }, busy ? 30000 : 4000);
  });

  // A save, a page or a file that takes long says so, until the page is left or the file arrives.
  // Only a new cookie tells of the file (config/web/file_arrivals.py).
  const working = document.querySelector("script[data-working]");
  if (working) {
    const SILENT_MS = 1500;
    const LONGEST_MS = 180000;
    const note = document.createElement("div");
    note.setAttribute("aria-live", "polite"); // a screen reader follows only a region that was there before its words
    note.className = "no-print";
    document.body.append(note);
    const lastFile = () => (document.cookie.match(/\bfile_arrived=(\w+)/) || [])[1];
    let watch = 0;
    const stopWaiting = () => {
      clearInterval(watch);
      note.textContent = "";
    };
    const startWaiting = () => {
      const [began, before] = [Date.now(), lastFile()];
      stopWaiting();
      watch = setInterval(() => {
        const waited = Date.now() - began;
        if (lastFile() !== before || waited > LONGEST_MS) stopWaiting();
        else if (waited >= SILENT_MS && !note.firstChild) {
          const words = { className: "notice warning pinned", textContent: working.dataset.working };
          note.append(Object.assign(document.createElement("p"), words));
        }
      }, 250);
    };
    // on the window, so that every other script has had its say
    addEventListener("submit", (event) => {
      const goesElsewhere = event.target.getAttribute("target") || (event.submitter && event.submitter.formTarget);
      if (!event.defaultPrevented && !goesElsewhere && event.target.method !== "dialog") startWaiting();
    });
    addEventListener("click", (event) => {
      const link = event.target.closest("a[href]");
      if (!link || event.defaultPrevented || event.button || link.target) return;
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      const isWithinPage = link.href.includes("#") && link.pathname + link.search === location.pathname + location.search;
      if (link.protocol === location.protocol && link.host === location.host && !isWithinPage) startWaiting();
    });
    addEventListener("pagehide", stopWaiting); // Back may bring this page again as it is
    addEventListener("input", stopWaiting); // whoever types on has stopped the loading
    addEventListener("keydown", (event) => { if (event.key === "Escape") stopWaiting(); });
  }

  // while a form is on its way nothing else may load the page anew: the answer may be shown only once
  for (const step of ["htmx:beforeRequest", "htmx:beforeOnLoad"]) {
    document.addEventListener(step, (event) => {
      if (document.querySelector("form[data-sent]")) event.preventDefault();
    });
  }

  // what is folded away on the screen belongs on the paper
  const folded = [];
  addEventListener("beforeprint", () => {
    for (const details of document.querySelectorAll("main details:not([open]):not(.dropdown)")) {
      details.open = true;
      folded.push(details);
    }
  });
  addEventListener("afterprint", () => {
    while (folded.length) folded.pop().open = false;
  });
  for (const button of document.querySelectorAll("[data-print]")) {
    button.hidden = false;
    button.addEventListener("click", () => window.print());
  }

  // the clipboard's own interface exists only over https; a selection can be copied over plain http too
  const offerCopying = () => { for (const button of document.querySelectorAll("[data-copy]")) button.hidden = false; };
  offerCopying();
  document.addEventListener("htmx:afterSettle", offerCopying);
  document.addEventListener("click", ({ target }) => {
    const button = target.closest("[data-copy]");
    if (!button) return;
    const text = button.parentElement.querySelector("textarea");
    const wasHidden = text.hidden;
    text.hidden = false;
    text.focus({ preventScroll: true });
    text.setSelectionRange(0, text.value.length);
    const isCopied = document.execCommand("copy");
    for (const other of document.querySelectorAll(".copy [role=status]")) other.textContent = "";
    button.nextElementSibling.textContent = isCopied ? button.dataset.copy : button.dataset.notCopied;
    if (!isCopied) return;
    text.hidden = wasHidden;
    button.focus();
  });

  // a password may be looked at, where nobody else looks
  for (const button of document.querySelectorAll("[data-reveal]")) {
    const field = document.getElementById(button.dataset.reveal);
    button.hidden = false;
    button.addEventListener("click", () => {
      const shown = field.type === "password";
      field.type = shown ? "text" : "password";
      button.setAttribute("aria-pressed", String(shown));
    });
  }

  // after a refused form the reader starts at the list of errors, or at the reason that nothing was done
  const errors = document.querySelector("[data-errors], #notices > .refusal");
  if (errors) {
    errors.tabIndex = -1;
    errors.focus();
  }

  // how many boxes of a form are ticked, with those on the other pages of the list
  for (const total of document.querySelectorAll("output[data-ticked]")) {
    const boxes = `input[name="${total.dataset.ticked}"]:checked`;
    const count = () => {
      const { kind, elsewhere } = total.dataset;
      const ticked = [...total.form.querySelectorAll(boxes)];
      total.value = Number(elsewhere) + ticked.filter((box) => kind === undefined || box.dataset.kind === kind).length;
    };
    total.form.addEventListener("change", count);
    count();
  }

  // one press ticks or unticks a whole list
  for (const button of document.querySelectorAll("[data-ticks], [data-unticks]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      const { ticks, unticks } = button.dataset;
      for (const box of button.form.querySelectorAll(`input[name="${ticks || unticks}"]`)) box.checked = !unticks;
      button.form.dispatchEvent(new Event("change"));
    });
  }

  // a box above a list leaves those lines in sight in which its words stand
  for (const row of document.querySelectorAll("[data-sought]")) {
    row.hidden = false;
    const box = row.querySelector("input");
    box.addEventListener("input", () => {
      const words = box.value.trim().toLowerCase();
      for (const line of box.form.querySelectorAll(row.dataset.sought)) {
        line.hidden = !line.textContent.toLowerCase().includes(words);
      }
    });
    box.addEventListener("keydown", (event) => { if (event.key === "Enter") event.preventDefault(); });
  }

  // a part that could not be refreshed says so, and says so only once
  const lost = document.getElementById("lost");
  if (lost) {
    addEventListener("htmx:sendError", () => { lost.hidden = false; });
    addEventListener("htmx:afterOnLoad", () => { lost.hidden = true; });
  }
})();
