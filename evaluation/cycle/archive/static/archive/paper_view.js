// Draws the Word file that this frame carries. A browser that is too old for the library ends at the same message as a damaged file.
(() => {
  "use strict";
  const paper = document.getElementById("paper");
  const OPTIONS = { useBase64URL: true, ignoreFonts: true, renderAltChunks: false, inWrapper: true };
  const LOOKS = `
    body { margin: 0; }
    .docx-wrapper { padding: 12px !important; background: none !important; }
    .docx-wrapper > section.docx { margin-bottom: 12px !important; box-shadow: 0 0 4px rgba(0, 0, 0, 0.3) !important; }`;

  // The library breaks pages only where the file says so, and would number each of them 1.
  const numbersPages = (element) => /\b(NUM)?PAGES?\b/.test(element.type === "instruction" ? element.text : element.instruction || "")
    || (element.children || []).some(numbersPages);
  function dropPageNumbers(file) {
    for (const { rootElement } of file.parts) {
      if (rootElement) rootElement.children = rootElement.children.filter((child) => !numbersPages(child));
    }
  }

  function fitWidth() {
    paper.style.zoom = 1;
    const widest = Math.max(...[...paper.querySelectorAll("section.docx")].map((page) => page.offsetWidth));
    paper.style.zoom = Math.min(1, document.documentElement.clientWidth / (widest + 24));
  }

  async function draw() {
    const file = await window.docx.parseAsync(Uint8Array.from(atob(paper.dataset.file), (byte) => byte.charCodeAt(0)), OPTIONS);
    dropPageNumbers(file);
    const drawn = document.createDocumentFragment();
    for (const node of await window.docx.renderDocument(file, OPTIONS)) drawn.appendChild(node);
    const isShown = (page) => page.textContent.trim() || page.querySelector("img");
    if (![...drawn.querySelectorAll("section.docx")].some(isShown)) throw new Error("only shapes, as on name cards");
    for (const link of drawn.querySelectorAll("a")) link.removeAttribute("href");
    drawn.appendChild(document.createElement("style")).textContent = LOOKS;
    paper.appendChild(drawn);
    fitWidth();
    addEventListener("resize", fitWidth);
  }

  const status = document.getElementById("status");
  const failure = status.textContent;
  status.textContent = status.dataset.drawing;
  draw().then(() => status.remove(), () => { status.textContent = failure; });
})();
