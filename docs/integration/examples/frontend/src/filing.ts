// Fills in a draft application, signs it and files it.
import { intake, newKey, Refusal, unwrap, type Schemas } from "./api";
import { sign, type Signer } from "./ncalayer";

export type Draft = Schemas["DraftShown"];
export type Answers = {
  applicant: Schemas["GiveOwnData"];
  project: Schemas["GiveProject"]["project"];
  /** The files of each document, by its code. */
  files: Map<string, File[]>;
};

const readDraft = (draft: string) => unwrap(intake.GET("/api/intake/v1/drafts/{draft}", { params: { path: { draft } } }));
const newCommand = (draft: string) => ({ path: { draft }, header: newKey() });

/** Starts a draft, or resumes the one that the user has for this procedure. */
export async function openDraft(procedure: string): Promise<Draft> {
  const { id } = await unwrap(intake.POST("/api/intake/v1/drafts", { params: { header: newKey() }, body: { procedure } }));
  return readDraft(id);
}

async function upload(draft: string, file: File): Promise<string> {
  const form = new FormData();
  form.set("file", file);
  const request = { params: newCommand(draft), body: { file }, bodySerializer: () => form };
  return (await unwrap(intake.POST("/api/intake/v1/drafts/{draft}/documents", request))).digest;
}

export async function saveDraft(draft: string, { applicant, project, files }: Answers): Promise<Draft> {
  await unwrap(intake.POST("/api/intake/v1/drafts/{draft}/own-data", { params: newCommand(draft), body: applicant }));
  await unwrap(intake.POST("/api/intake/v1/drafts/{draft}/project", { params: newCommand(draft), body: { project } }));
  const documents: Schemas["ScanGiven"][] = [];
  for (const [code, scans] of files) {
    const [digest, ...more_digests] = await Promise.all(scans.map((scan) => upload(draft, scan)));
    if (digest) documents.push({ code, digest, more_digests });
  }
  await unwrap(intake.POST("/api/intake/v1/drafts/{draft}/package", { params: newCommand(draft), body: { documents } }));
  return readDraft(draft);
}

/** Returns the application as a PDF, which the user reads before signing. */
export function previewDraft(draft: string): Promise<Blob> {
  return unwrap(intake.GET("/api/intake/v1/drafts/{draft}/paper", { params: { path: { draft } }, parseAs: "blob" }));
}

function getMember(value: unknown, name: string): unknown {
  return value instanceof Object ? Reflect.get(value, name) : undefined;
}

/** Returns what the user consents to by filing. The command's schema has this text, like that of any field. */
export async function readConsentText(draft: string): Promise<string> {
  const commands = await unwrap(intake.GET("/api/intake/v1/drafts/{draft}/commands", { params: { path: { draft } } }));
  const filing = commands.find((command) => command.name === "file-application");
  const text = getMember(getMember(filing?.body_schema?.properties, "consent"), "description");
  if (typeof text !== "string") throw new Error("This draft cannot be filed now.");
  return text;
}

/** `bin` is the organisation for which the server asks the user to sign, if any. */
async function findSigner(bin: string | null | undefined): Promise<Signer> {
  const { number } = await unwrap(intake.GET("/api/intake/v1/accounts/me"));
  const { production } = await unwrap(intake.GET("/api/intake/v1/sessions/authority"));
  const signer: Signer = production ? {} : { chain: [] };
  if (number) signer[/^\d{4}[456]/.test(number) ? "bin" : "iin"] = number; // The fifth digit tells a BIN from an IIN.
  return bin ? { ...signer, bin } : signer;
}

/** Returns false if the application counts as submitted, but is registered only when its signature can be checked. */
export async function fileDraft({ id, digest }: Draft, consent: boolean): Promise<boolean> {
  const route = "/api/intake/v1/drafts/{draft}/filing";
  const { error } = await intake.POST(route, {
    params: { path: { draft: id }, header: { "reglament-trial": "text" } },
    body: { digest, consent },
  });
  if (error && !error.text) throw new Refusal(error);
  const signature = error?.text ? await sign(error.text, await findSigner(error.bin)) : null;
  const { after } = await unwrap(intake.POST(route, { params: newCommand(id), body: { digest, consent, signature } }));
  return after !== "";
}
