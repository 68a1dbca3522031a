// Word and Excel also put the table with its joined cells on the clipboard. It goes along with the pasted text.
const area = document.getElementById("id_pasted");
const markup = document.getElementById("id_markup");
let pasted = "";
if (area) { // a page may have nothing to import into yet
  area.addEventListener("paste", (event) => {
    const table = event.clipboardData.getData("text/html");
    pasted = table.includes("<table") ? table.slice(table.indexOf("<")) : "";
  });
  area.addEventListener("input", (event) => {
    markup.value = event.inputType === "insertFromPaste" ? pasted : "";
  });
}
