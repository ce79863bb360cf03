// While the user waits for a form, a page or a file, say so at the bottom of the screen, and count the time.
const WAITING_DELAY_MS = 1500, MIN_UPLOAD_BYTES = 100_000;
const waitingPanel = document.getElementById("waiting");
let currentWait;

const showUpload = (loaded, total) => {
  if (currentWait) currentWait.uploaded = total >= MIN_UPLOAD_BYTES && loaded < total ? loaded / total : null;
};
const drawWait = ({ startedAt, uploaded }) => {
  const elapsed = performance.now() - startedAt, seconds = Math.floor(elapsed / 1000), isUploading = uploaded !== null;
  if (elapsed < WAITING_DELAY_MS) return;
  const status = waitingPanel.querySelector("p"), bar = waitingPanel.querySelector("progress");
  const title = waitingPanel.dataset[isUploading ? "uploading" : "working"];
  if (status.textContent !== title) status.textContent = title; // a screen reader announces every change
  if (isUploading) bar.value = uploaded;
  else bar.removeAttribute("value");
  waitingPanel.querySelector(".num").textContent =
    isUploading ? `${Math.floor(uploaded * 100)}%` : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  waitingPanel.className = "shown";
};
const stopWaiting = () => {
  if (!currentWait) return;
  clearInterval(currentWait.timer);
  currentWait.lockedForm?.removeAttribute("aria-busy");
  waitingPanel.className = waitingPanel.querySelector("p").textContent = "";
  currentWait = null;
};
const startWaiting = (isAnswered = () => false, lockedForm = null) => {
  stopWaiting();
  lockedForm?.setAttribute("aria-busy", "true");
  const timer = setInterval(() => (isAnswered() ? stopWaiting() : drawWait(currentWait)), 200);
  currentWait = { startedAt: performance.now(), uploaded: null, lockedForm, timer };
};

// A browser does not tell a page that the answer was a file. The portal does, by deleting this cookie with its answer.
const waitForNavigation = (form) => {
  const isHttps = location.protocol === "https:", cookie = `${isHttps ? "__Host-" : ""}waiting=1`;
  document.cookie = `${cookie}; path=/; max-age=3600; samesite=lax${isHttps ? "; secure" : ""}`;
  startWaiting(() => !document.cookie.split("; ").includes(cookie), form);
  currentWait.isNavigation = true;
};
addEventListener("submit", (event) => {
  const form = event.target;
  if (event.defaultPrevented) return;
  if (form.hasAttribute("aria-busy")) return event.preventDefault();
  waitForNavigation(form.getAttribute("method") === "post" ? form : null); // a search may be changed and sent again
});
addEventListener("click", (event) => {
  const link = event.target.closest("a[href]");
  if (!link || link.origin !== location.origin || event.defaultPrevented || (currentWait && !currentWait.isNavigation)) return;
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (!link.href.includes("#") || link.pathname + link.search !== location.pathname + location.search) waitForNavigation();
});

// Stop and Back end the wait. Not every browser reports Stop, so the panel also has a button.
globalThis.navigation?.addEventListener("navigate", ({ signal }) => {
  const wait = currentWait;
  signal.addEventListener("abort", () => wait?.isNavigation && wait === currentWait && stopWaiting());
});
addEventListener("pagehide", stopWaiting);
waitingPanel?.querySelector("button").addEventListener("click", stopWaiting);
