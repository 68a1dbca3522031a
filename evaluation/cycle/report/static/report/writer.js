// Saves a duty report while it is written. Until the server has a text it is also kept in this browser (draft_store.js).
// Without this script, or if it fails, the buttons save and the page says so.
(() => {
  "use strict";
  const PAUSE = 2500; // between a key and saving
  const RETRY = 8000; // after a failure
  const PATIENCE = 20000; // for an answer on a slow line

  const store = window.draftStore;
  const drafts = {
    read: (place) => store.read({ place })[0] || unsealed(place),
    write: (place, draft) => store.write({ ...draft, place, id: "report" }),
    remove(place) {
      unsealed(place);
      store.remove({ place, id: "report" });
    },
  };

  // take over a text that an earlier release left in the browser without encryption
  function unsealed(place) {
    try {
      const draft = JSON.parse(localStorage.getItem(place));
      if (draft && drafts.write(place, draft)) localStorage.removeItem(place);
      return draft;
    } catch {
      return null;
    }
  }

  // handed in: nothing of it stays on this computer
  for (const place of document.querySelectorAll("[data-forget-draft]")) drafts.remove(place.dataset.forgetDraft);

  // two texts were put together: the draft is done with when the server has a later version
  const merging = document.querySelector("form[data-merges-draft]");
  if (merging) {
    merging.addEventListener("submit", () => {
      const key = merging.dataset.mergesDraft;
      const draft = drafts.read(key);
      if (draft) drafts.write(key, { ...draft, merged: Number(merging.elements.lock_version.value) });
    });
  }

  const form = document.querySelector("form[data-report]");
  if (!form || !window.fetch) return;
  const key = form.dataset.report;
  const { text, lock_version: version, attempt, unanswered } = form.elements;
  let saved = form.dataset.refused ? null : text.defaultValue; // what the server has
  let running = null; // the request under way
  let timer = null;
  let passing = false; // the browser itself sends the form now
  let stopped = false; // somebody else wrote too: the next press asks
  let pressed = null; // the button that sends the form
  let hasFailed = false; // only the buttons save from now on

  const changed = () => text.value !== saved;
  const keep = () => drafts.write(key, { text: text.value, version: version.value, unanswered: unanswered.value });
  const say = (state, words = {}) => {
    for (const place of form.querySelectorAll("[data-say]")) place.hidden = place.dataset.say !== state;
    for (const [name, value] of Object.entries(words)) {
      for (const place of form.querySelectorAll(`[data-put="${name}"]`)) place.textContent = value;
    }
  };
  const later = (pause) => {
    timer = timer || setTimeout(() => {
      timer = null;
      if (changed()) save();
    }, pause);
  };

  // one request at a time; whoever comes meanwhile waits and then sends what is written by then
  async function save() {
    while (running) await running;
    if (hasFailed) return "failed";
    running = send().catch(() => {
      hasFailed = true;
      say("by-hand");
      return "failed";
    });
    const outcome = await running;
    running = null;
    return outcome;
  }

  async function send() {
    const sent = text.value;
    const name = Date.now().toString(36) + Math.random().toString(36).slice(2, 10);
    const given = new FormData();
    for (const [field, value] of [["text", sent], ["lock_version", version.value], ["unanswered", unanswered.value]]) {
      given.append(field, value);
    }
    given.append("attempt", name);
    given.append("csrfmiddlewaretoken", form.elements.csrfmiddlewaretoken.value);
    unanswered.value = `${unanswered.value} ${name}`.trim().split(" ").slice(-100).join(" ");
    if (changed()) keep();
    say("saving");
    const giveUp = window.AbortController ? new window.AbortController() : {};
    let limit;
    const tooLate = new Promise((_resolve, reject) => { limit = setTimeout(reject, PATIENCE); });
    let response;
    let answer;
    try {
      response = await Promise.race([tooLate, fetch(form.dataset.autosave, {
        method: "POST", body: given, credentials: "same-origin", redirect: "manual", signal: giveUp.signal,
        keepalive: sent.length < 15000,
      })]);
      answer = response.type === "opaqueredirect" ? {} : await Promise.race([tooLate, response.json()]);
    } catch {
      if (giveUp.abort) giveUp.abort();
      if (response && response.status < 500) return refused("signed-out"); // a page instead of an answer
      say(keep() ? "offline" : "not-kept");
      later(RETRY);
      return "offline";
    } finally {
      clearTimeout(limit);
    }
    if (response.type === "opaqueredirect") return refused("signed-out");
    if (!response.ok) return refused(answer.conflict ? "conflict" : "refused", { why: answer.refusal });
    version.value = answer.lock_version;
    unanswered.value = "";
    saved = sent;
    stopped = false;
    if (changed()) {
      keep();
      later(PAUSE);
    } else {
      drafts.remove(key);
    }
    say(changed() ? "unsaved" : "saved", { at: answer.at, speech: answer.speech });
    for (const part of ["outline", "questions"]) renew(part, answer[part]);
    return "saved";
  }

  // not under a finger that is pressing one of its buttons, and not if it would say the same
  const renewed = {};
  function renew(part, html) {
    const place = document.getElementById(part);
    if (renewed[part] === html || place.querySelector(":active")) return;
    place.innerHTML = renewed[part] = html;
  }

  function refused(state, words) {
    stopped = true;
    const shown = keep() || state !== "signed-out" ? state : "not-kept";
    say(shown, words);
    return shown;
  }

  text.addEventListener("input", () => {
    if (!keep() && stopped) say("not-kept");
    if (stopped || hasFailed) return;
    say("unsaved");
    later(PAUSE);
  });
  addEventListener("online", () => changed() && !stopped && save());
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "hidden" && changed() && !stopped) save();
  });

  // every button saves first; without a connection the page stays as it is
  form.addEventListener("click", (event) => { pressed = event.target.closest("button"); }); // Enter clicks one too
  form.addEventListener("submit", async (event) => {
    if (passing || hasFailed || !pressed) return;
    event.preventDefault();
    const button = pressed;
    const outcome = await save();
    if (outcome === "offline" || outcome === "signed-out") return;
    const hasFile = form.elements.file.value || form.querySelector("[data-kept-for]:checked");
    if (outcome === "saved" && button.value === "stay" && !hasFile) return;
    if (hasFile) say("reading");
    attempt.value = "";
    setTimeout(() => { // a form ignores a click while its submit event lasts
      // saving may have replaced the button, and one that is off the page sends nothing
      const standIn = form.appendChild(Object.assign(button.cloneNode(), { hidden: true }));
      passing = true;
      standIn.click();
      passing = false;
    });
  });

  say(form.querySelector("[data-at-first]") && !changed() ? "saved" : "");
  if (changed() && !form.dataset.refused) later(PAUSE); // typed before this script arrived

  // words that never reached the server come back, for the person who wrote them
  const draft = drafts.read(key);
  if (!draft) return;
  if (draft.merged < Number(version.value) || draft.text === text.value) {
    drafts.remove(key);
    return;
  }
  text.value = draft.text;
  version.value = draft.version;
  unanswered.value = draft.unanswered;
  text.dispatchEvent(new Event("input"));
  save();
})();
