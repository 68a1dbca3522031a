// A card's secret stands behind the # of the address, which is never sent: take it along to the https page.
// It stays in the address until then, so that WeChat's "open in the browser" passes it on.
(() => {
  "use strict";
  const link = document.querySelector("[data-to-https]");
  link.addEventListener("click", (event) => {
    event.preventDefault();
    location.replace(link.href + location.hash); // "back" does not lead to the secret
  });
})();
