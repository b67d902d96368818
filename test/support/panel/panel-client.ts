/** An HTTP client for a node's panel API, which connects over the lab site's network. */
import { readFile, writeFile } from 'node:fs/promises';
import type { Box } from '../../../ops/lab/box.js';
import { WAV_RATE } from '../../../ops/prompts/wav.js';
import type { DemoRole } from '../../../web-admin/auth/model/roles.js';
import { decodeBase32, totpCode, totpStepOf } from '../../../web-admin/auth/totp.js';
import { clock, SERVICE_ADDRESSES, type SiteNodeId } from '../box/test-box.js';
import { PASSWORD, readFirstCode } from '../browser/panel-browser.js';
import { writePcmWav } from '../pcm-wav.js';

const JSON_TYPE = 'application/json';
const TONE_AMPLITUDE = 8000;

export class PanelClient {
  readonly #box: Box;
  readonly #url: string;
  readonly #curl: readonly string[];

  private constructor(box: Box, node: SiteNodeId, account = 'first') {
    const cookies = `${box.stateFolder}/panel-cookies-${account}`;
    this.#box = box;
    this.#curl = ['curl', '-sk', '-m', '9', '--fail-with-body', '-b', cookies, '-c', cookies];
    this.#url = `https://${SERVICE_ADDRESSES[node]}:8443/api`;
  }

  /** Creates the first account of a new site, enrols TOTP and returns a logged-in client. */
  static async openFirst(box: Box, node: SiteNodeId): Promise<PanelClient> {
    const panel = new PanelClient(box, node);
    const first = { code: await readFirstCode(box, node), name: 'li.na', displayName: '李娜' };
    await panel.post('session/first', { ...first, password: PASSWORD });
    const { key } = JSON.parse(await panel.post('session/totp/enrol', {})) as { readonly key: string };
    await panel.post('session/totp', { code: totpCode(decodeBase32(key), totpStepOf(clock.wallMs())) });
    return panel;
  }

  /** Logs in to a demo account. The lab site needs the demo login. */
  static async openDemo(box: Box, node: SiteNodeId, role: DemoRole): Promise<PanelClient> {
    const panel = new PanelClient(box, node, role);
    await panel.post('session/demo', { role });
    return panel;
  }

  /** Gets a byte range of a resource. `tookMs` excludes the connection setup, because a browser reuses connections. */
  async getRange(path: string, start: number, bytes: number): Promise<{ body: Buffer; tookMs: number }> {
    const file = `${this.#box.stateFolder}/panel-download`;
    const range = `${String(start)}-${String(start + bytes - 1)}`;
    const options = ['-r', range, '-o', file, '-w', '%{time_appconnect} %{time_total}'];
    const times = await this.#box.runIn('his', [...this.#curl, ...options, `${this.#url}/${path}`]);
    const [connectedSeconds = NaN, totalSeconds = NaN] = times.split(' ').map(Number);
    return { body: await readFile(file), tookMs: (totalSeconds - connectedSeconds) * 1000 };
  }

  /**
   * Posts JSON to the API.
   * @returns The response body.
   * @throws COMMAND_FAILED on an HTTP error status.
   */
  post(path: string, body: object): Promise<string> {
    return this.#send(path, JSON_TYPE, JSON.stringify(body));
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
   * Posts with curl.
   * @param data In curl's syntax: `@` followed by a path, or the body itself.
   */
  #send(path: string, type: string, data: string): Promise<string> {
    const headers = ['-H', 'X-Wardline: 1', '-H', `Content-Type: ${type}`];
    return this.#box.runIn('his', [...this.#curl, ...headers, '--data-binary', data, `${this.#url}/${path}`]);
  }
}
