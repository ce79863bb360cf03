// Filling in a row of a table of decisions ticks that row.
document.addEventListener("input", ({ target }) => {
  const tick = target.closest("#signing tr")?.querySelector("[name=case]");
  if (tick && target.type !== "checkbox") tick.checked = true;
});
