// Small helpers for the page. A framework would replace them.

export function find<T extends Element>(selector: string, type: new () => T): T {
  const element = document.querySelector(selector);
  if (element instanceof type) return element;
  throw new Error(`The page has no ${selector}.`);
}

/** Children that are strings stay text, so a user's words are never read as HTML. */
export function create<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, ...children: (Node | string)[]) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

export function showError(error: unknown): void {
  const alert = find("#error", HTMLElement);
  alert.textContent = error instanceof Error ? error.message : String(error);
  alert.scrollIntoView({ block: "nearest" });
}

/** Runs `action` when the form is sent, with a function that reads its text fields. The form waits meanwhile. */
export function onSubmit(form: HTMLFormElement, action: (read: (name: string) => string) => Promise<void>): void {
  form.onsubmit = async (event) => {
    event.preventDefault();
    const values = new FormData(form);
    find("#error", HTMLElement).textContent = "";
    form.inert = true;
    await action((name) => String(values.get(name) ?? "")).catch(showError);
    form.inert = false;
  };
}

/** Draws a picture that stands in for a scan. The time makes it unique, as the same documents cannot be filed twice. */
export async function drawSampleScan(name: string): Promise<FileList> {
  const canvas = new OffscreenCanvas(600, 200);
  canvas.getContext("2d")?.fillText(`Sample: ${name}, ${new Date().toISOString()}`, 20, 100);
  const transfer = new DataTransfer();
  transfer.items.add(new File([await canvas.convertToBlob()], `${name}.png`));
  return transfer.files;
}
