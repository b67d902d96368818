/** The HTTPS connections of one simulated browser. */
import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent, request } from 'node:https';
import { createSecureContext } from 'node:tls';
import type { Clock } from '#cluster/base/clock.js';
import { ANSWER_METRIC, REFUSAL_METRIC, type Samples } from './samples.js';

const secureContext = createSecureContext();
/** Longer than every long poll. */
const SILENCE_MS = 20_000;

/**
 * A request can cross the server's closing of an idle connection. A browser then repeats it. Node.js avoids that by closing
 * first, before the time that the server has announced, but only for an agent that has a timeout.
 */
const IDLE_MS = 300_000;
/** As long as the panel's pages repeat a refused request. */
const REPEAT_MS = 15_000;
const LONG_POLLS = /^(?:GET \/api\/inbox|POST \/chat\/wait)\b/;

interface Answer {
  readonly status: number | undefined;
  readonly retryAfter: string | undefined;
  readonly text: string;
}

export class WebClient {
  readonly #agent = new Agent({
    keepAlive: true,
    timeout: IDLE_MS,
    maxSockets: 6,
    rejectUnauthorized: false,
    secureContext,
  });
  readonly #origin: string;
  readonly #headers: OutgoingHttpHeaders;
  readonly #samples: Samples;
  readonly #clock: Clock;

  constructor(origin: string, headers: OutgoingHttpHeaders, samples: Samples, clock: Clock) {
    this.#samples = samples;
    this.#clock = clock;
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

  /**
   * Like a page, repeats a request that an overloaded node has refused.
   * @param route Names the request in the samples.
   * @throws Unless the status is 200.
   */
  async ask<T>(method: string, path: string, body?: object, route = `${method} ${path}`): Promise<T> {
    for (const endMs = this.#clock.monotonicMs() + REPEAT_MS; ;) {
      const answer = this.#exchange(method, path, body);
      if (!LONG_POLLS.test(route)) void this.#samples.time(ANSWER_METRIC, route, answer);
      const { status, retryAfter, text } = await answer;
      if (status === 200) return JSON.parse(text) as T;
      const isRefused = status === 503 && retryAfter !== undefined && /"(?:PANEL|PUBLIC)_BUSY"/.test(text);
      if (isRefused) void this.#samples.time(REFUSAL_METRIC, route, answer);
      if (!isRefused || this.#clock.monotonicMs() > endMs) throw new Error(`${String(status)} ${text}`);
      await this.#clock.sleep(Number(retryAfter) * 1000);
    }
  }

  async #exchange(method: string, path: string, body?: object): Promise<Answer> {
    const response = await this.open(method, path, body);
    let text = '';
    await new Promise((resolve, reject) => {
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', resolve).on('error', reject);
    });
    return { status: response.statusCode, retryAfter: response.headers['retry-after'], text };
  }
}
