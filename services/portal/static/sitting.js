// A sitting's table: show each proposal in tenge while it is typed, and hide the vote inputs of absent members.
const updateSittingTable = () => {
  const form = document.querySelector("form.results[data-index]");
  if (!form) return;
  for (const output of form.querySelectorAll(".help output")) {
    const option = output.parentElement.querySelector("option:checked"), typed = output.parentElement.querySelector("input").value;
    const count = /^\d+([.,]\d{1,2})?$/.test(typed.trim()) && option.matches(".up-to[data-unit=mci]") ? typed.replace(",", ".") : 0;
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
