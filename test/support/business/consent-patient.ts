/** A patient who follows a consent link without a browser. */
import { notYet, waitFor } from '../wait.js';

const SLOW = { deadlineMs: 45_000, intervalMs: 200 };

/** Returns what matches in the SMS that `cause` makes the hospital send. */
export async function catchSms(
  readTexts: () => Promise<readonly string[]>,
  pattern: RegExp,
  cause: () => Promise<unknown>,
): Promise<string> {
  const findAll = async (): Promise<string[]> =>
    (await readTexts()).flatMap((text) => pattern.exec(text)?.[0] ?? []);
  const count = (await findAll()).length;
  await cause();
  return waitFor('the SMS arrives', async () => (await findAll())[count] ?? notYet('no SMS'), SLOW);
}

export const SIGNING_LINK = /(?<=sign a form: https?:\/\/[^/]+)\/c\/[\w-]+/;
export const RECEIPT_LINK = /(?<=withdrawal: https?:\/\/[^/]+)\/c\/[\w-]+/;
export const CODE = /(?<=签署验证码 )\d{6}/;

export class ConsentPatient {
  /** May be changed, as a takeover changes the node behind the address. */
  origin: string;
  readonly #path: string;
  readonly #readTexts: () => Promise<readonly string[]>;
  #session: string | undefined;

  constructor(origin: string, path: string, readTexts: () => Promise<readonly string[]>) {
    this.origin = origin;
    this.#path = path;
    this.#readTexts = readTexts;
  }

  /** Without fields, it opens the link. */
  send(fields?: Readonly<Record<string, string>>): Promise<Response> {
    const body = new URLSearchParams({
      ...(this.#session !== undefined && { session: this.#session }),
      ...fields,
    });
    // The server may close an idle connection just when it is used again.
    const headers = { connection: 'close' };
    return fetch(new URL(`${this.#path}?lang=en`, this.origin), {
      headers,
      ...(fields && { method: 'POST', body }),
    });
  }

  async read(fields?: Readonly<Record<string, string>>): Promise<string> {
    const html = await (await this.send(fields)).text();
    this.#session = /name="session" value="([\w-]+)"/.exec(html)?.[1] ?? this.#session;
    return html;
  }

  requestCode(): Promise<string> {
    return catchSms(this.#readTexts, CODE, () => this.read({ do: 'code' }));
  }

  async identify(): Promise<string> {
    return this.read({ do: 'verify', code: await this.requestCode() });
  }

  /** Identifies and signs, and returns the holder of the receipt link. */
  async sign(name = '王珅'): Promise<ConsentPatient> {
    await this.identify();
    const fields = { do: 'sign', relation: 'self', name, agree: 'on' };
    const path = await catchSms(this.#readTexts, RECEIPT_LINK, () => this.read(fields));
    return new ConsentPatient(this.origin, path, this.#readTexts);
  }
}
