// The typed client of the intake API, and the user's session.
import createClient from "openapi-fetch";
import { REGLAMENT_URL } from "./generated/addresses";
import type { components, paths } from "./generated/intake";

export type Schemas = components["schemas"];
export const LANGUAGE = "en";
const RETRY_DELAYS_MS = [1000, 3000, 9000];
const TOKEN_RENEWAL_AGE_MS = 10 * 60_000; // An access token lasts 15 minutes.

/** The server's refusal. Its message is written for the user, and programs check `problem.code`. */
export class Refusal extends Error {
  constructor(readonly problem: Schemas["Problem"]) {
    const fields = (problem.errors ?? []).map((error) => `${error.what} ${error.how}`);
    super([problem.title, problem.detail, ...fields, problem.fix].filter(Boolean).join("\n"));
  }
}

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Repeats a request that got no answer. It keeps its Idempotency-Key, so a command takes effect once. */
async function fetchWithRetries(request: Request): Promise<Response> {
  for (const delay of RETRY_DELAYS_MS) {
    const response = await fetch(request.clone()).catch(() => undefined);
    if (response && response.status < 502) return response;
    await sleep(Math.max(delay, Number(response?.headers.get("Retry-After")) * 1000 || 0));
  }
  const response = await fetch(request).catch(() => undefined);
  if (response && response.status < 502) return response;
  throw new Error(`${REGLAMENT_URL} is unavailable, or its ORIGINS does not list ${location.origin}.`);
}

const options = { baseUrl: REGLAMENT_URL, fetch: fetchWithRetries, headers: { "Accept-Language": LANGUAGE } };
const anonymous = createClient<paths>(options);
export const intake = createClient<paths>(options);
intake.use({
  async onRequest({ request }) {
    request.headers.set("Authorization", `Bearer ${await getToken()}`);
  },
});

/** Returns the body of a response, or throws its Refusal. */
export async function unwrap<T>(call: Promise<{ data?: T; error?: Schemas["Problem"] }>): Promise<NonNullable<T>> {
  const { data, error } = await call;
  if (error) throw new Refusal(error);
  if (data === undefined || data === null) throw new Error("The response is empty.");
  return data;
}

/** Returns the header for a new command. */
export const newKey = () => ({ "idempotency-key": crypto.randomUUID() });

let session: { tokens: Schemas["Session"]; receivedAt: number } | undefined;
let renewing: Promise<void> | undefined;

export async function logIn(number: string, password: string): Promise<void> {
  const tokens = await unwrap(anonymous.POST("/api/intake/v1/sessions", { body: { number, password } }));
  session = { tokens, receivedAt: Date.now() };
}

async function exchangeRefreshToken(renewal: string): Promise<void> {
  const tokens = await unwrap(anonymous.POST("/api/intake/v1/sessions/renewals", { body: { renewal } }));
  session = { tokens, receivedAt: Date.now() };
}

/** Returns a valid access token. Callers share one renewal, because a refresh token works only once. */
export async function getToken({ wasRefused = false } = {}): Promise<string> {
  if (!session) throw new Error("Log in first.");
  if (wasRefused || Date.now() - session.receivedAt > TOKEN_RENEWAL_AGE_MS) {
    renewing ??= exchangeRefreshToken(session.tokens.renewal).finally(() => (renewing = undefined));
    await renewing;
  }
  return session.tokens.token;
}
