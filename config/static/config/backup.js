// A download leaves the page as it is: ask until the backup has been sent, then show the page that says so.
{
  const form = document.getElementById("back-up");
  let timer;
  const again = () => {
    clearTimeout(timer);
    timer = setTimeout(ask, 1000);
  };
  const ask = () =>
    fetch(`${location.pathname}?sent`, { cache: "no-store" }).then((answer) => {
      if (answer.status !== 200) return again();
      form.reset();
      return location.replace(location.pathname);
    }, again);
  form.addEventListener("submit", again);
}
