// Hide each typed field that the present answers do not call for. The server leaves its answer out.
function hideUnaskedFields() {
  const isAsked = (box) => {
    if (!box) return true;
    const read = box.closest("form").elements[box.dataset.askedIf];
    const inputs = read instanceof RadioNodeList ? [...read] : [read];
    const chosen = inputs.find((input) => input.checked || input.options);
    const answer = isAsked(inputs[0].closest("[data-asked-if]")) && chosen?.value;
    return box.dataset.values.split(" ").includes(answer || box.dataset.assumed);
  };
  for (const box of document.querySelectorAll("[data-asked-if]")) {
    box.hidden = !isAsked(box);
    // The browser does not validate a read-only input. Unlike a disabled one, it is sent, and so survives a refused form.
    for (const input of box.querySelectorAll("input")) input.readOnly = box.hidden;
  }
}
document.addEventListener("change", hideUnaskedFields);
addEventListener("pageshow", hideUnaskedFields);

// An estimate is stored nowhere, so its answers reach the page in another language only by being sent again.
document.addEventListener("click", (event) => {
  const link = event.target.closest(".languages a"), form = document.querySelector("[data-estimate]");
  if (!link || !form) return;
  event.preventDefault();
  const { action } = form, mark = Object.assign(document.createElement("input"), { type: "hidden", name: "unfinished" });
  if (!document.getElementById("estimate")) form.append(mark);
  form.action = link.href;
  form.submit();
  // The Back button may bring this very form back.
  form.action = action;
  mark.remove();
});
