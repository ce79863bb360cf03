// An expert's form keeps its draft by itself: half a minute after a change, and when the tab is left. Files need the button.
let draftTimer = null;
const keepDraft = async () => {
  const status = document.querySelector("[data-autosave]"), form = status?.closest("form");
  clearTimeout(draftTimer);
  draftTimer = null;
  if (!form || form.ariaBusy) return;
  const typed = readTexts(form);
  typed.set("keep-draft", "yes");
  const answer = await fetch(form.getAttribute("action") + "?autosave", { method: "POST", body: typed }).catch(() => null);
  const isKept = Boolean(answer?.ok && answer.headers.get("content-type").includes("json"));
  if (isKept) form.elements.replaces.value = (await answer.json()).replaces;
  status.textContent = isKept ? status.dataset.kept : status.dataset.failed;
  status.classList.toggle("late", !isKept);
};
document.addEventListener("input", ({ target }) => {
  if (target.form?.querySelector("[data-autosave]")) draftTimer ??= setTimeout(keepDraft, 30_000);
});
document.addEventListener("submit", () => { clearTimeout(draftTimer); draftTimer = null; });
document.addEventListener("visibilitychange", () => { if (document.hidden && draftTimer) keepDraft(); });
