/** The HTTPS connections of one simulated browser. */
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent, request } from 'node:https';
import { createSecureContext } from 'node:tls';

const secureContext = createSecureContext();
/** Longer than every long poll. */
const SILENCE_MS = 20_000;

export class WebClient {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 6, rejectUnauthorized: false, secureContext });
  readonly #origin: string;
  readonly #headers: OutgoingHttpHeaders;

  constructor(origin: string, headers: OutgoingHttpHeaders) {
    this.#origin = origin;
    this.#headers = headers;
  }

  open(method: string, path: string, body?: object): Promise<IncomingMessage> {
    const headers = { ...this.#headers, ...(body && { 'content-type': 'application/json' }) };
    return new Promise((resolve, reject) => {
      const sent = request(
        this.#origin + path,
        { method, headers, agent: this.#agent, timeout: SILENCE_MS },
        resolve,
      );
      sent.on('error', reject).on('timeout', () => sent.destroy(new Error('the connection is silent')));
      sent.end(body && JSON.stringify(body));
    });
  }

  /** @throws Unless the status is 200. */
  async ask<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await this.open(method, path, body);
    let text = '';
    await new Promise((resolve, reject) => {
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', resolve).on('error', reject);
    });
    if (response.statusCode !== 200) throw new Error(`${String(response.statusCode)} ${text}`);
    return JSON.parse(text) as T;
  }
}
