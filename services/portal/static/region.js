// Convert an amount in monthly calculation indices (MCI) to tenge as it is typed. Without scripts, the form's check does this.
document.addEventListener("input", ({ target }) => {
  const pair = target.closest("[data-mci]");
  if (!pair) return;
  const multiple = Number(pair.querySelector("input").value.replace(/\s/g, "").replace(",", "."));
  const tenge = pair.querySelector("select").value === "mci" && multiple * pair.dataset.mci;
  pair.querySelector("output").textContent = tenge > 0 ? tenge.toLocaleString("ru", { maximumFractionDigits: 2 }) + "\u00a0₸" : "";
});
