// Keeps what is entered in any form as a draft, until the server confirms the save (config/web/sendings.py).
// A draft has the hidden fields of the page on which it was typed, so the server takes it for that page, left open.
//   data-no-draft     on a control or anything around it: nothing is kept
//   data-draft="tab"  on a form: the draft ends with the tab
//   data-keep="key"   on a form: tells it from another that the same page may show later
// A form gets the event "fields-missing" for controls that a script could add, and "draft-restored" at the end.
(() => {
  "use strict";
  const store = window.draftStore;
  const says = document.currentScript.dataset;
  const PAUSE = 400; // between a key and storing
  const SECRET = /(^|[-_])(password|pin|secret|key|typed|csrfmiddlewaretoken|draft)($|[-_\d])/;
  const address = location.pathname + location.search;
  const here = `${says.membership} ${address}`;
  const drafts = new Map(); // by form
  const due = new Set();
  const sentForms = new Set(); // of an account, and with a draft
  const asLoaded = new WeakMap(); // the values of a form of which htmx draws parts anew: these then look unchanged
  const looked = new WeakSet();
  const passwords = new WeakSet(document.querySelectorAll("input[type=password]")); // one may be shown as text later
  let timer = 0;
  let pause = PAUSE;
  let isRestoring = false;

  // -- controls ------------------------------------------------------------------------------

  const isBox = (control) => control.type === "checkbox" || control.type === "radio";
  const isKept = (control) => control.name && control.matches("input, select, textarea")
    && !/^(submit|button|password)$/.test(control.type) && !SECRET.test(control.name) && !passwords.has(control)
    && control.getAttribute("autocomplete") !== "one-time-code" && !control.closest("[data-no-draft]");

  // by a key that does not depend on their place: a box by its value, and only equal names by their order
  function controlsOf(form) {
    const controls = new Map();
    for (const control of Array.from(form.elements).filter(isKept)) {
      let key = isBox(control) ? `${control.name}=${control.value}` : control.name;
      while (controls.has(key)) key += "+";
      controls.set(key, control);
    }
    return controls;
  }

  function valueOf(control) {
    if (isBox(control)) return control.checked;
    if (control.type === "file") return Array.from(control.files, (file) => file.name).join("、");
    return control.multiple ? Array.from(control.selectedOptions, (option) => option.value).join("\n") : control.value;
  }

  function isChanged(control) {
    if (isBox(control)) return control.checked !== control.defaultChecked || "keptFor" in control.dataset;
    if (control.tagName !== "SELECT") return valueOf(control) !== control.defaultValue.replace(/\r\n/g, "\n");
    const options = Array.from(control.options);
    if (control.multiple) return options.some((option) => option.selected !== option.defaultSelected);
    return control.selectedIndex > -1 && control.selectedIndex !== Math.max(0, options.findIndex((option) => option.defaultSelected));
  }

  // whether the control took the value
  function put(control, value) {
    if (isBox(control)) control.checked = value;
    else if (control.type === "file") return false;
    else if (control.tagName !== "SELECT") control.value = value;
    else if (control.multiple) for (const option of control.options) option.selected = value.split("\n").includes(option.value);
    else if (Array.from(control.options).some((option) => option.value === value)) control.value = value;
    return valueOf(control) === value;
  }

  function labelOf(control) {
    const label = control.getAttribute("aria-label") || (control.labels[0] ? control.labels[0].textContent : "");
    return label.replace(/\s+/g, " ").trim();
  }

  function entryOf(control) {
    const entry = { name: control.name, value: valueOf(control), label: labelOf(control) };
    if (control.type === "file") entry.isFile = true;
    if (control.tagName === "SELECT") entry.text = Array.from(control.selectedOptions, (option) => option.text).join("、");
    if (control.dataset.keptFor) entry.upload = { field: control.dataset.keptFor, token: control.value };
    return entry;
  }

  // forms that go to one address differ in their hidden fields or buttons
  function identityOf(form) {
    const actionOf = (other) => `${other.getAttribute("action") || ""} ${other.getAttribute("id") || ""} ${other.dataset.keep || ""}`;
    if (postForms().every((other) => other === form || actionOf(other) !== actionOf(form))) return actionOf(form);
    const marks = Array.from(form.querySelectorAll("input[type=hidden], button"))
      .filter(({ name }) => !/token|version|seen|shown/.test(name))
      .map((mark) => `${mark.name}=${mark.value}${mark.getAttribute("formaction") || ""}`);
    return `${actionOf(form)} ${marks.join(" ")}`;
  }
  const postForms = () => Array.from(document.querySelectorAll("form[method=post]"));

  // -- keeping -------------------------------------------------------------------------------

  // of two tabs with drafts of one form, each gets back its own
  const tabName = () => (says.membership ? window.name || (window.name = newId()) : "");
  const newId = () => Date.now().toString(36) + Math.random().toString(36).slice(2, 10);

  function draftOf(form) {
    if (!drafts.has(form)) {
      drafts.set(form, { place: here, address, form: identityOf(form), inTab: form.dataset.draft === "tab", entries: {}, firstKeys: [] });
    }
    return drafts.get(form);
  }

  const valuesIn = ({ entries }) => JSON.stringify(Object.keys(entries).map((key) => [key, entries[key].value]));

  // An id stands for one set of entries: a receipt drops no later ones, and the server stores the same ones once.
  function keep(form, { keepsId } = {}) {
    const draft = draftOf(form);
    const [before, valuesBefore] = [draft.id, valuesIn(draft)];
    const isRedrawn = (key, control) => asLoaded.has(form) && (asLoaded.get(form).get(key) || "") !== (valueOf(control) || "");
    due.delete(form);
    Object.assign(draft, { tab: tabName(), hidden: {}, days: {} });
    for (const [key, control] of controlsOf(form)) {
      const entry = draft.entries[key];
      if (control.type === "hidden") draft.hidden[key] = control.value;
      else if (entry && entry.isLost && !isChanged(control)) continue;
      else if (entry || isChanged(control) || isRedrawn(key, control)) draft.entries[key] = entryOf(control);
      else if (/^date/.test(control.type)) draft.days[key] = control.value; // tomorrow the page proposes another
    }
    if (!before || (!keepsId && valuesIn(draft) !== valuesBefore)) draft.id = newId();
    if (says.posted === undefined) draft.firstKeys = Object.keys(draft.entries); // entered before any answer
    const isStored = Object.keys(draft.entries).length > 0 && store.write(draft);
    if (isStored && before && before !== draft.id) store.remove({ id: before });
    if (isStored) form.dataset.kept = "yes"; // ui.js need not warn of it
    else delete form.dataset.kept;
    return isStored;
  }

  function keepAll() {
    clearTimeout(timer);
    timer = 0;
    const began = performance.now();
    const forms = Array.from(due).filter((form) => form.getAttribute("method") === "post");
    due.clear();
    for (const form of forms) {
      if (!keep(form) && Object.keys(draftOf(form).entries).length) tell(form, "notKept", [says.notKept]);
    }
    pause = Math.max(PAUSE, 10 * (performance.now() - began)); // a very long sheet must not hold up typing
  }

  function note({ target }) {
    // nothing is asked of the form here: after each added row the browser would list all its controls anew
    const form = target.form || (target.closest && target.closest("form"));
    if (isRestoring || !form) return;
    due.add(form);
    timer = timer || setTimeout(keepAll, pause);
  }
  // a script may fill controls when a button is pressed or a row is dragged
  for (const type of ["input", "change", "click", "dragend"]) document.addEventListener(type, note, true);
  addEventListener("pagehide", keepAll);
  document.addEventListener("visibilitychange", keepAll);
  document.addEventListener("htmx:beforeRequest", keepAll);

  document.addEventListener("submit", ({ target: form, submitter }) => {
    if (form.getAttribute("method") !== "post") return;
    const isStored = keep(form);
    keepAll();
    const { entries, address: typedAt } = draftOf(form);
    const hasUnkeptText = Array.from(form.querySelectorAll("textarea, input[type=text]")).some((box) => !isKept(box) && isChanged(box));
    const isUntouched = says.membership && !Object.keys(entries).length && !hasUnkeptText; // signing in still leads back here
    if (!(isStored || isUntouched) || (submitter && "download" in submitter.dataset)) return;
    const id = isStored ? draftOf(form).id : "";
    const field = Object.assign(document.createElement("input"), { type: "hidden", name: "draft", value: `${id} ${typedAt}` });
    form.appendChild(field);
    setTimeout(() => field.remove());
    if (!id || !says.membership) return;
    sentForms.add(form);
    // if the answer is lost, the next page brings the receipt
    document.cookie = `sent_draft_${id}=yes; path=/; max-age=${7 * 24 * 60 * 60}; samesite=strict`;
  }, true);

  // -- restoring -----------------------------------------------------------------------------

  function tell(parent, kind, sentences) {
    const mark = `data-${kind.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`;
    const notice = parent.querySelector(`.notice[${mark}]`) || document.createElement("div");
    notice.className = "notice warning";
    notice.setAttribute("role", "status");
    notice.setAttribute(mark, "");
    notice.textContent = "";
    for (const sentence of sentences) notice.appendChild(document.createElement("p")).textContent = sentence;
    if (!notice.isConnected) parent.insertBefore(notice, parent.firstChild);
    return notice;
  }

  function tellRestored(parent, draft, isAnyBack) {
    const lost = Object.values(draft.entries).filter((entry) => entry.isLost && entry.value && !entry.upload);
    const named = (entry) => [entry.label, entry.value === true ? "√" : entry.text || entry.value].filter(Boolean).join("：");
    const files = lost.filter((entry) => entry.isFile).map((entry) => entry.value);
    const others = lost.filter((entry) => !entry.isFile).map(named);
    const notice = tell(parent, "restored", [
      ...(isAnyBack ? [says.restored] : []),
      ...(files.length ? [`${says.lostFiles}${files.join("、")}`] : []),
      ...(others.length ? [says.lost, ...others] : []),
    ]);
    const clear = Object.assign(document.createElement("button"), { type: "button", className: "link", textContent: says.clear });
    clear.addEventListener("click", () => {
      due.clear();
      store.remove(draft);
      location.replace(draft.address);
    });
    notice.appendChild(document.createElement("p")).appendChild(clear);
  }

  // the box with which a refused form had kept a file (documents/forms/kept_uploads.py)
  function addUploadBox(form, { name, label: words, upload }) {
    const field = Array.from(form.elements).find((control) => control.name === upload.field);
    if (!field) return;
    const label = Object.assign(document.createElement("label"), { className: "check" });
    const box = Object.assign(document.createElement("input"), { type: "checkbox", name, value: upload.token });
    box.dataset.keptFor = upload.field;
    label.append(box, " ", Object.assign(document.createElement("span"), { textContent: words }));
    field.before(label);
    field.required = false;
  }

  // put the entries into their controls, and return the controls that this changed
  function putBack(form, entries) {
    let controls = controlsOf(form);
    const missing = entries.filter(([key, { value }]) => value && !controls.has(key));
    for (const [, entry] of missing.filter(([, { upload }]) => upload)) addUploadBox(form, entry);
    form.dispatchEvent(new CustomEvent("fields-missing", { detail: missing.map(([key]) => key) }));
    controls = controlsOf(form);
    const changed = [];
    for (const [key, entry] of entries) {
      const control = controls.get(key);
      const differs = !control || valueOf(control) !== entry.value;
      entry.isLost = differs && !(control && !control.disabled && put(control, entry.value));
      if (differs && !entry.isLost) changed.push(control);
    }
    return changed;
  }

  // the page's own scripts follow, as if it had all been typed
  function announce(form, controls) {
    isRestoring = true;
    for (const control of controls) {
      for (let fold = control.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
      if (control.type === "radio" && !control.checked) continue;
      for (const type of ["input", "change"]) control.dispatchEvent(new CustomEvent(type, { bubbles: true, detail: "draft" }));
    }
    form.dispatchEvent(new Event("draft-restored"));
    isRestoring = false;
  }

  function restore(form, draft) {
    const entries = Object.entries(draft.entries);
    const changed = putBack(form, entries);
    const isAnyLost = entries.some(([, entry]) => entry.isLost && entry.value);
    if (!changed.length && !isAnyLost && says.posted === undefined) {
      store.remove(draft); // all of it is stored
      return;
    }
    const controls = controlsOf(form);
    for (const [key, value] of [...Object.entries(draft.hidden), ...Object.entries(draft.days)]) {
      const control = controls.get(key);
      // such a field says which controls htmx has drawn, and here it has still to draw them
      if (asLoaded.has(form) && /__shown$/.test(key)) continue;
      if (control && (control.type === "hidden" || key in draft.days)) control.value = value;
    }
    drafts.set(form, draft);
    form.dataset.kept = "yes";
    if (changed.length || isAnyLost) tellRestored(form, draft, changed.length > 0);
    announce(form, changed);
  }

  // The answer to a form may show that form again: refused, or as a preview. Its draft goes on there.
  function goOn(draft, isRefused) {
    const entries = Object.entries(draft.entries);
    const shows = (controls) => entries.some(([key, { name, value, isFile }]) => value && (controls.has(key)
      ? valueOf(controls.get(key)) === value || (isFile && isRefused)
      : controls.has(name)));
    const form = postForms().find((each) => shows(controlsOf(each)))
      || (isRefused && postForms().find((each) => identityOf(each) === draft.form));
    if (!form) return false;
    const controls = controlsOf(form);
    // a refusal may have dropped entries; but what only a refusal asks, such as "I have checked", it may ask anew
    const toPutBack = entries.filter(([key, { isFile }]) => isRefused && !isFile && controls.has(key) && draft.firstKeys.includes(key));
    for (const [key, entry] of entries) if (entry.isLost || entry.upload) delete draft.entries[key];
    looked.add(form);
    drafts.set(form, draft);
    announce(form, putBack(form, toPutBack));
    return keep(form, { keepsId: true });
  }

  // delete the cookies whose names begin so, and return the ids in their names
  function takeCookies(start) {
    const names = document.cookie.match(new RegExp(`\\b${start}\\w+`, "g")) || [];
    for (const name of names) document.cookie = `${name}=; path=/; max-age=0`;
    return names.map((name) => name.slice(start.length));
  }
  const takeReceipts = () => takeCookies("saved_draft_"); // of the drafts that the server has taken

  function forget(ids) {
    for (const id of ids) {
      store.remove({ id });
      document.cookie = `sent_draft_${id}=; path=/; max-age=0`;
    }
    for (const [form, draft] of Array.from(drafts).filter(([, { id }]) => ids.includes(id))) {
      drafts.delete(form);
      due.delete(form);
      for (const notice of form.querySelectorAll("[data-restored]")) notice.remove();
      draft.entries = {};
    }
  }

  // return the drafts of this page that found no form
  function restoreForms() {
    const inUse = Array.from(drafts).filter(([form]) => form.isConnected).map(([, draft]) => draft.form);
    let waiting = store.read({ place: here }).filter((draft) => !inUse.includes(draft.form));
    for (const form of waiting.length ? postForms() : []) {
      const own = waiting.filter((draft) => draft.form === identityOf(form));
      waiting = waiting.filter((draft) => !own.includes(draft));
      if (own.length && !looked.has(form)) restore(form, own.find((draft) => draft.tab === window.name) || own[0]);
    }
    for (const form of postForms()) looked.add(form);
    return waiting;
  }

  // after the page's own scripts, which may add a field that is missing
  addEventListener("DOMContentLoaded", () => {
    for (const form of postForms().filter((each) => each.querySelector("[hx-post]"))) {
      asLoaded.set(form, new Map(Array.from(controlsOf(form), ([key, control]) => [key, valueOf(control)])));
    }
    const saved = takeReceipts();
    if (says.membership) takeCookies("sent_draft_"); // this page has answered for them
    const [sent] = says.posted ? store.read({ id: says.posted }) : [];
    const goesOn = sent && goOn(sent, !saved.includes(sent.id));
    forget(saved.filter((id) => !goesOn || id !== sent.id));
    const [homeless] = restoreForms().filter((draft) => says.posted === undefined
      && Object.values(draft.entries).some(({ value }) => value && value !== true));
    if (!homeless) return;
    for (const entry of Object.values(homeless.entries)) entry.isLost = true;
    tellRestored(document.getElementById("notices"), homeless, false);
  });

  // On Back a browser ticks every box as it was left, untouched ones too, although the page may now show another choice.
  // It finds boxes of one name by their order, so it must remember all of them or none.
  addEventListener("pagehide", () => {
    const boxes = postForms().flatMap((form) => Array.from(form.elements).filter(isBox));
    const touched = new Set(boxes.filter(isChanged).map((box) => box.name));
    for (const box of boxes) box.autocomplete = touched.has(box.name) ? "on" : "off";
    // What was sent comes back only from its draft, and so not once it is saved.
    for (const form of sentForms) for (const control of controlsOf(form).values()) control.setAttribute("autocomplete", "off");
  });
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted) forget(takeReceipts());
    if (persisted && sentForms.size && says.posted === undefined) location.reload();
  });
  addEventListener("focus", () => forget(takeReceipts())); // a save that was answered with a file

  // a part of the page came anew: with a new form, or with controls that a restored choice asks for
  document.addEventListener("htmx:afterSettle", ({ target }) => {
    forget(takeReceipts());
    for (const [form, draft] of Array.from(drafts).filter(([form]) => form.contains(target))) {
      const changed = putBack(form, Object.entries(draft.entries).filter(([, entry]) => entry.isLost));
      if (changed.length) tellRestored(form, draft, true);
      if (changed.length) announce(form, changed);
      keep(form);
    }
    if (postForms().some((form) => !looked.has(form))) restoreForms();
  });
})();
