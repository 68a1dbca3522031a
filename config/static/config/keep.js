// Text typed in <form data-keep="key"> stays in this tab, and only there, until it has arrived.
(() => {
  "use strict";
  const form = document.querySelector("form[data-keep]");
  const place = `kept ${location.pathname}${form ? form.dataset.keep : ""}`;
  let store = null;
  try {
    store = window.sessionStorage;
  } catch (forbidden) { /* the form works without this script */ }
  if (!store) return;
  const sent = store.getItem("sent");
  // another page than that of the form came: what was sent has arrived
  if (sent && !(form && sent === place)) store.removeItem(sent);
  store.removeItem("sent");
  if (!form) return;

  const fields = [...form.querySelectorAll("textarea, input[type=text], input[type=tel], input:not([type])")];
  const kept = JSON.parse(store.getItem(place) || "{}");
  for (const field of fields.filter(({ name, value }) => !value && kept[name])) {
    field.value = kept[field.name];
    for (let part = field; part; part = part.parentElement) if (part.tagName === "DETAILS") part.open = true;
  }
  form.addEventListener("input", () => {
    for (const { name, value } of fields) kept[name] = value;
    store.setItem(place, JSON.stringify(kept));
  });
  form.addEventListener("submit", () => store.setItem("sent", place));
})();
