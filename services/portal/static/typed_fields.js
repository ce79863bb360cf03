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
