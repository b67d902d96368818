/** An HTTP client for a node's panel API, which connects over the lab site's network. */
import { writeFile } from 'node:fs/promises';
import type { Box } from '#ops/tooling/lab/box.js';
import { WAV_RATE } from '#ops/prompts/wav.js';
import { totpCode, totpStepOf } from './totp-code.js';
import { clock, SERVICE_ADDRESSES, type SiteNodeId } from '../box/test-box.js';
import { PASSWORD, readFirstCode } from '../browser/panel-browser.js';
import { writePcmWav } from '../pcm-wav.js';

const JSON_TYPE = 'application/json';
const TONE_AMPLITUDE = 8000;

export class PanelClient {
  /** The TOTP secret of an account that this client has created. */
  totpKey = '';
  readonly #box: Box;
  readonly #url: string;

  private constructor(box: Box, node: SiteNodeId) {
    this.#box = box;
    this.#url = `https://${SERVICE_ADDRESSES[node]}:8443/api`;
  }

  /** Creates the first account of a new site, enrols TOTP and returns a logged-in client. */
  static async openFirst(box: Box, node: SiteNodeId): Promise<PanelClient> {
    const panel = new PanelClient(box, node);
    const first = { code: await readFirstCode(box, node), name: 'li.na', displayName: '李娜' };
    await panel.post('session/first', { ...first, password: PASSWORD });
    const { key } = JSON.parse(await panel.post('session/totp/enrol', {})) as { readonly key: string };
    await panel.post('session/totp', { code: totpCode(key, totpStepOf(clock.wallMs())) });
    panel.totpKey = key;
    return panel;
  }

  /** Logs in to the account that `openFirst` has created, possibly on another site. */
  static async logIn(box: Box, node: SiteNodeId, totpKey: string): Promise<PanelClient> {
    const panel = new PanelClient(box, node);
    await panel.post('session', { name: 'li.na', password: PASSWORD });
    await panel.post('session/totp', { code: totpCode(totpKey, totpStepOf(clock.wallMs())) });
    return panel;
  }

  /** Logs in to a demo account. All clients of a site share one session, so this replaces the previous login. */
  static async logInDemo(box: Box, node: SiteNodeId, role: string): Promise<PanelClient> {
    const panel = new PanelClient(box, node);
    await panel.post('session/demo', { role });
    return panel;
  }

  put(path: string, body: object): Promise<string> {
    return this.#send(path, JSON_TYPE, JSON.stringify(body), 'PUT');
  }

  /**
   * Posts JSON to the API.
   * @returns The response body.
   * @throws COMMAND_FAILED on an HTTP error status.
   */
  post(path: string, body: object): Promise<string> {
    return this.#send(path, JSON_TYPE, JSON.stringify(body));
  }

  /** Sends a request, and returns the status and parsed body of any response. */
  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- The caller knows the route's type.
  async request<T>(method: string, path: string, body?: object): Promise<{ status: number; body: T }> {
    const cookies = `${this.#box.stateFolder}/panel-cookies`;
    const words = [
      'curl',
      '-sk',
      '-m',
      '15',
      '-b',
      cookies,
      '-X',
      method,
      '-H',
      'X-Wardline: 1',
      '-H',
      'X-Wardline-Revision: *',
      '-w',
      '%{http_code}',
    ];
    const json =
      body === undefined ? [] : ['-H', `Content-Type: ${JSON_TYPE}`, '--data-binary', JSON.stringify(body)];
    const text = await this.#box.runIn('his', [...words, ...json, `${this.#url}/${path}`], 20_000);
    return { status: Number(text.slice(-3)), body: JSON.parse(text.slice(0, -3)) as T };
  }

  /**
   * Replaces a prompt with a sine tone.
   * @param prompt Language and prompt name, such as `zh-CN/greeting`.
   */
  async replacePrompt(prompt: string, hz: number, seconds: number): Promise<void> {
    const samples = Int16Array.from({ length: WAV_RATE * seconds }, (_, at) =>
      Math.round(TONE_AMPLITUDE * Math.sin((2 * Math.PI * hz * at) / WAV_RATE)),
    );
    const file = `${this.#box.stateFolder}/prompt.wav`;
    await writeFile(file, writePcmWav(samples));
    await this.#send(`prompts/${prompt}`, 'audio/wav', `@${file}`);
  }

  /**
   * Sends a request with curl.
   * @param data In curl's syntax: `@` followed by a path, or the body itself.
   */
  #send(path: string, type: string, data: string, method = 'POST'): Promise<string> {
    const cookies = `${this.#box.stateFolder}/panel-cookies`;
    const words = ['curl', '-sk', '-m', '30', '--fail-with-body', '-b', cookies, '-c', cookies];
    const headers = [
      '-X',
      method,
      '-H',
      'X-Wardline: 1',
      '-H',
      'X-Wardline-Revision: *',
      '-H',
      `Content-Type: ${type}`,
    ];
    return this.#box.runIn(
      'his',
      [...words, ...headers, '--data-binary', data, `${this.#url}/${path}`],
      35_000,
    );
  }
}
