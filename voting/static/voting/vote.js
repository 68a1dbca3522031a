// The ballot on a phone: one tap a row, a review, one confirmation. Words come from the page; marks.js reads the form.
// The secret is read from the address's fragment and never sent: it signs the ballot, which seal.js seals.
(() => {
  "use strict";

  const booth = document.getElementById("booth");
  const needed = [window.fetch, window.crypto, window.TextEncoder, window.nacl, window.sealBallot, window.keepTrackers,
    window.ballotMarks];
  if (!booth || !needed.every(Boolean)) return; // the form works without this script
  const ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
  const SECRET = 16;
  const TRACKER = 10;
  const TIMEOUT = 15000; // milliseconds until a send is called lost
  const IDLE = 180000; // a shared tablet forgets after three minutes
  const DOUBLE_TAP = 350;
  const tablet = Boolean(booth.dataset.tablet);
  let store = null;
  try {
    if (!tablet) store = window.sessionStorage;
  } catch (forbidden) { /* then a reload begins anew */ }
  const key = `vote:${booth.dataset.code}`;
  const part = (id) => document.getElementById(id);
  const element = (tag, textContent, className = "") => Object.assign(document.createElement(tag), { textContent, className });
  const fill = (list, children) => { list.textContent = ""; list.append(...children); };
  const form = part("ballot");
  const questions = Array.from(form.querySelectorAll(".question"));
  const marks = window.ballotMarks(booth, questions);
  const fresh = () => ({ secret: "", marks: [], remarks: [], trackers: [], once: "", counted: false });
  const smooth = window.matchMedia("(prefers-reduced-motion: reduce)").matches ? "auto" : "smooth";
  let state = fresh();
  let open = []; // for each subject, whether a mark is missing
  let pages = null; // where there is one subject a screen
  let boxKey = booth.dataset.key;
  let arrows = false; // an arrow key chooses on its way to another grade
  let hasFailed = false; // the form is the browser's again

  const plain = (typed) => typed.split("#").pop().normalize("NFKC").toUpperCase().replace(/[^0-9A-Z]/g, "")
    .replace(/[0O]/g, "Q").replace(/[1I]/g, "L"); // no slip has these
  const newTracker = () => {
    const bytes = crypto.getRandomValues(new Uint8Array(TRACKER));
    return Array.from(bytes, (byte) => ALPHABET[byte & 31]).join("");
  };
  const remember = () => {
    try {
      if (store) store.setItem(key, JSON.stringify(state));
    } catch (full) { /* a private window: then a reload begins anew */ }
  };
  const name = (index) => questions[index].querySelector(".who").textContent;
  const remark = (index) => questions[index].querySelector("textarea");
  const gather = () => {
    state.marks = marks.read();
    state.remarks = questions.map((_question, index) => (remark(index) ? remark(index).value.trim() : ""));
    remember();
    const missing = part("missing");
    open = questions.map((question, index) => !question.disabled && marks.isOpen(index));
    if (open.includes(true)) missing.textContent = missing.dataset.name.replace("{name}", name(nextMissing(0)));
  };
  // from that name on, and then from the top; -1: nobody
  const nextMissing = (from) => {
    const later = open.indexOf(true, from);
    return later < 0 ? open.indexOf(true) : later;
  };

  // Only a reload, a change of display or the same slip resumes a ballot.
  function begin() {
    const scanned = plain(decodeURIComponent(location.hash.slice(1)));
    const isSlip = scanned.length === SECRET;
    try {
      const kept = JSON.parse(store.getItem(key));
      if (kept && (isSlip ? scanned === kept.secret : history.state || scanned === "SAME")) state = kept;
    } catch (broken) { /* begin anew */ }
    if (isSlip) state.secret = scanned;
    history.replaceState("seen", "", location.pathname + location.search); // drops the secret
    marks.restore(state.marks);
    for (const input of form.querySelectorAll("[disabled] input")) input[input.type === "number" ? "value" : "checked"] = "";
    state.remarks.forEach((text, index) => {
      if (questions[index] && remark(index)) remark(index).value = text;
    });
    form.noValidate = true; // the script leads to who is missing
    part("typing").hidden = Boolean(state.secret);
    if (state.counted) return done();
    gather();
    if (window.ballotPages) pages = window.ballotPages({ form, questions, marks, complain, finish: guarded(check) });
  }

  // says what cannot be cast, or takes that back
  function complain(mistake) {
    const box = part("mistake");
    const sentence = mistake ? mistake.sentence : "";
    if (box.textContent !== sentence) box.textContent = sentence;
    box.hidden = !mistake;
  }

  function lead(index) {
    if (pages) return pages.show(index);
    form.classList.add("moving"); // the second half of a double tap must not choose for the next name
    setTimeout(() => form.classList.remove("moving"), DOUBLE_TAP);
    questions[index].querySelector("input").focus({ preventScroll: true });
    questions[index].scrollIntoView({ block: "center", behavior: smooth });
  }

  function moveOn(from) {
    const index = nextMissing(from);
    if (index < 0) check();
    else lead(index);
  }

  function chosen(event) {
    const index = questions.indexOf(event.target.closest(".question"));
    const first = open[index];
    gather();
    const mistake = marks.mistake({ finished: false });
    complain(mistake);
    const mayComment = remark(index) && !open.includes(true); // the review would hide the last name's comment
    if (first && event.target.type === "radio" && !arrows && !pages && !mistake && !mayComment) moveOn(index);
  }

  function pressed(event) {
    arrows = /^Arrow/.test(event.key);
    const alone = !(event.ctrlKey || event.altKey || event.metaKey);
    const grades = alone && event.target.type === "radio" && event.target.closest(".marks").querySelectorAll("input");
    if (grades && grades[event.key - 1]) grades[event.key - 1].click();
  }

  function check() {
    gather();
    const mistake = marks.mistake({ finished: true });
    if (mistake) {
      if (mistake.input) { lead(mistake.index); mistake.input.focus(); }
      return complain(mistake);
    }
    const list = part("chosen");
    fill(list, questions.map((_question, index) => {
      const row = element("li", "");
      const back = element("button", list.dataset.change, "link");
      back.type = "button";
      back.setAttribute("aria-label", `${list.dataset.change} ${name(index)}`);
      back.addEventListener("click", () => { only("booth"); lead(index); });
      const { label, details } = marks.words(index, list.dataset.blank);
      row.append(element("span", name(index)), element("strong", label), back);
      row.classList.toggle("marked", marks.isBlank(index));
      if (details) row.append(element("span", details, "tracker details"));
      if (state.remarks[index]) row.append(element("span", state.remarks[index], "tracker"));
      return row;
    }).filter((_row, index) => !questions[index].disabled));
    const left = questions.filter((question, index) => !question.disabled && marks.isBlank(index)).length;
    const title = part("review-title");
    title.textContent = left ? title.dataset.some.replace("{n}", left) : title.dataset.whole;
    if (part("blank-note")) part("blank-note").hidden = !left;
    if (part("void-note")) part("void-note").hidden = !marks.isVoid();
    showMessage([]);
    only("review");
  }

  function only(shown) {
    booth.hidden = shown !== "booth";
    for (const id of ["review", "done", "gone"]) part(id).hidden = id !== shown;
    if (state.counted && part("waiting")) part("waiting").hidden = true;
    document.body.classList.toggle("after-ballot", shown !== "booth");
    window.scrollTo(0, 0);
    if (shown !== "booth") part(shown).focus();
  }

  const seal = () => window.sealBallot(state, boxKey, Number(booth.dataset.remark));

  async function post(envelope, signal) {
    const answer = await fetch(booth.dataset.cast, {
      method: "POST", body: envelope,
      headers: { "Content-Type": "application/json" },
      credentials: "omit", cache: "no-store", referrerPolicy: "no-referrer", signal,
    });
    const reply = await answer.json();
    if (!reply.key || reply.key === boxKey) return reply;
    boxKey = reply.key; // the vote was opened after this page had been loaded
    return post(seal(), signal);
  }

  function showMessage(sentences) {
    const box = part("message");
    fill(box, sentences.map((sentence) => element("p", sentence)));
    box.hidden = !sentences.length;
  }

  // what was typed or scanned stays, to be compared with the slip
  function typeAgain(sentences) {
    const slip = part("slip");
    if (part("typing").hidden) slip.value = state.secret.match(/.{4}/g).join(" ");
    part("typing").hidden = false;
    showMessage(sentences);
    slip.focus();
  }

  async function send() {
    const button = part("send");
    if (!part("typing").hidden) state.secret = plain(part("slip").value).slice(0, SECRET);
    if (state.secret.length !== SECRET) return typeAgain([button.dataset.letters]);
    if (!state.once) { // a ballot that is sent again is the same envelope
      state.trackers = marks.lineTitles.map(newTracker);
      state.once = window.newOnce();
    }
    const envelope = seal(); // a phone that cannot do this has sent nothing
    const words = button.textContent;
    button.disabled = true;
    button.textContent = button.dataset.sending;
    remember();
    showMessage([]);
    const stop = window.AbortController ? new window.AbortController() : null;
    const tooLate = new Promise((resolve) => { setTimeout(resolve, TIMEOUT); });
    const reply = await Promise.race([post(envelope, stop ? stop.signal : undefined), tooLate]).catch(() => null);
    if (stop) stop.abort();
    button.disabled = false;
    button.textContent = words;
    if (!reply) showMessage([button.dataset.lost]);
    else if (reply.counted) finished(reply.parts); // also after a lost answer: it was the same envelope
    else if (reply.code === "voting.unknown_slip") typeAgain(reply.sentences);
    else showMessage(reply.sentences);
  }

  // the device's part and the server's, letter by letter
  const whole = (own, part) => Array.from(own, (letter, place) => ALPHABET[
    (ALPHABET.indexOf(letter) + ALPHABET.indexOf(part[place])) % ALPHABET.length]).join("");

  function finished(parts) {
    state.counted = true; // whatever fails below
    const trackers = parts.map((part, index) => whole(state.trackers[index], part));
    state = Object.assign(fresh(), { secret: state.secret, trackers, counted: true });
    remember();
    done();
  }

  function done() {
    form.reset();
    if (pages) pages.clear();
    fill(part("chosen"), []);
    part("slip").value = "";
    if (state.trackers.length) {
      part("tracker-list").hidden = false;
      window.keepTrackers(marks.lineTitles, state.trackers);
    }
    only("done");
  }

  function forget() {
    try {
      if (store) store.removeItem(key);
    } catch (none) { /* nothing was kept */ }
    state = fresh();
  }

  // The choices stay in the form and nothing is sent: the voter reads that the server would seal, and decides.
  function giveUp() {
    if (state.counted) return only("done");
    hasFailed = true;
    forget();
    form.noValidate = false;
    if (pages) pages.stop();
    part("missing").textContent = part("missing").dataset.any;
    part("plain").hidden = false;
    only("booth");
    part("plain").focus();
  }

  const guarded = (step) => async (event) => {
    try {
      if (!hasFailed) await step(event);
    } catch (fault) {
      giveUp();
    }
  };

  function wipe() {
    forget();
    window.forgetTrackers();
    if (tablet) return location.replace(location.pathname + location.search);
    only("gone");
  }

  form.addEventListener("keydown", guarded(pressed));
  form.addEventListener("keyup", () => { arrows = false; });
  form.addEventListener("change", guarded(chosen));
  form.addEventListener("submit", guarded((event) => { event.preventDefault(); if (pages) pages.next(); else moveOn(0); }));
  part("rest").addEventListener("click", guarded((event) => { event.preventDefault(); check(); }));
  part("change").addEventListener("click", () => only("booth"));
  part("send").addEventListener("click", guarded(send));
  part("wipe").addEventListener("click", wipe);
  for (const link of document.querySelectorAll("[data-option]")) {
    link.addEventListener("click", guarded(() => {
      gather();
      link.hash = store ? "SAME" : state.secret; // a tablet keeps nothing but what is on screen
    }));
  }
  window.addEventListener("hashchange", () => location.reload()); // another slip, maybe after the trial: for another key
  if (tablet) {
    let timer = setTimeout(wipe, IDLE);
    for (const kind of ["click", "input", "keydown", "touchstart"]) {
      document.addEventListener(kind, () => { clearTimeout(timer); timer = setTimeout(wipe, IDLE); });
    }
    window.addEventListener("pageshow", (event) => { if (event.persisted) location.reload(); });
  }
  guarded(begin)();
})();
