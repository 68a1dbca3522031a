// Where unsaved entries wait: in this browser, never on the server.
// With an account's key they are encrypted and last seven days. Without one they stay in the tab, and for
// ten minutes after the last typing: a voter may have used somebody else's device. `data-lasting` lifts that limit.
window.draftStore = (() => {
  "use strict";
  const MINUTE = 60 * 1000;
  const PREFIX = "unsaved ";
  const { nacl } = window;
  const toBytes = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
  const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const { key: givenKey, believedNow, lasting } = document.currentScript.dataset;
  const key = givenKey && nacl ? toBytes(givenKey) : null;
  const life = key || lasting !== undefined ? 7 * 24 * 60 * MINUTE : 10 * MINUTE;

  function opened(name) {
    try {
      return window[name];
    } catch (forbidden) {
      return null; // the forms work without drafts
    }
  }
  const [tab, browser] = ["sessionStorage", "localStorage"].map(opened);
  const stored = () => [tab, browser].filter(Boolean).reduce(
    (all, storage) => all.concat(Object.keys(storage).filter((name) => name.startsWith(PREFIX)).map((name) => ({ storage, name }))),
    [],
  );

  // an address may hold a name that was searched for
  const nameOf = (place) => `${PREFIX}${key ? toBase64(nacl.hash(new TextEncoder().encode(givenKey + place)).slice(0, 12)) : place} `;

  function seal(text) {
    if (!key) return text;
    const nonce = nacl.randomBytes(nacl.secretbox.nonceLength);
    return `${toBase64(nonce)}.${toBase64(nacl.secretbox(new TextEncoder().encode(text), nonce, key))}`;
  }

  // null for another account's draft, or a damaged one
  function unseal(sealed) {
    try {
      if (!key) return JSON.parse(sealed);
      const [nonce, box] = sealed.split(".").map(toBytes);
      return JSON.parse(new TextDecoder().decode(nacl.secretbox.open(box, nonce, key)));
    } catch (unreadable) {
      return null;
    }
  }

  const endOf = ({ storage, name }) => parseInt(storage.getItem(name), 10);
  const drop = ({ storage, name }) => storage.removeItem(name);
  const isOver = (item) => !(endOf(item) > Date.now());
  // A wrong clock only hides an account's drafts. The home page deletes them, by a time that the site believes.
  const isOverForGood = ({ storage, name }) => storage === tab || (believedNow && !(endOf({ storage, name }) > believedNow * 1000));
  const dropExpired = () => stored().filter(isOver).filter(isOverForGood).forEach(drop);
  dropExpired();
  setInterval(dropExpired, MINUTE / 4);

  return {
    // the drafts of a place, the newest first, or the one draft with this id
    read({ place, id }) {
      const start = place ? nameOf(place) : PREFIX;
      return stored()
        .filter(({ name }) => name.startsWith(start) && (!id || name.endsWith(` ${id}`)))
        .filter((item) => !isOver(item))
        .sort((first, second) => endOf(second) - endOf(first))
        .map(({ storage, name }) => unseal(storage.getItem(name).replace(/^\d+ /, "")))
        .filter(Boolean);
    },
    // false if the storage is full or forbidden
    write(draft) {
      try {
        (key && !draft.inTab ? browser : tab).setItem(nameOf(draft.place) + draft.id, `${Date.now() + life} ${seal(JSON.stringify(draft))}`);
        return true;
      } catch (refused) {
        return false;
      }
    },
    remove({ place, id }) {
      const start = place ? nameOf(place) : PREFIX;
      stored().filter(({ name }) => name.startsWith(start) && name.endsWith(` ${id}`)).forEach(drop);
    },
  };
})();
