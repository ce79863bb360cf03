// The page: log in, fill in an application, sign it, and watch its status.
import { LANGUAGE, logIn } from "./api";
import { Cabinet, type ApplicationState } from "./cabinet";
import { create, drawSampleScan, find, onSubmit, showError } from "./dom";
import { fileDraft, openDraft, previewDraft, readConsentText, saveDraft, type Answers, type Draft } from "./filing";

const PROCEDURE = "karaganda-2019/new-business-ideas";

const steps = {
  login: find("#login", HTMLFormElement),
  start: find("#start", HTMLFormElement),
  answers: find("#answers", HTMLFormElement),
  signing: find("#signing", HTMLFormElement),
};
const listFileInputs = () => [...steps.answers.querySelectorAll("input")].filter((input) => input.type === "file");

function showStep(shown: HTMLFormElement): void {
  for (const step of Object.values(steps)) step.hidden = step !== shown;
}

function showApplication(state: ApplicationState): void {
  const card = create(
    "article",
    create("h3", `${state.number}: ${state.project.title ?? ""}`),
    create("p", create("strong", state.status.title)),
    ...state.open.map((step) => create("p", `Now: ${step.title} (${step.role_name})`)),
    create("ul", ...state.messages.map((message) => create("li", message.title))),
  );
  card.id = state.id;
  const earlier = document.getElementById(state.id);
  if (earlier) earlier.replaceWith(card);
  else find("#applications", HTMLElement).prepend(card);
}

function followCabinet(): void {
  const connection = find("#connection", HTMLElement);
  const cabinet = new Cabinet({
    onState: showApplication,
    onConnection: (isOpen) => (connection.textContent = isOpen ? "Live" : "Reconnecting…"),
  });
  find("#drop", HTMLButtonElement).onclick = () => cabinet.drop();
  find("#cabinet", HTMLElement).hidden = false;
  cabinet.follow().catch((error: unknown) => {
    find("#cabinet", HTMLElement).hidden = true;
    find("#applications", HTMLElement).replaceChildren();
    showStep(steps.login);
    showError(error);
  });
}

function readAnswers(read: (name: string) => string): Answers {
  const kind = read("kind") === "legal-entity" ? "legal-entity" : "entrepreneur";
  return {
    applicant: { kind, name: read("name"), phone: read("phone"), email: read("email"), language: LANGUAGE },
    project: { title: read("title"), kind_of_activity: read("kind_of_activity"), amount: read("amount") },
    files: new Map(listFileInputs().map((input) => [input.name, [...(input.files ?? [])]])),
  };
}

function askForAnswers(draft: Draft): void {
  const labels = draft.documents.map(({ code, title, needed, digest }) => {
    const input = create("input");
    Object.assign(input, { type: "file", name: code, multiple: true, required: needed && !digest, accept: ".pdf,.jpg,.jpeg,.png" });
    return create("label", title + (digest ? " (attached)" : needed ? "" : " (optional)"), input);
  });
  find("#documents", HTMLElement).replaceChildren(...labels);
  onSubmit(steps.answers, async (read) => askForSignature(await saveDraft(draft.id, readAnswers(read))));
  showStep(steps.answers);
}

async function askForSignature(draft: Draft): Promise<void> {
  find("#preview", HTMLAnchorElement).href = URL.createObjectURL(await previewDraft(draft.id));
  find("#consent", HTMLElement).textContent = await readConsentText(draft.id);
  find("#back", HTMLButtonElement).onclick = () => askForAnswers(draft);
  onSubmit(steps.signing, async (read) => {
    const isRegistered = await fileDraft(draft, read("consent") === "on");
    find("#filed", HTMLElement).textContent = isRegistered
      ? "Your application is filed."
      : "Your application is submitted. It will be registered when its signature has been checked.";
    showStep(steps.start);
  });
  steps.signing.reset();
  showStep(steps.signing);
}

onSubmit(steps.login, async (read) => {
  await logIn(read("number"), read("password"));
  followCabinet();
  showStep(steps.start);
});
onSubmit(steps.start, async () => askForAnswers(await openDraft(PROCEDURE)));
find("#samples", HTMLButtonElement).onclick = async () => {
  for (const input of listFileInputs()) if (input.required) input.files = await drawSampleScan(input.name);
};
