// Writes src/generated: the types of a running Reglament's APIs, and the addresses that the page calls.
import { mkdir, writeFile } from "node:fs/promises";
import openapiTS, { astToString } from "openapi-typescript";
import ts from "typescript";

const REGLAMENT_URL = (process.env.REGLAMENT_URL ?? "http://127.0.0.1:8000").replace(/\/+$/, "");
const OPTIONS = {
  // Otherwise every request would have to send the fields that have a default.
  defaultNonNullable: false,
  // Otherwise a file would be typed as a string.
  transform: (schema) => (schema.format === "binary" ? ts.factory.createTypeReferenceNode("Blob") : undefined),
};

async function fetchDescription(api) {
  const url = `${REGLAMENT_URL}/api/${api}/v1/openapi.json`;
  const response = await fetch(url).catch(() => undefined);
  if (response?.ok) return response.json();
  console.error(`Cannot read ${url}. Start Reglament, or set REGLAMENT_URL to its address.`);
  process.exit(1);
}

await mkdir("src/generated", { recursive: true });
for (const api of ["intake", "cabinet"]) {
  await writeFile(`src/generated/${api}.ts`, astToString(await openapiTS(await fetchDescription(api), OPTIONS)));
}

const SOCKETS_URL = REGLAMENT_URL.replace(/^http/, "ws");
const isDemo = (await fetch(`${REGLAMENT_URL}/api/demonstration/v1/clock`)).ok;
// A demo opens its applicant's account only when somebody first asks for it.
if (isDemo) await fetch(`${REGLAMENT_URL}/api/demonstration/v1/people/applicant/sessions`, { method: "POST" });
const NCALAYER_URL = isDemo ? `${SOCKETS_URL}/api/demonstration/v1/ncalayer` : "wss://127.0.0.1:13579/";
const addresses = Object.entries({ REGLAMENT_URL, SOCKETS_URL, NCALAYER_URL });
const lines = addresses.map(([name, url]) => `export const ${name} = ${JSON.stringify(url)};\n`);
await writeFile("src/generated/addresses.ts", lines.join(""));
