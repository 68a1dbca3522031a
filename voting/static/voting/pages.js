// A ballot with several criteria, one subject a screen. Without this script all subjects stand below each other.
(() => {
  "use strict";

  const DOUBLE_TAP = 350;

  // `complain(mistake)` shows what cannot be cast; `finish()` leads to the review
  window.ballotPages = ({ form, questions, marks, complain, finish }) => {
    const [pager, previous, next, skip] = ["pager", "previous", "next", "skip"].map((id) => document.getElementById(id));
    const extras = [pager, ...form.querySelectorAll("[data-extra]")];
    const replaced = form.querySelectorAll(".cast > button, .cast > p");
    const rated = questions.map((_question, index) => index).filter((index) => !questions[index].disabled);
    let current = [...rated.filter(marks.isOpen), ...rated][0];
    const beside = (step) => rated[rated.indexOf(current) + step];
    let hasSeenAll = false; // who comes from the review to change one subject returns to it
    const isLast = () => hasSeenAll || beside(1) === undefined;

    function draw() {
      if (pager.hidden) return;
      const left = marks.empty(current).length;
      const sum = questions[current].querySelector("[data-sum]");
      questions.forEach((question, index) => { question.hidden = index !== current; });
      next.textContent = left ? next.dataset.left.replace("{n}", left) : next.dataset[isLast() ? "last" : "next"];
      next.classList.toggle("primary", !left);
      previous.disabled = current === rated[0];
      skip.disabled = !left;
      if (sum) sum.textContent = left || marks.mistakeOf(current, false) ? "—" : marks.total(current);
    }

    function show(index) {
      current = index;
      draw();
      form.classList.add("moving"); // the second half of a double tap must not act on the next subject
      setTimeout(() => form.classList.remove("moving"), DOUBLE_TAP);
      questions[index].focus({ preventScroll: true });
      questions[index].scrollIntoView();
    }

    // `finished`: forwards; going back leaves a subject half done
    function mayLeave(finished) {
      const mistake = marks.mistakeOf(current, finished);
      complain(mistake);
      if (mistake) mistake.input.focus();
      return !mistake;
    }

    function goOn() {
      if (!mayLeave(true)) return;
      if (!isLast()) return show(beside(1));
      hasSeenAll = true;
      finish();
    }

    function fillOrGoOn() {
      const [open] = marks.empty(current);
      if (!open) goOn();
      else if (mayLeave(false)) open.querySelector("input").focus();
    }

    for (const button of form.querySelectorAll(".same button")) {
      button.addEventListener("click", () => {
        for (const choice of questions[current].querySelectorAll(`.marks input[value="${button.value}"]`)) choice.checked = true;
        button.dispatchEvent(new Event("change", { bubbles: true }));
      });
    }
    form.addEventListener("change", draw);
    form.addEventListener("input", (event) => { // a score is checked while it is typed
      if (event.target.type === "number") event.target.dispatchEvent(new Event("change", { bubbles: true }));
    });
    form.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.target.tagName !== "INPUT" || pager.hidden) return;
      event.preventDefault();
      fillOrGoOn();
    });
    previous.addEventListener("click", () => { if (mayLeave(false)) show(beside(-1)); });
    next.addEventListener("click", fillOrGoOn);
    skip.addEventListener("click", goOn);
    for (const extra of extras) extra.hidden = false;
    for (const part of replaced) part.hidden = true;
    form.classList.add("paged");
    draw();

    return {
      show,
      next: fillOrGoOn,
      clear: () => { for (const sum of form.querySelectorAll("[data-sum]")) sum.textContent = ""; },
      stop: () => {
        for (const extra of extras) extra.hidden = true;
        for (const part of replaced) part.hidden = false;
        for (const question of questions) question.hidden = question.disabled;
        form.classList.remove("paged");
      },
    };
  };
})();
