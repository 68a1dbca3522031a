// The site begins to answer on other addresses: ask until it does, then go on.
const next = document.getElementById("goes-on");
const again = () => setTimeout(ask, 700);
// A site whose data is damaged answers 503, and says Retry-After only while it restarts.
const isBack = (answer) => answer.ok || (answer.status === 503 && !answer.headers.has("Retry-After"));
function ask() {
  fetch(next.href).then((answer) => (isBack(answer) ? location.assign(next.href) : again()), again);
}
setTimeout(ask, 4000);
