// Follow a page's changes, and say so while that fails.
const offline = document.getElementById("offline");
const MAX_RETRY_SECONDS = 30;

// Only the visible tab listens for updates: browsers open six connections to a site, so a seventh tab would never load.
if (main.dataset.live) {
  let { seen } = main.dataset, changes, retry, failures = 0;
  const loadedAt = performance.now();
  // A browser gives a stream up for good after any status but 200, such as a proxy's 502 during a restart.
  const listenLater = () => {
    changes.close();
    clearTimeout(retry);
    retry = setTimeout(listen, Math.min(2 ** failures, MAX_RETRY_SECONDS) * 1000);
    // A stream also ends whenever its token expires, so one failure means nothing yet.
    offline.hidden = ++failures < 2;
  };
  const catchUp = async ({ data }) => {
    // A queue's page does not know its version, so it reloads if the first one comes late, as in a tab that was hidden.
    if (seen ? seen !== data : performance.now() - loadedAt > 1000) await fresh();
    seen = data;
    failures = 0;
    offline.hidden = true;
  };
  const listen = () => {
    changes?.close();
    clearTimeout(retry);
    if (!main.dataset.live) offline.hidden = true;
    if (document.hidden || !main.dataset.live) return;
    changes = new EventSource(main.dataset.live);
    changes.onmessage = (message) => catchUp(message).catch(listenLater);
    changes.onerror = listenLater;
  };
  document.addEventListener("visibilitychange", listen);
  addEventListener("online", listen);
  listen();
}

const poll = async () => {
  if (!document.hidden && main.dataset.poll) offline.hidden = await fresh().then(() => true, () => false);
};
if (main.dataset.poll) setInterval(poll, main.dataset.poll * 1000);
