// The voter's trackers: as text, and as a picture that is drawn on the phone and asked of nobody.
(() => {
  "use strict";

  const section = document.getElementById("tracker-list");
  if (!section) return;
  const list = document.getElementById("trackers");
  const picture = document.getElementById("picture");
  const save = document.getElementById("save");
  const WIDTH = 720;
  const LINE = 76;
  const EDGE = 36;
  const ROWS = 100; // in one column: an old phone draws no larger picture

  window.keepTrackers = (names, trackers) => {
    list.textContent = "";
    list.append(...trackers.map((tracker, index) => {
      const row = document.createElement("li");
      const name = document.createElement("span");
      const code = document.createElement("code");
      name.textContent = names[index];
      code.textContent = tracker;
      row.append(name, " ", code);
      return row;
    }));
    document.getElementById("draw").onclick = () => draw(names, trackers);
  };

  window.forgetTrackers = () => {
    list.textContent = "";
    picture.removeAttribute("src");
    save.removeAttribute("href");
    for (const shown of [section, picture, save, document.getElementById("hold")]) shown.hidden = true;
  };

  function draw(names, trackers) {
    const canvas = document.createElement("canvas");
    const columns = Math.ceil(trackers.length / ROWS);
    const rows = Math.ceil(trackers.length / columns);
    const scale = columns > 1 ? 0.5 : 1;
    canvas.width = WIDTH * columns * scale;
    canvas.height = (170 + LINE * rows) * scale;
    const pen = canvas.getContext("2d");
    const family = getComputedStyle(document.body).fontFamily;
    pen.fillStyle = "#fff";
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.scale(scale, scale);
    pen.fillStyle = "#211d18";
    pen.font = `bold 34px ${family}`;
    pen.fillText(section.dataset.heading, EDGE, 64);
    pen.font = `26px ${family}`;
    pen.fillText(section.dataset.title, EDGE, 112, WIDTH - 2 * EDGE);
    trackers.forEach((tracker, index) => {
      const x = WIDTH * Math.floor(index / rows);
      const y = 180 + LINE * (index % rows);
      pen.font = `28px ${family}`;
      pen.fillText(names[index], x + EDGE, y, 380);
      pen.font = `bold 34px ${family}`;
      pen.textAlign = "right";
      pen.fillText(tracker, x + WIDTH - EDGE, y, 250);
      pen.textAlign = "left";
    });
    picture.src = save.href = canvas.toDataURL("image/png");
    save.download = `${section.dataset.file}.png`;
    for (const shown of [picture, save, document.getElementById("hold")]) shown.hidden = false;
  }
})();
