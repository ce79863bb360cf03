// Signs a text with NCALayer, the state's signing program on the user's computer.
import { LANGUAGE } from "./api";
import { NCALAYER_URL } from "./generated/addresses";

/** Whose key NCALayer offers. With an empty `chain`, it also offers keys of other than the production authorities. */
export type Signer = { iin?: string; bin?: string; chain?: [] };
type Greeting = { result: { version: string } };
type Answer = { status?: boolean; body?: { result?: string | string[] }; message?: string };

const SIGNING_KEY_USAGE = "1.3.6.1.5.5.7.3.4";

function buildRequest(text: string, signer: Signer) {
  const bytes = Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte));
  return {
    module: "kz.gov.pki.knca.basics",
    method: "sign",
    args: {
      allowedStorages: null,
      format: "cms",
      data: btoa(bytes.join("")),
      signingParams: { decode: true, encapsulate: false, digested: false, tsaProfile: {} },
      signerParams: { extKeyUsageOids: [SIGNING_KEY_USAGE], ...signer },
      locale: LANGUAGE,
    },
  };
}

/** Returns a detached CMS signature, once the user has chosen a key. */
export function sign(text: string, signer: Signer): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(NCALAYER_URL);
    socket.onclose = () => reject(new Error("Start NCALayer, and let this site reach programs on your computer."));
    socket.onmessage = ({ data }: MessageEvent<string>) => {
      const message: Greeting | Answer = JSON.parse(data);
      if ("result" in message) return socket.send(JSON.stringify(buildRequest(text, signer)));
      const [signature] = [message.body?.result].flat();
      if (signature) resolve(signature);
      else reject(new Error(`Nothing was signed. ${message.message ?? ""}`));
      socket.close();
    };
  });
}
