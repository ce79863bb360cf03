// A sitting's table: show each proposal in tenge while it is typed, and hide the vote inputs of absent members.
const updateSittingTable = () => {
  const form = document.querySelector("#results[data-index]");
  if (!form) return;
  for (const output of form.querySelectorAll("output")) {
    const option = output.parentElement.querySelector("option:checked"), typed = output.parentElement.querySelector("input").value;
    const count = /^\d+([.,]\d{1,2})?$/.test(typed.trim()) && option.matches("[data-up-to][data-unit=mci]") ? typed.replace(",", ".") : 0;
    const tenge = count * form.dataset.index;
    const text = tenge ? `${tenge.toLocaleString("ru", { maximumFractionDigits: 2 })}\u00a0₸` : option.dataset.size ?? "";
    if (output.value !== text) output.value = text;
  }
  for (const hand of form.querySelectorAll("[data-member]")) {
    hand.hidden = form.elements[`present.${hand.dataset.member}`]?.checked === false;
  }
};
document.addEventListener("input", updateSittingTable);
addEventListener("pageshow", updateSittingTable);

// Unrecorded marks survive a reload. They stay in this tab only, until they are recorded or the user logs out.
const DRAFT_PREFIX = "sitting-draft ";
const discardSittingDrafts = (address = "") => {
  for (const key of Object.keys(sessionStorage)) if (key.startsWith(DRAFT_PREFIX + address)) sessionStorage.removeItem(key);
};
const keepSittingDraft = (form) => {
  const key = `${DRAFT_PREFIX}${form.getAttribute("action")} ${form.dataset.account}`, notice = form.querySelector("[data-draft]");
  const draft = JSON.parse(sessionStorage.getItem(key)) ?? {};
  const property = (field) => (field.type === "checkbox" ? "checked" : "value");
  const lost = new Map(); // the typed reasons of the rows that were recorded meanwhile, by row
  for (const [name, value] of Object.entries(draft)) {
    const field = form.elements[name], [kind, application] = name.split(".");
    if (!field) {
      const row = document.getElementById(`item-${application}`)?.querySelector("td").textContent;
      if (row) lost.set(row, kind === "reasons" && value ? ` («${value}»)` : lost.get(row) ?? "");
      delete draft[name];
    } else if (field[property(field)] !== value) [field[property(field)], notice.hidden] = [value, false];
  }
  const lostNotice = form.querySelector("[data-draft-lost]");
  lostNotice.querySelector("span").textContent = [...lost].map(([row, reasons]) => `№ ${row}${reasons}`).join(", ");
  lostNotice.hidden = !lost.size || Boolean(document.getElementById("stale"));
  const save = () => sessionStorage.setItem(key, JSON.stringify(draft));
  save();
  form.addEventListener("input", ({ target }) => { draft[target.name] = target[property(target)]; save(); });
  notice.querySelector("button").onclick = () => { sessionStorage.removeItem(key); location.reload(); };
};
document.querySelectorAll("#results[data-index]").forEach(keepSittingDraft);
document.addEventListener("submit", ({ target, submitter }) => {
  if (target.matches("form.who")) discardSittingDrafts();
  else if (submitter?.matches("[data-ends-draft]")) discardSittingDrafts(target.getAttribute("action"));
});
