// Look the applicant up as soon as the IIN is complete. An answer about another number must never stay on the form.
document.addEventListener("input", async ({ target }) => {
  const status = target.name === "applicant.number" && target.form.querySelector("[data-known-applicant] [aria-live]");
  if (!status) return;
  const number = target.value;
  status.replaceChildren();
  if (number.replace(/\D/g, "").length !== 12) return;
  const answer = await fetch("/known-applicant", { method: "POST", body: new URLSearchParams({ number }) }).catch(() => null);
  const found = new DOMParser().parseFromString(await answer?.text(), "text/html").querySelector("[data-known-applicant] [aria-live]");
  if (found && target.value === number) status.replaceChildren(...found.childNodes);
});
