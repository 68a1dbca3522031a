// For test_interruptions.py. Each function takes the place of a form among those that are posted.
(() => {
  const formAt = (place) => document.querySelectorAll("form[method=post]")[place];
  const today = () => (document.querySelector("input[type=date][value]") || { value: "" }).defaultValue || "2026-06-01";
  const kindOf = (control) => (control.list ? "choice" : control.inputMode || control.type);

  function change(control) {
    const other = (options) => [...options].find(({ value, disabled }) => value && !disabled && value !== control.value);
    if (/checkbox|radio/.test(control.type)) control.checked = control.type === "radio" || !control.checked;
    else if (control.options || control.list) control.value = (other((control.list || control).options) || control).value;
    else if (/^date/.test(control.type)) {
      const [day, time] = (control.value || `${today()}T09:00`).split(/[T ]/);
      const before = new Date(Date.parse(day) - 86400000).toISOString().slice(0, 10);
      control.value = control.type === "date" ? before : `${before}T${time}`;
    } else if (control.type === "time") control.value = "09:30";
    else if (/numeric|decimal/.test(control.inputMode)) control.value = String((parseInt(control.value, 10) || 1) + 1);
    else if (control.type === "tel") control.value = "13800000001";
    else if (control.type === "email") control.value = "office@example.org";
    else if (control.closest("[data-kind=day]")) control.value = today();
    else control.value += control.type === "textarea" ? "村道要修\n路灯不亮" : "村道";
    for (const type of ["input", "change"]) control.dispatchEvent(new Event(type, { bubbles: true }));
  }

  return {
    // one control of each kind, whatever is required, and in a sheet a row that the page has to add
    fill(place) {
      const form = formAt(place);
      const kinds = new Set();
      const editable = (within) => [...within.querySelectorAll("input, select, textarea")].filter((control) => control.name
        && !/hidden|file|search/.test(control.type) && !control.disabled && !control.readOnly && !control.closest("[hidden]"));
      const added = form.querySelector("tbody[data-new]:last-of-type");
      for (const control of editable(form)) {
        const isNeeded = control.required && control.validity.valueMissing;
        const isTaken = control.type === "radio" && control.checked;
        if (control.closest("[data-new]") || isTaken || (kinds.has(kindOf(control)) && !isNeeded)) continue;
        kinds.add(kindOf(control));
        change(control);
      }
      if (!added) return;
      editable(added).slice(0, 2).forEach(change);
      editable(added.nextElementSibling).slice(0, 2).forEach(change);
    },
    entries(place) {
      return [...formAt(place).elements]
        .filter(({ name, type, checked, value }) => name && value && !/hidden|submit|file/.test(type) && (checked || !/checkbox|radio/.test(type)))
        .map(({ name, value }) => `${name}=${value}`)
        .sort();
    },
    send(place) {
      const form = formAt(place);
      const buttons = [...form.elements].filter(({ type }) => type === "submit");
      form.noValidate = window.isSent = true;
      delete form.dataset.sent;
      setTimeout(() => form.requestSubmit(buttons.find((button) => button.matches(".primary")) || buttons.find(({ name }) => !name) || buttons[0]));
    },
  };
})()
