// Follows the user's applications over the cabinet's WebSocket, and resumes after a lost connection.
import { getToken, LANGUAGE, Refusal, sleep } from "./api";
import { SOCKETS_URL } from "./generated/addresses";
import type { components, paths } from "./generated/cabinet";

type Schemas = components["schemas"];
type ServerMessage = paths["/api/cabinet/v1/live"]["get"]["responses"][101]["content"]["application/json"];
export type ApplicationState = Schemas["State"];
export type Listener = { onState(state: ApplicationState): void; onConnection(isOpen: boolean): void };

const MAX_SILENCE_MS = 45_000; // The server sends a ping at least every 20 seconds.
const MAX_RECONNECT_DELAY_MS = 30_000;
const CLOSE_TOKEN_REFUSED = 4401;
const CLOSE_CODES_WITHOUT_RETRY = [4400, 4403, 4404];

export class Cabinet {
  private cursor: string | null = null;
  private failures = 0;
  /** Ends the present connection, as a broken network would. */
  drop = () => {};

  constructor(private readonly listener: Listener) {}

  /** Runs until the session ends or the server refuses the user, and then throws. */
  async follow(): Promise<never> {
    let closeCode: number | undefined;
    for (;;) {
      try {
        closeCode = await this.listen(await getToken({ wasRefused: closeCode === CLOSE_TOKEN_REFUSED }));
      } catch (error) {
        if (error instanceof Refusal && error.problem.status === 401) throw error;
      }
      this.listener.onConnection(false);
      if (closeCode && CLOSE_CODES_WITHOUT_RETRY.includes(closeCode)) throw new Error(`The cabinet refused: ${closeCode}.`);
      // The random share keeps all clients from returning at once after an outage.
      await sleep(Math.min(1000 * 2 ** this.failures++, MAX_RECONNECT_DELAY_MS) * (1 + Math.random()));
    }
  }

  /** Serves one connection. Returns its close code, unless this side gave it up. */
  private listen(token: string): Promise<number | undefined> {
    return new Promise((resolve) => {
      const socket = new WebSocket(`${SOCKETS_URL}/api/cabinet/v1/live`);
      const send = (message: Schemas["Hello"] | Schemas["Renewed"]) => socket.send(JSON.stringify(message));
      const end = (code?: number) => {
        clearTimeout(silence);
        socket.onmessage = socket.onclose = null; // On a dead network, the close event would come very late.
        socket.close();
        resolve(code);
      };
      let silence = setTimeout(end, MAX_SILENCE_MS);
      this.drop = () => end();
      socket.onclose = ({ code }) => end(code);
      socket.onopen = () => {
        send({ token, cursor: this.cursor, language: LANGUAGE });
        this.listener.onConnection(true);
      };
      socket.onmessage = async ({ data }: MessageEvent<string>) => {
        clearTimeout(silence);
        silence = setTimeout(end, MAX_SILENCE_MS);
        this.receive(JSON.parse(data));
        const newest = await getToken().catch(() => token);
        if (newest !== token) send({ token: (token = newest) });
      };
    });
  }

  private receive(message: ServerMessage): void {
    if ("state" in message) this.listener.onState(message.state);
    this.cursor = message.cursor; // Only now, so that a state that could not be shown is sent again.
    this.failures = 0;
  }
}
