// What is wrong with the frame of a signed-in page, and the links that lead on from it.
() => {
  const LEAST_ROWS = 8;
  const faults = [];
  const root = document.documentElement;
  const isLaptop = innerWidth > 1000;
  const bottomOf = (element) => element.getBoundingClientRect().bottom;
  const marked = document.querySelectorAll(".menu [aria-current=page]");
  if (marked.length !== 1) faults.push(`${marked.length} marked entries in the menu`);
  else if (isLaptop && !(marked[0].checkVisibility() && bottomOf(marked[0]) <= innerHeight)) faults.push("the marked entry is out of sight");
  if (root.scrollWidth > root.clientWidth + 1) faults.push(`scrolls sideways: ${root.scrollWidth} px`);

  // The page's own list is the first table after its bar. A row of a sheet is a body of its table.
  const bar = document.querySelector(".list-bar");
  const tables = [...document.querySelectorAll("main table")].filter((table) => table.checkVisibility());
  const sheet = document.querySelector(".grid");
  const list = bar && tables.find((table) => bar.compareDocumentPosition(table) & Node.DOCUMENT_POSITION_FOLLOWING);
  if (isLaptop && (sheet || list)) {
    const rows = [...(sheet ? sheet.tBodies : list.tBodies[0].rows)];
    const edge = Math.min(innerHeight, sheet ? bottomOf(sheet.parentElement) : Infinity);
    const seen = rows.filter((row) => bottomOf(row) <= edge + 1).length;
    if (seen < Math.min(LEAST_ROWS, rows.length)) faults.push(`shows ${seen} of ${rows.length} rows`);
  }
  if (isLaptop && sheet) {
    const saveBar = document.querySelector(".save-bar").getBoundingClientRect();
    if (saveBar.bottom > innerHeight + 1) faults.push("the save bar is out of sight");
    if (saveBar.top < bottomOf(sheet.parentElement) - 1) faults.push("the save bar covers rows");
  }
  for (const cell of document.querySelectorAll(".grid input[type=text], .menu .label, h1")) {
    const standsBelow = cell.value && cell.parentElement.dataset.whole === cell.value;
    if (!standsBelow && cell.checkVisibility() && cell.scrollWidth > cell.clientWidth + 1) faults.push(`cut off: ${cell.value || cell.textContent}`);
  }
  return { faults, links: [...document.querySelectorAll("a[href]:not([download])")].map((link) => link.href) };
}
